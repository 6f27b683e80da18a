"""Look up the names of fields, and the paths that lead from a kind to a field."""

from collections.abc import Iterator

from apiglot.commands.checking.model.names.context import Context, Fault, Payload, Schema, advise
from apiglot.commands.checking.model.names.field_index import is_free_form
from apiglot.model.api import Keywords, MediaType, Resource
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.resolution import ResolvedType
from apiglot.model.types import OneOf, Ref, iter_references


def check_printer_columns(kind: Resource, context: Context) -> Iterator[Fault]:
    """Look up the `json_path` of each column."""
    for column in kind.printer_columns:
        if problem := _explain_path(column.json_path, kind, context):
            yield (column.name, "json_path"), f"the column {column.name} stays empty: {problem}"


def check_selectable_fields(kind: Resource, context: Context) -> Iterator[Fault]:
    """Look up each path that a field selector can use."""
    for path in kind.selectable_fields:
        if problem := _explain_path(path, kind, context):
            yield (path,), problem


def check_list_keys(schema: Schema, context: Context) -> Iterator[Fault]:
    """Look up the keys of a list in its items."""
    for name in schema.keywords.list_map_keys:
        yield from _check_field(name, (name,), schema, context)


def check_merge_key(schema: Schema, context: Context) -> Iterator[Fault]:
    """Look up the key of a strategic merge patch in the list's items."""
    return _check_field(schema.keywords.patch_merge_key, (), schema, context)


def check_required_sets(schema: Schema, context: Context) -> Iterator[Fault]:
    """Look up the fields of rules such as "exactly one of"."""
    for index, rule in enumerate(schema.keywords.required_sets):
        for position, member in enumerate(rule.members):
            for name in member:
                yield from _check_field(name, (str(index), "members", str(position), name), schema, context)


def check_unions(schema: Schema, context: Context) -> Iterator[Fault]:
    """Look up the discriminator and the members of each Kubernetes union."""
    for index, union in enumerate(schema.keywords.unions):
        if union.discriminator:
            yield from _check_field(union.discriminator, (str(index), "discriminator"), schema, context)
        for position, (name, _) in enumerate(union.fields):
            yield from _check_field(name, (str(index), "fields", str(position)), schema, context)


def check_discriminator(schema: Schema, context: Context) -> Iterator[Fault]:
    """Look up the field that selects a type. Each object in a union needs it."""
    if schema.keywords.discriminator is None:
        return
    name = schema.keywords.discriminator.field
    faults = list(_check_field(name, ("field",), schema, context))
    union = ResolvedType(schema.type, Keywords(), context.fields.definitions).type
    if isinstance(union, OneOf) and not faults:
        for member in union.options:
            if isinstance(member, Ref) and context.fields.list_fields([member]):
                faults += _check_field(name, ("field",), Schema(schema.keywords, member), context)
    yield from faults


def check_encoding(payload: Payload, context: Context) -> Iterator[Fault]:
    """Look up each encoded field in the form. Each media type of the body can have its own type."""
    body = payload.record
    formats = payload.operation.list_content(body)
    for index, encoding in enumerate(getattr(body, "encoding", ())):
        forms = [media for media in formats if encoding.media_type in ("", media.name)]
        faults = []
        for form in forms or [MediaType(name="", type=body.type, facts=body.facts)]:
            if form.type:
                schema = Schema(form.facts or Keywords(), form.type)
                faults.append(list(_check_field(encoding.field, (str(index), "field"), schema, context)))
        if faults and all(faults):
            yield from faults[-1]


def _check_field(name: str, place: EntryPath, schema: Schema, context: Context) -> Iterator[Fault]:
    fields = context.fields.list_fields([schema.type])
    if fields is None or is_free_form(schema.keywords):
        return
    known = {field.name for field in fields}
    if name in known:
        return
    known |= context.fields.collect_added_names(schema.type)
    if name not in known:
        owners = [context.fields.definitions[owner].short_name for owner in iter_references(schema.type)]
        advice = advise(name, known, "add it, or correct the name")
        yield place, f"{' or '.join(owners) or schema.type} has no field {name!r}{advice}"


def _explain_path(path: str, kind: Resource, context: Context) -> str:
    """Return why a path leads to no field of a kind, or "" if it may."""
    if missing := context.fields.find_missing_step(kind.definitions[0], path):
        advice = advise(missing.name, missing.known, "add it, or correct the path")
        return f"{kind.kind} has no field {missing.name!r} at {path}{advice}"
    return ""
