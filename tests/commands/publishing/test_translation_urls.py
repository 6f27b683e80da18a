"""Where a text is translated, by the addresses that the settings name."""

import pytest
from apiglot.commands.publishing.coverage import create_link_finder, translation_url_pattern
from apiglot.config import parse_config
from apiglot.errors import ConfigError
from apiglot.i18n.review.links import translation_url
from apiglot.i18n.translations import PoPosition
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState

from tests.i18n.projects import configure, make_project, run

PO = PoPosition(where="locales/uk/LC_MESSAGES/storage.po", lineno=42)
WEBLATE = "https://weblate.example.org/translate/api/{domain}/{locale}/?q=source:={text}"


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ("", ""),
        (
            "repo_url: https://github.com/o/r",
            "https://github.com/o/r/blob/HEAD/locales/uk/LC_MESSAGES/storage.po?plain=1#L42",
        ),
        (
            "repo_url: https://gitlab.com/o/r/",
            "https://gitlab.com/o/r/-/blob/HEAD/locales/uk/LC_MESSAGES/storage.po#L42",
        ),
        ("repo_url: https://git.example.org/o/r", ""),
        (
            "edit_uri: 'https://git.example.org/edit/{path}'",
            "https://git.example.org/edit/locales/uk/LC_MESSAGES/storage.po",
        ),
        (
            f"edit_uri: 'https://git.example.org/edit/{{path}}'\ntranslate_uri: '{WEBLATE}'",
            "https://weblate.example.org/translate/api/storage/uk/?q=source:=%22A%20%60disk%60%20%26%20more.%22",
        ),
    ],
)
def test_address_of_a_text_follows_the_settings(settings: str, expected: str):
    pattern = translation_url_pattern(parse_config(settings))

    assert expected == (pattern and translation_url(pattern, PO, "uk", "A `disk` & more."))


def test_braces_that_are_no_placeholder_stay():
    assert "https://e.org/{x}/42" == translation_url("https://e.org/{x}/{line}", PO, "uk", "{path}")


@pytest.mark.parametrize("uri", ["ftp://e.org/{path}", "https://e.org/{line}"])
def test_address_that_leads_to_no_text_is_an_error(uri: str):
    with pytest.raises(ConfigError, match="translate_uri"):
        parse_config(f"translate_uri: '{uri}'")


@pytest.mark.parametrize(
    ("settings", "end"),
    [
        ({"repo_url": "https://github.com/o/r"}, ".po?plain=1"),
        ({"translate_uri": "https://e.org/{path}#L{line}"}, ".po"),
        ({"translate_uri": "https://e.org/{path}?line={line}"}, ".po?line=1"),
    ],
)
def test_a_published_version_links_to_no_entry_by_its_line(tmp_path, monkeypatch, settings, end):
    folder = make_project(tmp_path, "en,uk")
    configure(folder, **settings)
    project = ProjectState(folder)

    def find_url():
        translations = build_document(project, "uk").locale.translations
        return create_link_finder(project, translations, suggestions=False)("The power of the bulb.", "").url

    assert not find_url().endswith(end)
    monkeypatch.setenv("MIKE_DOCS_VERSION", "1.0")
    assert find_url().endswith(end)


@pytest.mark.slow
def test_a_published_version_does_not_reuse_the_links_of_an_earlier_build(tmp_path, monkeypatch):
    folder = make_project(tmp_path, "en,uk")
    configure(folder, repo_url="https://github.com/o/r")
    page = folder / "site/uk/reference/light/lamp-v1/index.html"
    run(folder, "build")
    assert "?plain=1#L" in page.read_text(encoding="utf-8")

    monkeypatch.setenv("MIKE_DOCS_VERSION", "1.0")
    run(folder, "build")

    assert "?plain=1#L" not in page.read_text(encoding="utf-8")
