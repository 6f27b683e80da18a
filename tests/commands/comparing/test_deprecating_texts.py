"""A CRD has no flag for a deprecated field, so the diff reads the description, as pages do."""

import pytest

from tests.commands.comparing.bakery import read_report
from tests.commands.comparing.commits import commit
from tests.commands.comparing.ovens import format_crd, format_rest
from tests.commands.comparing.overlaid import create_project, update_oven, write_overlay
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

PLAIN = "The door."
DEPRECATED = "The door. Deprecated: Use hinge instead."


def door(description):
    return f'door: {{type: string, description: "{description}"}}'


def list_deprecations(*words):
    changes = read_report(*words, "--api-only")["changes"]
    return [(change["rule"], change["label"]) for change in changes if change["rule"].startswith("deprecation-")]


@pytest.mark.parametrize(
    ("old", "new", "is_reported"),
    [
        (PLAIN, DEPRECATED, True),
        (DEPRECATED, DEPRECATED.replace("hinge", "latch"), False),
        (DEPRECATED, "", False),
        (PLAIN, "The door. It replaces the deprecated hatch.", False),
    ],
)
def test_only_a_new_deprecation_is_reported(empty, old, new, is_reported):
    write(empty, {"old.yaml": format_crd(door(old)), "new.yaml": format_crd(door(new))})

    assert list_deprecations("old.yaml", "new.yaml") == [("deprecation-added", "Oven.spec.door")] * is_reported


def test_a_release_records_it_and_dates_the_later_removal(empty):
    create_project(empty, door(PLAIN), "hinge")
    update_oven(empty, door(DEPRECATED), "hinge")
    run_apiglot("diff", "HEAD", "--record", "1.1")
    commit(empty)
    update_oven(empty, "hinge")

    assert ["1.1"] == [change["deprecated_since"] for change in read_report("HEAD")["changes"]]


@pytest.mark.parametrize("badge", [True, False])
def test_a_handwritten_badge_overrules_the_description(empty, badge):
    create_project(empty, door(PLAIN))
    model = empty / "model/bakery/oven-v1.yaml"
    model.write_text(model.read_text().replace("name: door", f"name: door\n    badges: {{deprecated: {badge}}}"))
    commit(empty)
    model.write_text(model.read_text().replace(PLAIN, f'"{DEPRECATED}"'))

    assert list_deprecations("HEAD") == []


def test_the_text_of_an_overlay_deprecates_too(empty):
    create_project(empty, door(PLAIN))
    write_overlay(empty, {"texts": {"Oven.spec.door": DEPRECATED}})

    changes = read_report("HEAD")["changes"]

    assert [True] == [change["by_overlay"] for change in changes if change["rule"] == "deprecation-added"]


def test_a_rest_api_has_a_flag_so_its_description_does_not_count(empty):
    for name, description in (("old", PLAIN), ("new", DEPRECATED)):
        schema = {"type": "object", "properties": {"door": {"type": "string", "description": description}}}
        responses = {"200": {"description": "OK", "content": {"application/json": {"schema": schema}}}}
        write(empty, {f"{name}.json": format_rest("ovens", responses=responses)})

    assert list_deprecations("old.json", "new.json") == []
