from collections import Counter
from pathlib import Path

import pytest
from apiglot.text.blocks import (
    Block,
    CodeBlock,
    EnumTable,
    EnumValue,
    Item,
    ListBlock,
    Paragraph,
    Table,
    iter_texts,
    map_texts,
)
from apiglot.text.description import parse_description, strip_internal_notes
from apiglot.text.lines import split_internal_lines
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from tests.model.descriptions import characters, descriptions


def blocks(description: str) -> tuple[Block, ...]:
    return parse_description(description).blocks


def paragraph(text: str) -> Paragraph:
    return Paragraph(text=text)


def bullets(*items: str | Item) -> ListBlock:
    return ListBlock(items=tuple(Item(text=item) if isinstance(item, str) else item for item in items))


def numbers(*items: str | Item, start: int = 1) -> ListBlock:
    return ListBlock(ordered=True, start=start, items=bullets(*items).items)


def visible(text: str) -> Counter[str]:
    return Counter("".join(text.split()))


# Paragraphs


@pytest.mark.parametrize("description", ["", " \n\t\n ", "\x00\x1b"])
def test_a_description_without_characters_has_no_blocks(description: str):
    assert () == blocks(description)


@pytest.mark.parametrize(
    "text",
    [
        "matches the triple <key,value,effect> using <operator>.",
        "in the format '<type>://<id>'; immutable in Kubernetes < 1.29",
        """'*' all. '*/*' x; "*"; /hea*; *s are allowed""",
        "x.__name__; matches _any_ Rule; $(VAR), $$(VAR); 2^63-1; ~tilde~; a~b~c",
        "2/2/1: | zone1 | zone2 |",
        "{{ .cluster.name }}, {% raw %}, ${x}",
        "<script>alert(1)</script> &lt;b&gt; &#60;",
        "the product a * b and x - y",
        "Обʼєкт 개체 😀 שלום a\u200bb a\u00a0b",
    ],
)
def test_a_sentence_is_one_paragraph_with_all_its_characters(text: str):
    assert (paragraph(text),) == blocks(text)


def test_a_blank_line_parts_paragraphs():
    assert (paragraph("One."), paragraph("Two.")) == blocks("One.\n\n \nTwo.")


def test_wrapped_lines_and_runs_of_spaces_are_one_line():
    assert (paragraph("Create enables keystores. If true, a file."),) == blocks(
        "Create enables\nkeystores.  If\ntrue, a file."
    )


def test_line_ends_are_normalised_and_control_characters_dropped():
    assert (paragraph("a b"), paragraph("cd")) == blocks("a\r\nb\r\rc\x02\x1b\x9fd\u2028")


def test_tabs_count_as_four_spaces():
    assert (paragraph("a b"),) == blocks("a\tb")


@pytest.mark.parametrize(
    "line", ["## Heading", "---", "> quote", "+kubebuilder:validation:Enum=A", "TODO: mend", "==="]
)
def test_a_line_that_would_be_structure_is_text_of_its_own(line: str):
    assert (paragraph("Before."), paragraph(line)) == blocks(f"Before.\n{line}")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("> Wait for\n> 30 seconds,\n>then retry\nonce.", ["> Wait for 30 seconds, then retry once."]),
        ("> One\n> two.\n>\n> Three\n> four.", ["> One two.", ">", "> Three four."]),
        ("> Steps:\n> 1. a long\n>    item\n> 2. another", ["> Steps:", "> 1. a long item", "> 2. another"]),
        ("> Outer\n> > inner\n> > too", ["> Outer", "> > inner too"]),
        ("> [!NOTE]\n> Be\n> careful.", ["> [!NOTE]", "> Be careful."]),
        ("> ```\n> one\n> two\n> ```", ["> ```", "> one", "> two", "> ```"]),
        ("> 0 enables it\n> 10 is slow", ["> 0 enables it", "> 10 is slow"]),
        (">>> one()\n>>> two()", [">>> one()", ">>> two()"]),
    ],
)
def test_the_wrapped_lines_of_a_block_quote_are_one_paragraph(text: str, expected: list[str]):
    assert tuple(map(paragraph, expected)) == blocks(text)


