"""Keep each parameter's key with its operations when a source is imported again.

Overlays, users' pages and anchors name a parameter by its key. So if `GET /bills` had the query parameter `search`
under the key `search`, it still has, even if the source rewords it, or adds a namesake that more operations use.

If a source rewords a parameter in only some of its operations, the unchanged ones keep the key. If two parameters
become identical, both keys stay, because each can have an overlay.

The importer knows only the documents, so its keys are called "proposed". For a parameter `q`:

    Operation   Old description and key   New description   New key
    GET /a      "A."  q                   "A."              q
    GET /b      "A."  q                   "B."              q.b
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from itertools import chain, count

from msgspec.structs import replace

from apiglot.model.api import Api, Operation, Parameter
from apiglot.model.parameter_identity import list_schema_differences

_Use = tuple[str, str]
"""A parameter in one operation of an import: the operation's request, and the key that the importer proposed."""


def restore_keys(
    imported: Api, current: Api, handwritten: Api, alternatives: Mapping[str, Sequence[str]], marked: Container[str]
) -> Api:
    """Return an import whose operations have the parameter keys that they have in the model.

    Args:
        imported: The model of the imported documents alone, with the keys that the importer proposed.
        current: The model before the import.
        handwritten: The part of `current` that the project has written itself.
        alternatives: Other keys for a new parameter, by its proposed key.
        marked: The keys that an overlay marks as internal.
    """
    if not current.parameters:
        return imported
    handwritten_keys = {parameter.key for parameter in handwritten.parameters}
    stored = _find_stored_parameters(imported, current, handwritten)
    kept_keys = _settle_splits(imported, stored, handwritten_keys)

    # An operation that gains a parameter joins the operations that have it already.
    usual_keys = _find_usual_keys(kept_keys)
    new_keys = _NewKeys(imported, current, set(kept_keys.values()), handwritten_keys)
    newcomers = [parameter for parameter in imported.parameters if parameter.key not in usual_keys]
    usual_keys |= new_keys.choose(newcomers, alternatives)

    # A mark follows its parameter to a new key, so that must not be the key of a public parameter.
    public = {proposed for (_, proposed), old in stored.items() if old.key not in marked}
    taken = {key.lower() for key in (*usual_keys.values(), *_index_by_key(current))}
    private_keys: dict[str, str] = {}
    for (request, proposed), old in stored.items():
        if old.key in marked and proposed in public and (request, proposed) not in kept_keys:
            private_keys[proposed] = private_keys.get(proposed) or take_free_key([old.key], taken)
            kept_keys[request, proposed] = private_keys[proposed]

    def choose_key(operation: Operation, proposed: str) -> str:
        return kept_keys.get((operation.request, proposed), usual_keys[proposed])

    return replace_keys(imported, choose_key)


def find_changed_keys(before: Api, after: Api) -> dict[_Use, str]:
    """Map (request, new key) to the old key, for each parameter whose key an import changed."""
    stored = _find_stored_parameters(after, before, handwritten=Api())
    return {(request, key): old.key for (request, key), old in stored.items() if old.key != key}


def _find_stored_parameters(imported: Api, current: Api, handwritten: Api) -> dict[_Use, Parameter]:
    """Map each imported (request, proposed key) to any stored parameter with that operation, name and location."""
    old_parameters = _index_by_key(current)
    new_parameters = _index_by_key(imported)
    by_request = {operation.request: operation for operation in current.operations()}
    # The keys of a hand-written operation are its author's choice, and say nothing about the source's operations.
    for operation in handwritten.operations():
        by_request.pop(operation.request, None)
    # An operation whose path changes usually keeps its ID.
    requests = {operation.request for operation in imported.operations()}
    moved = {(old.source, old.id): old for old in by_request.values() if old.request not in requests}

    stored = {}
    for operation in imported.operations():
        old = by_request.get(operation.request) or moved.get((operation.source, operation.id))
        if old is None:
            continue
        by_slot = {old_parameters[key].slot: old_parameters[key] for key in old.parameters}
        for key in operation.parameters:
            if parameter := by_slot.get(new_parameters[key].slot):
                stored[operation.request, key] = parameter
    return stored


def _settle_splits(imported: Api, stored: Mapping[_Use, Parameter], handwritten_keys: set[str]) -> dict[_Use, str]:
    """Map (request, proposed key) to the stored key, for each parameter that keeps its stored key.

    The operations that shared a key may have different parameters now. `_choose_heirs` decides which of these keep it.
    """
    parameters = _index_by_key(imported)
    uses_by_key: defaultdict[str, list[_Use]] = defaultdict(list)
    for use, old in stored.items():
        uses_by_key[old.key].append(use)

    kept_keys = {}
    for old_key, uses in uses_by_key.items():
        ranking = Counter(key for _, key in uses).most_common()
        successors = [parameters[key] for key, _ in ranking]
        old = stored[uses[0]]  # All of these uses had the same parameter.
        heirs = _choose_heirs(old, successors, is_handwritten=old_key in handwritten_keys)
        for request, key in uses:
            if key in heirs:
                kept_keys[request, key] = old_key
    return kept_keys


def _choose_heirs(old: Parameter, successors: list[Parameter], *, is_handwritten: bool) -> set[str]:
    """Return the proposed keys of the parameters that inherit `old.key`. `successors` has the most used first."""
    same_schema = {new.key for new in successors if not list_schema_differences(old, new)}
    if is_handwritten and same_schema:
        # The author's words replace every wording of the source.
        return same_schema

    def measure_likeness(new: Parameter) -> tuple[bool, bool, bool]:
        is_identical = omit_key(new) == omit_key(old)
        has_same_description = new.description == old.description
        return is_identical, has_same_description, new.key in same_schema

    heir = omit_key(max(successors, key=measure_likeness))
    # A CRD can borrow a parameter that a document of the same import has under another key.
    return {new.key for new in successors if omit_key(new) == heir}


