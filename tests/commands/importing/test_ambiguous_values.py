"""An overlay's strings stay as typed, and `0644` is refused only in files that their author can still change."""

import shutil

import pytest

from tests.commands.importing.workspace import PAGE, Workspace
from tests.sources.build import SPECS

OVERLAY = "model/overlay/light/lamp-v1.yaml"
FIELDS = "patch: {definitions: {com.example.light.v1.Lamp.spec: {fields: %s}}}\n"


@pytest.fixture
def lamp(project, apiglot):
    shutil.copy(SPECS / "edits/lamp.yaml", project)
    lamp = Workspace(project, apiglot)
    lamp.run("import", project / "lamp.yaml")
    return lamp


@pytest.mark.parametrize("typed", ["2.10", "01001", "08001", "True"])
def test_an_overlay_takes_the_type_of_a_value_from_the_model(lamp, typed):
    sections = f"examples: {{Lamp.spec.colour: {typed}}}\nbadges: {{Lamp.spec.colour: {{default: {typed}}}}}\n"
    lamp.write(OVERLAY, sections + FIELDS % f"{{colour: {{enum: [{typed}]}}, watts: {{default: 2.50, maximum: 60}}}}")

    for _ in range(2):
        colour = lamp.field("colour")
        assert [typed] * 3 == [colour.example.value, colour.badges.default.value, colour.enum[0].value]
        lamp.edit("lamp.yaml", "maximum: ", "maximum: 1")  # The second import rewrites the overlay.
        lamp.run("import", lamp.root / "lamp.yaml")
    assert (typed, 2.5) == (lamp.field("colour").example.value, lamp.field("watts").default.value)


def test_a_patched_type_decides(lamp):
    lamp.write(OVERLAY, "examples: {Lamp.spec.colour: 2.10}\n" + FIELDS % "{colour: {type: number}}")
    assert 2.1 == lamp.field("colour").example.value


@pytest.mark.parametrize("file", [OVERLAY, PAGE])
def test_an_ambiguous_integer_is_refused_in_the_project_but_not_in_a_commit(lamp, file):
    lamp.write(OVERLAY, FIELDS % "{watts: {maximum: 1500}}")
    if file == PAGE:
        (lamp.root / OVERLAY).unlink()
    lamp.edit(file, "maximum: 1500", "maximum: 0644")
    assert "0644 is ambiguous; write 420 if it is octal, or else 644" in lamp.run("update", code=3)
    lamp.commit()

    lamp.edit(file, "0644", "420")
    report = lamp.run("diff", "HEAD", "--api-only", "--fail-on", "none")
    assert "not compared" not in report
    lamp.commit()
    lamp.run("diff", "HEAD", "HEAD~1", "--api-only")
    assert file == OVERLAY or "644" in report