@pytest.mark.parametrize(
    "text", ["1986. A year", "+ plus", "-securityContext.windowsOptions", "2. second", "* * *", "- "]
)
def test_what_only_resembles_a_list_is_text(text: str):
    assert (paragraph(text.strip()),) == blocks(text)


# Code


def test_a_fence_is_one_code_block_with_its_blank_lines_and_indentation():
    expected = (
        paragraph("The format is:"),
        CodeBlock(text="<quantity> ::= <n>\n\n  (Note that.)\n\n<n> ::= 1"),
        paragraph("No matter which."),
    )

    assert expected == blocks(
        "The format is:\n\n```\n<quantity> ::= <n>\n\n  (Note that.)\n\n<n> ::= 1\n```\n\nNo matter which."
    )


def test_the_word_behind_a_fence_is_its_language():
    assert (CodeBlock(text="a: 1", language="yaml"),) == blocks("~~~yaml\na: 1\n~~~")


def test_code_may_stand_beside_its_fences():
    """Kubernetes joins lines: ``` <quantity> ::= ... ```."""
    assert (CodeBlock(text="<a> ::= b\n\n<c> ::= d"),) == blocks("``` <a> ::= b\n\n<c> ::= d ```")


def test_a_fence_without_an_end_is_text():
    assert (paragraph("``` a"), paragraph("b")) == blocks("``` a\n\nb")


@pytest.mark.parametrize("indentation", ["\t", "    "])
def test_indented_lines_behind_a_blank_line_are_code(indentation: str):
    expected = (paragraph("Example:"), CodeBlock(text="Object{\n  spec: x\n\n}"), paragraph("After."))

    assert expected == blocks(f"Example:\n\n{indentation}Object{{\n{indentation}  spec: x\n\n{indentation}}}\n\nAfter.")


def test_two_spaces_are_enough_behind_a_colon():
    expected = (paragraph("In the range:"), CodeBlock(text="[0, .spec.replicas)."), paragraph("If unset"))

    assert expected == blocks("In the range:\n  [0, .spec.replicas).\nIf unset")


def test_indented_lines_that_go_on_with_a_sentence_are_text():
    assert (paragraph("Use this if: a) capacity tracking is needed, b) x"),) == blocks(
        "Use this if: a) capacity\n   tracking is needed,\n   b) x"
    )


def test_json_without_a_fence_is_code_between_texts():
    json = '"sel": {\n  "k": [\n    1\n  ]\n}'

    assert (paragraph("as follows:"), CodeBlock(text=json), paragraph("If instead")) == blocks(
        f"as follows: {json}\n\nIf instead"
    )


def test_text_behind_the_last_bracket_is_kept():
    assert (CodeBlock(text="{\n}"), paragraph("or not.")) == blocks("{\n} or not.")


def test_a_bracket_that_is_never_closed_is_text():
    assert (paragraph("as follows: { or"),) == blocks("as follows: {\nor")


def test_a_drawing_of_bars_keeps_its_lines():
    drawing = "* * * * *\n| | | | |\n| | | month (1-12)\nminute (0-59)"

    assert (paragraph("Format:"), CodeBlock(text=drawing)) == blocks(f"Format:\n{drawing}")


# Lists


def test_lists_nest_and_keep_their_numbers():
    expected = (
        paragraph("Notes:"),
        bullets(Item(text="a", blocks=(bullets("b"),))),
        paragraph("Order:"),
        numbers("If X", Item(text="If Y:", blocks=(bullets("z"),))),
    )

    assert expected == blocks("Notes:\n- a\n  - b\n\nOrder:\n  1. If X\n  2. If Y:\n     - z")


def test_a_list_goes_on_behind_blank_lines_and_wrapped_lines():
    assert (bullets("Exact: match a request.", "Equivalent: match a resource."),) == blocks(
        "- Exact: match\n  a request.\n\n- Equivalent: match a\nresource."
    )


def test_a_sentence_behind_an_indented_list_is_a_paragraph():
    assert (paragraph("the higher of:"), bullets("four pods", "double"), paragraph("No stabilization.")) == blocks(
        "the higher of:\n  * four pods\n  * double\nNo stabilization."
    )


