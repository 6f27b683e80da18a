"""A value that a patch removes from an `enum` is in no default or example."""

import pytest
from apiglot.project import Project

from tests.commands.comparing.overlaid import write_overlay
from tests.commands.privacy.projects import create_project, find_private_words, read_files
from tests.support.command_line import run_apiglot

SHOP = """\
openapi: 3.1.0
info: {title: Shop, version: "1"}
paths:
  /orders:
    post:
      parameters: [{name: sort, in: query, schema: {type: string, enum: [age, zqsort], default: zqsort}}]
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Order"}
            examples: {staff: {value: {tier: zqtier}}, public: {value: {tier: basic, note: Fragile}}}
      responses: {"200": {description: Fine.}}
components:
  schemas:
    Mode: {type: string, enum: [day, zqmode]}
    Order:
      type: object
      example: {modes: [day, zqmode]}
      properties:
        tier: {type: string, description: teh tier, enum: [basic, zqtier], default: zqtier}
        modes: {type: array, items: {$ref: "#/components/schemas/Mode"}, default: [zqmode]}
        tags: {type: array, items: {type: string, enum: [new, zqtag], example: zqtag}, example: [zqtag]}
        level: {oneOf: [{const: low}, {const: high}, {const: zqlevel}], example: zqlevel}
        size: {type: string, enum: [day, big], default: day}
        note: {type: string}
"""
FIELDS = {
    "tier": {"enum": ["basic"]},
    "tags": {"items": {"enum": ["new"], "example": "zqtag"}},
    "level": {"type": "oneOf(Order.level.option1, Order.level.option2)"},
    "size": {"enum": ["day"]},
}


def patch_order(project, fields):
    overlay = {"texts": {"Order.tier": "The tier."}, "patch": {"definitions": {"Order": {"fields": fields}}}}
    write_overlay(project, overlay, "model/overlay/definitions/order.yaml")


@pytest.fixture
def project(tmp_path):
    create_project(tmp_path, SHOP)
    patch_order(tmp_path, FIELDS)
    patches = {
        "definitions/mode": {"definitions": {"Mode": {"enum": ["day"]}}},
        "parameters": {"parameters": {"sort": {"enum": ["age"]}}},
    }
    for page, patch in patches.items():
        write_overlay(tmp_path, {"patch": patch}, f"model/overlay/{page}.yaml")
    return tmp_path


def test_no_page_or_export_has_a_removed_value(project):
    run_apiglot("sync", cwd=project)
    run_apiglot("generate", "--format", "source", "--output", "out/{locale}.yaml", cwd=project)

    pages, source = (read_files((project / folder).rglob("*")) for folder in ("docs", "out"))
    assert (find_private_words(pages), find_private_words(source)) == (set(), set())
    assert ("fragile" in pages, "the tier." in source) == (True, True)


def test_check_names_each_default_that_goes_until_the_patch_removes_it_too(project):
    def list_paths():
        return {finding.path for finding in Project(project).check() if finding.check == "overlay-default"}

    assert list_paths() == {"Order.tier", "Order.modes", "parameters/sort"}
    patch_order(project, FIELDS | {"tier": {"enum": ["basic"], "default": None}})
    assert list_paths() == {"Order.modes", "parameters/sort"}
