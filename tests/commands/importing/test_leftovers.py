"""An import names the patches and the selected kinds that outlive their source."""

import shutil

import pytest

from tests.commands.importing.workspace import PAGE, Workspace
from tests.sources.build import SPECS
from tests.support.command_line import run_apiglot

OVERLAY = "model/overlay/light/lamp-v1.yaml"
SPEC = "com.example.light.v1.Lamp.spec"
COLOUR = "description: The colour of the bulb."
ENUM = f"{COLOUR}\n                enum: "


@pytest.fixture
def lamp(project, apiglot):
    shutil.copy(SPECS / "edits/lamp.yaml", project)
    lamp = Workspace(project, apiglot)
    lamp.edit("lamp.yaml", COLOUR, f"{ENUM}[red, blue]")
    lamp.run("import", project / "lamp.yaml")
    return lamp


def patch_fields(lamp, fields):
    lamp.write(OVERLAY, f"patch: {{definitions: {{{SPEC}: {{fields: {{{fields}}}}}}}}}\n")


def list_reviews(lamp, *options):
    lines = lamp.run("import", lamp.root / "lamp.yaml", *options).splitlines()
    return [line.removeprefix(f"review: {OVERLAY}") for line in lines if line.startswith("review: ")]


@pytest.mark.parametrize(
    ("fields", "old", "new", "line"),
    [
        ("watts: {type: integer}", "watts:", "lumens:", f"no longer has {SPEC}.watts, but the patch keeps it"),
        ("lumens: {type: string}", "watts:", "lumens:", f"now has {SPEC}.lumens, which the patch overrides"),
        ("watts: {maximum: 60}", "1500", "2000", f"changed the maximum of {SPEC}.watts, which the patch overrides"),
        ("watts: {default: null}", "7.5", "9", f"changed the default of {SPEC}.watts, which the patch overrides"),
        (
            "colour: {values: [{value: blue, description: Cold.}]}",
            "[red, blue]",
            "[red]",
            f"changed the enum of {SPEC}.colour, which the patch overrides",
        ),
    ],
)
def test_the_import_that_changes_a_patched_part_names_it(lamp, fields, old, new, line):
    patch_fields(lamp, fields)
    overlay = lamp.read(OVERLAY)
    assert [] == list_reviews(lamp)

    lamp.edit("lamp.yaml", old, new)

    assert [f": the source {line}"] == list_reviews(lamp)
    assert ([], overlay) == (list_reviews(lamp), lamp.read(OVERLAY))


def test_a_patched_key_of_a_page_is_watched(lamp):
    lamp.write(OVERLAY, "patch: {short_names: [lp]}\n")
    lamp.edit("lamp.yaml", "plural: lamps", "plural: lamps\n    shortNames: [la]")

    assert ["the source changed the short_names" in line for line in list_reviews(lamp)] == [True]


def test_other_changes_of_the_source_and_manual_edits_get_no_line(lamp):
    patch_fields(lamp, "watts: {maximum: 60}, colour: null")
    lamp.edit("lamp.yaml", "7.5", "9")
    lamp.edit("lamp.yaml", "[red, blue]", "[red]")
    lamp.edit(PAGE, "maximum: 1500", "maximum: 100")

    assert [] == list_reviews(lamp, "--keep-edits")


@pytest.mark.parametrize("broken", ["colour: {max_length: 9}", "colour: 9", "colour: [type]"])
def test_a_patch_that_no_longer_applies_does_not_hide_another(lamp, broken):
    patch_fields(lamp, f"{broken}, watts: {{maximum: 60}}")
    lamp.edit("lamp.yaml", "colour:", "hue:")
    lamp.edit("lamp.yaml", "1500", "2000")

    outdated, error = list_reviews(lamp)

    assert ("colour" in error, "changed the maximum" in outdated) == (True, True)


@pytest.mark.parametrize("options", [(), ("--update",)])
@pytest.mark.parametrize(("only", "is_named"), [("light.example.com", True), ("light.example.com/v1", False)])
def test_only_names_the_selected_kinds_that_the_source_no_longer_has(lamp, only, is_named, options):
    source, command = lamp.read("lamp.yaml"), ("import", lamp.root / "lamp.yaml", "--only")
    alpha = "  - {name: v1alpha1, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}\n"
    lamp.write("lamp.yaml", source + alpha)
    assert "kept: " not in lamp.run(*command, "light.example.com", "--update")
    lamp.write("lamp.yaml", source)

    output = lamp.run(*command, only, *options)

    assert is_named == ("kept: 1 kind that the source no longer has: light.example.com/v1alpha1 Lamp" in output)
    (lamp.root / "model/light/lamp-v1alpha1.yaml").unlink()
    assert "kept: " not in lamp.run(*command, only, "--update")
    assert {} == lamp.check()


def test_only_does_not_take_two_piped_documents_for_one_source(lamp):
    for kind in ("Torch", "Candle"):
        crd = lamp.read("lamp.yaml").replace("Lamp", kind).replace("lamps", f"{kind.lower()}s")
        result = run_apiglot("import", "-", "--only", "light.example.com", cwd=lamp.root, stdin=crd)

        assert "no longer has" not in result.output


def test_a_patch_is_not_said_to_keep_a_field_of_a_removed_type(lamp):
    patch_fields(lamp, "watts: {type: integer}")
    lamp.edit("lamp.yaml", "          spec:", "          status:")

    assert [False] == ["keeps it" in line for line in list_reviews(lamp)]
