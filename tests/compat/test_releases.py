"""Projects and programs made with each earlier release keep working. freeze.py wrote the projects."""

import json
import re
import shutil
import subprocess
import sys
from contextlib import chdir

import apiglot
import pytest
from apiglot.changes.rules import RULES
from apiglot.cli import main
from apiglot.compat import generator_api
from click.testing import CliRunner

from tests.compat.freeze import HERE, list_anchors, list_json_keys, read_page
from tests.compat.surface import describe_api, list_flags


@pytest.fixture(scope="module", params=sorted(path.name for path in (HERE / "releases").iterdir()))
def release(request):
    return HERE / "releases" / request.param


@pytest.fixture(scope="module")
def interface(release):
    return json.loads((release / "interface.json").read_text(encoding="utf-8"))


@pytest.fixture
def project(release, tmp_path):
    return shutil.copytree(release / "project", tmp_path / "project")


def run(project, command, exit_code=0):
    with chdir(project):
        result = CliRunner().invoke(main, command.split(), catch_exceptions=False)
    assert result.exit_code == exit_code, result.output
    return result.stdout


def follow_redirect(path):
    page = read_page(path)
    for content in page.xpath("//meta[@http-equiv='refresh']/@content"):
        target = path.parent / re.search(r"url=([^#]*)", content)[1]
        return read_page(target / "index.html" if target.is_dir() else target)
    return page


def test_commands_flags_and_choices_are_kept(interface):
    assert set(interface["flags"]) - set(list_flags(main)) == set()


def test_rule_ids_are_kept(interface):
    assert set(interface["rules"]) - {rule.id for rule in RULES} == set()


def test_every_check_id_can_still_be_ignored(interface, project):
    ignores = [{"id": check, "path": "nothing", "reason": "A test."} for check in interface["checks"]]
    with (project / "apiglot.yml").open("a") as settings:
        settings.write(f"checks: {json.dumps({'ignore': ignores})}\n")
    run(project, "update")
    run(project, "generate")

    findings = apiglot.Project.load(project).check()

    assert {each.check for each in findings if each.file == "apiglot.yml"} == {"ignore-unused"}


def test_exported_functions_accept_the_same_arguments(interface):
    current = describe_api(apiglot if interface["package"] == "apiglot" else generator_api)["parameters"]

    for name, parameters in interface["parameters"].items():
        positional = [each for each in parameters if not each.endswith("=")]
        assert current[name][: len(positional)] == positional, name
        assert {each.rstrip("=") for each in parameters} <= {each.rstrip("=") for each in current[name]}, name


def test_results_keep_their_attributes():
    current = set(describe_api(apiglot)["attributes"])
    records = [json.loads(path.read_bytes()) for path in HERE.glob("releases/*/interface.json")]
    released = {name for each in records if each["package"] == "apiglot" for name in each["attributes"]}

    assert released
    assert sorted(released - current) == []


def test_json_reports_only_gain_fields(interface, project):
    run(project, "update")
    run(project, "generate")

    for command, keys in interface["reports"].items():
        assert set(keys) - list_json_keys(json.loads(run(project, command))) == set(), command


def test_acknowledgements_still_match(project):
    run(project, "diff before.yaml crd.yaml", exit_code=1)
    run(project, "diff before.yaml crd.yaml --ack ack.yml")


@pytest.mark.slow
@pytest.mark.parametrize("steps", [(), ("update",), ("update", "import crd.yaml api.json", "update")], ids=len)
def test_the_site_keeps_its_urls_translations_and_customizations(interface, project, steps):
    for command in (*steps, "build --strict"):
        run(project, command)
    site = project / "site"

    for url, anchors in interface["urls"].items():
        assert (site / url).is_file(), url
        if anchors:
            assert set(anchors.split()) - set(list_anchors(follow_redirect(site / url))) == set(), url
    for url, translations in interface["translations"].items():
        content = follow_redirect(site / url).text_content()
        assert [text for text in translations if text not in content] == [], url
    everything = "".join(read_page(path).text_content() for path in site.glob("de/**/index.html"))
    for text in ("Ü An edit of the model", "Ü Our own words", "Ü Our sample", "spec.oil"):
        assert text in everything
    if steps:
        run(project, "check")


@pytest.mark.slow
def test_a_program_for_the_python_api_runs(release, tmp_path):
    sources = (release / "project/before.yaml", release / "project/crd.yaml")
    command = [sys.executable, HERE / f"programs/release_{release.name}.py", *sources]

    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stderr
