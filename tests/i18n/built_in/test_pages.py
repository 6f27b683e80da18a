"""The Ukrainian and Korean pages of all of Kubernetes have no English prose, and summaries as full as the English."""

import re
from http import HTTPStatus

import pytest
from apiglot import Project
from apiglot.commands.publishing.generating import create_writer
from apiglot.document.texts import first_sentence
from apiglot.i18n.checks.length import weighted_length
from apiglot.kubernetes.examples.manifest_yaml import list_comments
from apiglot.text.blocks import Paragraph
from apiglot.text.inline import iter_leaf_spans
from apiglot.text.sentences import split_sentences
from apiglot.workspace.documents import build_document

from tests.sources.real import kubernetes_releases, require_release

RELEASES = tuple(kubernetes_releases())[-2:]
pytestmark = [pytest.mark.usefixtures("data"), pytest.mark.ci_cases(kubernetes=RELEASES[-1:])]

LOCALES = ("uk", "ko")

FENCE = re.compile(r"^( *)(`{3,})(\w*)\n(.*?)^\1\2$", re.MULTILINE | re.DOTALL)
NOT_PROSE = re.compile(
    r"\A---\n.*?^---$|(`+).+?\1|\]\([^()\s]*\)|https?://\S+|\{[ #][^{}\n]*\}|</?[a-z!][^<>\n]*>"
    r"|^ *(?:--8<-- [^\n]*|(?:\?\?\?\+?|!!!)[a-z -]+)",
    re.MULTILINE | re.DOTALL,
)
QUOTED = re.compile(r"«[^«»\n]*»|(?<=[ (])\"[^\"\n]*\"|'[^'\n]*'")
"""Values, and messages that the server prints in English."""
NOTATION = re.compile(r"(?<=[^\x00-\x7f]) ?\([A-Za-z]+(?: [A-Za-z]+){1,2}\)|&lt;[^<>\n]+>|\bsum\[[^\]]+\]")
"""The English name of a term after its translation, a placeholder in angle brackets, and a formula."""
LATIN_RUN = re.compile(r"(?<![\w./:=-])[A-Za-z]+(?: [A-Za-z]+)*(?![A-Za-z0-9_/=-]|\.\w)")
TERMS = re.compile(r"shuffle sharding|gang scheduling|Huge page|[Ss]erver-[Ss]ide [Aa]pply")
"""The names of features, classes, formats and libraries that the translations keep in English."""
TERSE = ("expirationseconds is the requested duration", "fstype represents the filesystem type to mount must")
"""Summaries that are short but complete. The second English sentence is really two."""
STATUS_PHRASES = {status.phrase for status in HTTPStatus}


@pytest.fixture(scope="module", params=RELEASES)
def kubernetes(request):
    document = require_release(request.param)
    return Project.from_sources(document, settings={"locales": ["en", *LOCALES]})


@pytest.fixture(scope="module")
def english_words(kubernetes):
    """The ordinary words of the descriptions and UI strings."""
    texts = " ".join(message.msgid for message in kubernetes.languages.messages)
    return frozenset(re.findall(r"(?<= )(?:a|[a-z]{2,})(?=[ ,.])", texts))


def read_prose(markdown):
    """Return the text of a page without its markup and code, but with the comments of its manifests."""

    def keep_comments(fence):
        return "\n".join(list_comments(fence[4])) if fence[3] == "yaml" else ""

    return NOT_PROSE.sub("|", FENCE.sub(keep_comments, markdown))


def find_english(prose, words):
    """Yield each run of Latin words that has two ordinary ones. A single word is a name or a value."""
    for run in LATIN_RUN.findall(TERMS.sub("|", QUOTED.sub("|", NOTATION.sub("|", prose)))):
        first, *others = run.split()
        ordinary = [word for word in (first[0].lower() + first[1:], *others) if word in words]
        if (len(ordinary) > 1 and run not in STATUS_PHRASES) or "array" in others:
            yield run


def test_english_is_found_in_text_link_titles_and_comments(english_words):
    page = "Див. [run to completion](https://a.io/b).\n\n```yaml\nargs:  # string array\n```\n\nПоле `is not set`."

    assert list(find_english(read_prose(page), english_words)) == ["run to completion", "string array"]


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.usefixtures("all_labels")
def test_no_page_has_english_prose(kubernetes, english_words, locale):
    document = build_document(kubernetes, locale)
    writer = create_writer(kubernetes, document)
    pages = {page.src_uri: writer.render_page(page.src_uri) for page in document.pages} | dict(writer.render_partials())

    english = {run: path for path, page in pages.items() for run in find_english(read_prose(page), english_words)}

    assert len(pages) > 150
    assert english == {}
    assert [path for path, page in pages.items() if re.search(r"lang=\"?en", page)] == []


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.usefixtures("all_labels")
def test_no_title_of_an_operation_has_an_english_word(kubernetes, locale):
    document = build_document(kubernetes, locale)
    operations = (each for page in document.pages if hasattr(page, "gvk") for each in page.operations)

    titles = {document.locale.phrase(operation.title) for operation in operations}

    assert [title for title in titles if re.search("[a-z]", title)] == []


def measure(text):
    return weighted_length("".join(span.text for span in iter_leaf_spans(text) if span.kind != "link"))


def list_urls(text):
    return sorted((span.href, span.text != span.href) for span in iter_leaf_spans(text) if span.kind == "link")


@pytest.mark.parametrize("locale", LOCALES)
def test_a_link_has_a_title_if_it_has_one_in_english(kubernetes, locale):
    document = build_document(kubernetes, locale)

    texts = set(document.iter_texts((document.pages, document.partials)))

    assert [text.text for text in texts if set(list_urls(text.text)) != set(list_urls(text.msgid))] == []


@pytest.mark.parametrize("locale", LOCALES)
def test_a_summary_says_as_much_as_the_english_one(kubernetes, locale):
    document = build_document(kubernetes, locale)
    texts = {text for text in document.iter_texts((document.pages, document.partials)) if isinstance(text, Paragraph)}

    too_short = {}
    for text in texts:
        summary, english = first_sentence((text,)).text, split_sentences(text.msgid)[0]
        # The translation may drop an opening such as "fsType is the".
        expected = measure(re.sub(r"^\S+ \S+ (?:the |an? )?", "", english))
        if expected > 30 and measure(summary) < 0.45 * expected and not english.lower().startswith(TERSE):
            too_short[english] = summary

    assert len(texts) > 2500
    assert too_short == {}
