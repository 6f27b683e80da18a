"""The manual is complete, has the same structure in each language, and matches the code."""

import json
import re
from pathlib import Path

import pytest
from apiglot.cli import main
from apiglot.config import parse_config
from apiglot.diagnostics.registry import CHECKS
from apiglot.i18n.glossary.terms import REQUIRED_COLUMNS
from apiglot.i18n.languages.grammar import MODIFIERS
from apiglot.i18n.po.files import read_po
from apiglot.listing.translated_pages import compute_checksum, format_checksum_line, read_checksum, read_front_matter
from click.testing import CliRunner
from mkdocs.utils.meta import get_data

from tests.support.guide_runner import ROOT, blocks

LOCALES = ("en", "uk", "ko")
MAY_LAG = ("en", *(pytest.param(locale, marks=pytest.mark.release) for locale in LOCALES[1:]))
"""The locales of a test that a change to the English manual alone would fail in Ukrainian and Korean."""


@pytest.fixture(params=LOCALES)
def guide(request: pytest.FixtureRequest, root: Path) -> str:
    return text(root, request.param)


def text(root: Path, locale: str, name: str = "translating") -> str:
    return (root / "docs" / locale / "guides" / f"{name}.md").read_text(encoding="utf-8")


@pytest.mark.release
@pytest.mark.parametrize("name", sorted(path.stem for path in ROOT.glob("docs/uk/guides/*.md")))
def test_sections_are_the_same_in_each_language(root: Path, name: str):
    pages = (text(root, locale, name) for locale in LOCALES)
    english, *others = (sorted(re.findall(r"\{(#[a-z-]+)\}$", page, re.MULTILINE)) for page in pages)

    assert english
    assert [english, english] == others, f"give {name}.md the same anchors in docs/en, docs/uk and docs/ko"


@pytest.mark.release
@pytest.mark.parametrize("locale", LOCALES[1:])
def test_each_translated_guide_has_the_checksum_of_the_english(root: Path, locale: str):
    behind = []
    for translation in sorted(root.glob(f"docs/{locale}/guides/*.md")):
        checksum = compute_checksum((root / "docs/en/guides" / translation.name).read_bytes())
        if read_checksum(read_front_matter(translation.read_bytes())) != checksum:
            behind.append(f"{translation.name}: {format_checksum_line(checksum)}")

    assert [] == behind, "compare each guide with the English, correct it, and paste its line into the front matter"


@pytest.mark.parametrize("locale", MAY_LAG)
def test_the_index_and_the_sidebar_list_every_guide(root: Path, locale: str):
    body, meta = get_data(text(root, locale, "index"))
    guides = {path.stem for path in root.glob("docs/en/guides/*.md")} - {"index"}
    sidebar = [name.removesuffix(".md") for names in meta["nav_sections"].values() for name in names]

    assert sorted(sidebar) == sorted(guides)
    assert re.findall(r"\]\(([\w-]+)\.md\)", body) == sidebar


@pytest.mark.parametrize("locale", MAY_LAG)
def test_the_index_lists_guides_by_their_titles(root: Path, locale: str):
    links = re.findall(r"\[([^\]]+)\]\(([\w-]+)\.md\)(?:\{lang=(\w+)\})?", text(root, locale, "index"))

    assert links
    for title, name, marked_language in links:
        language = locale if (root / f"docs/{locale}/guides/{name}.md").is_file() else "en"
        assert f"# {title}" in text(root, language, name).split("\n")
        assert language == (marked_language or locale), name


def test_no_guide_has_a_raw_link_that_the_build_cannot_check(root: Path):
    pages = {path: path.read_text(encoding="utf-8") for path in root.glob("docs/*/guides/*.md")}

    assert [] == [path for path, page in pages.items() if '<a href="../' in page]


@pytest.mark.slow
def test_every_key_of_the_json_reports_is_documented(root: Path, tmp_path: Path):
    def run(*arguments):
        return CliRunner().invoke(main, ["--project", str(tmp_path), *arguments]).stdout

    def list_keys(value, parent=""):
        if isinstance(value, list):
            return {key for item in value for key in list_keys(item)}
        if not isinstance(value, dict):
            return set()
        own = set() if parent in {"summary", "domains", "kinds"} else set(value)
        return own.union(*(list_keys(item, key) for key, item in value.items()))

    (tmp_path / "apiglot.yml").write_text("locales: [en, de]\n")
    run("import", str(root / "docs/en/guides/greenhouse.yaml"))
    commands = ("check --format json", "stats --next 1 --format json", "explain greenhouse.spec.climate --output json")
    keys = list_keys([json.loads(run(*command.split())) for command in commands])

    assert {"advice", "msgctxt", "marks"} <= keys <= set(re.findall(r"`(\w+)`", text(root, "en", "json-reports")))


def list_named_checks(guide: str) -> set[str]:
    """Return the names in a guide's code spans that have the form of a check's ID."""
    return set(re.findall(r"`([a-z]+-[a-z]+)`", guide)) - {"apiglot-format", "core-pod"}


def test_the_checks_that_translators_read_about_exist(guide: str):
    named = list_named_checks(guide)

    assert named
    assert named <= {check.name or id_ for id_, check in CHECKS.items()}


@pytest.mark.release
@pytest.mark.parametrize("locale", LOCALES[1:])
def test_translators_read_about_the_same_checks_in_each_language(root: Path, locale: str):
    assert list_named_checks(text(root, "en")) == list_named_checks(text(root, locale))


@pytest.mark.parametrize(("locale", "name"), [*((locale, "reviewing") for locale in LOCALES), ("en", "checks")])
def test_settings_in_a_guide_are_valid_and_have_an_effect(locale: str, name: str):
    examples = [block.text for block in blocks(name, locale) if block.language == "yaml"]

    assert examples
    assert [] == [example for example in examples if parse_config(example) == parse_config("")]


@pytest.mark.parametrize("locale", LOCALES)
def test_messages_in_the_guide_are_valid(locale: str):
    examples = [block.text for block in blocks("translating", locale) if block.language == "po"]

    assert examples
    for example in examples:
        entries = read_po(example.encode(), "guide.po", "storage").entries

        assert entries
        assert ("#| msgid" in example) == any(entry.previous for entry in entries)


def test_the_glossary_guide_describes_every_column(root: Path):
    guide = text(root, "en", "glossary")

    optional = {"pos", "stems", "forbidden", "unless", "note", "forms", "reading"}
    assert {*REQUIRED_COLUMNS, *optional} <= set(re.findall(r"`([a-z]+)`", guide))


def test_modifiers_in_the_guide_exist(guide: str):
    known = {modifier for signs in MODIFIERS.values() for each in signs.values() for modifier in each}

    assert known >= set(re.findall(r"\{kind(?::|\||&#124;)([^}]+)\}", guide))
