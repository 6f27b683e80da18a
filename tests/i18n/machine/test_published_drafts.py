"""A site of drafts is translated throughout, and says that nobody has reviewed it."""

import re

import lxml.html
import pytest

from tests.i18n.ferry import make_ferry, teach_german, translate
from tests.i18n.projects import configure, po_file, run

pytestmark = pytest.mark.slow


def read_page(project, path):
    return lxml.html.parse(project / "site" / path / "index.html", lxml.html.HTMLParser(encoding="utf-8")).getroot()


def read_texts(page, path):
    return [" ".join(each.text_content().replace("¶", "").split()) for each in page.xpath(path)]


def test_headings_titles_and_navigation_show_their_drafts_with_a_label(ferry, server):
    teach_german(server)
    translate(ferry, server)
    configure(ferry, translations={"publish_drafts": True}, locales=["en", {"code": "de", "min_coverage": 90}])

    run(ferry, "build", "--strict")

    page = read_page(ferry, "de/reference/operations/crossings")
    assert read_texts(page, "//h1") == ["Überfahrten (Entwurf)"]
    assert "Alle Überfahrten auflisten (Entwurf)" in read_texts(page, "//h2[@data-original]")
    assert read_texts(page, "//title")[0].startswith("Überfahrten (Entwurf)")
    assert "Überfahrten (Entwurf)" in read_texts(page, "//nav//a")
    assert "Fahrplan (Entwurf)" in read_texts(read_page(ferry, "de"), "//h2")
    assert read_page(ferry, "en/reference/operations/crossings").xpath("//a[@hreflang='de']")
    assert run(ferry, "stats").split()[:12] == "translated reviewed drafted words fuzzy de 0 % 0 % 100 %".split()  # noqa: SIM905
    run(ferry, "check")


def test_headings_stay_english_unless_drafts_are_published(ferry, server):
    teach_german(server)
    translate(ferry, server)

    run(ferry, "generate")

    assert "Überfahrt" not in (ferry / "docs/de/reference/operations/crossings.md").read_text(encoding="utf-8")


def test_the_drafts_of_labels_are_published_with_a_notice(tmp_path):
    project = make_ferry(tmp_path, "en,it")
    configure(project, translations={"publish_drafts": True})
    run(project, "build", "--locale", "it")
    file = po_file(project, "it", "ui")
    text = file.read_text(encoding="utf-8")
    for english, italian in {"Overview": "Panoramica", "Responses": "Risposte"}.items():
        text = re.sub(rf'((?:msgctxt .*\n)?msgid "{english}"\n)msgstr ""', rf'#, fuzzy\n\1msgstr "{italian}"', text)
    file.write_text(text, encoding="utf-8")

    run(project, "build", "--locale", "it")

    page = read_page(project, "it/reference/operations/crossings")
    assert "Panoramica" in read_texts(page, "//nav//a")
    assert "Risposte" in page.text_content()
    assert "Some headings and labels are unreviewed drafts." in page.text_content()