def test_a_paragraph_and_code_may_belong_to_an_entry():
    item = Item(text="a", blocks=(paragraph("more"), CodeBlock(text="code")))

    assert (bullets(item, "b"),) == blocks("- a\n\n  more\n\n      code\n\n- b")


def test_numbering_that_goes_on_behind_a_paragraph_keeps_its_start():
    assert (numbers("a"), paragraph("between"), numbers("b", start=2)) == blocks("1. a\n\nbetween\n\n2. b")


def test_a_name_above_its_sentence_is_an_entry_with_a_paragraph():
    item = Item(text="Pending", blocks=(paragraph("Pending indicates unmet requirements."),))

    assert (bullets(item, "Done"),) == blocks("- Pending\n  Pending indicates unmet\n  requirements.\n- Done")


@pytest.mark.parametrize("lead", ["Valid options are:", "Valid options are:\n"])
def test_indented_terms_are_entries(lead: str):
    assert (paragraph("Valid options are:"), bullets("Localhost - on the node.", "Unconfined - none.")) == blocks(
        f"{lead}\n  Localhost - on the node.\n  Unconfined - none."
    )


def test_quoted_terms_behind_a_colon_are_entries():
    assert (
        paragraph("allowed values are:"),
        bullets("`A`: Deprecated. No.", "`B`: Secure. Yes (e.g., so)."),
    ) == blocks("allowed values are:\n`A`: Deprecated. No.\n`B`: Secure. Yes\n(e.g., so).")


# Enum values


def test_possible_enum_values_are_a_table_and_gone_from_the_prose():
    expected = (
        paragraph("Type of set."),
        EnumTable(
            values=(EnumValue(value="A", text="means x"), EnumValue(value="", text="None"), EnumValue(value="B"))
        ),
    )

    assert expected == blocks('Type of set.\n\n\nPossible enum values:\n - `"A"` means x\n - `""` None\n - `"B"`')


@pytest.mark.parametrize("allowance", ["Custom values allowed.", "Other values are also accepted."])
def test_a_table_is_open_where_the_prose_allows_other_values(allowance: str):
    table = blocks(f'One of A. {allowance}\n\nPossible enum values:\n - `"A"` means x')[1]

    assert isinstance(table, EnumTable)
    assert table.open


def test_no_other_values_are_allowed_leaves_a_table_closed():
    table = blocks('No other values are allowed.\n\nPossible enum values:\n - `"A"` means x')[1]

    assert isinstance(table, EnumTable)
    assert not table.open


def test_values_named_in_prose_are_no_table():
    assert (paragraph("One of X, Y. Custom values allowed"),) == blocks("One of X, Y. Custom values allowed")


# What is internal by convention

INTERNAL = "Shown.\n+kubebuilder:validation:Enum=A\nTODO(x): mend\n```\n---\n```\n---\nnever for readers\nTODO"


def test_internal_lines_are_shown_unless_dropped():
    assert visible(INTERNAL) == visible("".join((*characters(blocks(INTERNAL)), *parse_description(INTERNAL).consumed)))


def test_internal_lines_can_be_dropped():
    assert (paragraph("Shown."), CodeBlock(text="---")) == parse_description(strip_internal_notes(INTERNAL)).blocks


def test_dropped_lines_are_counted():
    dropped = ["+kubebuilder:validation:Enum=A", "TODO(x): mend", "---", "never for readers", "TODO"]

    assert dropped == split_internal_lines(INTERNAL.split("\n"))[1]


# Texts of blocks

NESTED = 'One.\n\n- a\n\n  more\n- b:\n  1. c\n\n         code\n\nPossible enum values:\n - `"X"` means x\n - `"Y"`'


def test_texts_come_in_reading_order_without_code():
    assert ["One.", "a", "more", "b:", "c", "means x"] == list(iter_texts(blocks(NESTED)))


def test_mapped_replaces_each_text_and_nothing_else():
    seen: list[str] = []

    def translated(each):
        if each.text:  # An enum value may have no meaning.
            seen.append(each.text)
        return replace(each, text=each.text.upper(), lang="en")

    result = map_texts(blocks(NESTED), translated)

    assert list(iter_texts(blocks(NESTED))) == seen
    assert [text.upper() for text in seen] == list(iter_texts(result))
    assert [block for block in result if isinstance(block, CodeBlock)] == [
        block for block in blocks(NESTED) if isinstance(block, CodeBlock)
    ]


