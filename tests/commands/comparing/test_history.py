"""Several releases: their history from git tags, and one set of catalogs for all of them."""

import json

import pytest
from apiglot import Project
from apiglot.errors import ConfigError, SourceError

from tests.commands.projects import edited
from tests.site.projects import contents, write_files
from tests.support.git_commands import git
from tests.support.installed_commands import LANTERNS, commit_and_tag, create_lanterns, translate


def release(folder, tag, field):
    write_files(folder, {"api/lanterns.json": LANTERNS.read_text().replace('"oil"', f'"{field}"')})
    commit_and_tag(folder, tag)


@pytest.fixture
def late(tmp_path):
    """A project in a subfolder, created after the releases."""
    git(tmp_path, "init")
    commit_and_tag(tmp_path, "v0.1")
    for tag, field in {"v1.8": "oil", "v1.9": "wax", "v1.10-rc.1": "fat", "v1.10": "gas"}.items():
        release(tmp_path, tag, field)
    git(tmp_path, "tag", "v1")
    write_files(tmp_path, {"website/apiglot.yml": "sources: {api: ../api/*.json}"})
    project = Project.load(tmp_path / "website")
    project.import_sources()
    return project


def summarize(project):
    return [(each.name, {change.field for change in each.changes}) for each in project.imported.releases]


def test_history_is_read_from_the_sources_in_version_order(late):
    assert ("v0.1",) == late.record_history().skipped

    assert [("1.10", {"wax", "gas"}), ("1.9", {"oil", "wax"})] == summarize(late)
    fields = [field for page in late.api.resources for each in page.definitions for field in each.fields]
    assert {"gas": "1.10"} == {field.name: field.since for field in fields if field.since}


def test_history_can_be_recorded_in_parts_and_again(late):
    late.record_history("v1.9", "v1.10")
    late.record_history("v1.8", "v1.9")
    before = contents(late.root)

    late.record_history()

    assert ["1.10", "1.9"] == [name for name, _ in summarize(late)]
    assert before == contents(late.root)


def test_several_series_of_tags_need_a_choice(late):
    git(late.root, "tag", "chart-3.0")

    with pytest.raises(ConfigError, match="--match"):
        late.record_history()
    assert 2 == len(late.record_history(match="v*").releases)


def test_bad_tags_change_nothing(late, tmp_path):
    write_files(tmp_path, {"api/lanterns.json": '{"swagger": "2.0",'})
    git(tmp_path, "commit", "-am", "Break")
    git(tmp_path, "tag", "v2.0")

    with pytest.raises(SourceError, match=r"^v2\.0:"):
        late.record_history()
    with pytest.raises(ConfigError, match=r"^v7"):
        late.record_history("v1.8", "v1.9", "v7")
    with pytest.raises(ConfigError, match="Fewer than two"):
        late.record_history("v1.8")
    assert [] == summarize(Project.load(late.root))


def test_history_is_read_from_committed_models(tmp_path, apiglot):
    edited(create_lanterns(tmp_path))
    commit_and_tag(tmp_path, "v1.1")

    assert "1.1: 1 change since v1.0" in apiglot("history", "--project", tmp_path).stderr


def test_current_catalogs_translate_an_older_model(tmp_path):
    translate(create_lanterns(tmp_path), "Так")
    Project.load(tmp_path).generate()
    expected = contents(tmp_path / "docs/uk")
    settings = (tmp_path / "apiglot.yml").read_text()
    write_files(tmp_path, {"apiglot.yml": settings + "hide: ['*.oil']"})
    edited(tmp_path)
    Project.load(tmp_path).update_catalogs()
    translate(tmp_path, "Так")

    git(tmp_path, "restore", "--source", "v1.0", "model", "apiglot.yml")
    Project.load(tmp_path).generate()

    assert expected == contents(tmp_path / "docs/uk")


def lanterns(folder, name, field, version=None):
    document = json.loads(LANTERNS.read_text().replace('"oil"', f'"{field}"'))
    document["info"]["version"] = version or "1"
    write_files(folder, {name: json.dumps(document)})
    return str(folder / name)


@pytest.fixture
def without_git(tmp_path):
    write_files(tmp_path, {"apiglot.yml": "{}"})
    project = Project.load(tmp_path)
    project.import_sources(lanterns(tmp_path, "api.json", "gas"))
    return project


@pytest.mark.parametrize(
    ("names", "versions", "expected"),
    [
        (("a.json", "b.json", "c.json"), ("v1.8", "v1.9", "v1.10"), ("1.10", "1.9")),
        (("api-1.8.json", "api-1.9.json", "api-1.10.json"), ("", "", ""), ("1.10", "1.9")),
        (("1.8/api.json", "1.9/api.json", "1.10/api.json"), ("", "", ""), ("1.10", "1.9")),
        (("spring.json", "summer.json", "autumn.json"), ("", "", ""), ("autumn", "summer")),
    ],
)
def test_history_is_read_from_documents(without_git, tmp_path, names, versions, expected):
    paths = [lanterns(tmp_path, *each) for each in zip(names, ("oil", "wax", "gas"), versions, strict=True)]

    without_git.record_history(*paths)

    assert [(expected[0], {"wax", "gas"}), (expected[1], {"oil", "wax"})] == summarize(without_git)
    assert [expected[0]] == [
        each.since for owner in without_git.api.definitions() for each in owner.fields if each.since
    ]


@pytest.mark.parametrize(
    ("names", "message"),
    [
        (("2.0.json", "1.0.json"), "oldest first"),
        (("1.0.json",), "two or more"),
        (("1.0.json", "v2.0"), "No such file"),
        (("1.0.json", "1.0.json"), "do not tell their releases apart"),
    ],
)
def test_wrong_documents_record_nothing(without_git, tmp_path, names, message):
    lanterns(tmp_path, "1.0.json", "oil")
    lanterns(tmp_path, "2.0.json", "gas")
    before = contents(tmp_path)

    with pytest.raises(ConfigError, match=message):
        without_git.record_history(*(str(tmp_path / name) for name in names))

    assert before == contents(tmp_path)


def test_tag_wins_over_a_folder_of_its_name(late, monkeypatch):
    monkeypatch.chdir(late.root)
    (late.root / "v1.9").mkdir()

    late.record_history("v1.9", "v1.10")

    assert [("1.10", {"wax", "gas"})] == summarize(late)
