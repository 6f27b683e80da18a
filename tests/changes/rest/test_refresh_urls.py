"""No client has to refresh its token, but one that does relies on the URL."""

import json

import pytest
from apiglot.changes.diff import find_changes

from tests.rest.pages import OK, describe_api
from tests.sources.build import api, text


def import_ships(name="user", scopes=(), **urls):
    flow = {"tokenUrl": "/token", "scopes": {"read": "Read"}} | urls
    scheme = {"type": "oauth2", "flows": {"password": flow, "clientCredentials": flow}}
    document = describe_api({"/ships": {"get": {"responses": OK}}}, security=[{name: scopes}])
    return api(text(json.dumps(document | {"components": {"securitySchemes": {name: scheme}}})))


def compare(old, new):
    changes = find_changes(import_ships(**old), import_ships(**new))
    (change,) = (change for change in changes if change.rule.startswith("security-"))
    return change


@pytest.mark.parametrize(("old", "new"), [({}, {}), ({}, {"name": "renamed"}), ({"scopes": ["read"]}, {})])
def test_a_first_refresh_url_is_compatible(old, new):
    change = compare(old, new | {"refreshUrl": "/refresh"})

    assert (change.rule, change.effect) == ("security-loosened", "compatible")
    assert "instead of" not in change.wording.sentence


@pytest.mark.parametrize(
    ("old", "new", "fingerprint"),
    [
        ({"refreshUrl": "/a"}, {}, "841e6c793de0"),
        ({"refreshUrl": "/a"}, {"refreshUrl": "/b"}, "b1b44a0386b0"),
        ({"refreshUrl": "/token"}, {"refreshUrl": "/b"}, "8fa959c68924"),
        ({"refreshUrl": "/a"}, {"refreshUrl": "/a", "scopes": ["read"]}, "4c80ce3ddb89"),
        ({}, {"refreshUrl": "/a", "scopes": ["read"]}, "7298bd0d5f06"),
        ({}, {"refreshUrl": "/a", "tokenUrl": "/b"}, "c39a977bd477"),
    ],
)
def test_other_changes_break_and_keep_their_released_fingerprints(old, new, fingerprint):
    change = compare(old, new)

    assert (change.effect, change.fingerprint) == ("breaking", fingerprint)
