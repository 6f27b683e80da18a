"""Each thing that 0.10.0 was the first to store keeps its meaning, and an upgrade disturbs no open work."""

import json
import re

import pytest
from apiglot.files.plan import read_tree

from tests.compat.archives import read_interface, unpack
from tests.compat.editing import replace_text
from tests.compat.freeze import list_urls
from tests.compat.project_0_10 import GO_COMMENT, TITLE_FROM_ID
from tests.compat.upgrading import assert_urls_are_kept, commit, find_article, read_article, run
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

FROZEN = "0.10.0/project"
URLS = read_interface("0.10.0")["urls"]


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module", params=[(), ("sync", "check")], ids=["as stored", "upgraded"])
def built(request, tmp_path_factory):
    project = unpack(FROZEN, tmp_path_factory.mktemp("pottery") / "project")
    for command in (*request.param, "build --strict"):
        run(project, command)
    return project


@pytest.fixture
def repository(tmp_path):
    project = unpack(FROZEN, tmp_path / "project")
    git(project, "init", "-qb", "main")
    commit(project)
    return project


def test_urls_and_anchors_are_kept(built):
    assert_urls_are_kept(URLS, built / "site")


def test_an_upgrade_publishes_no_untranslated_guide_in_another_language(built):
    assert "en/guides/cooling/index.html" in URLS
    assert list_urls(built / "site").keys() == URLS.keys()


def test_a_title_from_an_id_and_a_link_to_a_guide_stay_translated(built):
    article = find_article(built, "operations/firings")
    (title,) = TITLE_FROM_ID.values()

    assert title in article.text_content()
    assert article.xpath(".//a[text()='правила безпеки']/@href") == ["../../../guides/safety/"]


def test_the_adopted_comment_of_a_go_type_stays_translated(built):
    (comment,) = GO_COMMENT.values()

    assert comment in read_article(built, "studio/kiln-v1")


def test_the_download_has_the_keys_of_the_api(built):
    (path,) = built.glob("site/uk/**/openapi*.json")
    document = json.loads(path.read_bytes())

    assert document["info"]["version"] == "2.0"
    assert document["info"]["license"] == {"name": "MIT License", "identifier": "MIT"}
    assert document["info"]["contact"] == {"name": "The studio", "email": "studio@example.com"}
    assert document["info"]["termsOfService"] == "https://example.com/terms"
    assert document["x-tagGroups"] == [{"name": "Studio", "tags": ["firings"]}]
    assert document["components"]["schemas"]["Firing"]["properties"]["pin"]["writeOnly"] is True


def test_catalogs_and_translated_guides_are_not_rewritten(frozen, built):
    new_title = re.compile(rb'#\. info\.title\n#: .*\nmsgid "Pottery"\nmsgstr ""\n\n')
    for folder in ("locales", "docs/uk/guides"):
        files = {name: new_title.sub(b"", content) for name, content in read_tree(built / folder).items()}
        stored = read_tree(frozen / folder)
        for name in stored:
            if name.endswith((".pot", "archive.po")):
                files[name] = files[name].replace(b"Catalog-Format: 12", b"Catalog-Format: 9")
        assert files == stored


def test_the_pull_request_that_only_upgrades_passes(repository):
    """These are the steps of the action, if the committed editor schemas are those of the earlier release."""
    for command in ("update --if-translated", "generate", "check"):
        run(repository, command)

    report = json.loads(run(repository, "diff main --format json"))

    assert [] == report["changes"]


def test_the_diff_names_a_changed_document_of_which_only_a_part_was_imported(repository):
    replace_text(repository / "tools.yaml", "scope: Cluster", "scope: Namespaced")

    assert "changes to wheels since its import" in run(repository, "diff main")
