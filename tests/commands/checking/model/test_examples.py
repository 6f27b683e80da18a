"""The author's examples: which one a page shows, and how `check` and `generate` report the invalid ones."""

import json
import re
from pathlib import Path

import pytest
from apiglot.workspace.samples import sample_watch_paths

from tests.kubernetes.cases import INT, obj, rule, string
from tests.sources.build import SPECS, crd_data
from tests.support.command_line import Apiglot
from tests.support.small_sources import LAMP, write

SOUND = """\
example: |
  apiVersion: garden.example.org/v1
  kind: Greenhouse
  metadata:
    name: tomatoes
  spec:
    owner: mary@example.org
    site: orchard/south
    climate:
      profile: Temperate
      windows: {open: true}
    beds:
      - name: by-the-door
        plant: Solanum lycopersicum
examples:
  Greenhouse.spec.robots: 1
"""


@pytest.fixture
def garden(project: Path, root: Path, apiglot: Apiglot) -> Path:
    assert 0 == apiglot("--project", project, "import", root / "tests/specs/greenhouse.yaml").exit_code
    return project


def faults(project: Path, text: str, apiglot: Apiglot) -> list[str]:
    """`line: fault` of what `generate` says of an overlay of the greenhouse."""
    path = project / "model/overlay/garden/greenhouse-v1.yaml"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    result = apiglot("--project", project, "generate")
    assert 0 == result.exit_code, result.stderr
    told = [line for line in result.stdout.splitlines() if line.startswith("warning: ")]
    return [line.partition("greenhouse-v1.yaml:")[2] for line in told]


@pytest.mark.cel
def test_a_sound_example_passes(garden: Path, apiglot: Apiglot):
    assert [] == faults(garden, SOUND, apiglot)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("expected", "old", "new"),
    [
        ("7: example: spec.ownerr: unknown field; did you mean owner?", "owner: mary", "ownerr: mary"),
        ("8: example: spec.site: 5 is not of type 'string'", "site: orchard/south", "site: 5"),
        ("6: example: spec: exactly one of owner, ownerRef has to be set", "    owner: mary@example.org\n", ""),
        ("6: example: spec: 'site' is a required property", "    site: orchard/south\n", ""),
        ("13: example: spec.beds.0.name: 'By the door' does not match", "by-the-door", "By the door"),
        ("16: Greenhouse.spec.robots: 'two' is not of type 'integer'", "robots: 1", "robots: two"),
        ("6: example: spec: at most 1 robots find a bed to water", "    site:", "    robots: 2\n    site:"),
    ],
)
def test_what_the_schema_refuses_is_named_with_its_line(
    garden: Path, apiglot: Apiglot, expected: str, old: str, new: str
):
    assert old in SOUND
    found = faults(garden, SOUND.replace(old, new, 1), apiglot)

    assert any(each.startswith(expected) for each in found), found


def test_check_fails_on_it(garden: Path, apiglot: Apiglot):
    faults(garden, SOUND.replace("owner: mary", "ownerr: mary"), apiglot)

    checked = apiglot("--project", garden, "check", "--only", "model")

    assert 1 == checked.exit_code
    assert "error example-invalid" in checked.stdout
    assert "model/overlay/garden/greenhouse-v1.yaml:7" in checked.stdout


def sample(name, spec="{size: 1}"):
    return f"apiVersion: example.org/v1\nkind: Widget\nmetadata:\n  name: {name}\nspec: {spec}\n"


def olm_bundle(name, size=1):
    manifest = {"apiVersion": "example.org/v1", "kind": "Widget", "metadata": {"name": name}, "spec": {"size": size}}
    metadata = {"name": "operator", "annotations": {"alm-examples": json.dumps([manifest])}}
    return json.dumps(
        {"apiVersion": "operators.coreos.com/v1alpha1", "kind": "ClusterServiceVersion", "metadata": metadata}
    )


def point_at(project, *entries):
    with (project / "apiglot.yml").open("a") as settings:
        settings.write(f"\nexamples: {json.dumps(list(map(str, entries)))}\n")


