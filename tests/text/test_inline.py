import pytest
from apiglot.text.blocks import Item, ListBlock, Paragraph, split_first_sentence
from apiglot.text.description import parse_description
from apiglot.text.inline import parse_spans, plain_text
from apiglot.text.sentences import split_sentence


def paragraph(text: str) -> Paragraph:
    return Paragraph(text=text)


def bullets(*items: str | Item) -> ListBlock:
    return ListBlock(items=tuple(Item(text=item) if isinstance(item, str) else item for item in items))


def kinds(text: str) -> list[tuple[str, str]]:
    return [(span.kind, span.text) for span in parse_spans(text)]


# Spans


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("a `b` c", [("text", "a "), ("code", "b"), ("text", " c")]),
        ("``a`b``를", [("code", "a`b"), ("text", "를")]),
        ("escaped as '~0' and `~1' respectively", [("text", "escaped as '~0' and `~1' respectively")]),
        ("` `", [("text", "` `")]),
        ("See https://example.com/a_(b).", [("text", "See "), ("link", "https://example.com/a_(b)"), ("text", ".")]),
        ("(see https://a.b/c)", [("text", "(see "), ("link", "https://a.b/c"), ("text", ")")]),
        ("https://a.b을 읽는다", [("link", "https://a.b"), ("text", "을 읽는다")]),
        ("[text](https://host/x)", [("link", "text")]),
        ("[foo](javascript:alert(1))", [("text", "[foo](javascript:alert(1))")]),
        ("[ref](/pkg/types.go)", [("text", "[ref](/pkg/types.go)")]),
        ("[data](data:text/html,x) ftp://a.b", [("text", "[data](data:text/html,x) ftp://a.b")]),
        ("https://host/<id> and https://host/{id}", [("text", "https://host/<id> and https://host/{id}")]),
        ("`https://a.b`", [("code", "https://a.b")]),
        ("![i](https://a.b/c)", [("text", "!"), ("link", "i")]),
        ("See <https://a.b/c>.", [("text", "See "), ("link", "https://a.b/c"), ("text", ".")]),
        ("A [Role][google.iam.v1.Role] or [a][b]", [("text", "A "), ("code", "Role"), ("text", " or [a][b]")]),
        ("link:https://a.b/c[the docs]", [("link", "the docs")]),
        (
            '<a href="https://a.b" target="_blank">x</a><a href="javascript:x">y</a>',
            [("link", "x"), ("text", '<a href="javascript:x">y</a>')],
        ),
    ],
)
def test_spans_are_code_links_and_literal_text(text: str, expected: list[tuple[str, str]]):
    assert expected == kinds(text)


def test_a_link_leads_to_its_target():
    assert ["https://host/x_(y)"] == [span.href for span in parse_spans("[`t`](https://host/x_(y))")]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "**Note:** must be _distinct_, *not* shared",
            [("strong", "Note:"), ("emphasis", "distinct"), ("emphasis", "not")],
        ),
        (
            "(**Alpha**) **the `*` sign**, _does not specify_.",
            [("strong", "Alpha"), ("strong", "the `*` sign"), ("emphasis", "does not specify")],
        ),
        ("**굵게**는 *강조*를, **Примітка.**", [("strong", "굵게"), ("emphasis", "강조"), ("strong", "Примітка.")]),
        ("<b>also</b> <em>so</em> <code>x</code> <B>y</b>", [("strong", "also"), ("emphasis", "so"), ("code", "x")]),
        ("## Known limits ##", [("strong", "Known limits")]),
        ("**`floor`** or **`door` here**", [("strong", "`floor`"), ("strong", "`door` here")]),
        ("_never_ here, _only_ there", [("emphasis", "never"), ("emphasis", "only")]),
        ("# Heading", [("strong", "Heading")]),
    ],
)
def test_certain_marks_of_markdown_and_html_are_emphasis(text: str, expected: list[tuple[str, str]]):
    assert expected == [each for each in kinds(text) if each[0] != "text"]


@pytest.mark.parametrize(
    "text",
    [
        "a_b_c and 2*3*4 and 2**3**4",
        "*.example.com, or *.example.org, **/a/*.go, **/b",
        "src/**/test/**/x, a/*/b/*, /hea*, '*/*', *s are allowed",
        "matches *prod* or *stage*, e.g. *log*",
        'x.__name__, __address__, _id, "_id_", $_x_, _http._tcp.example.org_',
        "# of replicas, or more",
        "# Of the nodes. Those that are ready",
        "*string or *int; **kwargs or **options",
        "* a * b *",
        "in the form <b> or <i>, <code>:<em>",
        "the regular expression ^a\\*b$ or [a-z]\\* or \\d\\*",
        "C:\\dir\\*",
    ],
)
def test_what_only_resembles_a_mark_is_text(text: str):
    assert [("text", text)] == kinds(text)


