"""A locale for which nothing has changed is taken from the former site, unless that is not what it was."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path

import msgspec
import pytest
from apiglot.processes import Processes
from apiglot.site.assembly.build import build_site, start_workers
from apiglot.site.locale.worker import build_locale
from apiglot.site.records import Site

from tests.fragments.conversion import inside
from tests.site.projects import contents, new_project, with_address, write_files

pytestmark = pytest.mark.slow


def built(site: Site, workers: Processes | None = None) -> set[str]:
    """Builds a site, in new processes unless some are given, and gives the locales that were not taken over."""
    steps: Counter[str] = Counter()
    build_site(site, progress=lambda locale, *_: steps.update((locale,)), started=workers)
    return {locale for locale, count in steps.items() if count > 1}


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Site:
    site = new_project(tmp_path_factory.mktemp("former"))
    with_address(site, "https://example.org/docs/api/")
    assert {"en", "uk"} == built(site)
    return site


@pytest.fixture(scope="module")
def workers(site: Site) -> Iterator[Processes]:
    """For one build after the other: to start them takes longer than to build so small a site."""
    with start_workers(site.locales) as started:
        yield started


def test_nothing_is_built_where_nothing_has_changed(site: Site):
    before = contents(site.site_dir)

    assert set() == built(site)
    assert before == contents(site.site_dir)


def test_locale_with_a_changed_page_is_built_alone(site: Site, workers: Processes):
    write_files(site.project, {"docs/uk/reference/app/index.md": "# Застосунки\n"})

    assert {"uk"} == built(site, workers)
    assert "Застосунки" in (site.site_dir / "uk/reference/app/index.html").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "spoil",
    [
        lambda page: page.write_text("<p>by hand</p>", encoding="utf-8"),
        lambda page: page.unlink(),
    ],
)
def test_site_that_somebody_changed_is_built_again(site: Site, workers: Processes, spoil: Callable[[Path], object]):
    built(site, workers)
    before = contents(site.site_dir)
    spoil(site.site_dir / "en/reference/app/index.html")

    assert {"en"} == built(site, workers)
    assert before == contents(site.site_dir)


def test_file_added_to_the_site_stays_and_causes_no_build(site: Site, workers: Processes):
    built(site, workers)
    before = contents(site.site_dir)
    write_files(site.site_dir, {"en/added.html": "<p>by hand</p>"})

    assert set() == built(site, workers)
    (site.site_dir / "en/added.html").unlink()
    assert before == contents(site.site_dir)


def test_redirects_are_those_of_now(site: Site, workers: Processes):
    there = msgspec.structs.replace(site, redirects=(("reference/old/", "reference/app/"),))
    built(there, workers)
    assert (site.site_dir / "uk/reference/old/index.html").is_file()

    assert set() == built(site, workers)
    assert not (site.site_dir / "uk/reference/old").exists()


def test_warnings_of_a_locale_that_is_taken_over_are_said_again(site: Site, workers: Processes):
    write_files(site.project, {"docs/en/reference/app/index.md": "# App\n\n[Nowhere](none.md)\n"})
    first = build_site(site, started=workers)

    again = build_site(site, started=workers)

    assert 1 == len(first.warnings)
    assert first == again


def test_locale_with_a_damaged_cache_entry_is_built_again(site: Site, workers: Processes):
    built(site, workers)
    path = site.project / ".apiglot/cache/html-uk"
    path.write_bytes(path.read_bytes()[:-1])

    assert {"uk"} == built(site, workers)


def test_change_behind_a_link_is_seen(site: Site, workers: Processes):
    write_files(site.project, {"elsewhere/linked.md": "# Linked\n"})
    link = site.project / "docs/uk/linked"
    link.symlink_to(site.project / "elsewhere")
    built(site, workers)
    assert set() == built(site, workers)
    write_files(site.project, {"elsewhere/linked.md": "# Changed\n"})

    assert {"uk"} == built(site, workers)
    link.unlink()


@pytest.mark.parametrize("name", [b"\xff", b"en/a\0b"])
def test_file_that_is_no_text_is_copied_as_ever(site: Site, workers: Processes, name: bytes):
    """It looks as if it included something."""
    built(site, workers)
    data = b'--8<-- "' + name + b'"'
    (site.project / "docs/en/data.bin").write_bytes(data)

    assert {"en"} == built(site, workers)
    assert data == (site.site_dir / "en/data.bin").read_bytes()


def test_project_with_a_hook_is_always_built(site: Site, workers: Processes):
    """Nobody knows what a hook looks at."""
    settings = site.project / "mkdocs.yml"
    settings.write_text(f"{settings.read_text(encoding='utf-8')}hooks: [hook.py]\n", encoding="utf-8")
    write_files(site.project, {"hook.py": ""})
    built(site, workers)

    assert {"en", "uk"} == built(site, workers)


def test_build_during_which_a_page_was_saved_is_not_taken_over(tmp_path: Path):
    """Nobody knows which of its two texts the build has read."""
    site = new_project(tmp_path / "project")
    page = site.project / "docs/en/reference/app/index.md"
    entry = site.project / ".apiglot/cache/html-en"
    with inside(site.project):
        build_locale(site.project, "en", tmp_path / "en", lambda *_: page.touch(), published=tmp_path / "none")
        assert not entry.exists()
        build_locale(site.project, "en", tmp_path / "whole", published=tmp_path / "none")
        assert entry.exists()