@pytest.fixture
def publish(project, apiglot):
    """Write files into an operator's project, then return its page and the result of `check`."""

    def publish(files, entry="samples"):
        spec = obj(size=INT, mode=string(), version=rule(string(), "isGlaze(self)"))
        crd = crd_data(obj(spec=spec) | {"example": {"spec": {"mode": "from-schema"}}})
        for name, content in ({"bundle/crd.json": json.dumps(crd)} | files).items():
            (project / name).parent.mkdir(parents=True, exist_ok=True)
            (project / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        point_at(project, entry)
        for command in (("import", project / "bundle"), ("generate",)):
            result = apiglot("--project", project, *command)
            assert 0 == result.exit_code, result.stderr
        page = next(project.glob("docs/en/reference/*/widget-v1.md")).read_text(encoding="utf-8")
        return page.partition("{#example}")[2], apiglot("--project", project, "check", "--only", "model")

    return publish


@pytest.mark.parametrize(("invalid", "shown"), list(enumerate(["overlay", "file", "olm", "schema"])))
def test_the_page_shows_the_first_valid_example(publish, invalid, shown):
    overlay, file, olm = ["big"] * invalid + [1] * (3 - invalid)
    page, checked = publish(
        {
            "model/overlay/example/widget-v1.yaml": json.dumps({"example": sample("from-overlay", {"size": overlay})}),
            "samples/a.yaml": sample("from-file", {"size": file}),
            "bundle/csv.json": olm_bundle("from-olm", olm),
        }
    )

    assert f"from-{shown}" in page
    assert bool(invalid) == ("example-invalid" in checked.stdout)


@pytest.mark.parametrize(
    "content",
    [
        f"# Licence\n---\napiVersion: v1\nkind: Secret\n--- # next\n{sample('mine')}---\n{sample('second')}",
        f"{sample('scaffold', '# Add fields here')}---\n{sample('mine')}",
        sample("mine").replace("\n", "\r\n").encode("utf-16"),
        sample("mine").encode("utf-8-sig"),
        "kind: List\nitems:\n- " + sample("mine").replace("\n", "\n  "),
        olm_bundle("mine"),
    ],
    ids=["documents", "scaffold", "utf-16", "bom", "list", "olm"],
)
def test_samples_are_found_in_any_common_file_layout(publish, content):
    files = {"../config/v1/a.yml": content, "../config/v1/kustomization.yaml": "resources: [a.yml]"}
    page, checked = publish(files, "../config/v*")

    assert "```yaml\napiVersion: example.org/v1\nkind: Widget\nmetadata:\n  name: mine\n" in page
    assert "name: second" not in page
    assert "example-" not in checked.stdout


@pytest.mark.parametrize(
    ("content", "check", "text"),
    [
        (
            f"a: b\n---\n# On\n{sample('a', '{mode: on}')}",
            "invalid",
            "samples/a.yaml:8: Widget: spec.mode: True is not",
        ),
        ("a: b\n c: d\n", "invalid", "samples/a.yaml:2: "),
        (b"\xff", "invalid", "save the file as UTF-8"),
        (sample("a").replace("v1", "v2"), "unused", "the model has no example.org/v2 Widget"),
        (sample("a").replace("Widget", "widgets"), "unused", "did you mean example.org/v1 Widget?"),
        ("apiVersion: v1\nkind: Secret\n", "unused", "samples has no manifest of this API"),
    ],
)
def test_a_sample_that_is_not_shown_is_reported(publish, content, check, text):
    page, checked = publish({"samples/a.yaml": content})

    assert "from-schema" in page
    assert f"example-{check}" in checked.stdout
    assert text in checked.stdout


@pytest.mark.cel
def test_a_sample_with_an_unchecked_rule_is_shown_with_its_comments(publish):
    page, checked = publish({"samples/a.yaml": sample("a", "{version: 1.2.3}  # pinned")})

    assert "# pinned" in page
    assert "example-unchecked" in checked.stdout
    assert 0 == checked.exit_code


@pytest.mark.parametrize(
    "files",
    [
        {".gitkeep": ""},
        {"kustomization.yaml": "resources: []\n"},
        {"kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n"},
    ],
    ids=str,
)
def test_a_folder_without_samples_passes_a_strict_check(tmp_path, monkeypatch, apiglot, files):
    write(tmp_path / "samples", files)
    monkeypatch.chdir(write(tmp_path, {"lamp.yaml": LAMP, "api.yml": "strict: true\nexamples: [samples]\n"}))
    command = ("generate", "lamp.yaml", "--format", "markdown", "--output", "docs", "--settings", "api.yml")

    results = apiglot(*command), apiglot(*command, "--check")

    assert [(0, False)] * 2 == [(each.exit_code, "warning" in each.output) for each in results]


def test_a_missing_sample_directory_is_an_error_in_the_settings(garden, apiglot):
    point_at(garden, "config/sampels")

    result = apiglot("--project", garden, "generate")

    assert result.exit_code > 1
    assert "examples: no YAML or JSON file at 'config/sampels'" in result.stderr


@pytest.mark.slow
def test_check_passes_the_gateway_routes_and_the_good_objects(project, apiglot, data):
    sources = (*data.glob("crds/gateway-api_*_standard.yaml"), SPECS / "validation/rules-crds.yaml")
    assert 0 == apiglot("--project", project, "import", *sources).exit_code
    point_at(project, data / "manifests/gateway-api", SPECS / "validation/rules-good.yaml")

    checked = apiglot("--project", project, "check", "--only", "model")

    assert 0 == checked.exit_code, checked.stdout
    assert "example-" not in checked.stdout


def test_the_preview_watches_directories_and_the_matches_of_globs():
    folder = SPECS.resolve() / "validation"

    assert [str(folder), str(folder / "rules-good.yaml")] == sample_watch_paths(folder, ["../validation", "*-good.*"])


@pytest.mark.parametrize(
    ("storage", "spec", "unknown"),
    [
        ("", "resources: {limits: {cpu: 100m}}", []),
        ("", "resorces: {limits: {cpu: 100m}}", ["spec.resorces"]),
        ("storage: true", "resources: {limits: {cpu: 100m}}", ["spec.resources.limits"]),
    ],
)
def test_the_example_of_a_kind_without_storage_may_fill_a_bare_object(tmp_path, apiglot, storage, spec, unknown):
    kind = f"""\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Cluster
operations: none
{storage}
example: '{{apiVersion: light.example.com/v1, kind: Lamp, metadata: {{name: desk}}, spec: {{{spec}}}}}'
definitions:
- {{name: Lamp, fields: [{{name: spec, type: LampSpec}}]}}
- {{name: LampSpec, fields: [{{name: resources, type: object}}]}}
"""
    write(tmp_path, {"apiglot.yml": "locales: [en]\n", "model/light/lamp-v1.yaml": kind})

    result = apiglot("--project", tmp_path, "sync")

    assert unknown == re.findall(r"(\S+): unknown field", result.output)
    page = (tmp_path / "docs/en/reference/light/lamp-v1.md").read_text(encoding="utf-8")
    assert (not unknown) == ("cpu: 100m" in page)
