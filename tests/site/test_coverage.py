"""The page on the state of translation."""

from pathlib import Path

import pytest
from apiglot.bundled import bundled_path
from apiglot.i18n.review.coverage import Coverage, CoveragePart, LocaleStats
from apiglot.i18n.translations import Translations
from apiglot.site.assembly.build import build_site
from apiglot.site.coverage import Progress, encode_progress, progress_path, read_progress, render_coverage_page
from apiglot.site.locale.live import LiveLocale
from apiglot.writers.templates import create_environment
from msgspec.structs import replace

from tests.site.projects import new_project, write_files

JINJA = create_environment((bundled_path("templates"),), Translations("en", ()))
KIND = "storage.k8s.io/v1 CSIDriver"


def share(translated: int = 1, words: int = 2) -> Coverage:
    return Coverage(messages=3, translated=2, words=words, translated_words=translated)


def progress(locale: str = "uk") -> Progress:
    kinds = (CoveragePart(name=KIND, coverage=share(199, 200)),)
    storage = tuple(CoveragePart(name="storage", coverage=share(translated)) for translated in (1, 0))
    return Progress(
        locale=locale,
        stats=(
            LocaleStats(locale="uk", total=share(), domains=storage[:1], kinds=kinds),
            LocaleStats(locale="ko", total=share(2), domains=storage[1:], kinds=kinds),
        ),
        kinds={KIND: "reference/storage/node-v1.md"},
    )


def rows(locale: str = "uk") -> list[str]:
    shown = render_coverage_page(progress(locale), JINJA).replace("\N{NO-BREAK SPACE}", " ")
    return [line for line in shown.splitlines() if line.startswith("|")]


def render(*stats: LocaleStats, locale: str = "uk") -> list[str]:
    return render_coverage_page(Progress(locale=locale, stats=stats), JINJA).splitlines()


def test_each_locale_has_its_row():
    assert '| <span lang="uk">Українська</span> | 50% | 0% |' in rows()
    assert '| <span lang="ko">한국어</span> | 100% | 0% |' in rows()
    assert "| Translated | 2 / 3 | 2 / 3 |" in rows()


def test_built_in_text_needs_review():
    total = Coverage(messages=4, translated=4, reviewed=1, built_in=3, unreviewed=3, words=8, translated_words=8)
    lines = render(LocaleStats(locale="uk", total=replace(total, reviewed_words=2)))

    assert '| <span lang="uk">Українська</span> | 100% | 25% |' in lines
    assert {"| Reviewed | 1 |", "| Built in | 3 |", "| Needs review | 3 |"} <= set(lines)


@pytest.mark.parametrize(("locale", "shown"), [("uk", ["50%"]), ("ko", ["0%"]), ("en", [])])
def test_the_tables_of_other_languages_are_collapsed(locale: str, shown: list[str]):
    assert shown == [row.split(" | ")[1] for row in rows(locale) if "`storage`" in row]
    assert 2 == render_coverage_page(progress(locale), JINJA).count("| `storage` |")


def test_rows_with_nothing_to_do_are_collapsed():
    finished = Coverage(messages=1, translated=1, reviewed=1, words=1, translated_words=1, reviewed_words=1)
    domains = (CoveragePart(name="apps", coverage=finished), CoveragePart(name="storage", coverage=share()))

    lines = render(LocaleStats(locale="uk", total=share(), domains=domains), locale="en")

    assert "| `storage` | 50% | 0% |" in lines
    assert '??? more "Fully translated and reviewed: 1"' in lines
    assert ["    - `apps`"] == [line for line in lines if "apps" in line]


def test_rows_that_only_wait_for_review_are_collapsed():
    domains = (CoveragePart(name="apps", coverage=share(2)), CoveragePart(name="storage", coverage=share()))
    lines = render(LocaleStats(locale="uk", total=share(), domains=domains))

    assert '??? more "Fully translated, not yet reviewed: 1"' in lines
    assert ["    - `apps`"] == [line for line in lines if "apps" in line]


def test_open_tables_name_their_language():
    assert 2 == render_coverage_page(progress(), JINJA).count("Українська</span>\n{ .label }")


