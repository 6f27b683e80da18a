"""The everyday commands say little, and the step that they name leads to a passing `check`."""

import re
import shutil

import pytest
from apiglot.i18n.extraction.texts import ARCHIVE

from tests.commands.importing.workspace import Workspace
from tests.support.git_commands import git
from tests.support.paths import ROOT
from tests.support.small_sources import rest_document, write

pytestmark = pytest.mark.slow
WORKFLOW = ".github/workflows/apiglot.yml"


@pytest.fixture
def lights(tmp_path, apiglot):
    """A fresh clone of a new project."""
    origin = tmp_path / "origin"
    origin.mkdir()
    source = shutil.copy(ROOT / "tests/guest/lights.yaml", origin)
    assert apiglot("init", origin, source, "--locales", "en,uk", "--commit-pages").exit_code == 0
    git(origin, "init", "-q")
    git(origin, "add", "-A")
    git(origin, "commit", "-qm", "Start")
    git(tmp_path, "clone", "-q", "origin", "clone")
    return Workspace(tmp_path / "clone", apiglot)


def follow_hint(project, output):
    assert set(re.findall(r"[Rr]un `apiglot ([^`]+)`", output)) == {"sync"}
    project.run("sync")
    project.run("check")


def test_a_fresh_clone_passes_without_the_schemas_for_editors(lights):
    assert not (lights.root / "model/.schema").exists()
    lights.run("check")
    lights.run("import", "--check")


def test_a_stale_schema_for_editors_leads_to_sync(lights):
    lights.run("sync")
    lights.edit("model/.schema/api.json", "the last import left out", "an import left out")

    lights.run("import", "--check", code=1)
    follow_hint(lights, lights.run("check"))
    assert "model-stale" not in lights.run("check")


def test_an_idle_sync_prints_one_line(lights):
    lights.write("apiglot.yml", lights.read("apiglot.yml") + "hide: [org.example.lights.v1.Lamp.spec.timer]\n")
    assert "hidden by" in lights.run("sync")

    assert re.fullmatch(r"up to date; uk: \d+% translated\n", lights.run("sync"))


@pytest.mark.parametrize("command", ["diff HEAD", "check"])
def test_a_changed_source_leads_to_sync(lights, apiglot, command):
    lights.edit("lights.yaml", "in percent", "in lumens")

    output = apiglot("--project", lights.root, *command.split()).output

    assert output.count("`apiglot sync`") == 1
    follow_hint(lights, output)


def test_a_repaired_source_leads_to_sync(lights, apiglot):
    source = lights.read("lights.yaml")
    lights.write("lights.yaml", "[")
    output = apiglot("--project", lights.root, "diff", "HEAD").output
    lights.write("lights.yaml", source.replace("in percent", "in lumens"))

    follow_hint(lights, output)


def test_a_project_without_a_site_leads_to_sync(lights):
    lights.write("apiglot.yml", lights.read("apiglot.yml") + "site: false\n")
    lights.edit("lights.yaml", "in percent", "in lumens")

    follow_hint(lights, lights.run("build", code=3))


def test_an_unlisted_translated_document_leads_to_sync(tmp_path, apiglot):
    write(tmp_path, {"api.json": rest_document("/lamps")})
    created = apiglot("init", tmp_path, tmp_path / "api.json", "--locales", "en,uk").output
    shop = Workspace(tmp_path, apiglot)
    assert "locales/*/LC_MESSAGES/*.po" in created

    output = shop.run("generate", "--format", "source", "--output", tmp_path / "out/{locale}")
    shop.write("apiglot.yml", shop.read("apiglot.yml") + "outputs: [{format: source, folder: 'out/{locale}'}]\n")

    follow_hint(shop, output)


def test_an_embedded_project_without_a_model_leads_to_sync(lights, apiglot):
    shutil.rmtree(lights.root / "model")
    lights.write("host/mkdocs.yml", "site_name: Host\nmarkdown_extensions: [apiglot.guest: {project: ..}]\n")
    lights.write("host/docs/index.md", "# Host\n")

    follow_hint(lights, apiglot("stubs", "--config-file", lights.root / "host/mkdocs.yml").output)


def test_an_edited_page_leads_to_sync(lights, apiglot):
    page = "docs/en/reference/lights/lamp-v1.md"
    lights.edit(page, "in percent", "in lumens")

    report = apiglot("--project", lights.root, "diff", "HEAD", "--format", "html").stdout

    assert "<code>apiglot sync</code> overwrites this file" in report
    lights.run("sync")
    lights.run("check")
    assert "in lumens" not in lights.read(page)


def test_an_unknown_msgid_leads_to_sync(lights, apiglot):
    catalog = "locales/uk/LC_MESSAGES/lights.po"
    lights.write(catalog, lights.read(catalog) + '\nmsgid "A goose honks."\nmsgstr "Гуска ґелґоче."\n')

    output = apiglot("--project", lights.root, "check").output

    assert "msgid-unknown" in output
    follow_hint(lights, output)
    assert "Гуска ґелґоче." in lights.read(f"locales/uk/LC_MESSAGES/{ARCHIVE}.po")


def test_an_old_import_leads_to_sync(tmp_path, apiglot):
    shop = Workspace(tmp_path, apiglot)
    shop.run("init", "--locales", "en")
    shop.write("model/api.yaml", "format: 1\nsources: [{name: api.json, format: openapi-v3, title: Shop}]\n")
    operation = "{id: get/lamps, tag: lamps, method: GET, path: /lamps, responses: [{code: '200', description: OK}]}"
    shop.write("model/discovery.yaml", f"operations: [{operation}]\n")
    output = shop.run("diff", tmp_path, "--format", "json")
    assert "old-import" in output
    shop.write("api.json", rest_document("/lamps"))
    shop.write("apiglot.yml", shop.read("apiglot.yml") + "sources: {api: api.json}\n")

    follow_hint(shop, output)

    assert "old-import" not in shop.run("diff", tmp_path, "--format", "json")