def test_an_escaped_sign_stands_without_its_backslash():
    assert [("text", "The only place a * is allowed is the end; not **bold**.")] == kinds(
        r"The only place a \* is allowed is the end; not \*\*bold\*\*."
    )


def test_plain_text_has_no_marks():
    text = "**Note:** see [the `x` **page**](https://a.b), <https://c.d> or <code>_y_</code>"

    assert "Note: see the x page, https://c.d or _y_" == plain_text(text)


# Summaries


@pytest.mark.parametrize(
    ("text", "first"),
    [
        ("Trusts X.509 anchors, e.g. roots. Second.", "Trusts X.509 anchors, e.g. roots."),
        ("Needs v1.2.3 or later. Second.", "Needs v1.2.3 or later."),
        ("Sets spec.foo, etc. and more. Second.", "Sets spec.foo, etc. and more."),
        ("Names, labels, etc. Second.", "Names, labels, etc."),
        ("See https://a.b/c.d for it. Second.", "See https://a.b/c.d for it."),
        ("Calls `a. B` twice. Second.", "Calls `a. B` twice."),
        ("Is set (see the note. It matters.) here. Second.", "Is set (see the note. It matters.) here."),
        ("The range is [0, 5). Second.", "The range is [0, 5)."),
        ('Says "yes." Second.', 'Says "yes."'),
        ("Is it? Second.", "Is it?"),
        ("A, b, ... c. Second.", "A, b, ... c."),
        ("1. First. Second.", "1. First."),
        ("Опис, напр. том, тощо. Друге.", "Опис, напр. том, тощо."),
        ("볼륨을 설명한다. 둘째.", "볼륨을 설명한다."),
        ("**Note. Well.** First. Second.", "**Note. Well.** First."),
        ("no stop at all", "no stop at all"),
    ],
)
def test_the_first_sentence_is_a_full_one(text: str, first: str):
    assert (first, text[len(first) :].strip()) == split_sentence(text)


def test_the_rest_stands_without_the_summary():
    blocks = parse_description("One. Two.\n\n- a").blocks

    assert (paragraph("One."), (paragraph("Two."), bullets("a"))) == split_first_sentence(blocks)


def test_a_summary_that_fills_its_paragraph_leaves_none():
    assert (paragraph("One."), ()) == split_first_sentence(parse_description("One.").blocks)


def test_a_description_that_begins_with_a_list_has_no_summary():
    blocks = parse_description("- a\n- b").blocks

    assert (None, blocks) == split_first_sentence(blocks)


def test_the_first_sentence_keeps_the_language_of_its_paragraph():
    first, rest = split_first_sentence((Paragraph(text="One. Two.", lang="en"),))

    assert Paragraph(text="One.", lang="en") == first
    assert (Paragraph(text="Two.", lang="en"),) == rest


# Addresses in words

CONVENTIONS = "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md"


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (f"Is a. More info: {CONVENTIONS}#resources", "API conventions: resources"),
        (f"Докладніше: {CONVENTIONS}#spec-and-status", "API conventions: spec and status"),
        ("see https://example.org/docs/concepts/storage/volumes/#volumes.", "volumes"),
        ("More info: https://examples.example.org/volumes/rbd/README.md#how-to-use-it", "rbd: how to use it"),
        ("See https://git.example.org/project/project/issues/108255", "issues 108255"),
        ("More info: https://git.k8s.io/enhancements/keps/sig-node/585-runtime-class", "runtime class"),
    ],
)
def test_a_long_address_of_further_reading_is_shown_as_words(text: str, words: str):
    link = next(span for span in parse_spans(text) if span.kind == "link")

    assert words == link.text
    assert link.href in text


@pytest.mark.parametrize(
    "text",
    [
        "See https://example.org/docs.",
        "Defaults to https://auth.apps.example.org/oauth2/access_token.",
        "The token URL: https://auth.apps.example.org/oauth2/access_token",
        "More info: https://a-very-long-name-of-a-host.example.org/",
        "More info: https://example.org/documents/0f3a9c?x=1&y=2&token=3",
    ],
)
def test_an_address_that_is_short_or_a_value_stands_as_it_is(text: str):
    link = next(span for span in parse_spans(text) if span.kind == "link")

    assert link.href == link.text
