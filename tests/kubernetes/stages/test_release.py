"""Knowing the Kubernetes release of a model."""

import re

import pytest
from apiglot import Project
from apiglot.cli import main
from apiglot.document.structure.home import name_release
from apiglot.kubernetes.stages.release import fits_release, recognize_release
from apiglot.kubernetes.stages.tables import load_tables
from apiglot.model.api import Definition, Field
from apiglot.model.types import parse_type
from apiglot.sources import parse_selector
from click.testing import CliRunner

from tests.kubernetes.stages.documents import (
    CORE,
    POD,
    STORAGE_CLASS,
    fields_of,
    kubernetes,
    opened,
    save,
    shown,
    widget,
)
from tests.site.projects import write_files
from tests.support.command_line import run_apiglot

OFF_IN = "Feature gate: ContainerStopSignals (off by default in Kubernetes {})"


def stop_signal(project):
    """Return what the field says about its gate, which needs a known release."""
    return [fact for fact in shown(project, "Lifecycle", "stopSignal")[1] if fact.startswith("Feature gate")]


def home_label(project):
    return name_release(project.visible.api, project.config.release)


def import_into(folder, document, name="swagger.json", settings="{}", **options):
    write_files(folder, {"apiglot.yml": settings})
    return Project.load(folder).import_sources(str(save(folder, document, name)), **options)


@pytest.mark.parametrize("release", load_tables().releases[1:])
def test_published_document_is_recognized_by_its_fields(tmp_path, release):
    project = opened(tmp_path, kubernetes(release), "kubernetes-1.20.json")

    assert f"release: Kubernetes 1.{release}" in project.notices
    assert f"Kubernetes 1.{release}" == home_label(project)


@pytest.mark.parametrize("version", ["1.34", "v1.34.3", "v1.34.3-gke.100", "v1.34.1+k3s1"])
def test_stated_version_wins_over_the_fields(tmp_path, version):
    assert [OFF_IN.format("1.34")] == stop_signal(opened(tmp_path, kubernetes(35, version=version)))


def test_version_of_another_product_is_no_kubernetes_release(tmp_path):
    document = kubernetes(35) | {"info": {"title": "Lamps", "version": "1.34"}}

    assert [] == stop_signal(opened(tmp_path, document))


def test_part_that_several_releases_share_has_no_release(tmp_path):
    project = opened(tmp_path, kubernetes(37, kinds=(STORAGE_CLASS,)))

    assert "" == home_label(project)
    assert any(notice.startswith("warning: the Kubernetes release is unknown") for notice in project.notices)


@pytest.mark.parametrize("setting", ["1.35", "Kubernetes 1.35"])
def test_setting_names_an_unknown_release(tmp_path, setting):
    document = kubernetes(35)
    fields_of(document, f"{CORE}PodSpec")["ours"] = {"type": "string"}
    project = opened(tmp_path, document, release=setting)

    assert [OFF_IN.format("1.35")] == stop_signal(project)
    assert "release: Kubernetes 1.35" in project.notices


def test_setting_that_contradicts_the_source_is_reported(tmp_path):
    project = opened(tmp_path, kubernetes(36), release="1.35")

    assert any("says Kubernetes 1.35, but the source is 1.36" in notice for notice in project.notices)
    assert "" == home_label(project)
    assert [OFF_IN.format("1.36")] == stop_signal(project)


def test_operators_release_is_no_kubernetes_release(tmp_path):
    sources = save(tmp_path, kubernetes(36)), save(tmp_path, widget(size={"type": "string"}), "crd.json")

    assert [OFF_IN.format("1.36")] == stop_signal(Project.from_sources(*sources, settings={"release": "1.33"}))


@pytest.mark.slow
def test_release_is_stored_for_a_part_of_the_document(tmp_path):
    import_into(tmp_path, kubernetes(36, kinds=(POD, STORAGE_CLASS)), only=(parse_selector("storage.k8s.io"),))

    assert "Kubernetes 1.36" == home_label(Project.load(tmp_path))


def import_part(folder, release, group, **options):
    document = kubernetes(release, kinds=(POD, STORAGE_CLASS))
    return import_into(folder, document, only=(parse_selector(group),), **options).notices


