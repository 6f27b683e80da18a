"""A source keeps its identity in another clone, after a move, and when the file of a newer release replaces it."""

import json
import shutil
import subprocess
from zlib import crc32

import pytest
from apiglot import ConfigError, Project

from tests.support.small_sources import FAN, LAMP, rest_document, write

LOCATION = crc32(b"../crds")
PROBES = ("/healthz", "/api/ready", "/metrics")
OVEN = LAMP.replace("Lamp", "Oven").replace("lamp", "oven")


def git(folder, *words):
    identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org")
    subprocess.run(["git", *identity, *words], cwd=folder, check=True, capture_output=True)


def list_kinds(result):
    return {f"{page.kind}/{page.gvk.version}" for page in result.api.resources}


def list_names(result):
    return [source.name for source in result.api.sources]


def bundle(*crds):
    return "\n---\n".join(crds)


@pytest.fixture(params=["inside", "outside"])
def folder(request, project, tmp_path):
    """Where the sources are: in the project, which tracks them, or elsewhere."""
    return project / "api" if request.param == "inside" else tmp_path / "downloads"


@pytest.fixture
def run(project, folder):
    def import_files(files, *names, **options):
        write(folder, files)
        return Project.load(project).import_sources(*(folder / name for name in names or files), **options)

    return import_files


@pytest.mark.slow
@pytest.mark.parametrize("stored", ["today", "0.3.0", "0.2.0"])
@pytest.mark.parametrize("command", [("clone", "."), ("worktree", "add")])
@pytest.mark.ci_each_value
def test_a_removed_kind_fails_the_diff_in_a_checkout_with_another_name(apiglot, tmp_path, command, stored):
    first = write(tmp_path / "first", {"crds/lamp.yaml": LAMP, "crds/fan.yaml": FAN})
    git(first, "init", "-b", "main")
    # Releases up to 0.3.0 named the source after the checkout.
    name = "" if stored == "today" else "first/crds"
    Project.create(first / "api", locales=["en"]).import_and_update(first / "crds", name=name)
    origins = first / "api/model/.sources.json"
    if stored == "0.3.0":
        origins.write_text(origins.read_text().replace('"location": ""', f'"location": "{LOCATION:08x}"'))
    if stored == "0.2.0":
        origins.unlink()
    git(first, "add", ".")
    git(first, "commit", "-m", "One")
    git(first, *command, str(tmp_path / "second"))
    project, crds = tmp_path / "second/api", tmp_path / "second/crds"

    result = Project.load(project).import_sources(crds)
    (crds / "fan.yaml").unlink()
    Project.load(project).import_and_update(crds)

    assert list_names(result) == ["crds" if stored == "today" else "first/crds"]
    assert [file.path for file in result.plan.changed if file.path.endswith(".yaml")] == []
    diff = apiglot("--project", project, "diff", "main...")
    assert diff.exit_code == 1
    assert "Fan" in diff.output


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("api-1.36.yaml", "api-1.37.yaml"),
        ("api_v1.9.0.yaml", "api_v1.10.0-rc.1.yml"),
        ("api.yaml", "api-2026-12-01.yaml"),
        ("v1.36/api.yaml", "v1.37/api.yaml"),
    ],
)
def test_the_file_of_a_newer_release_replaces_the_source(run, old, new):
    names = list_names(run({old: bundle(LAMP, FAN)}))

    result = run({new: bundle(LAMP.replace("name: v1", "name: v2"), OVEN)})

    assert list_kinds(result) == {"Lamp/v2", "Oven/v1"}
    assert list_names(result) == names
    assert not [notice for notice in result.notices if notice.startswith("kept:")]
    assert not run({}, new).plan


def test_the_replacement_is_reported_and_tracked_from_release_to_release(project):
    for release, crds in (("1.0", bundle(LAMP, FAN)), ("1.1", LAMP), ("2.0", bundle(LAMP, OVEN))):
        write(project, {f"api-{release}.yaml": crds})
        result = Project.load(project).import_sources(project / f"api-{release}.yaml")

    assert result.notices[0].startswith("replaced: the source api-1.0.yaml with api-2.0.yaml")
    assert list_kinds(Project.load(project).import_sources()) == {"Lamp/v1", "Oven/v1"}


def test_the_next_version_of_a_rest_api_is_recognized_under_any_name(run):
    run({"shop.json": rest_document("/a", "/b", "/c")})

    result = run({"download (1).json": rest_document("/a", "/b", "/d", info={"title": "Shop", "version": "2"})})

    assert [operation.path for operation in result.api.standalone_operations] == ["/a", "/b", "/d"]


