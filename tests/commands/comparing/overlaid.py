"""A committed project that tracks the CRD of an oven, with functions that edit the CRD and its overlay."""

import yaml

from tests.commands.comparing.commits import commit
from tests.commands.comparing.ovens import format_crd
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

OVERLAY = "model/overlay/bakery/oven-v1.yaml"


def create_project(top, *fields):
    write(top, {"crds/oven.yaml": format_crd(*fields)})
    run_apiglot("init", ".", "crds", "--locales", "en", cwd=top)
    commit(top)
    return top


def update_oven(top, *fields):
    write(top, {"crds/oven.yaml": format_crd(*fields)})
    run_apiglot("sync", cwd=top)


def patch_fields(**fields):
    return {"patch": {"definitions": {"org.example.bakery.v1.Oven.spec": {"fields": fields}}}}


def write_overlay(top, overlay, path=OVERLAY):
    write(top, {path: yaml.safe_dump(overlay)})