def test_kind_leads_to_its_page_and_is_not_rounded_up():
    assert "| [`storage.k8s.io/v1 CSIDriver`](reference/storage/node-v1.md) | 99% | 0% |" in rows()


def test_an_api_without_kinds_has_no_section_for_them():
    assert not [line for line in render(LocaleStats(locale="uk", total=share())) if "By kind" in line]


def test_nothing_to_translate_into_makes_no_page():
    assert "" == render_coverage_page(Progress(locale="en"), JINJA)


def test_share_of_nothing_is_the_whole():
    assert 100 == share(0, 0).percent


def test_a_page_with_one_translated_sentence_does_not_pass_for_untranslated():
    assert [0, 1, 99] == [share(translated, 1500).percent for translated in (0, 7, 1499)]


def test_progress_survives_the_disk(tmp_path: Path):
    path = tmp_path / progress_path("uk")
    path.parent.mkdir(parents=True)
    path.write_bytes(encode_progress(progress()))

    assert progress() == read_progress(tmp_path, "uk")


def test_missing_or_foreign_progress_says_nothing(tmp_path: Path):
    path = tmp_path / progress_path("uk")
    path.parent.mkdir(parents=True)
    path.write_text('{"locale": 1}', encoding="utf-8")

    assert Progress(locale="uk") == read_progress(tmp_path, "uk")
    assert Progress(locale="ko") == read_progress(tmp_path, "ko")


@pytest.mark.slow
def test_page_stands_in_each_locale_and_the_switcher_keeps_it(tmp_path: Path):
    site = new_project(tmp_path / "project")
    for locale in site.locales:
        path = site.project / progress_path(locale)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(encode_progress(progress(locale)))

    assert () == build_site(site, strict=True).warnings

    shown = (site.site_dir / "uk/coverage/index.html").read_text(encoding="utf-8")
    assert "Українська" in shown
    assert 'href="../../en/coverage/"' in shown
    assert 'href="../reference/storage/node-v1/"' in shown
    assert "coverage/" in (site.site_dir / "uk/index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_live_preview_follows_the_numbers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    site = new_project(tmp_path / "project", locales=("en", "uk"))
    path = site.project / progress_path("uk")
    path.parent.mkdir(parents=True)
    path.write_bytes(encode_progress(progress()))
    monkeypatch.chdir(site.project)
    live = LiveLocale(site.project, "uk", "http://127.0.0.1:8000/uk/")
    live.build_all(tmp_path / "built")
    before = (tmp_path / "built/coverage/index.html").read_text(encoding="utf-8")
    path.write_bytes(encode_progress(Progress(locale="uk", stats=progress().stats[:1])))

    assert ("guides/start/",) == live.build_changed(("uk/guides/start.md",)).urls

    assert ("coverage/",) == live.build_changed(coverage=True).urls
    assert "한국어" in before
    assert "한국어" not in (tmp_path / "built/coverage/index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_page_that_the_project_wrote_itself_stays(tmp_path: Path):
    site = new_project(tmp_path / "project", {"coverage.md": "# Ours\n", "index.md": "# Home\n"}, ("en",))
    path = site.project / progress_path("en")
    path.parent.mkdir(parents=True)
    path.write_bytes(encode_progress(progress("en")))

    build_site(site)

    assert "Ours" in (site.site_dir / "en/coverage/index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_an_override_of_the_template_shows_in_the_next_build(tmp_path: Path):
    site = new_project(tmp_path / "project", locales=("en",))
    write_files(site.project, {progress_path("en"): encode_progress(progress("en")).decode()})
    build_site(site)
    write_files(site.project, {"templates/coverage.md.j2": "# {{ locales | length }} languages"})

    build_site(site)

    assert "2 languages" in (site.site_dir / "en/coverage/index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_search_finds_the_page_but_not_the_names_in_its_tables(tmp_path):
    site = new_project(tmp_path, {"reference/storage/node-v1.md": "# Node"}, ("en", "uk"))
    write_files(tmp_path, {progress_path("en"): encode_progress(progress("en")).decode()})

    build_site(site)

    indexed = "".join(path.read_text("utf-8") for path in (site.site_dir / "en/search").iterdir())
    assert "Translation status" in indexed
    assert "counts as reviewed" in indexed
    assert "CSIDriver" not in indexed
    assert "한국어" not in indexed
