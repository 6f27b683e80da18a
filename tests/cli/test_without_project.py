"""An operator exports its CRDs, checks the export and forwards its old pages without a project."""

import re
import shlex
import shutil
import sys
from pathlib import Path

import jsonschema
import lxml.html
import pytest
import yaml
from click.testing import Result

from tests.support.command_line import run_line
from tests.support.operator_sources import Schema, crd, obj, text, write_sources
from tests.support.small_sources import snapshot, write

GROUP = "pottery.example.org"
EXPORT = "generate crds --format markdown --output"


def invoke(command: str) -> Result:
    return run_line(command, exit_code=None)


@pytest.fixture(autouse=True)
def _repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    write_sources(tmp_path / "crds", crd("Kiln", obj(cone=text("The heat."))), crd("Wheel", obj(speed=text())))
    monkeypatch.chdir(tmp_path)


def test_settings_retitle_a_group_and_check_notices_without_writing(tmp_path: Path):
    write(tmp_path, {"api.yml": "groups: [{name: pottery.example.org, title: Ceramics}]"})
    invoke(f"{EXPORT} out --settings api.yml")
    before = snapshot(tmp_path)

    current, stale = invoke(f"{EXPORT} out --settings api.yml --check"), invoke(f"{EXPORT} out --check")

    assert "# Ceramics" in Path("out/pottery/index.md").read_text()
    assert (0, 1) == (current.exit_code, stale.exit_code)
    assert "out/pottery/index.md: out of date" in stale.stdout
    assert before == snapshot(tmp_path)


@pytest.mark.slow
def test_a_site_takes_the_same_settings_and_titles_a_shared_shape_after_its_fields(tmp_path: Path):
    references = {f"{name}Ref": obj(name=text("The name."), policy=obj(resolve=text())) for name in "abcd"}
    write_sources(tmp_path / "more", crd("Glaze", obj(**references, secret=text("Not for readers."))))
    settings = {"layout": "compact", "hide": ["*.secret"], "groups": [{"name": GROUP, "title": "Ceramics"}]}
    write(tmp_path, {"api.yml": yaml.safe_dump(settings)})

    assert 0 == invoke("build more --settings api.yml").exit_code

    page = lxml.html.parse(next(Path("site").rglob("glaze-v1/index.html"))).getroot()
    assert "Ceramics" in page.text_content()
    assert "Not for readers." not in page.text_content()
    headings = [page.get_element_by_id(f"Glaze.spec.{path}").text for path in ("aRef", "aRef.policy")]
    assert ["{name, policy}", "policy"] == headings


@pytest.mark.parametrize(
    "spec",
    [
        obj(weight={"type": "integer"}),
        obj("", ("code",), code={"type": "array", "minItems": 2, "x-kubernetes-list-type": "set", "items": text()}),
        obj("", ("code",), code=text() | {"minLength": 24}),
    ],
    ids=["optional spec", "distinct items", "long string"],
)
def test_an_exported_kind_has_a_manifest_to_copy(tmp_path: Path, spec: Schema):
    write_sources(tmp_path / "more", crd("Drum", spec))

    invoke("generate more --format markdown --output out")

    page = Path("out/pottery/drum-v1.md").read_text()
    manifest = yaml.safe_load(page.partition("```yaml\n")[2].partition("```")[0])
    assert (f"{GROUP}/v1", "Drum") == (manifest["apiVersion"], manifest["kind"])
    jsonschema.validate(manifest["spec"], spec)
    code = manifest["spec"].get("code")
    assert not isinstance(code, list) or len(set(code)) == len(code)


@pytest.mark.parametrize("command", [f"{EXPORT} out", "build crds"])
@pytest.mark.parametrize("settings", [None, "colour: red", "paths: {docs: a}", "examples: [gone]"])
def test_bad_settings_are_one_line_that_names_the_file(tmp_path: Path, command: str, settings: str | None):
    write(tmp_path, {"api.yml": settings} if settings else {})

    result = invoke(f"{command} --settings api.yml")

    assert (3, 1) == (result.exit_code, result.stderr.count("\n"))
    assert "api.yml" in result.stderr


@pytest.mark.parametrize("is_sphinx", [True, False])
def test_the_sphinx_setting_gives_the_same_bytes_in_any_folder(tmp_path: Path, *, is_sphinx: bool):
    write(tmp_path, {"api.yml": yaml.safe_dump({"sphinx": is_sphinx}), "docs/conf.py": ""})

    for folder in ("docs/api", "scratch"):
        invoke(f"{EXPORT} {folder} --settings api.yml")

    page = Path("scratch/pottery/kiln-v1.md").read_text()
    assert page == Path("docs/api/pottery/kiln-v1.md").read_text()
    assert is_sphinx == ("table.docutils" in page)


