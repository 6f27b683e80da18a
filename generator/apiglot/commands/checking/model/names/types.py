"""Look up the names of types outside type expressions: in `bases`, a discriminator's `mapping`, and `former`."""

from collections.abc import Collection, Iterator

from apiglot.commands.checking.model.names.context import Context, Fault, Schema, advise
from apiglot.kubernetes.stages.tables import load_tables
from apiglot.model.api import Api, Definition, Discriminator, FormerPage, Keywords, Resource
from apiglot.model.inheritance import list_ancestors
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.paths import to_kebab_case
from apiglot.model.resolution import ResolvedType
from apiglot.model.storage.files import ApiFile
from apiglot.model.suggestions import find_near_match, find_similar_name
from apiglot.model.types import OneOf, iter_references, strip_version


def check_bases(definition: Definition, context: Context) -> Iterator[Fault]:
    """Look up the further parents of a type."""
    for name in definition.bases:
        yield from _check_type(name, (name,), context)


def check_mapping(schema: Schema, context: Context) -> Iterator[Fault]:
    """Look up each type of a discriminator, and each value in the `enum` of the field that selects that type."""
    discriminator = schema.keywords.discriminator
    if not (discriminator and discriminator.mapping):
        return
    faults: list[Fault] = []
    for index, (value, name) in enumerate(discriminator.mapping):
        place = ("mapping", str(index))
        faults += _check_type(name, (*place, name), context)
        allowed = _list_values(name, discriminator.field, context)
        if allowed and value not in allowed:
            problem = f"the `enum` of {_shorten(name)}.{discriminator.field} has no value {value!r}"
            faults.append((place, problem + advise(value, allowed, "add it, or correct the mapping")))
    # A misspelled type also leaves a member unmapped, and is reported only once.
    yield from faults or _check_unmapped_members(schema, discriminator, context)


def _check_unmapped_members(schema: Schema, discriminator: Discriminator, context: Context) -> Iterator[Fault]:
    """A member of a union that the mapping lacks is selected by its name, so that name must be a valid value."""
    union = ResolvedType(schema.type, Keywords(), context.fields.definitions).type
    if not isinstance(union, OneOf):
        return
    mapped = {name for _, name in discriminator.mapping}
    for name in iter_references(union):
        allowed = _list_values(name, discriminator.field, context)
        # A constant selects its type without a mapping.
        if name not in mapped and len(allowed) > 1 and _shorten(name) not in allowed:
            yield ("mapping",), f"no value of {discriminator.field} selects {_shorten(name)}; add one to `mapping`"


def _list_values(type_name: str, field_name: str, context: Context) -> list[str]:
    """Return the nearest `enum` of a field as a mapping spells it, or nothing if there is none."""
    definitions = context.fields.definitions
    if type_name not in definitions:
        return []
    owners = (definitions[type_name], *list_ancestors(definitions[type_name], definitions))
    fields = (field for owner in owners for field in owner.fields)
    for field in fields:
        if field.name != field_name:
            continue
        for layer in ResolvedType(field.type, field, definitions).layers:
            if layer.enum:
                return [entry.value if isinstance(entry.value, str) else str(entry) for entry in layer.enum]
    return []


def _check_type(name: str, place: EntryPath, context: Context) -> Iterator[Fault]:
    defined = context.fields.definitions
    if name in defined or name in context.project.config.links:
        return
    if name.startswith("io.k8s.") and name in load_tables().types:
        return
    # Full names all look alike, so their last segments are compared. OpenAPI's `#/components/schemas/Cat` has one too.
    written = _shorten(name.rpartition("/")[2])
    short_names = set(map(_shorten, defined))
    similar = find_near_match(written, short_names) or find_similar_name(written, short_names)
    candidates = sorted(full_name for full_name in defined if _shorten(full_name) == similar)
    advice = f"did you mean {' or '.join(candidates)}?" if candidates else "define it, or correct the name"
    yield place, f"no type has the name {name!r}; {advice}"


def check_former(header: ApiFile, context: Context) -> Iterator[Fault]:
    """Look up the successor of each former page.

    A page that was removed has none, and imports list such pages too. So an entry is reported only if it seems to mean
    a hand-written page.
    """
    api = context.project.api
    page_types = {page.definitions[0].name for page in api.pages()}
    successors = {*page_types, *map(strip_version, page_types), *(operation.request for operation in api.operations())}
    spellings = _index_spellings(api)
    for former in header.former:
        if successors & {former.type, strip_version(former.type)}:
            continue
        if similar := _find_intended_spelling(former, spellings):
            problem = f"{former.type!r} identifies no page, so {former.stem} gets no redirect"
            yield (former.stem, "type"), f"{problem}; did you mean {spellings[similar]}?"


def _find_intended_spelling(former: FormerPage, spellings: Collection[str]) -> str:
    if not _names_own_type(former):
        return find_near_match(former.type, spellings) or find_near_match(_shorten(former.type), spellings)
    # The entry of a kind's earlier version looks like a removal too, but may have the group in the wrong order.
    dotted = former.type.replace("/", ".")
    return dotted if "." in dotted and dotted in spellings else ""


def _index_spellings(api: Api) -> dict[str, str]:
    """Map the names that an author may try for a hand-written page to the name that `former` needs."""
    spellings: dict[str, str] = {}
    for page in api.pages():
        if not page.source:
            for definition in page.definitions:
                spellings.setdefault(definition.short_name, page.definitions[0].name)
            if isinstance(page, Resource):
                spellings[f"{page.group}.{page.version}.{page.kind}"] = page.definitions[0].name
    if not api.may_have_first_import:
        for operation in api.standalone_operations:
            if not operation.source:
                for spelling in (operation.request, operation.path, operation.tag, operation.id):
                    spellings.setdefault(spelling, operation.request)
    return spellings


def _names_own_type(former: FormerPage) -> bool:
    """Return whether an entry records a removal, as `light/bulb-v1` with `com.example.light.v1.Bulb` does."""
    folder, _, slug = former.stem.rpartition("/")
    is_same_group = folder == "definitions" or f"-{folder.partition('-')[0]}-" in f"-{former.type.replace('.', '-')}"
    return is_same_group and f"-{to_kebab_case(_shorten(former.type))}-" in f"-{slug}-"


def _shorten(name: str) -> str:
    return name.rpartition(".")[2]