def test_mapping_to_itself_changes_nothing():
    assert blocks(NESTED) == map_texts(blocks(NESTED), lambda each: each)


# Nothing is lost

FRAGMENTS = (
    *(
        "a word. ",
        " - ",
        " * ",
        "1. ",
        "2) ",
        "```",
        "~~~",
        "`",
        "\n",
        "\n\n",
        "\n    ",
        "\n  - ",
        ": - ",
        "{",
        "}",
        "\n}",
    ),
    *("[", "]", '"k": {', "\t", "Possible enum values:", ' - `"A"` x', "---", "# ", "> ", "+x", "TODO", "e.g. ", "|"),
    *("<br>", "<li>", "</li>", "<ul>", "<p>", "a) ", "+ ", "|---|", "\n| ", "A: b c d", "key:", "A - b", "**", "_"),
    *("https://a.b/c", "(", ")", "\r", "\x07", "\u2028", "é", "한", " ", "a * b", "Capital: ", "- ", "* "),
)


@settings(max_examples=300, deadline=None)
@given(st.lists(st.sampled_from(FRAGMENTS), max_size=30).map("".join))
def test_blocks_hold_every_character_but_the_marks_taken(description: str):
    parsed = parse_description(description)
    written = Counter({key: count for key, count in visible(description).items() if key.isprintable()})

    assert written == visible("".join((*characters(parsed.blocks), *parsed.consumed)))


def test_blocks_hold_every_character_of_the_real_descriptions(data: Path):
    for description in descriptions(data):
        parsed = parse_description(description)

        assert visible(description) == visible("".join((*characters(parsed.blocks), *parsed.consumed))), description


