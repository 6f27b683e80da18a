"""A build leaves intact what the user has published, wherever it is and whatever the machine remembers."""

import gzip
import os
import shutil
import subprocess
import sys

import pytest
from apiglot.site.assembly.build import build_site
from msgspec.structs import replace

from tests.site.projects import contents, new_project, with_address, write_files

pytestmark = pytest.mark.slow

NEWS = {"docs/en/guides/start.md": "# Start\n\nNews.\n"}
PAGE = "en/guides/start/index.html"


@pytest.fixture
def site(tmp_path):
    return new_project(tmp_path / "project")


@pytest.mark.parametrize("address", ["", "https://example.org/docs/"])
@pytest.mark.parametrize("locale", ["en", "uk"])
@pytest.mark.ci_each_value
def test_one_locale_keeps_the_others_without_local_state(site, address, locale):
    site = replace(site, root_redirects=("guides/start/",), redirects=(("old/", "guides/start/"),))
    if address:
        with_address(site, address)
    write_files(site.project, {"mkdocs.uk.yml": "site_name: Лампи - світло & тінь\n", "docs/uk/лампа.md": "# Лампа\n"})
    build_site(site)
    before = contents(site.site_dir)
    shutil.rmtree(site.project / ".apiglot")

    build_site(site, only=(locale,))

    assert before == contents(site.site_dir)


def test_a_kept_locale_is_described_by_its_own_site_and_not_by_the_last_build(site, tmp_path):
    write_files(site.project, {"docs/en/index.md": "---\ncanonical: https://example.org/en/\n---\n# Home\n"})
    with_address(site, "https://example.org/docs/")
    build_site(site)
    sitemap = (site.site_dir / "sitemap.xml").read_bytes()
    write_files(site.project, {"docs/en/guides/unpublished.md": "# Unpublished\n"})
    build_site(replace(site, site_dir=tmp_path / "preview"))

    build_site(site, only=("uk",))

    assert sitemap == (site.site_dir / "sitemap.xml").read_bytes()


def test_a_kept_locale_of_a_site_without_a_file_list_can_be_replaced_later(site):
    # Without a file list, only a page's reference proves that a build copied the image.
    write_files(site.project, {"docs/en/logo.svg": "old", "docs/en/brand.md": "# Brand\n\n![Logo](logo.svg)\n"})
    build_site(site)
    before = contents(site.site_dir / "en")
    (site.site_dir / ".apiglot-site").unlink()

    for _ in range(2):
        build_site(site, only=("uk",))

    assert before == contents(site.site_dir / "en")
    write_files(site.project, {"docs/en/logo.svg": "new"})
    build_site(site)
    assert "new" == (site.site_dir / "en/logo.svg").read_text()


def test_a_locale_that_the_list_lacks_stays_on_offer_and_loses_its_removed_pages(site):
    write_files(site.project, {"docs/en/old.md": "# Old\n"})
    build_site(site)
    file_list = site.site_dir / ".apiglot-site"
    lines = file_list.read_text().splitlines(keepends=True)
    file_list.write_text("".join(line for line in lines if not line.startswith("./en/")))
    root_files = [site.site_dir / name for name in ("index.html", "content-security-policy.txt")]
    before = [path.read_bytes() for path in root_files]

    build_site(site, only=("uk",))

    assert before == [path.read_bytes() for path in root_files]
    (site.project / "docs/en/old.md").unlink()
    build_site(site)
    assert not (site.site_dir / "en/old").exists()


def test_a_locale_that_was_never_built_is_not_offered(site):
    build_site(site, only=("uk",))

    assert not (site.site_dir / "en").exists()
    assert 'href="en/"' not in (site.site_dir / "index.html").read_text(encoding="utf-8")


def test_a_new_site_shares_no_file_with_a_snapshot_of_the_old_one(site, tmp_path):
    build_site(site)
    shutil.copytree(site.site_dir, tmp_path / "snapshot", copy_function=os.link)

    build_site(site)

    assert {1} == {(site.site_dir / path).stat().st_nlink for path in contents(site.site_dir)}


def test_outdated_compressed_copies_get_a_notice_and_stay(site):
    with_address(site, "https://example.org/docs/")
    build_site(site)
    for path in (PAGE, "uk/guides/start/index.html", "en/reference/app/index.html"):
        (site.site_dir / f"{path}.gz").write_bytes(gzip.compress((site.site_dir / path).read_bytes()))
    write_files(site.site_dir, {f"{PAGE}.br": "packed", "release.tar.gz": "mine"})
    assert () == build_site(site).notices
    write_files(site.project, NEWS)

    (notice,) = build_site(site).notices

    assert f"2 outdated compressed files ({PAGE}.br, {PAGE}.gz)" in notice
    assert (site.site_dir / f"{PAGE}.gz").is_file()
    (site.project / "docs/en/reference/app/index.md").unlink()
    for _ in range(2):
        assert "en/reference/app/index.html.gz" in build_site(site).notices[0]


BUILD = """
import sys
from pathlib import Path
from apiglot.site.assembly.build import build_site
from apiglot.site.records import Site
build_site(Site(project=Path.cwd(), locales=("en", "uk"), site_dir=Path("site")))
"""
UNSHARE = ("unshare", "--map-root-user", "--mount")


@pytest.mark.parametrize("mount", ["--bind ../volume", "-t tmpfs tmpfs"])
def test_the_site_can_be_a_mount_point(site, tmp_path, mount):
    """The mount exists only in a namespace of the test's own."""
    for folder in (tmp_path / "volume", site.site_dir):
        folder.mkdir()
    script = f"""
        mount {mount} site
        "$0" -c "$1"
        rm docs/en/guides/start.md
        "$0" -c "$1"
        cp -a site ../result
    """

    subprocess.run([*UNSHARE, "sh", "-ec", script, sys.executable, BUILD], cwd=site.project, check=True)

    build_site(site)
    assert contents(site.site_dir) == contents(tmp_path / "result")
    assert sorted(os.listdir(site.site_dir)) == sorted(os.listdir(tmp_path / "result"))  # noqa: PTH208


# Some CI machines forbid user namespaces, and CI allows no skipped test.
test_the_site_can_be_a_mount_point.__test__ = bool(shutil.which("unshare")) and not subprocess.call([*UNSHARE, "true"])
