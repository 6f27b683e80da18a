"""`apiglot schemas`: the files that editors and kubeconform look for."""

import re
from pathlib import Path

import pytest
from apiglot.bundled import bundled_path
from apiglot.cli import main
from apiglot.workspace.state import ProjectState
from click.testing import CliRunner

from tests.support.paths import ROOT
from tests.support.small_sources import LAMP, snapshot, write

_ADDRESS = re.compile(r"-schema-location '[^']+/schemas/([^']+)'")


def schemas(folder: Path, *words: str) -> str:
    result = CliRunner().invoke(main, ["--project", str(bundled_path()), "schemas", str(folder), *words])
    assert 0 == result.exit_code, result.output
    return result.stderr


def test_a_second_run_has_nothing_to_do(tmp_path: Path):
    assert "files added" in schemas(tmp_path, "--locale", "uk")

    assert ["uk"] == [path.name for path in tmp_path.iterdir()]
    assert f"{tmp_path}: up to date\n" == schemas(tmp_path, "--locale", "uk")


def test_a_file_of_a_person_is_kept(tmp_path: Path):
    own = tmp_path / "uk" / "notes.json"
    own.parent.mkdir()
    own.write_text("{}", encoding="utf-8")
    schemas(tmp_path, "--locale", "uk")

    assert "{}" == own.read_text(encoding="utf-8")


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
def test_kubeconform_finds_each_kind_by_the_addresses_of_the_guide(tmp_path: Path, locale: str):
    """It fills in the kind in lower case, and what stands before and behind the slash of apiVersion."""
    schemas(tmp_path, "--locale", locale)
    addresses = _ADDRESS.findall((ROOT / f"docs/{locale}/guides/editor-schemas.md").read_text(encoding="utf-8"))
    assert 2 == len(addresses)

    for resource in ProjectState(bundled_path()).api.resources:
        group, version = resource.gvk.api_version.split("/")
        for strict in ("", "-strict"):
            values = {"Group": group, "ResourceKind": resource.kind.lower(), "ResourceAPIVersion": version}
            found = [filled(address, StrictSuffix=strict, **values) for address in addresses]
            assert any((tmp_path / locale / path).is_file() for path in found), found


def filled(template: str, **values: str) -> str:
    for name, value in values.items():
        template = template.replace(f"{{{{.{name}}}}}", value)
    return template


def test_metadata_of_custom_resources_is_explained(tmp_path: Path):
    """Their definitions name ObjectMeta, and do not say what it is."""
    project = ("--project", str(tmp_path / "project"))
    for words in (("init", project[1]), (*project, "import", str(ROOT / "tests/specs/greenhouse.yaml"))):
        assert 0 == CliRunner().invoke(main, words).exit_code
    shown = CliRunner().invoke(main, [*project, "explain", "greenhouse.metadata.labels", "--locale", "ko"]).stdout

    assert "문자열" in shown
    assert "https://kubernetes.io/docs/reference/" in shown


def test_sources_give_the_schemas_of_a_project_without_one(tmp_path: Path, monkeypatch, apiglot):
    monkeypatch.chdir(write(tmp_path, {"crds/lamp.yaml": LAMP, "api.yml": "layout: compact\nlocales: [en, uk]\n"}))

    result = apiglot("schemas", "out", "crds", "--settings", "api.yml")

    assert (0, ["api.yml", "crds", "out"]) == (result.exit_code, sorted(path.name for path in tmp_path.iterdir()))
    assert ": up to date" in apiglot("schemas", "out", "crds/lamp.yaml", "--settings", "api.yml").stderr
    apiglot("init", "project", "crds", "--locales", "en,uk")
    apiglot("--project", "project", "schemas", "same")
    assert snapshot(tmp_path / "same") == snapshot(tmp_path / "out") != {}


def test_without_a_project_the_error_asks_for_a_source(tmp_path: Path, monkeypatch, apiglot):
    monkeypatch.chdir(tmp_path)

    assert "name a SOURCE" in apiglot("schemas", "out").stderr
    assert [] == list(tmp_path.iterdir())


def test_a_source_without_kinds_gets_a_warning(tmp_path: Path, apiglot):
    assert "has no Kubernetes kinds" in apiglot("schemas", tmp_path, ROOT / "tests/specs/rest/internal.yaml").stderr
