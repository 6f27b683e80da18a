"""Two security schemes that are sent alike can still need different tokens."""

import json

import pytest
import yaml

from tests.rest.downloads import write_sources
from tests.rest.pages import OK, describe_api
from tests.support.command_line import run_apiglot

BEARER = {"type": "http", "scheme": "bearer"}
KEY = {"type": "apiKey", "in": "header", "name": "X-Key"}
OAUTH = {"type": "oauth2", "flows": {"password": {"tokenUrl": "/token", "scopes": {"read": "Read"}}}}


def describe_ships(security, schemes):
    document = describe_api({"/ships": {"get": {"responses": OK}}}, security=yaml.safe_load(f"[{security}]"))
    return document | {"components": {"securitySchemes": schemes}}


def list_warnings(folder, old, new):
    write_sources(folder, {"old.yaml": old, "new.yaml": new})
    report = json.loads(run_apiglot("diff", "old.yaml", "new.yaml", "--format", "json", cwd=folder).stdout)
    return [change["rule"] for change in report["changes"] if change["level"] == "warning"]


@pytest.mark.parametrize(
    ("scheme", "old", "new", "warns"),
    [
        (BEARER, "user: []", "admin: []", True),
        (KEY, "user: []", "admin: []", True),
        (OAUTH, "user: [read]", "admin: []", True),
        (OAUTH, "user: [], admin: [read]", "user: [read], admin: []", True),
        (BEARER, "user: [], admin: []", "admin: []", True),
        (BEARER, "user: []", "admin: [], key: []", True),
        (BEARER, "{user: [], old_key: []}", "{admin: [], key: []}", True),
        (BEARER, "{user: [], old_key: []}", "{user: [], key: []}", False),
        (BEARER, "old_key: []", "key: []", False),
        (BEARER, "user: []", "admin: [], user: []", False),
        (BEARER, "user: []", "admin: [], {}", False),
        (BEARER, "user: []", "", False),
    ],
)
def test_losing_a_scheme_that_is_still_declared_may_break(tmp_path, scheme, old, new, warns):
    schemes = {"user": scheme, "admin": scheme}
    sides = describe_ships(old, schemes | {"old_key": KEY}), describe_ships(new, schemes | {"key": KEY})

    assert list_warnings(tmp_path, *sides) == (["security-changed"] if warns else [])


def test_a_renamed_scheme_can_leave_its_name_to_another_type(tmp_path):
    old = describe_ships("auth: []", {"auth": KEY})
    new = describe_ships("key: []", {"key": KEY, "auth": BEARER})

    assert list_warnings(tmp_path, old, new) == []
