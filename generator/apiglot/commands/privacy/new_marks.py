"""Find the parts that the model would publish, although its sources or a later release mark them as internal.

Only parts that the model has are compared: a held-back model lacks the new internal operations, and publishes none.
"""

from collections.abc import Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path

from msgspec.structs import asdict, replace

from apiglot.cache import read_file
from apiglot.commands.checking.settings import collect_hideable_names
from apiglot.commands.importing.planning import ImportRequest, plan_import
from apiglot.commands.importing.tracking import read_tracked_sources
from apiglot.config import compile_globs
from apiglot.errors import ApiglotError, ConfigError, UnreadableSourceError
from apiglot.files.plan import relative_path
from apiglot.git_process import list_changed_files, read_committed_file
from apiglot.model.api import Api
from apiglot.model.types import Array, Map, OneOf, Ref, Type
from apiglot.model.views.withholding import withhold_hidden
from apiglot.output import format_list
from apiglot.record import Record
from apiglot.sources.schemas.keywords import INTERNAL
from apiglot.workspace.state import ProjectState


def describe_new_marks(project: ProjectState, *, has_unknown_files: bool) -> Iterator[str]:
    """Yield the reason not to publish, if there is one. `has_unknown_files` says that a `$ref` may lead to a mark."""
    if names := _name_marks_in_sources(project, project, has_unknown_files=has_unknown_files):
        yield f"the sources now mark {format_list(sorted(names), 3)} as internal; run `apiglot sync`"


def describe_later_marks(release: ProjectState, today: ProjectState) -> Iterator[str]:
    """Yield the reason not to publish an older release, if it would show a part that is internal today."""
    names = _name_newly_marked(release, release.api, today.api)
    names |= _name_marks_in_sources(release, today, has_unknown_files=True)
    if names:
        advice = "mark them on a branch of this release"
        if hideable := sorted(names & collect_hideable_names(release.api)):
            subject = "them" if len(hideable) == len(names) else format_list(hideable, 3)
            advice = f"add {subject} to today's `hide`, or {advice}. Descriptions that mention a name keep it"
        yield f"today's checkout marks {format_list(sorted(names), 3)} as internal; {advice}"


def describe_copied_sources(release: ProjectState, today: Path) -> Iterator[str]:
    """Yield the reason not to publish an older release, if a copy of today's source has changed its model."""
    root = release.root.resolve()
    if not any(file.suffix == ".yaml" for file in list_changed_files(root / release.config.paths.model, "HEAD")):
        return
    with suppress(ApiglotError):  # Without a source, the model is the tag's.
        for file in read_tracked_sources(release, skip_missing=True):
            is_copy = file.path and read_file(today / relative_path(file.path, root)) == file.data
            if file.path and is_copy and not read_committed_file(file.path, "HEAD"):
                yield f"{file.name} is today's source, not this release's; start again in a new checkout, without it"
                return


def _name_marks_in_sources(project: ProjectState, checkout: ProjectState, *, has_unknown_files: bool) -> set[str]:
    """Return the parts that a project shows, and that the sources of a checkout mark although its model does not."""
    try:
        has_marks = any(INTERNAL.encode() in file.data for file in read_tracked_sources(checkout, skip_missing=True))
    except UnreadableSourceError:
        raise  # It may have marks.
    except ApiglotError:
        has_marks = False
    if not (has_marks or has_unknown_files):
        return set()
    try:
        newer = import_newer_model(checkout)
        complete = import_newer_model(ProjectState(checkout.root, replace(checkout.config, show_internal=True)))
    except ApiglotError as error:
        if not has_marks:
            return set()
        raise ConfigError(f"nothing was published: a source has {INTERNAL}, but cannot be imported: {error}") from None
    # The import omits the marked objects that have no flag, such as code samples.
    omitted = _collect_facts(complete) - _collect_facts(newer)
    names = {name for name, _, _ in omitted & _collect_facts(_select_shown(project))}
    return names | _name_newly_marked(project, checkout.imported, newer)


def _name_newly_marked(project: ProjectState, older: Api, newer: Api) -> set[str]:
    """Return the parts that a project shows, and that only the newer of two models marks."""
    shown = _select_shown(project)
    marked = _name_marked_parts(newer) - _name_marked_parts(older)
    marked -= {definition.name for definition in project.withhold_internal(newer).api.definitions()}  # `used-types`
    names = marked.intersection(name for name, _ in _iter_parts(shown))
    return names | {name for name, _ in _collect_marked_alternatives(newer) & _collect_alternatives(shown)}


def _select_shown(project: ProjectState) -> Api:
    return withhold_hidden(project.internal.api, compile_globs(project.config.hide)).api


def import_newer_model(project: ProjectState) -> Api:
    """Return the model that an import of the sources that exist would write."""
    return plan_import(project, ImportRequest(skip_missing=True, edits="discard", keeps_handwritten=True)).api


def _name_marked_parts(api: Api) -> set[str]:
    return {name for name, part in _iter_parts(api) if getattr(part, "internal", False)}


def _collect_marked_alternatives(api: Api) -> set[tuple[str, Type]]:
    """A marked alternative, such as `{$ref: Drone, x-internal: true}`, becomes a type that older models lack."""
    wrapped: dict[Type, Type] = {Ref(inline.name): inline.type for inline in api.definitions() if inline.internal}
    alternatives = _collect_alternatives(api)
    return {(name, wrapped[option]) for name, option in alternatives if option in wrapped} - alternatives


def _collect_alternatives(api: Api) -> set[tuple[str, Type]]:
    """Return each alternative of a `oneOf`, with the name of the part that has it."""
    alternatives: set[tuple[str, Type]] = set()
    for name, part in _iter_parts(api):
        type_ = getattr(part, "type", None)
        while isinstance(type_, Array | Map):
            type_ = type_.items if isinstance(type_, Array) else type_.values
        if isinstance(type_, OneOf):
            alternatives.update((name, option) for option in type_.options)
    return alternatives


def _collect_facts(api: Api) -> set[tuple[str, str, str]]:
    """Return each value as (part, key, value). A text counts by paragraph, since `externalDocs` becomes one."""
    facts: set[tuple[str, str, str]] = set()
    for name, part in _iter_parts(api):
        for key, value in asdict(part).items():
            members = value.split("\n\n") if isinstance(value, str) else _list_members(value)
            facts.update((name, key, str(member)) for member in members if not isinstance(member, Record))
    return facts


def _iter_parts(api: Api) -> Iterator[tuple[str, Record]]:
    """Yield every part with a name that is the same in any model, such as `GET /plots responses 404`."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    for part in chain(api.sources, api.definitions(), api.operations()):
        yield from _walk(part, "")
    for kind in api.resources:
        yield from _walk(replace(kind, definitions=(), operations=()), str(kind.gvk))
    for operation in api.operations():
        for key in operation.parameters:
            yield from _walk(parameters[key], f"{operation.request} ")


def _walk(part: Record, prefix: str) -> Iterator[tuple[str, Record]]:
    labels = (getattr(part, key, "") for key in ("request", "name", "url", "code", "field", "lang", "rule"))
    name = f"{prefix}{next(filter(None, labels), '')}".rstrip(" .")
    yield name, part
    for key, value in asdict(part).items():
        # The mark of a value's keywords or items is that of the value.
        inner_prefix = f"{name}." if key in {"fields", "facts", "items"} else f"{name} {key} "
        for member in _list_members(value):
            if isinstance(member, Record):
                yield from _walk(member, inner_prefix)


def _list_members(value: object) -> tuple[object, ...]:
    return value if isinstance(value, tuple) else (value,)
