"""Propose the key under which each distinct parameter is stored and translated once.

The key is the parameter's name. Namesakes get a label after it. In a REST API, that is the name of the component or
the tag: `search.coupons`. In Kubernetes, it is what the operations have in common: `fieldManager.patch`.

Only new parameters get these keys. `model/parameter_keys.py` keeps those that a project already has.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping

from apiglot.model.api import Operation, Parameter
from apiglot.model.parameter_keys import take_free_key
from apiglot.sources.openapi.reader import ParsedOperation
from apiglot.sources.paths import parse_path

_OF_A_KIND = re.compile(r"(?:The )?name of the (\S+?)\.?\Z")  # name of the Pod
_UNSAFE = re.compile(r"[^A-Za-z0-9_.$~-]+")  # The brackets of `page[size]`. A key names a file.
_WORD = re.compile(r"[A-Za-z0-9_]+")  # `Credit` and `notes` in the tag `Credit notes`

_Users = Mapping[Parameter, list[Operation]]


def drop_disputed_names(parsed_operations: tuple[ParsedOperation, ...]) -> tuple[ParsedOperation, ...]:
    """Remove the names of enum values from parameters that differ in nothing else.

    They stay one parameter, because overlays and links use its key. An overlay may even be what keeps it internal.
    """
    distinct = {parameter for parsed in parsed_operations for parameter in parsed.parameters}
    variants = Counter(parameter.without_value_names() for parameter in distinct)
    if len(variants) == len(distinct):
        return parsed_operations

    def settle(parameter: Parameter) -> Parameter:
        unnamed = parameter.without_value_names()
        return unnamed if variants[unnamed] > 1 else parameter

    settled = []
    for parsed in parsed_operations:
        components = {settle(parameter): name for parameter, name in parsed.components.items()}
        settled.append(parsed._replace(parameters=tuple(map(settle, parsed.parameters)), components=components))
    return tuple(settled)


def propose_keys(
    parsed_operations: Iterable[ParsedOperation], crd_keys: Iterable[str]
) -> dict[Parameter, tuple[str, ...]]:
    """Return the keys that suit each distinct parameter. The first is unique, and the others are alternatives.

    Args:
        parsed_operations: The operations of the OpenAPI documents, after `classify_operation`.
        crd_keys: The keys that the imported CRDs use. A Kubernetes parameter may take one; a REST one may not.
    """
    users: defaultdict[Parameter, list[Operation]] = defaultdict(list)
    components: dict[Parameter, str] = {}
    for parsed in sorted(parsed_operations, key=lambda parsed: parsed.operation.request):
        for parameter in parsed.parameters:
            users[parameter].append(parsed.operation)
            if parsed.operation.is_rest and parameter in parsed.components:
                components.setdefault(parameter, parsed.components[parameter])

    # The first namesake takes the bare name, so the one with the most operations leads.
    of_kubernetes = {}
    of_rest = {}
    for parameter in sorted(users, key=lambda parameter: len(users[parameter]), reverse=True):
        operations = users[parameter]
        if all(operation.is_rest and not operation.action for operation in operations):
            of_rest[parameter] = operations
        else:
            of_kubernetes[parameter] = operations

    proposals: dict[Parameter, tuple[str, ...]] = {}
    taken: set[str] = set()
    for parameter, label in _label_kubernetes_parameters(of_kubernetes).items():
        proposals[parameter] = (take_free_key([_format_key(parameter, label)], taken),)
    # Reserved only now, so that Kubernetes can have these keys and a REST API cannot. `taken` is in lower case.
    taken.update(key.lower() for key in crd_keys)
    for parameter, operations in of_rest.items():
        labels = _list_rest_labels(parameter, operations, components.get(parameter, ""))
        alternatives = [_format_key(parameter, label) for label in labels]
        key = take_free_key([_format_key(parameter), *alternatives], taken)
        proposals[parameter] = (key, *alternatives)
    return proposals


def _format_key(parameter: Parameter, label: str = "") -> str:
    return _UNSAFE.sub("-", f"{parameter.name}.{label}" if label else parameter.name)


def _list_rest_labels(parameter: Parameter, operations: list[Operation], component: str) -> list[str]:
    """Return the labels of a REST parameter, best first: its component, its commonest tag, and an operation's ID."""
    tag, _ = Counter(operation.tag for operation in operations).most_common(1)[0]
    labels = []
    for text in (component, tag.lower(), operations[0].id):
        label = "-".join(_WORD.findall(text))
        # `page.Page` says nothing, and neither does the position at the end of `#/paths/~1books/parameters/0`.
        if label and label.lower() != parameter.name.lower() and not label.isdecimal():
            labels.append(label)
    return labels


def _label_kubernetes_parameters(users: _Users) -> dict[Parameter, str]:
    """Return the label of each parameter, or "" if it has no namesake or nothing tells it apart."""
    labels = dict.fromkeys(users, "")
    by_name: defaultdict[str, list[Parameter]] = defaultdict(list)
    for parameter in users:
        if parameter.location == "path" and (kind := _OF_A_KIND.match(parameter.description)):
            labels[parameter] = kind[1]
        else:
            by_name[parameter.name].append(parameter)
    for namesakes in by_name.values():
        if len(namesakes) > 1:
            labels |= _find_distinct_traits(namesakes, users)
    return labels


def _find_distinct_traits(namesakes: list[Parameter], users: _Users) -> dict[Parameter, str]:
    """Map each parameter to the first of its `_list_traits` that no namesake shares, if any, such as `patch`."""
    distinct: dict[Parameter, str] = {}
    rows = [_list_traits(users[parameter]) for parameter in namesakes]
    # A column has one trait, such as the action, of all namesakes. The best trait comes first.
    for column in zip(*rows, strict=True):
        for parameter, trait in zip(namesakes, column, strict=True):
            if trait and column.count(trait) == 1:
                distinct.setdefault(parameter, trait)
    return distinct


def _list_traits(operations: list[Operation]) -> tuple[str, ...]:
    """Return the subresource, action, plural and `plural.subresource` that Kubernetes operations have in common.

    These are the candidates for a key's label, best first. One is empty if the operations differ in it.
    """
    paths = [parse_path(operation.path) for operation in operations]
    plural = _common_value(path.plural if path else "" for path in paths)
    subresource = _common_value(path.subresource if path else "" for path in paths)
    action = _common_value(operation.action or operation.method.lower() for operation in operations)
    return (
        subresource,
        "" if action == "connect" else action,
        plural,
        f"{plural}.{subresource}" if plural and subresource else "",
    )


def _common_value(values: Iterable[str]) -> str:
    distinct = set(values)
    return distinct.pop() if len(distinct) == 1 else ""
