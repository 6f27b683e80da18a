"""Recognize the parameters of an import that the project already has, perhaps in other words.

If the project has written its own description of `dryRun`, and a source has a `dryRun` with the same schema, the
imported operations use the project's parameter.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping

from msgspec.structs import fields

from apiglot.model.api import Api, Operation, Parameter

_WORDING = frozenset(
    {"key", "title", "description", "example", "examples", "values", "go_type", "badges", "deprecated", "sunset"}
)
"""The attributes that only document a parameter."""
_SCHEMA_KEYS = {field.name: field.encode_name for field in fields(Parameter) if field.name not in _WORDING}


def match_parameters(imported: Api, current: Api, candidates: Collection[str]) -> dict[str, str]:
    """Map the key of each imported parameter to the key of the same parameter in the model, if it has one.

    Two parameters are the same if only their wording differs. Such pairs can also be deliberate, like `fieldManager`
    and `fieldManager.patch`, so the key decides between them.

    Args:
        imported: The model of the imported documents alone.
        current: The model before the import.
        candidates: The keys in `current` that can be matched. Its other parameters came from earlier imports.
    """
    if not candidates:
        return {}
    new_uses = _index_uses(imported)
    old_uses = _index_uses(current)
    namesakes: defaultdict[str, list[Parameter]] = defaultdict(list)
    for parameter in current.parameters:
        namesakes[parameter.name].append(parameter)

    matches = {}
    for parameter in imported.parameters:
        same_keys = []
        for other in namesakes[parameter.name]:
            is_unused = not old_uses[other.key]
            is_used_alike = is_unused or not old_uses[other.key].isdisjoint(new_uses[parameter.key])
            if is_used_alike and not list_schema_differences(other, parameter):
                same_keys.append(other.key)
        if key := _choose_key(parameter, same_keys, candidates):
            matches[parameter.key] = key
    return matches


def _choose_key(parameter: Parameter, same_keys: Iterable[str], candidates: Collection[str]) -> str:
    """Return the key of the candidate that replaces an imported parameter, or "".

    `same_keys` are the keys of the model's parameters that have the same name, schema and kind of use.
    """
    numbered_key = re.compile(rf"{re.escape(parameter.key)}(?:\.\d+)?")
    # Overlays and guides may name the key that an earlier import gave it, such as `dryRun.2`.
    earlier_imported_keys = [key for key in same_keys if key not in candidates]
    if any(map(numbered_key.fullmatch, earlier_imported_keys)):
        return ""
    candidate_keys = [key for key in same_keys if key in candidates]
    if parameter.key in candidate_keys:
        return parameter.key
    # Under different keys, only general wordings match. `limit.books` is worded for some operations, and a path
    # parameter such as `{name}` for one kind.
    general_keys = [key for key in candidate_keys if not key.startswith(f"{parameter.name}.")]
    is_general = parameter.key == parameter.name and parameter.location != "path"
    return general_keys[0] if is_general and len(general_keys) == 1 else ""


def list_schema_differences(first: Parameter, second: Parameter) -> list[str]:
    """Return the keys in which two parameters differ, apart from their wording."""
    first, second = first.without_value_names(), second.without_value_names()
    return [key for name, key in _SCHEMA_KEYS.items() if getattr(first, name) != getattr(second, name)]


def _index_uses(api: Api) -> Mapping[str, set[str]]:
    """Map each key to the `_describe_use` of its operations. An unused key gives an empty set."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    uses: defaultdict[str, set[str]] = defaultdict(set)
    for operation in api.operations():
        for key in operation.parameters:
            uses[key].add(_describe_use(parameters[key], operation))
    return uses


def _describe_use(parameter: Parameter, operation: Operation) -> str:
    """Return what two parameters must have in common, beyond their schema, to mean the same.

    The `limit` of a REST API is not that of Kubernetes, and the `id` of `/books/{id}` is not that of `/users/{id}`.
    """
    if not operation.is_rest:
        return "kubernetes"
    if parameter.location == "path":
        return operation.path.partition(f"{{{parameter.name}}}")[0]
    return "rest"
