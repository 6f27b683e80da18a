"""Badges and warnings after someone adds a field or a kind to a model of Kubernetes."""

import pytest
import yaml
from apiglot import Project
from apiglot.cli import main
from apiglot.kubernetes.badges.deciding import BadgeResolver
from click.testing import CliRunner

from tests.kubernetes.stages.documents import CORE, STORAGE_CLASS, inlined, kubernetes, save, widget
from tests.site.projects import write_files
from tests.support.programs import capture_output

UNKNOWN = "the Kubernetes release is unknown"
OWNER = {"name": "owner", "type": "string", "description": "The owning team."}

pytestmark = pytest.mark.slow


def create_project(folder, document):
    """Return a project that has only the model of a document."""
    project = Project.create(folder / "project", locales=["en"])
    project.import_sources(save(folder, document))
    (folder / "swagger.json").unlink()
    return project.root


def edit(path, change):
    data = yaml.safe_load(path.read_bytes())
    change(data)
    path.write_text(yaml.safe_dump(data))


def add_field(project):
    edit(project / "model/core/pod-v1.yaml", lambda page: page["definitions"][0]["fields"].append(OWNER))


def add_kind(project, **keys):
    page = {"version": "v1", "kind": "Bucket", "plural": "buckets", "scope": "Cluster", **keys}
    page["definitions"] = [{"name": f"{CORE}Bucket", "fields": [OWNER]}]
    write_files(project, {"model/core/bucket-v1.yaml": yaml.safe_dump(page)})


def copy_kind(project):
    add_kind(project, source=Project.load(project).api.sources[0].name)


def remove_version(project):
    edit(project / "model/api.yaml", lambda api: api["sources"][0].update(version="unversioned"))


def list_badges(project):
    api = Project.load(project).visible.api
    decider, badges = BadgeResolver(api), {}
    for definition in api.definitions():
        badges[definition.name, ""] = decider.for_definition(definition)
        for field in definition.fields:
            badges[definition.name, field.name] = decider.for_field(field, definition)
    return {place: found for place, found in badges.items() if found}


def count_warnings(project, *command):
    result = CliRunner().invoke(main, ["--quiet", "--project", str(project), *command])
    assert 0 == result.exit_code, result.output
    return result.output.count(UNKNOWN)


@pytest.mark.parametrize("add", [add_field, add_kind, copy_kind])
def test_with_a_stated_version_an_addition_changes_no_badge_and_gets_none(tmp_path, add):
    project = create_project(tmp_path, kubernetes(36))
    before = list_badges(project)

    add(project)

    assert "off-by-default" in [badge.name for badge in before[f"{CORE}Lifecycle", "stopSignal"]]
    assert before == list_badges(project)
    assert 0 == count_warnings(project, "generate")
    assert 0 == count_warnings(project, "sync")


def test_a_hand_written_built_in_kind_has_the_release_of_the_model(tmp_path):
    project = create_project(tmp_path, kubernetes(36, kinds=(f"{CORE}Pod", STORAGE_CLASS)))
    before = list_badges(project)

    edit(project / "model/core/pod-v1.yaml", lambda page: page.pop("source"))

    assert before == list_badges(project)


def test_an_edit_that_disguises_the_release_is_reported_until_the_setting_names_it(tmp_path):
    project = create_project(tmp_path, kubernetes(36))
    remove_version(project)
    assert 0 == count_warnings(project, "generate")
    assert 0 == count_warnings(project, "sync")

    add_field(project)

    assert 1 == count_warnings(project, "generate")
    assert 1 == count_warnings(project, "sync")
    assert 1 == count_warnings(project, "build", "--strict")
    output = capture_output("mkdocs", "build", "--strict", cwd=project)
    assert 1 == output.count(UNKNOWN)
    assert "set `release: Kubernetes 1.36`" in output
    edit(project / "apiglot.yml", lambda settings: settings.update(release="Kubernetes 1.36"))
    assert 0 == count_warnings(project, "build", "--strict")


def test_embedded_types_and_invented_kinds_need_no_release(tmp_path):
    project = create_project(tmp_path, widget(lifecycle=inlined("Lifecycle", 36)))
    add_kind(project)

    assert 0 == count_warnings(project, "generate")
    assert 0 == count_warnings(project, "sync")
