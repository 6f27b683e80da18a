"""The page templates of each release still work as overrides, alone or all together."""

from __future__ import annotations

import re
from functools import partial

import pytest
from apiglot.bundled import bundled_path
from apiglot.document.localize import message_id
from apiglot.document.nodes import Entry, OperationSection, ParametersPage, ResponseRow, Section
from apiglot.i18n.extraction.messages import extract_ui_messages
from apiglot.i18n.migrations.template_strings import add_released_wordings
from apiglot.i18n.po.files import read_po

from tests.compat.archives import RELEASES, read_folder, unpack
from tests.compat.editing import write
from tests.document.builders import TEMPLATES
from tests.writers.fixture import PAGE, document_of, outline, render, to_html, walk
from tests.writers.pages.drafts import with_drafts


def read_distinct_templates():
    """Return the text of each version of a template, by its name and the first release that has it."""
    first_releases = {}
    for release in RELEASES:
        for name, content in read_folder(f"{release}/templates").items():
            first_releases.setdefault((name, content), release)
    return {(release, name): content.decode("utf-8") for (name, content), release in first_releases.items()}


FILES = read_distinct_templates()
CHANGED_FILES = [
    (release, name) for (release, name), text in FILES.items() if text != (TEMPLATES / name).read_text(encoding="utf-8")
]
"""A template that equals today's overrides nothing."""


@pytest.fixture
def templates(release, once):
    """One copy of a release's templates for all tests, because Jinja compiles each copy anew."""
    return once(f"templates-{release}", partial(unpack, f"{release}/templates"))[0]


def assert_complete(folder, form):
    """Check that pages rendered with the overrides in a folder keep their descriptions and anchors."""
    document = document_of(outline(split=True))
    pages = render(document, form, folder)
    for page in document.pages:
        if form in {"hugo", "markdown"} and isinstance(page, ParametersPage):  # Only a site has it.
            continue
        html = to_html(pages[page.src_uri], form)
        text = html.text_content()
        sections = getattr(page, "sections", ())
        assert all(part in text for each in document.iter_texts(sections) for part in each.text.split(". "))
        if form == "site":
            anchors = {
                each.anchor for each in walk(page) if isinstance(each, Section | Entry | OperationSection | ResponseRow)
            }
            anchors |= {link.anchor for moved in getattr(page, "moved", ()) for link in moved.types}
            assert anchors <= set(html.xpath("//@id")), page.src_uri
        if form in {"site", "copy"}:
            assert not re.search(r"\{ \.|\{#|\?\?\?|8<-|^:   ", text, re.MULTILINE), page.src_uri


@pytest.mark.slow
@pytest.mark.parametrize(("release", "name"), CHANGED_FILES)
def test_a_released_template_works_alone(tmp_path, release, name):
    write(tmp_path / name, FILES[release, name])

    form = name.split("/")[1].partition(".")[0] if name.startswith("formats/") else "site"
    for each in (form,) if form in {"site", "markdown", "hugo"} else ("markdown", "hugo"):
        assert_complete(tmp_path, each)


@pytest.mark.parametrize("release", RELEASES)
def test_the_templates_of_a_release_still_mark_english_and_drafts(templates):
    english, drafts = (
        to_html(render(with_drafts(publish=publish), "site", templates)[PAGE], "site") for publish in (False, True)
    )

    assert english.xpath("//*[@lang='en'][@data-message][. = 'Where it sits.']")
    assert drafts.xpath("//details[@class='more draft']/p[@lang='en'][. = 'Where it sits.']")
    assert drafts.xpath("//*[@data-original=$id]", id=message_id("Where it sits."))


@pytest.mark.parametrize("form", ["site", "copy", "markdown", "hugo"])
@pytest.mark.parametrize("release", RELEASES)
def test_all_templates_of_a_release_work_together(templates, form):
    assert_complete(templates, form)


@pytest.mark.parametrize("release", RELEASES)
def test_released_attributes_and_helpers_still_give_their_facts(templates):
    pages = render(document_of(outline()), "site", templates)
    text = " ".join(to_html(page, "site").text_content() for page in pages.values())

    for fact in (
        "default 37",
        "Maximum length: 61",
        "Each item: Maximum number of keys: 23",
        "v2 (stable)",
        "Descaling guide",
        "Appears in: Kettle",
        "RBAC: create",
        "It is on.",
    ):
        assert fact in text


@pytest.mark.parametrize(("release", "name"), FILES)
def test_an_override_can_still_import_every_released_macro(release, name):
    def macros(text):
        return set(re.findall(r"\{% macro (\w+)", text))

    assert macros(FILES[release, name]) <= macros((TEMPLATES / name).read_text(encoding="utf-8"))


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_the_strings_of_released_templates_keep_their_built_in_translations(locale):
    catalog = read_po(bundled_path(f"locales/{locale}/LC_MESSAGES/ui.po").read_bytes(), "ui.po", "ui", locale)
    catalog = add_released_wordings(catalog)
    messages = extract_ui_messages((name, text) for (_, name), text in FILES.items())

    assert set() == {message.key for message in messages} - {entry.key for entry in catalog.entries if entry.translated}


def test_an_operation_has_the_attributes_of_the_first_release():
    create = document_of(outline()).page(PAGE).operations[0]

    assert ["dryRun"] == [each.name for each in create.query_parameters]
    assert () == create.path_parameters + create.header_parameters + create.cookie_parameters
    assert create.query_parameters == create.parameters
    assert ("body", "POST-/apis/g.example.org/v1/kettles") == (create.body.name, create.id)
