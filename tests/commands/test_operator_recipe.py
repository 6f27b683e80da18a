"""An operator's team exports, verifies and migrates its reference without a project."""

import re
from pathlib import Path

import pytest
import yaml
from apiglot import Project

from tests.support.small_sources import write

CRD = (Path(__file__).parents[1] / "specs/ferry.yaml").read_text()
FERRY = "harbour.example.org/v1/Ferry"
PAGE = Path("docs/api/harbour/ferry-v1.md")
SAMPLE = "apiVersion: harbour.example.org/v1\nkind: Ferry\nmetadata: {name: one}\nspec: {route: North}\n"
WRONG_SAMPLE = {"samples/one.yaml": SAMPLE.replace("route", "rout")}
OLD_PAGE = "Ferry\n=====\n\n" + "Meaning\n-------\nA part.\n\n" * 100
SECTIONS = ["spec", "deck", "ramp", "engine", "status"]


@pytest.fixture(autouse=True)
def _repository(tmp_path, monkeypatch):
    files = {"crds/ferry.yaml": CRD, "samples/one.yaml": SAMPLE, "api.yml": "strict: true\nexamples: [samples]\n"}
    monkeypatch.chdir(write(tmp_path, files))


@pytest.fixture
def generate(apiglot):
    def run(*options, form="markdown"):
        return apiglot("generate", "crds", "--format", form, "--output", "docs/api", "--settings", "api.yml", *options)

    return run


def list_warnings(result):
    return [line for line in result.output.splitlines() if line.startswith("warning: ")]


def read_example():
    return yaml.safe_load(PAGE.read_text().partition("```yaml")[2].partition("```")[0])


def read_adopted_pages():
    return yaml.safe_load(Path("apiglot-adopted.yaml").read_text())["pages"]


@pytest.mark.parametrize("strict", [True, False])
@pytest.mark.parametrize(
    ("setting", "files", "warning"),
    [
        ("", WRONG_SAMPLE, "samples/one.yaml:4: Ferry: spec.rout"),
        ("", {"samples/two.yaml": "a: ["}, "samples/two.yaml:"),
        ("", {"samples/two.yaml": SAMPLE.replace("v1", "v2")}, "samples/two.yaml:1: the model has no"),
        ("", {"samples/one.yaml": "{apiVersion: v1, kind: Pod}"}, "api.yml:1: examples: samples has no manifest"),
        ("groups: [{name: port.example.org}]", {}, "api.yml: groups: the model has no group"),
        ("links: {io.example.Gone: 'https://example.org'}", {}, "api.yml: links: io.example.Gone does not occur"),
        ("", {"apiglot-adopted.yaml": "{format: 1, pages: {old.md: {}}}", "docs/old.md": "Old"}, "docs/old.md: its"),
        ("", {"crds/ferry.yaml": CRD.replace("default: 120", "default: many")}, "crds/ferry.yaml"),
    ],
)
def test_check_prints_the_warnings_of_generate_and_fails_if_strict(generate, strict, setting, files, warning):
    write(Path(), files | {"api.yml": f"strict: {strict}\nexamples: [samples]\n{setting}"})

    generated, checked = generate(), generate("--check", "--quiet")

    assert (generated.exit_code, checked.exit_code) == (0, int(strict))
    assert list_warnings(checked) == list_warnings(generated)
    assert f"warning: {warning}" in checked.output


@pytest.mark.parametrize("arguments", [(), ("--check",)])
def test_a_hide_pattern_that_matches_nothing_stops_the_export(generate, arguments):
    write(Path(), {"api.yml": "hide: ['*.Ferry.spec.motor']"})

    result = generate(*arguments)

    assert (result.exit_code, PAGE.exists()) == (3, False)
    assert "*.Ferry.spec.motor matches nothing" in result.output


def test_check_names_stale_files_together_with_the_warnings(generate):
    write(Path(), WRONG_SAMPLE)

    result = generate("--check")

    assert f"{PAGE.as_posix()}: out of date" in result.output
    assert (result.exit_code, len(list_warnings(result))) == (1, 1)
    assert not Path("docs").exists()


@pytest.mark.parametrize(
    ("setting", "files"),
    [
        ("hide: ['*.Ferry.spec.engine']", {}),
        ("", {"samples/kustomization.yaml": "resources: [one.yaml]", "samples/a.yaml": "{apiVersion: v1, kind: Pod}"}),
        ("", {"samples/one.yaml": SAMPLE.replace("{route: North}", "\n  # Add fields here")}),
        ("", {"docs/api/index.md": "# Our API\n"}),
        ("checks: {ignore: [{id: example-invalid, path: samples/one.yaml, reason: A patch}]}", WRONG_SAMPLE),
    ],
    ids=["hidden", "other-files", "scaffold", "own-index", "ignored"],
)
def test_a_strict_check_is_silent_in_ordinary_work(generate, setting, files):
    write(Path(), files | {"api.yml": f"strict: true\nexamples: [samples]\n{setting}"})
    generate()

    result = generate("--check")

    assert (result.exit_code, result.output) == (0, "The generated files are up to date.\n")


