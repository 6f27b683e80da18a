"""Report the parameters, sets and placeholders that nothing refers to.

Each can replace a built-in or shared one of the same name. If the name is misspelled, pages show the original.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from apiglot.commands.checking.model.names.context import advise
from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.diagnostics.finding import Finding
from apiglot.model.api import Operation, Parameter, Resource
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.short_forms.operation_sets import OperationsFile, load_built_in_sets
from apiglot.model.short_forms.placeholders import PLACEHOLDER, compute_built_in_values
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import OPERATION_SETS, index_files
from apiglot.model.suggestions import find_near_match
from apiglot.workspace.state import ProjectState

_CHECK = "name-unknown"


def check_parameters(project: ProjectState, file: WrittenFile, own: Sequence[Parameter]) -> Iterator[Finding]:
    """Report a parameter that no operation has, or that misses the one that it should reword."""
    # Hidden and internal operations count, and so do the parameters that overlays give them.
    operations = (*project.imported.operations(), *project.api.operations()) if own else ()
    used = {key for operation in operations for key in operation.parameters}
    by_key = {parameter.key: parameter for parameter in project.imported.parameters}
    for parameter in own:
        path = ("parameters", parameter.key)
        if parameter.key not in used:
            message = f"no operation uses the parameter {parameter.key!r}; {_advise_on_listing(project)}"
            built_in = [key for key in used if not file.states(("parameters", key))]
            if similar := find_near_match(parameter.key, built_in):
                message += f". To replace the built-in parameter, write `key: {similar}`"
            yield file.report("parameter-unused", path, message)
        elif original := _find_missed_original(parameter, by_key, operations):
            problem = f"{parameter.key} has the name {parameter.name!r}, so it does not replace {original.key}"
            yield file.report(_CHECK, (*path, "name"), f"{problem}; did you mean {original.name}?")


def _advise_on_listing(project: ProjectState) -> str:
    if not project.imported.resources:
        return "list it under an operation's `parameters` in discovery.yaml, or delete it"
    return "list it under an operation's `parameters` or in a group of operations.yaml, or delete it"


def _find_missed_original(
    parameter: Parameter, by_key: Mapping[str, Parameter], operations: Iterable[Operation]
) -> Parameter | None:
    """Return `limit` for the key `limit.books` with the name `limti`, if an operation now has both parameters."""
    original = by_key.get(parameter.key.rpartition(".")[0])
    if original is None or original.location != parameter.location or original.slot == parameter.slot:
        return None
    # `id.x` can be a name itself, and an import derives the key `id.2` from `id[]`.
    if not re.fullmatch(r"[\w-]+", parameter.name) or not find_near_match(parameter.name, [original.name]):
        return None
    both = {parameter.key, original.key}
    return original if any(both.issubset(operation.parameters) for operation in operations) else None


def check_sets(project: ProjectState, files: list[WrittenFile]) -> Iterator[Finding]:
    """Report a value for a placeholder that no text has, and a set or group that nothing uses."""
    kinds = {file: file.content for file in files if isinstance(file.content, Resource)}
    if not kinds:
        return
    path = index_files(project.model_texts).get(OPERATION_SETS, "")
    text = project.model_texts.get(path, "")
    shared = WrittenFile(OPERATION_SETS, f"{project.config.paths.model}/{path}", text, OperationsFile())

    common = {*compute_built_in_values(next(iter(kinds.values())), ""), *PLACEHOLDER.findall(shared.text)}
    in_any_file = set(common)
    for file in kinds:
        known = common.union(PLACEHOLDER.findall(file.text))
        in_any_file |= known
        yield from _check_values(file, ("operations",), file.entry.get("operations"), known)
    for name, entry in shared.entry.get("sets").as_mapping().items():
        yield from _check_values(shared, ("sets", name), entry, in_any_file)
    yield from _check_unused_names(shared, files)


def _check_unused_names(shared: WrittenFile, files: list[WrittenFile]) -> Iterator[Finding]:
    built_in = load_built_in_sets()
    for key, names, remedy in (
        ("sets", built_in.set_names, "name it in a kind's `operations`"),
        ("parameter_groups", built_in.group_names, "list it under an operation's `parameter_groups`"),
    ):
        for name in shared.entry.get(key).as_mapping():
            if name not in names and not any(name in _iter_chosen_names(file.entry.value) for file in (shared, *files)):
                problem = f"nothing uses {name!r}, and it replaces nothing built in"
                yield shared.report(_CHECK, (key, name), problem + advise(name, names, f"{remedy}, or delete it"))


def _check_values(file: WrittenFile, path: EntryPath, entry: WrittenEntry, known: set[str]) -> Iterator[Finding]:
    for name in entry.get("values").as_mapping():
        if name not in known:
            advice = advise(name, known, "use it, or delete the value")
            yield file.report(_CHECK, (*path, "values", name), f"no operation has the placeholder <<{name}>>{advice}")


def _iter_chosen_names(data: object, key: str = "") -> Iterator[str]:
    """Yield the names of the sets and groups that the data of a file refers to."""
    if isinstance(data, dict):
        for inner_key, value in data.items():
            yield from _iter_chosen_names(value, inner_key)
    elif isinstance(data, list):
        for item in data:
            yield from _iter_chosen_names(item, key)
    elif isinstance(data, str) and key in ("operations", "extends", "parameter_groups"):
        yield data
