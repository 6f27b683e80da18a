"""Every output has the literal values, links and code of the msgstr, and the checks find the same ones."""

import re
from functools import cache
from random import Random

import pytest
from apiglot import Project
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.po.files import format_po, read_po
from apiglot.text import sentinels
from apiglot.workspace.documents import build_document
from msgspec.structs import replace

from tests.i18n.projects import make_project, po_file
from tests.sources.real import kubernetes_releases, require_release
from tests.support.bracketed_types import make_bracket_remover
from tests.writers import shown_text
from tests.writers.fixture import FORMATS
from tests.writers.random_translations import WORDS, make_message
from tests.writers.shown_text import Expected, find_losses

pytestmark = pytest.mark.slow

OUTPUTS = (*FORMATS, "tree", "search", "explain terminal", "explain markdown", "explain json")
MESSAGES_PER_LOCALE = 60
MARKDOWN = "\n\n> **Note** in Markdown."
"""Makes Apiglot read a description as CommonMark."""

CODE_OR_LINK = re.compile(
    r"(?P<ticks>`+)(?P<code>.+?)(?P=ticks)|\[(?P<label>[^\[\]]+)\]\((?P<target>https?://[^\s)]+)\)"
    r"|<(?P<enclosed>https?://[^\s>]+)>|(?P<url>https?://[\w.-]+(?:/(?:(?:[\w./#?=%:~&+,@-]|\(\w+\))*[\w/-])?)?)"
    r"(?![\w.]*[<{$*])",
    re.ASCII,
)
EMPHASIS = re.compile(r"(?<![\w.*\"'/])(\*\*|\*|_)([^\W_][\w ,:.-]*)\1(?![A-Za-z*])")


def iter_output(project, document, output):
    if output in FORMATS:
        return shown_text.iter_pages(document, output)
    if output == "tree":
        return shown_text.iter_tree_rows(document)
    if output == "search":
        return shown_text.iter_search_entries(document)
    return shown_text.iter_answers(project.api, document, output.removeprefix("explain "))


def compare(project, document, output, expect):
    """Return the msgids that were compared, and what the output has lost of each."""
    compared, losses = set(), {}
    for node, shown in iter_output(project, document, output):
        assert not re.search(sentinels.ANY, shown.text)
        for text in set(document.iter_texts(node)):
            if text.state == "translated" and (expected := expect(text.msgid, text.context)):
                compared.add(text.msgid)
                if lost := find_losses(expected, shown):
                    losses[text.msgid] = lost
    return compared, losses


# Random translations


@pytest.fixture(scope="module")
def messages():
    random = Random(7)
    locales = [locale for locale in WORDS for _ in range(MESSAGES_PER_LOCALE)]
    return [make_message(random, locale, number) for number, locale in enumerate(locales)]


@pytest.fixture(scope="module", params=["", MARKDOWN], ids=["comment", "markdown"])
def lamp(request, messages, tmp_path_factory):
    """A project with a field for each message. One catalog has all languages, because the reading depends on none."""
    descriptions = {f"field{number}": message[0] + request.param for number, message in enumerate(messages)}
    root = make_project(tmp_path_factory.mktemp("random"), "en,ja", descriptions)
    translations = {english: translation for english, translation, _ in messages}
    catalog = read_po(po_file(root, "ja").read_bytes(), "", "light")
    filled = catalog.mapped(lambda entry: replace(entry, msgstr=translations.get(entry.msgid, "")))
    po_file(root, "ja").write_text(format_po(filled), encoding="utf-8")
    project = Project.load(root)
    return project, build_document(project, "ja")


@pytest.mark.parametrize("output", OUTPUTS)
def test_an_output_shows_a_random_translation_as_it_was_written(lamp, messages, output):
    expected = {english: reading for english, _, reading in messages}

    compared, losses = compare(*lamp, output, lambda msgid, _: expected.get(msgid))

    assert losses == {}
    assert compared == expected.keys()


@pytest.mark.parametrize("is_markdown", [False, True])
def test_the_checks_find_the_code_and_links_of_a_random_translation(messages, is_markdown):
    for english, translation, expected in messages:
        read = Pair(PoEntry(msgid=english, msgstr=translation), is_markdown=is_markdown).translation

        assert (read.codes, read.urls) == (expected.codes, expected.urls), translation


# Kubernetes


def read_msgstr(msgstr: str, msgid: str) -> Expected:
    """Read a translation naively. Its signs are literal, unless the English has emphasis too."""
    codes, urls, emphasized = set(), set(), set()

    def replace_span(match):
        if match["code"]:
            codes.add(match["code"])
            return match["code"]
        urls.add(match["target"] or match["enclosed"] or match["url"])
        return f"{CODE_OR_LINK.sub(replace_span, match['label'] or '')}\n"

    if EMPHASIS.search(CODE_OR_LINK.sub("", msgid)):
        emphasized = {match[2] for match in EMPHASIS.finditer(msgstr)}
        msgstr = EMPHASIS.sub(r"\2", msgstr)
    runs = CODE_OR_LINK.sub(replace_span, msgstr).split("\n")
    return Expected(tuple(runs), frozenset(codes), frozenset(urls), frozenset(emphasized))


@pytest.fixture(scope="module")
def kubernetes():
    newest = max(kubernetes_releases())
    return Project.from_sources(require_release(newest), settings={"locales": ["en", "uk", "ko"]})


@pytest.fixture(scope="module", params=["uk", "ko"])
def translated(request, kubernetes):
    """The Document of a language, and a function that reads the msgstr of a message."""
    document = build_document(kubernetes, request.param)
    # Some outputs print a link's target after its label, so a run of text ends there.
    remove_brackets = make_bracket_remover(kubernetes.api, suffix="\n")

    @cache
    def expect(msgid, context):
        return read_msgstr(remove_brackets(document.locale.translations.lookup(msgid, context).text), msgid)

    return document, expect


@pytest.mark.usefixtures("data")
@pytest.mark.parametrize("output", OUTPUTS)
@pytest.mark.repeats("test_an_output_shows_a_random_translation_as_it_was_written")
def test_an_output_shows_every_translation_of_kubernetes_as_it_was_written(kubernetes, translated, output):
    document, expect = translated

    compared, losses = compare(kubernetes, document, output, expect)

    assert losses == {}
    if output in FORMATS:
        # A message with a placeholder is compared once for each kind that fills it.
        msgids = {message.msgid for message in kubernetes.languages.api_messages if "{kind}" not in message.msgid}
        assert msgids - compared == set()
    else:  # These have only the descriptions of types and fields, or their first paragraphs.
        assert len(compared) > 2000


@pytest.mark.usefixtures("data")
@pytest.mark.repeats("test_the_checks_find_the_code_and_links_of_a_random_translation")
def test_the_checks_find_the_code_and_links_of_every_translation_of_kubernetes(kubernetes, translated):
    document, expect = translated

    for message in kubernetes.languages.api_messages:
        context, msgid = message.key
        msgstr = document.locale.translations.lookup(msgid, context).text
        read, expected = Pair(PoEntry(msgid=msgid, msgstr=msgstr)).translation, expect(msgid, context)

        assert (read.codes, read.urls) == (expected.codes, expected.urls), msgstr
