"""Two kinds may share a plural only if their URLs differ."""

import json

import pytest
import yaml

from tests.guest.hosts import write_files
from tests.model.short_forms.lamp import LAMP, PAGE, build_crd
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow


def describe_kind(kind, subresource):
    path = f"<<base>>/namespaces/{{namespace}}/lamps/{{name}}/{subresource}"
    operation = {"id": f"send{kind}", "action": "post", "path": path, "responses": [{"code": 200, "type": kind}]}
    return LAMP.replace("Lamp", kind).replace("standard", json.dumps({"add": {"send": operation}}))


def count_warnings(folder, pages, crd=None):
    write_files(folder, {"apiglot.yml": "locales: [en]\n"})
    write_files(folder / "model", pages)
    if crd:
        write_files(folder, {"crd.json": json.dumps(crd)})
        run_apiglot("import", "crd.json", cwd=folder)
    return run_apiglot("check", "--only", "model", exit_code=None, cwd=folder).output.count("also has the plural")


@pytest.mark.parametrize(("subresource", "warnings"), [("wash", 0), ("repair", 2)])
def test_kinds_of_subresources_clash_only_on_the_same_path(tmp_path, subresource, warnings):
    pages = {
        PAGE: LAMP,
        "light/repair-v1.yaml": describe_kind("Repair", "repair"),
        "light/wash-v1.yaml": describe_kind("Wash", subresource),
    }

    assert count_warnings(tmp_path, pages) == warnings


@pytest.mark.parametrize("has_status", [False, True])
@pytest.mark.parametrize(
    ("page", "warnings"),
    [(LAMP.replace("Lamp", "Torch"), 1), (describe_kind("Torch", "torch"), 0)],
    ids=["resource", "subresource"],
)
def test_only_a_subresource_may_take_the_plural_of_an_imported_kind(tmp_path, has_status, page, warnings):
    crd = build_crd(yaml.safe_load(LAMP) | {"status_subresource": has_status})

    assert count_warnings(tmp_path, {"light/torch-v1.yaml": page}, crd) == warnings