def test_what_is_taken_from_the_real_descriptions_is_marks_only(data: Path):
    taken = {mark for description in descriptions(data) for mark in parse_description(description).consumed}

    assert {mark for mark in taken if not mark.rstrip(".)").isdigit()} <= {
        "-",
        "*",
        "```",
        "",
        "Possible enum values:",
        '-`""`',
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    "repeated", ["word ", "`", "[", "(", ". ", "- a\n", "x: - a ", "{\n", "|\n", "    a\n\n", "a:\n  b\n", "1. a "]
)
def test_a_very_long_description_is_parsed(repeated: str):
    description = repeated * (200_000 // len(repeated))
    parsed = parse_description(description)

    assert visible(description) == visible("".join((*characters(parsed.blocks), *parsed.consumed)))


def test_deep_lists_end_as_text():
    description = "\n".join(f"{'  ' * depth}- a" for depth in range(500))

    assert visible(description) == visible(
        "".join((*characters(blocks(description)), *parse_description(description).consumed))
    )


# Markdown and HTML


def test_a_table_of_markdown_has_rows_of_cells():
    table = Table(
        rows=(
            (paragraph("Mode"), paragraph("Meaning")),
            (paragraph("`A`"), paragraph("one | two")),
            (paragraph("`B`"), paragraph("")),
        )
    )

    assert (paragraph("Modes:"), table, paragraph("After.")) == blocks(
        "Modes:\n| Mode | Meaning |\n|:-----|---------|\n| `A`  | one \\| two |\n| `B` |\nAfter."
    )
    assert ["Modes:", "Mode", "Meaning", "one | two"] == list(iter_texts(blocks("Modes:\n\n" + TABLE)))


TABLE = "| Mode | Meaning |\n|---|---|\n| `A` | one \\| two |\n| 1 | `b` |"


@pytest.mark.parametrize("text", ["| a | b |\n| c | d", "a | b\n---", "| a | b |\n|---|\nc"])
def test_bars_without_a_ruler_of_their_width_are_no_table(text: str):
    assert not any(isinstance(block, Table) for block in blocks(text))


def test_tags_of_lists_and_line_breaks_are_structure():
    expected = (paragraph("One."), paragraph("Two <b>x</b>."), bullets("a", "b c"), paragraph("Then:"), numbers("d"))

    assert expected == blocks(
        "One.<br />Two <b>x</b>.<ul><li>a</li>\n<li> b\nc</li></ul>\n<p>Then:</p><ol><li>d</li></ol>"
    )


@pytest.mark.parametrize("text", ["in the form <host>:<p>", "`<br>` and `<li>`", "<br-x> <list>", "<div>x</div>"])
def test_other_angle_brackets_are_text(text: str):
    assert (paragraph(text),) == blocks(text)


def test_tags_in_code_stay():
    assert (CodeBlock(text="<ul><li>a</li></ul><br>"), paragraph("b")) == blocks(
        "```\n<ul><li>a</li></ul><br>\n```\n<br>b"
    )


def test_a_link_whose_target_stands_apart_has_it():
    assert (paragraph("See the [App Role](https://a.b/c) and [more](https://d.e), `[x]`, [1]."),) == blocks(
        "See the [App Role] and [more][x], `[x]`, [1].\n\n[App role]: https://a.b/c 'Title'\n[x]: <https://d.e>"
    )


def test_a_target_that_nothing_names_is_a_link():
    assert (paragraph("One."), paragraph("[x](https://a.b)")) == blocks("One.\n\n[x]: https://a.b")


# What writers of comments do without marks


@pytest.mark.parametrize(
    "lines",
    [
        "Localhost - a profile on the node.\nNone - no\nprofile.",
        "Always: the image is pulled.\nNever: the image is never pulled.",
        "`primary`  - the primary\n`all`      - all of them",
        "every day:      0 3 * * *\nevery hour:     0 * * * *",
    ],
)
def test_lines_of_names_and_meanings_are_a_list(lines: str):
    lead, found, after = blocks(f"Valid options are:\n{lines}\nEmpty means none.")

    assert (paragraph("Valid options are:"), paragraph("Empty means none.")) == (lead, after)
    assert isinstance(found, ListBlock)
    assert 2 == len(found.items)


@pytest.mark.parametrize(
    "text", ["Sets x.\nNote: it is this one.\nImportant: it is that one.", "a - b\nis the rest of it", "A: b\nC: d"]
)
def test_sentences_with_a_colon_or_a_dash_are_text(text: str):
    assert not any(isinstance(block, ListBlock) for block in blocks(text))


def test_other_marks_of_lists_need_a_second_entry():
    letters = ListBlock(ordered=True, letters=True, items=bullets("x", "y").items)

    assert (bullets("a", "b"), paragraph("Steps"), numbers("c", "d"), letters) == blocks(
        "+ a\n+ b\n\nSteps\n1) c\n2) d\na) x\nb) y"
    )
    assert (paragraph("a) alone + more"),) == blocks("a) alone\n+ more")


def test_indented_sentences_are_paragraphs():
    assert (
        paragraph("With a license:"),
        paragraph("The budget does not allow any Pod to be removed."),
        bullets("one", "two"),
        paragraph("To disable it, leave it empty."),
    ) == blocks(
        "With a license:\n  The budget does not allow any\n  Pod to be removed.\n  - one\n  - two\n"
        "To disable it, leave it empty."
    )


YAML = "consumer:\n  fetch:\n    min: 1\n\nnet:\n  maxOpenRequests: 5\n  names: [a, b]"


def test_yaml_without_a_fence_is_one_code_block():
    assert (paragraph("Config, e.g."), CodeBlock(text=YAML, language="yaml"), paragraph("If unset, none.")) == blocks(
        f"Config, e.g.\n\n{YAML}\nIf unset, none."
    )


@pytest.mark.parametrize(
    "text", ["status: it is this", "values:\n- a\n- b", "note:\n  See what it says about that one"]
)
def test_a_colon_alone_makes_no_yaml(text: str):
    assert not any(isinstance(block, CodeBlock) for block in blocks(text))


def test_a_fence_without_an_end_ends_before_the_next_sentence():
    sentence = "This field is used only when the cluster has nodes."

    assert (paragraph("Example:"), CodeBlock(text="a: 1\n\nb: 2", language="yaml"), paragraph(sentence)) == blocks(
        f"Example:\n```yaml\na: 1\n\nb: 2\n\n{sentence}"
    )