def test_one_run_forwards_pages_of_any_layout_to_their_kinds(tmp_path: Path):
    pages = {
        "docs/a.md": "## Kiln\n\n- **spec** (KilnSpec)\n\n## Operations\n",
        "docs/b.rst": "Wheel (pottery.example.org/v1)\n==============================\n\nTurns.\n",
        "docs/wheel-v1.md": "It turns.\n",
    }
    write(tmp_path, pages)

    assert 0 == invoke(f"adopt {' '.join(pages)} crds").exit_code

    adopted = yaml.safe_load(Path("apiglot-adopted.yaml").read_text())["pages"]
    kinds = {page: {path.rpartition("/")[2] for path in anchors.values()} for page, anchors in adopted.items()}
    assert {"a.md": {"Kiln"}, "b.md": {"Wheel"}, "wheel-v1.md": {"Wheel"}} == kinds


def test_a_page_about_a_part_of_a_kind_is_forwarded_by_its_numbered_folder(tmp_path: Path):
    write(tmp_path, {"docs/1_kiln/2_door.md": "## Door\n"})

    assert 0 == invoke("adopt docs/1_kiln/2_door.md crds").exit_code

    adopted = yaml.safe_load(Path("apiglot-adopted.yaml").read_text())["pages"]
    assert {"1_kiln/2_door.md": {"door": f"{GROUP}/v1/Kiln"}} == adopted


def test_a_page_leads_to_the_kind_in_its_file_name_despite_a_copied_heading(tmp_path: Path):
    write(tmp_path, {"docs/8_wheel.md": "## Kiln\n\n## WheelSpec\n"})

    invoke("adopt docs/8_wheel.md crds")

    adopted = yaml.safe_load(Path("apiglot-adopted.yaml").read_text())["pages"]
    assert {f"{GROUP}/v1/Wheel"} == set(adopted["8_wheel.md"].values())


def test_messages_name_the_teams_own_files_and_only_the_outermost_hidden_type(tmp_path: Path):
    sample = f"apiVersion: {GROUP}/v1\nkind: Kiln\nmetadata: {{name: a}}\nspec: {{cone: 6}}\n"
    write(tmp_path, {"api.yml": "{examples: [samples], hide: ['*.Wheel']}", "samples/kiln.yaml": sample})

    output = invoke(f"{EXPORT} out --settings api.yml").output

    assert "warning: samples/kiln.yaml:4: Kiln: spec.cone" in output
    assert "  org.example.pottery.v1.Wheel\n" in output
    assert "Wheel.spec" not in output
    assert "apiglot.yml" not in output


def test_a_missing_page_leaves_the_others_unadopted(tmp_path: Path):
    write(tmp_path, {"docs/a.md": "## Kiln\n"})

    assert 3 == invoke("adopt docs/a.md docs/b.md crds").exit_code
    assert not Path("apiglot-adopted.yaml").exists()


@pytest.mark.parametrize("suffix", [".rst", ".mdx", ".markdown"])
def test_an_old_page_with_another_suffix_must_go_before_its_url_is_forwarded(tmp_path: Path, suffix: str):
    write(tmp_path, {f"docs/kiln{suffix}": "Kiln\n====\n"})
    invoke(f"adopt docs/kiln{suffix} crds")

    assert f"the old page kiln{suffix} is still there" in invoke(f"{EXPORT} docs/api").stderr
    assert not Path("docs/kiln.md").exists()

    Path(f"docs/kiln{suffix}").unlink()
    invoke(f"{EXPORT} docs/api")
    assert "api/pottery/kiln-v1.md" in Path("docs/kiln.md").read_text()


@pytest.mark.slow
@pytest.mark.parametrize("on_path", ["python", "python3", "neither"])
def test_a_build_names_one_command_that_can_serve_the_site(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, on_path: str
):
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin" / on_path).symlink_to(sys.executable)
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))

    (command,) = re.findall("`(.*?)`", invoke("build crds --site 'our site'").stderr.splitlines()[-1])

    python, *arguments = shlex.split(command)
    assert Path(shutil.which(python)).samefile(sys.executable)
    assert ["-m", "http.server", "--bind", "127.0.0.1", "-d", "our site"] == arguments
