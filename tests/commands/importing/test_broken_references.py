"""A local `$ref` without a target is a warning with its place."""

import subprocess
import sys

import pytest

from tests.commands.importing.shop import write_shop
from tests.i18n.projects import configure
from tests.support.command_line import run_apiglot

PLACE = "shop.json#/components/schemas/Order/properties/address"


def sync_with(ref, folder, **settings):
    write_shop(folder, "#/components/schemas/Address")
    run_apiglot("init", ".", "shop.json", "--no-site", cwd=folder)
    configure(folder, **settings)
    (folder / "model/definitions/weight.yaml").write_text("definitions:\n- name: Weight\n  description: A weight.\n")
    write_shop(folder, ref)
    return run_apiglot("sync", cwd=folder).stderr


def preview_loads_importer(folder):
    """Return whether the preview's search for broken references imports the sources, which it would after each save."""
    program = """
import sys
from pathlib import Path
from apiglot.commands.checking.source_status import list_broken_references
from apiglot.workspace.state import ProjectState
list_broken_references(ProjectState(Path.cwd()))
print("apiglot.commands.importing.planning" in sys.modules)
"""
    return subprocess.check_output([sys.executable, "-c", program], cwd=folder, text=True).strip() == "True"


@pytest.mark.parametrize(
    ("ref", "advice"),
    [
        ("#/components/schemas/Adress", "; did you mean Address?"),
        ("#/component/schemas/Address", "; correct it, or import the document that defines it too"),
        ("adress.yaml", ": the file does not exist"),
    ],
)
def test_a_mistyped_reference_is_reported_once_with_its_place(tmp_path, ref, advice):
    output = sync_with(ref, tmp_path)

    assert f"warning: {PLACE}: $ref {ref!r} has no target{advice}\n" in output
    assert "left out" not in output


@pytest.mark.parametrize(
    "ref",
    [
        "https://example.invalid/place.yaml",
        "#/components/schemas/Money",
        "#/components/schemas/io.k8s.api.core.v1.PodSpec",
        "#/components/schemas/io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON",
        "#/components/schemas/Weight",
    ],
)
def test_a_reference_to_something_that_is_documented_elsewhere_is_no_warning(tmp_path, ref):
    output = sync_with(ref, tmp_path, links={"Money": "https://example.org/money"})

    assert "left out" in output
    assert "has no target" not in output
    assert not preview_loads_importer(tmp_path)