def forget_release(folder):
    """Make the model like one of 0.3.0. An import takes this for a manual edit."""
    header = folder / "model/api.yaml"
    header.write_text(re.sub(r"  version: .*\n", "", header.read_text()))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "second", "is_stored"),
    [("core", "storage.k8s.io", True), ("storage.k8s.io", "core", True), ("core", "storage.k8s.io", False)],
)
def test_source_that_mixes_releases_has_none_until_all_its_kinds_are_imported(tmp_path, first, second, is_stored):
    import_part(tmp_path, 35, first)
    if not is_stored:
        forget_release(tmp_path)

    for edits in ("stop" if is_stored else "discard", "stop"):
        notices = import_part(tmp_path, 36, second, edits=edits)
        assert ["warning: the source swagger.json mixes Kubernetes releases"] == [
            line.partition(",")[0] for line in notices if "Kubernetes" in line
        ]
        assert "" == home_label(Project.load(tmp_path))
        assert [] == stop_signal(Project.load(tmp_path))

    import_into(tmp_path, kubernetes(36, kinds=(POD, STORAGE_CLASS)))
    assert "Kubernetes 1.36" == home_label(Project.load(tmp_path))


def check_release(folder, setting):
    write_files(folder, {"apiglot.yml": f"release: {setting}"})
    project = Project.load(folder)
    errors = [finding.advice for finding in project.check(only=["model"]) if finding.check == "release-wrong"]
    return home_label(project), errors


@pytest.mark.slow
def test_check_names_the_pages_of_another_release_unless_the_mix_is_stated(tmp_path):
    import_part(tmp_path, 35, "core")
    assert ("Kubernetes 1.35", []) == check_release(tmp_path, "Kubernetes 1.35")
    label, (advice,) = check_release(tmp_path, "Kubernetes 1.36")
    assert "" == label
    assert "swagger.json is 1.35: Pod v1" in advice

    import_part(tmp_path, 36, "storage.k8s.io")

    label, (advice,) = check_release(tmp_path, "Kubernetes 1.36")
    assert "" == label
    assert "swagger.json mixes releases: Pod" in advice
    assert [] == stop_signal(Project.load(tmp_path))
    assert ("Kubernetes 1.35 and 1.36", []) == check_release(tmp_path, "Kubernetes 1.35 and 1.36")


@pytest.mark.slow
def test_a_source_that_was_updated_part_by_part_keeps_its_badges_and_passes(tmp_path):
    import_into(tmp_path, kubernetes(35, kinds=(POD, STORAGE_CLASS)))
    for group, severity in (("storage.k8s.io", "error"), ("core", "warning")):
        import_part(tmp_path, 36, group, settings="release: Kubernetes 1.36")
        findings = Project.load(tmp_path).check(only=["model"])
        assert [severity] == [finding.severity for finding in findings if finding.check == "release-wrong"]

    assert [OFF_IN.format("1.36")] == stop_signal(Project.load(tmp_path))


@pytest.mark.slow
@pytest.mark.parametrize("is_stored", [True, False])
def test_parts_of_one_release_can_be_imported_in_turn(tmp_path, is_stored):
    import_part(tmp_path, 36, "storage.k8s.io")
    if not is_stored:
        forget_release(tmp_path)

    assert "release: Kubernetes 1.36" in import_part(tmp_path, 36, "core", edits="discard")


@pytest.mark.slow
def test_import_prints_the_release_that_the_pages_show(tmp_path):
    document = kubernetes(36, kinds=(POD, STORAGE_CLASS))
    fields_of(document, STORAGE_CLASS)["ours"] = {"type": "string"}
    notices = import_into(tmp_path, document, only=(parse_selector("core"),)).notices

    assert "Kubernetes 1.36" == home_label(Project.load(tmp_path))
    assert "release: Kubernetes 1.36" in notices


def test_file_name_does_not_count_if_the_fields_are_newer(tmp_path):
    document = kubernetes(36)
    fields_of(document, f"{CORE}PodSpec")["ours"] = {"type": "string"}

    assert "Kubernetes 1.36" == home_label(opened(tmp_path, document, "kubernetes-1.36.json"))
    assert "" == home_label(opened(tmp_path, document, "kubernetes-1.33.json"))


@pytest.mark.slow
@pytest.mark.parametrize("only", [(), ("--only", "storage.k8s.io")])
@pytest.mark.parametrize("source", [(), ("--source", "kubernetes-1.35-swagger.json")])
@pytest.mark.ci_each_value
def test_home_page_names_the_release_of_a_newer_file(tmp_path, only, source):
    write_files(tmp_path, {"apiglot.yml": "{}"})
    for release, naming in ((35, ()), (36, source)):
        document = kubernetes(release, kinds=(POD, STORAGE_CLASS))
        path = save(tmp_path, document, f"kubernetes-1.{release}-swagger.json")
        run_apiglot("--project", tmp_path, "import", path, "--update", *only, *naming)

        assert f"Kubernetes 1.{release}" == home_label(Project.load(tmp_path))


@pytest.mark.slow
def test_recorded_release_does_not_name_a_newer_document(tmp_path):
    documents = [save(tmp_path, kubernetes(release), f"{release}.json") for release in (35, 36)]
    import_into(tmp_path, kubernetes(36))
    Project.load(tmp_path).record_history(*map(str, documents))
    unknown = kubernetes(37)
    fields_of(unknown, f"{CORE}PodSpec")["next"] = {"type": "string"}
    import_into(tmp_path, unknown)

    assert "" == home_label(Project.load(tmp_path))


