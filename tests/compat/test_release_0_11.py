"""Each thing that 0.11.0 was the first to store keeps its meaning, and an upgrade disturbs no open work."""

import json
import shutil

import polib
import pytest
from apiglot.files.plan import read_tree

from tests.commands.conftest import git
from tests.compat.freeze import HERE, list_anchors, read_page
from tests.compat.project_0_11 import INHERITED
from tests.compat.test_format_7 import read_article
from tests.compat.test_format_9 import commit
from tests.compat.test_releases import follow_redirect, run

pytestmark = pytest.mark.slow

FROZEN = HERE / "releases/0.11.0/project"
URLS = json.loads((FROZEN.parent / "interface.json").read_bytes())["urls"]


@pytest.fixture(scope="module", params=[(), ("sync", "check")], ids=["as stored", "upgraded"])
def built(request, tmp_path_factory):
    project = shutil.copytree(FROZEN, tmp_path_factory.mktemp("library") / "project")
    for command in (*request.param, "build --strict"):
        run(project, command)
    return project


def test_urls_and_anchors_are_kept(built):
    for url, anchors in URLS.items():
        assert (built / "site" / url).is_file(), url
        if anchors:
            assert set(anchors.split()) <= set(list_anchors(follow_redirect(built / "site" / url))), url


@pytest.mark.parametrize(("guide", "is_behind"), [("loans", False), ("fees", True)])
def test_a_recorded_checksum_still_tells_whether_a_page_is_behind(built, guide, is_behind):
    page = read_page(built / "site/uk/guides" / guide / "index.html")

    assert is_behind == bool(page.xpath(f"//article//a[contains(@href, 'en/guides/{guide}/')]"))


def test_an_inherited_field_stays_translated(built):
    (description,) = INHERITED.values()

    assert description in read_article(built, "definitions/book")


def test_no_page_is_rewritten(built):
    assert read_tree(FROZEN / "docs").items() <= read_tree(built / "docs").items()


def test_catalog_entries_are_neither_rewritten_nor_moved(built):
    for path in FROZEN.glob("locales/*/*/*.po"):
        stored = list(map(str, polib.pofile(str(path))))
        current = map(str, polib.pofile(str(built / path.relative_to(FROZEN))))

        assert stored == [entry for entry in current if entry in stored], path


def test_the_pull_request_that_only_upgrades_passes(tmp_path):
    project = shutil.copytree(FROZEN, tmp_path / "project")
    git(project, "init", "-qb", "main")
    commit(project)
    for command in ("update --if-translated", "generate", "check"):
        run(project, command)

    assert [] == json.loads(run(project, "diff main --format json"))["changes"]
