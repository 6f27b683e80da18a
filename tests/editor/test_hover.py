"""What a person sees who writes a manifest: yaml-language-server with the schemas of the built site."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from apiglot.bundled import bundled_path
from apiglot.document.nodes import ResourcePage
from apiglot.workspace.state import ProjectState
from check_jsonschema import main as check_jsonschema
from click.testing import CliRunner

from tests.editor.language_server import LanguageServer, program

pytestmark = [pytest.mark.editor, pytest.mark.slow]

MANIFEST = """\
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
provisioner: csi.example.org
reclaimPolicy: Retain
"""
LINK = re.compile(r"\]\((https://example\.org/[^)]+)\)")


@pytest.fixture(scope="module", params=["uk", "ko"])
def server(request: pytest.FixtureRequest, built: Path) -> Iterator[tuple[str, LanguageServer]]:
    """The locale, and a server that knows its schemas."""
    with started(built / request.param / "schemas" / "all.json") as running:
        yield request.param, running


def started(schema: Path, **settings: object) -> LanguageServer:
    path = program()
    if path is None:
        pytest.skip("no yaml-language-server; `npm install --prefix build/tools yaml-language-server@2` brings it")
    return LanguageServer(path, schemas={str(schema): "*.yaml"}, **settings)


def test_a_field_is_explained_in_the_language_of_the_schemas(server: tuple[str, LanguageServer], built: Path):
    locale, editor = server
    translations = ProjectState(bundled_path()).languages.translations(locale)
    said, lang = translations.text("The type of the provisioner.")

    assert [] == editor.problems("class.yaml", MANIFEST)
    shown = editor.hover("class.yaml", 4, 3)

    assert locale == lang
    required, immutable = (translations.ui(badge, "field") for badge in ("required", "immutable"))
    assert f"`string` · {required} · {immutable}\n\n{said}\n" in shown
    page, _, anchor = LINK.findall(shown)[-1].removeprefix("https://example.org/").partition("#")
    assert f'id="{anchor}"' in (built / page / "index.html").read_text(encoding="utf-8")


def test_values_have_their_translated_meanings(server: tuple[str, LanguageServer]):
    _, editor = server
    editor.problems("class.yaml", MANIFEST)

    meanings = dict(re.findall(r"^\* `(\w+)`: (.+)$", editor.hover("class.yaml", 5, 3), re.MULTILINE))

    assert {"Delete", "Retain"} == set(meanings)
    assert not any(meaning.isascii() for meaning in meanings.values())


def test_a_wrong_type_and_an_unknown_value_are_reported(server: tuple[str, LanguageServer]):
    wrong = MANIFEST.replace("csi.example.org", "5").replace("Retain", "Keep")

    assert [
        'Incorrect type. Expected "string".',
        'Value is not accepted. Valid values: "Delete", "Retain", null.',
    ] == server[1].problems("wrong.yaml", wrong)


def test_a_misspelled_field_is_reported_where_the_editor_is_told_to(built: Path):
    with started(built / "uk" / "schemas" / "all.json", disableAdditionalProperties=True) as editor:
        assert [] == editor.problems("class.yaml", f"{MANIFEST}parameters:\n  any: key\n")
        assert ["Property provisoner is not allowed."] == editor.problems("typo.yaml", f"{MANIFEST}provisoner: x\n")
        assert ["Property nme is not allowed."] == editor.problems("nested.yaml", MANIFEST.replace("name:", "nme:"))


@pytest.mark.parametrize(
    ("text", "offered"),
    [
        ("", {"StorageClass", "CSIDriver"}),
        ("apiVersion: ", {"storage.k8s.io/v1"}),
        ("apiVersion: storage.k8s.io/v1\nkind: ", {"StorageClass", "CSIDriver"}),
        ("apiVersion: storage.k8s.io/v1\nkind: StorageClass\n", {"provisioner", "parameters"}),
        ("apiVersion: storage.k8s.io/v1\nkind: StorageClass\nreclaimPolicy: ", {"Delete", "Retain"}),
    ],
    ids=["kinds", "apiVersion", "kind", "fields", "values"],
)
def test_what_may_stand_at_a_place_is_offered(server: tuple[str, LanguageServer], text: str, offered: set[str]):
    server[1].problems("new.yaml", text)
    line, character = text.count("\n"), len(text.rpartition("\n")[2])

    assert offered <= set(server[1].completions("new.yaml", line, character))


@pytest.mark.parametrize("variant", ["", "-strict"])
def test_every_example_passes_check_jsonschema(built: Path, tmp_path: Path, variant: str):
    pages = (page for page in ProjectState(bundled_path()).outline.pages if isinstance(page, ResourcePage))
    for page in pages:
        assert page.example
        manifest = tmp_path / f"{page.title}.yaml"
        manifest.write_text(page.example.manifest, encoding="utf-8")
        name = f"{page.gvk.group}/{page.gvk.kind.lower()}_{page.gvk.version}{variant}.json"
        result = CliRunner().invoke(check_jsonschema, ["--schemafile", str(built / "uk/schemas" / name), str(manifest)])

        assert 0 == result.exit_code, result.output
