"""An import names the selected kinds that outlive their source."""

import shutil

import pytest

from tests.commands.importing.workspace import Workspace
from tests.sources.build import SPECS
from tests.support.command_line import run_apiglot


@pytest.fixture
def lamp(project, apiglot):
    shutil.copy(SPECS / "edits/lamp.yaml", project)
    lamp = Workspace(project, apiglot)
    lamp.run("import", project / "lamp.yaml")
    return lamp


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