@pytest.mark.slow
def test_label_follows_the_file_that_replaces_the_source(tmp_path):
    documents = [save(tmp_path, kubernetes(release), f"{release}.json") for release in (35, 36)]
    import_into(tmp_path, kubernetes(36), "kubernetes-1.36.json")
    Project.load(tmp_path).record_history(*map(str, documents))
    Project.load(tmp_path).import_sources(str(save(tmp_path, kubernetes(37))), name="kubernetes-1.36.json")

    assert "Kubernetes 1.37" == home_label(Project.load(tmp_path))


@pytest.mark.slow
def test_history_that_skips_releases_gives_no_false_since(tmp_path):
    import_into(tmp_path, kubernetes(36))
    documents = [save(tmp_path, kubernetes(release), f"{release}.json") for release in (32, 36)]
    Project.load(tmp_path).record_history(*map(str, documents))

    assert ["beta", "added in 1.34"] == shown(Project.load(tmp_path), "EnvVarSource", "fileKeyRef")[0]


def test_release_in_the_name_of_another_apis_file_follows_too(tmp_path):
    document = {"swagger": "2.0", "info": {"title": "Zoo"}, "definitions": {"Cage": {"type": "object"}}, "paths": {}}
    import_into(tmp_path, document, "zoo-1.1.json")
    assert "Zoo 1.1" == home_label(Project.load(tmp_path))

    Project.load(tmp_path).import_sources(str(save(tmp_path, document, "zoo-1.2.json")), name="zoo-1.1.json")
    assert "Zoo 1.2" == home_label(Project.load(tmp_path))


@pytest.mark.slow
def test_model_without_a_stored_release_gets_true_stages_and_passes_the_check(tmp_path):
    settings = "sources: {api: swagger.json}\nhide: [PodSpec.schedulingGroup]"
    write_files(tmp_path, {"apiglot.yml": settings})
    save(tmp_path, kubernetes(36))
    Project.load(tmp_path).import_sources()
    assert "  version: '1.36'\n" in (tmp_path / "model/api.yaml").read_text()
    forget_release(tmp_path)

    assert [OFF_IN.format("1.36")] == stop_signal(Project.load(tmp_path))
    assert "source-changed" not in run_apiglot("--project", tmp_path, "check", exit_code=None).stdout


@pytest.mark.slow
def test_openapi_v3_is_recognized_from_one_group(data, tmp_path):
    copy = tmp_path / "apps.json"
    copy.write_bytes((data / "openapi/kubernetes-1.35-v3/apis_apps_v1.json").read_bytes())

    assert "release: Kubernetes 1.35" in Project.from_sources(copy).notices


def define_type(known, release):
    return Definition(
        name=known.name,
        fields=tuple(Field(name=name, type=parse_type("string")) for name in known.list_fields(release)),
    )


def find_distinctive_type(release):
    """Return a type outside the pod's spec whose fields are those of one release of the tables alone."""
    tables = load_tables()
    for known in tables.types.values():
        definition = define_type(known, release)
        matches = [each for each in tables.releases if fits_release([definition], each)]
        if matches == [release] and known.name != f"{CORE}PodSpec":
            return definition
    raise AssertionError(f"no type is distinctive of 1.{release}")


@pytest.mark.parametrize("edge", [0, -1], ids=["first", "last"])
def test_part_without_a_pod_may_be_older_or_newer_than_the_tables(edge):
    release = load_tables().releases[edge]
    part, pod = find_distinctive_type(release), define_type(load_tables().types[f"{CORE}PodSpec"], release)

    assert recognize_release([part]) is None
    assert recognize_release([part, pod]) == release


def test_part_without_a_pod_is_recognized_between_the_ends_of_the_tables():
    release = load_tables().releases[2]

    assert recognize_release([find_distinctive_type(release)]) == release


@pytest.mark.parametrize("command", ["import {}", "init other {}", "generate {} --format markdown --output out"])
def test_quiet_import_prints_only_its_warnings(tmp_path, monkeypatch, command):
    source = save(tmp_path, kubernetes(37, kinds=(STORAGE_CLASS,)), "swagger.json")
    write_files(tmp_path, {"apiglot.yml": "site: false"})
    monkeypatch.chdir(tmp_path)

    result = CliRunner().invoke(main, ["--quiet", *command.format(source.name).split()])

    assert 0 == result.exit_code
    assert ["warning: the Kubernetes release is unknown"] == [line.split(",")[0] for line in result.stderr.splitlines()]
