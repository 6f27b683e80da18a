"""A locale for which nothing has changed is taken from the former site, unless that is not what it was."""

from collections import Counter
from collections.abc import Callable
from pathlib import Path

import msgspec
import pytest
from apiglot.errors import OutputError
from apiglot.site.assembly.build import build_site
from apiglot.site.locale.worker import build_locale
from apiglot.site.records import Site

from tests.fragments.conversion import inside
from tests.site.projects import contents, new_project, with_address, write_files

pytestmark = pytest.mark.slow


def built(site: Site) -> set[str]:
    """Builds a site, and gives the locales that were not taken over."""
    steps: Counter[str] = Counter()
    build_site(site, progress=lambda locale, *_: steps.update((locale,)))
    return {locale for locale, count in steps.items() if count > 1}


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Site:
    site = new_project(tmp_path_factory.mktemp("former"))
    with_address(site, "https://example.org/docs/api/")
    assert {"en", "uk"} == built(site)
    return site


def test_nothing_is_built_where_nothing_has_changed(site: Site):
    before = contents(site.site_dir)

    assert set() == built(site)
    assert before == contents(site.site_dir)


def test_locale_with_a_changed_page_is_built_alone(site: Site):
    write_files(site.project, {"docs/uk/reference/app/index.md": "# Застосунки\n"})

    assert {"uk"} == built(site)
    assert "Застосунки" in (site.site_dir / "uk/reference/app/index.html").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "spoil",
    [
        lambda page: page.write_text("<p>by hand</p>", encoding="utf-8"),
        lambda page: page.unlink(),
    ],
)
def test_site_that_somebody_changed_is_built_again(site: Site, spoil: Callable[[Path], object]):
    built(site)
    before = contents(site.site_dir)
    spoil(site.site_dir / "en/reference/app/index.html")

    assert {"en"} == built(site)
    assert before == contents(site.site_dir)


@pytest.mark.parametrize(
    "spoil",
    [
        lambda page: (page.unlink(), write_files(page, {"notes.txt": "mine"})),
        lambda page: (page.rename(page.with_name("moved.html")), page.symlink_to("moved.html")),
    ],
    ids=["folder", "link"],
)
def test_page_replaced_by_a_folder_or_link_is_never_reused(tmp_path: Path, spoil: Callable[[Path], object]):
    site = new_project(tmp_path, locales=("en",))
    built(site)
    page = site.site_dir / "en/reference/app/index.html"
    original = page.read_bytes()
    spoil(page)
    others = {
        path: data for path, data in contents(site.site_dir).items() if path.endswith(("notes.txt", "moved.html"))
    }

    if page.is_symlink():
        assert {"en"} == built(site)
        assert (False, original) == (page.is_symlink(), page.read_bytes())
    else:
        with pytest.raises(OutputError, match=r"index\.html"):
            built(site)
    assert others.items() <= contents(site.site_dir).items()


def test_file_added_to_the_site_stays_and_causes_no_build(site: Site):
    built(site)
    before = contents(site.site_dir)
    write_files(site.site_dir, {"en/added.html": "<p>by hand</p>"})

    assert set() == built(site)
    (site.site_dir / "en/added.html").unlink()
    assert before == contents(site.site_dir)


def test_redirects_are_those_of_now(site: Site):
    there = msgspec.structs.replace(site, redirects=(("reference/old/", "reference/app/"),))
    built(there)
    assert (site.site_dir / "uk/reference/old/index.html").is_file()

    assert set() == built(site)
    assert not (site.site_dir / "uk/reference/old").exists()


def test_warnings_of_a_locale_that_is_taken_over_are_said_again(site: Site):
    write_files(site.project, {"docs/en/reference/app/index.md": "# App\n\n[Nowhere](none.md)\n"})
    first = build_site(site)

    again = build_site(site)

    assert 1 == len(first.warnings)
    assert first.warnings == again.warnings


def test_locale_with_a_damaged_cache_entry_is_built_again(site: Site):
    built(site)
    path = site.project / ".apiglot/cache/html-uk"
    path.write_bytes(path.read_bytes()[:-1])

    assert {"uk"} == built(site)


def test_change_behind_a_link_is_seen(site: Site):
    write_files(site.project, {"elsewhere/linked.md": "# Linked\n"})
    link = site.project / "docs/uk/linked"
    link.symlink_to(site.project / "elsewhere")
    built(site)
    assert set() == built(site)
    write_files(site.project, {"elsewhere/linked.md": "# Changed\n"})

    assert {"uk"} == built(site)
    link.unlink()


@pytest.mark.parametrize("name", [b"\xff", b"en/a\0b"])
def test_file_that_is_no_text_is_copied_as_ever(site: Site, name: bytes):
    """It looks as if it included something."""
    built(site)
    data = b'--8<-- "' + name + b'"'
    (site.project / "docs/en/data.bin").write_bytes(data)

    assert {"en", "uk"} == built(site)
    assert data == (site.site_dir / "en/data.bin").read_bytes() == (site.site_dir / "uk/data.bin").read_bytes()


def test_project_with_a_hook_is_always_built(site: Site):
    """Nobody knows what a hook looks at."""
    settings = site.project / "mkdocs.yml"
    settings.write_text(f"{settings.read_text(encoding='utf-8')}hooks: [hook.py]\n", encoding="utf-8")
    write_files(site.project, {"hook.py": ""})
    built(site)

    assert {"en", "uk"} == built(site)


@pytest.mark.parametrize("name", ["reference/app/index.md", "reference/app/new.md"])
def test_build_during_which_a_page_was_saved_is_not_taken_over(tmp_path: Path, name: str):
    """Nobody knows which of its two texts the build has read."""
    site = new_project(tmp_path / "project")
    page = site.project / "docs/en" / name
    entry = site.project / ".apiglot/cache/html-en"
    with inside(site.project):
        build_locale(site.project, "en", tmp_path / "en", lambda *_: page.touch(), published=tmp_path / "none")
        assert not entry.exists()
        build_locale(site.project, "en", tmp_path / "whole", published=tmp_path / "none")
        assert entry.exists()