def test_a_moved_folder_keeps_its_source(project):
    write(project, {"crds/lamp.yaml": LAMP, "crds/fan.yaml": FAN})
    Project.load(project).import_sources(project / "crds")
    shutil.move(project / "crds", project / "bases")
    (project / "bases/fan.yaml").unlink()
    with pytest.raises(ConfigError, match="crds: does not exist; restore it, or pass its new place"):
        Project.load(project).import_sources()

    result = Project.load(project).import_sources(project / "bases")

    assert (list_kinds(result), list_names(result)) == ({"Lamp/v1"}, ["crds"])
    assert json.loads((project / "model/.sources.json").read_text())["sources"]["crds"]["paths"] == ["bases"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ({"lamp-v1.yaml": LAMP}, {"lamp-v2.yaml": LAMP.replace("name: v1", "name: v2")}),
        ({"api-1.0.yaml": LAMP}, {"api-2.0.yaml": FAN}),
        ({"all.yaml": bundle(LAMP, FAN, OVEN)}, {"patched.yaml": LAMP}),
        ({"shop-1.0.json": rest_document("/v1/a", "/ok")}, {"shop-2.0.json": rest_document("/v2/a", "/ok")}),
        ({"admin.json": rest_document("/a", "/b", "/users")}, {"public.json": rest_document("/a", "/b")}),
        (
            {"orders.json": rest_document(*PROBES, "/orders", title="FastAPI")},
            {"users.json": rest_document(*PROBES, "/users", info={"title": "FastAPI", "version": "2"})},
        ),
    ],
    ids=["api versions", "other kinds", "one kind of several", "other paths", "editions", "only probes in common"],
)
def test_a_document_that_stands_beside_another_removes_nothing(run, old, new):
    run(old)

    result = run(new)

    assert list_names(result) == sorted((*old, *new))
    assert not [notice for notice in result.notices if notice.startswith("removed:")]


def test_a_part_of_a_missing_file_does_not_replace_it(project):
    write(project, {"generated.yaml": bundle(LAMP, FAN), "patched.yaml": LAMP})
    Project.load(project).import_sources(project / "generated.yaml")
    (project / "generated.yaml").unlink()

    assert list_kinds(Project.load(project).import_sources(project / "patched.yaml")) == {"Lamp/v1", "Fan/v1"}


def test_standard_input_is_no_moved_file(apiglot, project):
    write(project, {"generated.yaml": bundle(LAMP, FAN, OVEN)})
    Project.load(project).import_sources(project / "generated.yaml")
    (project / "generated.yaml").unlink()

    result = apiglot("--project", project, "import", "-", stdin=bundle(LAMP, FAN))

    assert result.exit_code == 0
    assert "removed:" not in result.output


def test_a_renamed_file_does_not_replace_the_other_files_of_its_source(project):
    write(project, {"a.yaml": bundle(LAMP, OVEN), "b.yaml": FAN})
    Project.load(project).import_sources(project / "a.yaml", project / "b.yaml", name="home")
    (project / "a.yaml").rename(project / "c.yaml")

    assert "Fan/v1" in list_kinds(Project.load(project).import_sources(project / "c.yaml"))


@pytest.mark.parametrize(
    ("second", "kinds"), [("first/standard/crds", {"Lamp/v1", "Fan/v1"}), ("clone/experimental/crds", {"Lamp/v1"})]
)
def test_a_folder_of_another_repository_is_known_by_its_path_there(project, tmp_path, second, kinds):
    write(tmp_path, {"first/experimental/crds/all.yaml": bundle(LAMP, FAN), f"{second}/all.yaml": LAMP})
    for checkout in ("first", second.partition("/")[0]):
        git(tmp_path / checkout, "init")
    Project.load(project).import_sources(tmp_path / "first/experimental/crds")

    assert list_kinds(Project.load(project).import_sources(tmp_path / second)) == kinds


def test_a_name_keeps_two_releases_apart(run):
    run({"api-1.0.yaml": bundle(LAMP, FAN)})

    assert list_kinds(run({"api-2.0.yaml": LAMP}, name="next")) == {"Lamp/v1", "Fan/v1"}


@pytest.mark.parametrize(("first", "kinds"), [(["light"], {"Lamp/v1"}), ([], {"Lamp/v1", "Oven/v1", "Fan/v1"})])
def test_a_part_of_a_newer_release_replaces_only_a_source_that_had_no_more(run, first, kinds):
    run({"api-1.0.yaml": bundle(LAMP, OVEN, FAN)}, only=first)

    assert list_kinds(run({"api-2.0.yaml": bundle(LAMP, FAN)}, only=["light"])) == kinds


def test_a_setting_that_names_the_older_file_gets_a_warning(project):
    write(project, {"api-1.0.yaml": bundle(LAMP, FAN), "api-2.0.yaml": LAMP})
    with (project / "apiglot.yml").open("a") as settings:
        settings.write("sources: {lights: api-1.0.yaml}\n")
    Project.load(project).import_sources()

    result = Project.load(project).import_sources(project / "api-2.0.yaml")

    assert (list_kinds(result), list_names(result)) == ({"Lamp/v1"}, ["lights"])
    assert result.notices[1].startswith("warning: apiglot.yml still reads lights from api-1.0.yaml")