def _find_usual_keys(kept_keys: Mapping[_Use, str]) -> dict[str, str]:
    """Map each proposed key to the key that most of its operations keep."""
    pairs = Counter((proposed, kept) for (_, proposed), kept in kept_keys.items())
    usual: dict[str, str] = {}
    for (proposed, kept), _ in pairs.most_common():
        usual.setdefault(proposed, kept)
    return usual


class _NewKeys:
    """Chooses the keys of the parameters that no operation had. `merging.py` matches them with hand-written ones."""

    def __init__(self, imported: Api, current: Api, kept_keys: set[str], handwritten_keys: set[str]) -> None:
        self._rest_keys = find_rest_keys(imported)
        self._taken = {key.lower() for key in kept_keys}
        self._known_names: set[str] = set()
        """The names of the stored parameters, without the hand-written ones that this import does not use."""
        self._reusable_keys = find_rest_keys(current) - kept_keys - handwritten_keys
        """Stored REST keys that no operation of this import keeps. Only an identical parameter can take one."""
        self._reusable_key_by_parameter: dict[Parameter, str] = {}
        self._stored_keys = {parameter.key for parameter in current.parameters} - handwritten_keys
        for parameter in current.parameters:
            if parameter.key in kept_keys or parameter.key not in handwritten_keys:
                self._known_names.add(parameter.name)
            if parameter.key in self._reusable_keys:
                self._reusable_key_by_parameter.setdefault(omit_key(parameter), parameter.key)

    def choose(self, newcomers: list[Parameter], alternatives: Mapping[str, Sequence[str]]) -> dict[str, str]:
        """Map the proposed key of each new parameter to its key in the model."""
        keys = {}
        # Kubernetes' parameters choose first, before all stored keys count as taken.
        # All of Kubernetes means the same by `dryRun`, so a new kind can take a key that other kinds have.
        self._taken.update(key.lower() for key in self._reusable_keys)
        for parameter in newcomers:
            if parameter.key not in self._rest_keys:
                keys[parameter.key] = take_free_key([parameter.key], self._taken)

        # A REST parameter cannot, even if this import removes the key: an overlay or a page may still name it.
        self._taken.update(key.lower() for key in self._stored_keys)
        for parameter in newcomers:
            if parameter.key in self._rest_keys:
                keys[parameter.key] = self._choose_rest_key(parameter, alternatives.get(parameter.key, ()))
        return keys

    def _choose_rest_key(self, parameter: Parameter, alternatives: Sequence[str]) -> str:
        if identical := self._reusable_key_by_parameter.get(omit_key(parameter)):
            return identical
        # A namesake gets a label even if the bare name is free. Two branches that each add one then differ in the key.
        if parameter.name in self._known_names and alternatives:
            return take_free_key(alternatives, self._taken)
        return take_free_key([parameter.key, *alternatives], self._taken)


def take_free_key(candidates: Sequence[str], taken: set[str]) -> str:
    """Return the first free candidate, or else the first with a number, and add it to `taken`.

    `taken` is in lower case, because a key names a file, and some file systems ignore case.
    """
    numbered = (f"{candidates[0]}.{number}" for number in count(2))
    key = next(key for key in chain(candidates, numbered) if key.lower() not in taken)
    taken.add(key.lower())
    return key


def replace_keys(api: Api, choose_key: Callable[[Operation, str], str]) -> Api:
    """Return the model with the key that `choose_key` returns for each operation and each of its present keys."""
    old_parameters = _index_by_key(api)
    new_parameters: dict[str, Parameter] = {}

    def update_operation(operation: Operation) -> Operation:
        keys = tuple(choose_key(operation, key) for key in operation.parameters)
        for old_key, key in zip(operation.parameters, keys, strict=True):
            if key not in new_parameters:
                new_parameters[key] = replace(old_parameters[old_key], key=key)
        return replace(operation, parameters=keys)

    resources = tuple(replace(page, operations=tuple(map(update_operation, page.operations))) for page in api.resources)
    standalone_operations = tuple(map(update_operation, api.standalone_operations))
    parameters = tuple(new_parameters[key] for key in sorted(new_parameters))
    return replace(api, resources=resources, standalone_operations=standalone_operations, parameters=parameters)


def list_kubernetes_parameters(api: Api) -> tuple[Parameter, ...]:
    """Return the parameters that a CRD can borrow. The `limit` of a REST API is not among them."""
    rest_keys = find_rest_keys(api)
    return tuple(parameter for parameter in api.parameters if parameter.key not in rest_keys)


def find_rest_keys(api: Api) -> set[str]:
    """Return the keys of the parameters that only REST operations use."""
    of_rest = _collect_keys(operation for operation in api.standalone_operations if operation.is_rest)
    return of_rest - _collect_keys(operation for operation in api.operations() if not operation.is_rest)


def omit_key(parameter: Parameter) -> Parameter:
    """Return a parameter with an empty key, so that parameters can be compared by their content."""
    return replace(parameter, key="")


def _collect_keys(operations: Iterable[Operation]) -> set[str]:
    return {key for operation in operations for key in operation.parameters}


def _index_by_key(api: Api) -> dict[str, Parameter]:
    return {parameter.key: parameter for parameter in api.parameters}
