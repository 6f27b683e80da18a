"""No output describes a private part, however that part is marked."""

import pytest
import yaml

from tests.commands.privacy.projects import HIDE, create_project, find_private_words, read_files, read_spec
from tests.support.command_line import run_apiglot
from tests.support.outputs import OUTPUTS, WRITTEN_OPENAPI
from tests.support.programs import run_program
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

CASES = [(name, "mark") for name in ("openapi", "swagger", "crds", "crd-details", "written")]
CASES += [(name, "hide") for name in HIDE]
HIDDEN_CRD_FIELDS = {"zqfield", "zqobject", "zqreplicas", "zqkey"}


def list_outputs(name):
    """Only kinds have schemas, and only a hand-written API has an OpenAPI document that is not a source."""
    outputs = (*OUTPUTS, *WRITTEN_OPENAPI) if name == "written" else OUTPUTS
    return [output for output in outputs if output.writer != "schemas" or name.startswith("crd")]


@pytest.mark.parametrize(("name", "way"), CASES)
def test_no_output_has_a_private_word(tmp_path, name, way):
    text = read_spec(name, is_marked=way == "mark")
    settings = {"hide": HIDE[name]} if way == "hide" else {}
    project = create_project(tmp_path / "project", text, "en,uk", console=True, **settings)
    if name != "written":
        # The last release had other private texts and values, which the history could quote.
        old = text.replace("zqtext", "zqformer").replace("zqdefault", "zqpast").replace("okpublic", "earlier")
        write(tmp_path, {"old.yaml": old.replace("zqrulevalue", "zqlimit")})
        run_apiglot("diff", "../old.yaml", "--record", "2.0", cwd=project, exit_code=None)
        assert (project / "model/changes.yaml").is_file()
        run_apiglot("sync", cwd=project)

    for output in list_outputs(name):
        output.produce(project)
        content = read_files(
            (project / "site").rglob("*") if output.name == "site" else output.list_files(project, "uk")
        )

        kept = set()
        if (name, way) == ("crds", "hide") and output.writer == "source":
            kept = find_private_words(text.lower())  # A cluster would prune the fields that its CRD lacks.
        elif (name, way) == ("crds", "hide") and output.writer in ("schemas", "site"):
            kept = HIDDEN_CRD_FIELDS  # A strict schema would refuse them.
        assert find_private_words(content) == kept, output
        assert "okpublic" in content or not output.has_descriptions, output
    pages = (file for file in (project / "site").rglob("*") if "schemas" not in file.parts)
    assert not find_private_words(read_files(pages))
    assert name.startswith("crd") or list(project.glob("site/uk/**/console.json"))


@pytest.mark.parametrize(("name", "way"), [("openapi", "mark"), ("crd-details", "mark"), ("swagger", "hide")])
def test_a_site_without_a_project_has_no_private_word(tmp_path, name, way):
    settings = {"hide": HIDE[name]} if way == "hide" else {}
    host = {"site_name": "Host", "plugins": ["search", {"apiglot": {"sources": ["api.yaml"], "settings": settings}}]}
    files = {"api.yaml": read_spec(name, is_marked=way == "mark"), "docs/index.md": "# Host\n"}
    write(tmp_path, files | {"settings.yml": yaml.safe_dump(settings), "mkdocs.yml": yaml.safe_dump(host)})

    run_apiglot("build", "api.yaml", "--settings", "settings.yml", "--site", "own", cwd=tmp_path)
    run_program("mkdocs", "build", "--site-dir", "hosted", cwd=tmp_path)

    for site in ("own", "hosted"):
        content = read_files(file for file in (tmp_path / site).rglob("*") if file.suffix not in (".woff2", ".ttf"))
        assert (find_private_words(content), "okpublic" in content) == (set(), True), site


@pytest.mark.parametrize("name", ["openapi", "crd-details"])
def test_show_internal_publishes_what_an_unmarked_document_does(tmp_path, name):
    shown = create_project(tmp_path / "shown", read_spec(name), show_internal=True)
    unmarked = create_project(tmp_path / "unmarked", read_spec(name, is_marked=False))

    words = [
        find_private_words(read_files((project / "docs/en/reference").rglob("*"))) for project in (shown, unmarked)
    ]

    assert words[0] == words[1]
    assert words[0] & {"zqsamplecode", "zqcolumn"}
