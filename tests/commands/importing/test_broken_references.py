"""A local `$ref` without a target is a warning with its place."""

import pytest

from tests.commands.importing.shop import write_shop
from tests.i18n.projects import configure
from tests.support.command_line import run_apiglot

PLACE = "shop.json#/components/schemas/Order/properties/address"


def sync_with(ref, folder, **settings):
    write_shop(folder, "#/components/schemas/Address")
    run_apiglot("init", ".", "shop.json", "--no-site", cwd=folder)
    configure(folder, **settings)
    write_shop(folder, ref)
    return run_apiglot("sync", cwd=folder).stderr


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
    ],
)
def test_a_reference_to_something_that_is_documented_elsewhere_is_no_warning(tmp_path, ref):
    output = sync_with(ref, tmp_path, links={"Money": "https://example.org/money"})

    assert "left out" in output
    assert "has no target" not in output
