"""Texts carry their message key and state, and no output shows a draft as if it were reviewed."""

import pytest
from apiglot.document.briefs import build_briefs
from apiglot.document.localize import message_id
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import PseudoTranslations, Translations
from apiglot.text.blocks import EnumValue, Item, Paragraph, iter_texts
from apiglot.writers.pages.mkdocs import MkDocsWriter
from apiglot.writers.templates import create_environment

from tests.document.builders import TEMPLATES
from tests.support.uncached import render_all
from tests.writers.fixture import FORMATS, PAGE, document_of, outline, render, to_html, walk
from tests.writers.pages.drafts import with_drafts


def test_every_text_is_translated_and_keeps_its_key():
    document = document_of(outline(), PseudoTranslations())
    sources, results = (
        [node for node in walk((each.pages, each.partials)) if isinstance(node, Paragraph | Item | EnumValue)]
        for each in (outline(), document)
    )

    expected = [(each.text, "translated" if each.text else "") for each in sources]
    assert expected == [(each.msgid, each.state) for each in results]


def test_a_page_rendered_alone_is_the_same_as_in_a_full_run():
    def writer():
        document = with_drafts()
        return MkDocsWriter(document, create_environment((TEMPLATES,), document.locale.translations))

    assert render_all(writer())[PAGE] == writer().render_page(PAGE)


def test_every_fallback_names_its_message():
    document = with_drafts(publish=False)
    html = to_html(render(document, "site")[PAGE], "site")

    expected = {message_id(text.msgid, text.context) for text in document.iter_texts(document.page(PAGE))}
    assert expected == set(html.xpath("//*[@lang='en']/@data-message"))
    assert "Переклад" not in html.text_content()


def test_every_translation_names_its_original():
    document = with_drafts()
    html = to_html(render(document, "site")[PAGE], "site")

    expected = {message_id(text.msgid, text.context) for text in document.iter_texts(document.page(PAGE))}
    assert expected == {mark.partition("-")[0] for mark in html.xpath("//@data-original")}


@pytest.mark.parametrize("form", [form for form in FORMATS if form != "site"])
def test_only_the_site_has_marks_for_originals(form):
    assert "data-original" not in "".join(render(with_drafts(), form).values())


def test_an_override_of_the_marks_reaches_every_text(tmp_path):
    marks = (TEMPLATES / "parts/marks.md.j2").read_text().replace("lang=text.lang", "lang=text.lang, translate='yes'")
    (tmp_path / "parts").mkdir()
    (tmp_path / "parts/marks.md.j2").write_text(marks)

    html = to_html(render(with_drafts(publish=False), "site", tmp_path)[PAGE], "site")

    assert html.xpath("//*[@lang='en']") == html.xpath("//*[@translate]") != []


@pytest.mark.parametrize("form", FORMATS)
def test_every_draft_is_followed_by_a_label_and_the_english(form):
    document = with_drafts()
    shown = to_html(render(document, form)[PAGE], form).text_content()

    for text in document.iter_texts(document.page(PAGE)):
        between, english, _ = shown.partition(text.text)[2].partition(text.msgid)
        assert english, text.msgid
        assert "draft" in between.lower(), text.msgid


def test_the_english_of_a_draft_is_at_most_one_click_away():
    html = to_html(render(with_drafts(), "site")[PAGE], "site")

    assert 1 == max(len(each.xpath("ancestor::details[not(@open)]")) for each in html.xpath("//*[@lang='en']"))


def test_explain_and_editors_label_a_draft():
    base = build_briefs(with_drafts())["g.v1.KettleSpec"].fields[0]

    assert ("required", "draft") == base.marks
    assert "Where it sits." in iter_texts(base.more)


@pytest.mark.parametrize("form", FORMATS)
def test_no_break_spaces_and_joiners_in_translations_reach_every_output(form):
    translation = "Type\xa0: a\u202f; b\u200cc."
    english = document_of(outline())
    entries = tuple(PoEntry(msgid=text.text, msgstr=translation) for text in english.iter_texts(english.pages))
    document = document_of(outline(), Translations("fr", [Catalog(domain="g", locale="fr", entries=entries)]))

    shown = to_html(render(document, form)[PAGE], form).text_content()

    assert 0 < shown.count(translation) == shown.count("; b")
