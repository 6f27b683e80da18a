"""Find the mistakes in a hand-written operation that its record cannot rule out.

`action: create`, for example, is reported with the suggestion `post`.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from http import HTTPMethod
from itertools import chain

from apiglot.model.api import Operation, Parameter
from apiglot.model.suggestions import suggest_choice, suggest_name

ACTION_METHODS = {
    "get": "GET", "list": "GET", "watch": "GET", "watchlist": "GET", "post": "POST", "put": "PUT", "patch": "PATCH",
    "delete": "DELETE", "deletecollection": "DELETE", "connect": "",
}  # fmt: skip
"""The method of each action. `connect` can have any."""
_METHODS = (*map(str, HTTPMethod), "QUERY")
_VERB_ACTIONS = {"create": "post", "update": "put", "replace": "put", "read": "get"}
"""The words of RBAC rules and operation IDs, which are easily mistaken for actions."""
_PATH_PARAMETER = re.compile(r"\{([^{}]+)\}")


def find_operation_faults(operation: Operation, parameters: Mapping[str, Parameter]) -> Iterator[tuple[str, str]]:
    """Yield the key and a message for each mistake. `parameters` has those of the operation, by key."""
    action = operation.action
    method = operation.method
    expected = ACTION_METHODS.get(action)
    if action and expected is None:
        likely = _VERB_ACTIONS.get(action.lower(), action.lower())
        yield "action", f"unknown action {action!r}{suggest_choice(likely, ACTION_METHODS)}"
    if method not in _METHODS:
        yield "method", f"unknown method {method!r}{suggest_choice(expected or method.upper(), _METHODS)}"
    elif expected and method != expected:
        yield "method", f"the method {method} contradicts the action {action!r}; use {expected}, or change the action"
    key_by_slot: dict[tuple[str, str], str] = {}
    for key in operation.parameters:
        other = key_by_slot.setdefault(parameters[key].slot, key)
        if other != key:
            yield "parameters", f"{other} and {key} are both the parameter {parameters[key].name}; remove one"
    # The `path` of a webhook is its name.
    if not operation.webhook:
        yield from _compare_path_parameters(operation, parameters)


def find_undefined_schemes(operation: Operation, defined: Collection[str]) -> Iterator[str]:
    """Yield a message for each security scheme of an operation that its API does not define."""
    for credential in chain.from_iterable(operation.security):
        if credential.scheme not in defined:
            advice = suggest_name(credential.scheme, defined) or "; add it to `security_schemes`"
            yield f"the security scheme {credential.scheme!r} is not defined, so the samples do not send it{advice}"


def _compare_path_parameters(operation: Operation, parameters: Mapping[str, Parameter]) -> Iterator[tuple[str, str]]:
    in_path = _PATH_PARAMETER.findall(operation.path)
    listed = [parameters[key].name for key in operation.parameters if parameters[key].location == "path"]
    unused = [name for name in listed if name not in in_path]
    unlisted = [name for name in in_path if name not in listed]
    implied = [name for name in ("name", "namespace") if operation.kind and name not in in_path]
    # An unlisted name may be a misspelling of an unused parameter, or else of one that every kind can have.
    likely_placeholders = [f"{{{name}}}" for name in unused or implied]
    for name in unlisted:
        advice = suggest_name(f"{{{name}}}", likely_placeholders)
        advice = advice or f"; add one with `name: {name}` and `in: path` to `parameters`"
        yield "path", f"{{{name}}} in the path is not a parameter of this operation{advice}"
    # A misspelled name leaves one parameter unlisted and one unused, and is reported only once.
    if unlisted:
        return
    for name in unused:
        yield "parameters", f"the path has no {{{name}}}; add it, or remove that path parameter"