def test_a_constraint_that_apiglot_cannot_evaluate_is_named_and_passes(generate):
    write(Path(), {"crds/ferry.yaml": CRD.replace("route: {", "route: {format: isbn, ")})
    generate()

    result = generate("--check")

    assert result.exit_code == 0
    assert result.output.startswith("notice: samples/one.yaml:4: Ferry: spec.route")


def test_a_spec_that_requires_nothing_has_an_example_with_values(generate):
    write(Path(), {"api.yml": ""})

    generate()

    assert read_example()["spec"] == {"seats": 120, "route": "<string>", "engine": {"fuel": "Battery"}}


@pytest.mark.parametrize("layout", ["full", "compact"])
@pytest.mark.parametrize("path", ["seats", "engine", "engine.fuel", "route"])
def test_a_generated_example_has_no_optional_field_that_is_hidden(generate, path, layout):
    crd = CRD.replace("route: {", "route: {example: North, ") if path == "route" else CRD
    write(Path(), {"crds/ferry.yaml": crd, "api.yml": f"hide: ['*.Ferry.spec.{path}']"})

    generate("--layout", layout)

    assert read_example()["spec"]
    assert path.rpartition(".")[2] not in str(read_example())


def test_no_example_is_generated_if_the_server_requires_a_hidden_field(generate):
    crd = CRD.replace("          spec:\n", "          spec:\n            required: [route]\n")
    write(Path(), {"crds/ferry.yaml": crd, "api.yml": "hide: ['*.Ferry.spec.route']"})

    generate()

    assert read_example()["spec"] == {"deck": {"ramp": None}, "engine": {"fuel": None}, "seats": None}, "the skeleton"


def test_a_page_about_one_kind_gets_one_entry(apiglot, generate):
    write(Path(), {"docs/ferries.rst": OLD_PAGE})

    apiglot("adopt", "docs/ferries.rst", "crds")
    Path("docs/ferries.rst").unlink()
    generate()

    assert read_adopted_pages() == {"ferries.md": {"ferry": FERRY}}
    assert "[API reference](api/harbour/ferry-v1.md)" in Path("docs/ferries.md").read_text()


@pytest.mark.parametrize("url", ["../ferries.md", "/docs/ferries/", "../ferries", "../ferries.html"])
def test_an_anchor_that_the_docs_link_to_is_recorded(apiglot, url):
    links = f"[One]({url}#meaning_2), [two](piers.md#meaning_3) and [three](#meaning_4)"
    write(Path(), {"docs/ferries.md": OLD_PAGE, "docs/guides/start.md": links})

    apiglot("adopt", "docs/ferries.md", "crds")

    assert read_adopted_pages() == {"ferries.md": {"ferry": FERRY, "meaning_2": FERRY}}


def test_the_anchors_that_an_earlier_release_recorded_stay(apiglot, generate):
    stored = f"format: 1\npages:\n  ferries.md:\n    ferry: {FERRY}\n    meaning_7: {FERRY}\n"
    write(Path(), {"docs/ferries.md": OLD_PAGE, "apiglot-adopted.yaml": stored})

    apiglot("adopt", "docs/ferries.md", "crds")
    Path("docs/ferries.md").unlink()
    generate()

    assert Path("apiglot-adopted.yaml").read_text() == stored
    assert 'id="meaning_7"' in Path("docs/ferries.md").read_text()


@pytest.mark.parametrize("text", ["Harbour\n=======\n\nAll kinds.\n", ""])
def test_a_page_without_a_kind_leads_to_the_index_with_a_warning(apiglot, generate, text):
    pages = {"docs/all.rst": text, "docs/ferries.rst": OLD_PAGE}
    write(Path(), pages)

    result = apiglot("adopt", *pages, "crds", "--quiet")
    for page in pages:
        Path(page).unlink()
    generate()

    assert (result.exit_code, len(list_warnings(result))) == (0, 1)
    assert "warning: docs/all.rst names no kind" in result.stderr
    assert read_adopted_pages() == {"all.md": {}, "ferries.md": {"ferry": FERRY}}
    assert "[API reference](api/index.md)" in Path("docs/all.md").read_text()


def test_an_old_index_at_the_url_of_the_new_one_needs_no_forwarding(generate):
    write(Path(), {"apiglot-adopted.yaml": "{format: 1, pages: {api/index.md: {}, reference/index.md: {}}}"})
    project = Project.from_sources("crds")

    project.generate()

    assert "Ferry" in (project.root / "docs/en/reference/index.md").read_text()
    assert list_warnings(generate()) == []


def test_a_source_in_the_place_of_the_page_is_refused(apiglot):
    result = apiglot("adopt", "api.yml", "crds")

    assert (result.exit_code, result.stderr.count("\n")) == (3, 1)
    assert not Path("apiglot-adopted.yaml").exists()


@pytest.mark.parametrize("layout", ["full", "compact"])
@pytest.mark.parametrize("form", ["site", "markdown", "hugo"])
def test_a_kind_reads_depth_first_with_the_spec_before_the_status(generate, form, layout):
    if form == "site":
        project = Project.from_sources("crds", settings={"layout": layout})
        project.generate()
        page = project.root / "docs/en/reference/harbour/ferry-v1.md"
    else:
        generate("--layout", layout, form=form)
        page = PAGE

    assert re.findall(r"^#+ [^{\n]*\b(spec|deck|ramp|engine|status)\b", page.read_text(), re.MULTILINE) == SECTIONS
