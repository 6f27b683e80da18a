"""The file that `apiglot adopt` writes: the names, comments and enum values of Go types, and old pages' anchors.

It has thousands of entries that nobody wrote. Unlike an entry of an overlay, one that no longer matches is therefore
skipped, and `apiglot check` reports it.

This entry gives the inline type `Lamp.spec.tls` its Go name, `TLSConfig`:

    types:
      lights.example.org/v1.TLSConfig:
        paths: [lights.example.org/v1/Lamp.spec.tls]
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress

import msgspec
from msgspec.structs import replace

from apiglot.errors import ModelError
from apiglot.model.api import Api, CommonDefinition, Definition, DocumentedValue, Field, Keywords, Resource
from apiglot.model.field_paths import FieldPathResolver, PathTarget, parse_field_path
from apiglot.model.storage.files import read_format
from apiglot.model.storage.yaml_reader import escape_pointer, parse_yaml
from apiglot.model.storage.yaml_records import ConversionError, convert_data, locate_error
from apiglot.model.types import Array, Json, Map, Scalar, Type
from apiglot.record import Record

FORMAT = 2
"""Format 2 adds `description` and `part_paths` to a type."""
IN_MODEL = "overlay/adopted.yaml"
"""The file's path in the model folder of a project."""
STANDALONE = "apiglot-adopted.yaml"
"""Its name where there is no project."""
INDEX = "index"
"""The target that means the index of the reference."""
ANCHOR = re.compile(r"[\w./:~+-]+")
_PAGE = re.compile(r"(?:\w[\w. -]*/)*\w[\w. -]*\.md")
"""A relative path such as `api/spec.md`, in which no segment starts with a dot."""
_EXAMPLE = "such as lights.example.org/v1/Lamp.spec.tls"


class AdoptedType(Record, frozen=True, kw_only=True):
    """One Go type."""

    description: str | None = None
    """The part of its comment that the CRDs lack. An empty one keeps `apiglot adopt` from adding it again."""
    paths: tuple[str, ...] = ()
    """The fields that have this type, or whose items have it: `lights.example.org/v1/Lamp.spec.tls`."""
    key_paths: tuple[str, ...] = ()
    """The maps whose keys have this type."""
    part_paths: tuple[str, ...] = ()
    """The fields whose type embeds this one, or for which it names a list or a map. They get only its description."""
    values: dict[str, str] = msgspec.field(default_factory=dict)
    """The description of each value."""


class Adoption(Record, frozen=True, kw_only=True):
    """What `apiglot adopt` took from the pages of another generator."""

    format: int
    """The version of this file's format: 1 or 2."""
    types: dict[str, AdoptedType] = msgspec.field(default_factory=dict)
    """The Go types, by package and name: `lights.example.org/v1.TLSConfig`. Pages show the part after the last dot."""
    pages: dict[str, dict[str, str | None]] = msgspec.field(default_factory=dict)
    """For each old page, such as `api/spec.md`, the new place of each anchor: a kind or field path, `index`, or null if
    the reference has no counterpart."""

    @property
    def has_comments(self) -> bool:
        """Whether any type has a description."""
        return any(adopted.description for adopted in self.types.values())


NO_ADOPTION = Adoption(format=FORMAT)


def is_page_path(path: str) -> bool:
    """Return whether a path names a Markdown file inside a docs folder."""
    return _PAGE.fullmatch(path) is not None


def parse_adoption(text: str, where: str) -> Adoption:
    """Parse the file, which can be empty.

    Raises:
        ModelError: It is invalid, or has a newer format.
    """
    data = parse_yaml(text, where=where)
    if data is None:
        return NO_ADOPTION
    if (read_format(text, where) or 0) > FORMAT:
        raise ModelError("was written by a newer release; upgrade Apiglot", where=where)
    try:
        adoption = convert_data(_drop_empty_sections(data), Adoption)
        _validate(adoption)
    except ConversionError as error:
        raise locate_error(error.message, text, error.pointer, where=where, error=ModelError) from None
    return adoption


def _drop_empty_sections(data: object, depth: int = 4) -> object:
    """Remove the keys that have no value from the top `depth` levels. The deepest are `types.NAME.values.VALUE`."""
    if not isinstance(data, dict) or depth == 0:
        return data
    kept = {}
    for key, value in data.items():
        if value is not None:
            # Stop above `pages.PAGE.ANCHOR`, because the target of an anchor may be null.
            remaining_depth = 1 if key == "pages" else depth - 1
            kept[key] = _drop_empty_sections(value, remaining_depth)
    return kept


def _validate(adoption: Adoption) -> None:
    for pointer, path in iter_paths(adoption):
        if parse_field_path(path) is None:
            raise ConversionError(f"{path!r} is not a path; write GROUP/VERSION/Kind.field, {_EXAMPLE}", pointer)
    for page, anchors in adoption.pages.items():
        pointer = f"/pages/{escape_pointer(page)}"
        if not is_page_path(page):
            raise ConversionError("expected a page's path in the docs folder, such as api/spec.md", pointer)
        for anchor in anchors:
            if not ANCHOR.fullmatch(anchor):
                message = "an anchor can have only letters, digits and _./:~+-; write it without `#`"
                raise ConversionError(message, f"{pointer}/{escape_pointer(anchor)}")


def iter_paths(adoption: Adoption) -> Iterator[tuple[str, str]]:
    """Yield the JSON Pointer and the text of every field path in the file."""
    for name, adopted in adoption.types.items():
        for key in ("paths", "key_paths", "part_paths"):
            for index, path in enumerate(getattr(adopted, key)):
                yield f"/types/{escape_pointer(name)}/{key}/{index}", path
    for page, anchors in adoption.pages.items():
        for anchor, target in anchors.items():
            if target not in (None, INDEX):
                yield f"/pages/{escape_pointer(page)}/{escape_pointer(anchor)}", str(target)


def find_stale_paths(adoption: Adoption, api: Api) -> list[tuple[str, str]]:
    """Return the JSON Pointer and the text of each path that the model lacks."""
    resolver = FieldPathResolver(api)
    return [(pointer, path) for pointer, path in iter_paths(adoption) if _resolve(path, resolver) is None]


def apply_adoption(api: Api, adoption: Adoption) -> Api:
    """Return the model with Go type names and the descriptions of values. Whatever it states already is kept."""
    if not adoption.types:
        return api
    resolver = FieldPathResolver(api)
    go_names: dict[str, str] = {}
    changed_fields: defaultdict[str, dict[str, Field]] = defaultdict(dict)
    for full_name, adopted in adoption.types.items():
        name = full_name.rpartition(".")[2]
        for path in (*adopted.paths, *adopted.key_paths):
            place = _resolve(path, resolver)
            if place is None or place.field is None:
                continue
            field = changed_fields[place.owner.name].get(place.field.name, place.field)
            # The Go type is that of a map's keys, of an object, or of a scalar. Only an object has a definition.
            if path in adopted.key_paths:
                field = _describe_keys(field, adopted)
            elif place.target:
                go_names.setdefault(place.target.name, name)
            else:
                field = _describe_scalar(field, field.type, name, adopted)
            changed_fields[place.owner.name][field.name] = field

    def change_type(owner: Definition) -> Definition:
        go_name = go_names.get(owner.name, "")
        if not owner.go_type and go_name != owner.short_name:
            owner = replace(owner, go_type=go_name)
        changed = changed_fields[owner.name]
        return replace(owner, fields=tuple(changed.get(field.name, field) for field in owner.fields))

    def change_page[PageT: (Resource, CommonDefinition)](page: PageT) -> PageT:
        return replace(page, definitions=tuple(map(change_type, page.definitions)))

    return replace(api, resources=tuple(map(change_page, api.resources)), common=tuple(map(change_page, api.common)))


def _resolve(text: str, resolver: FieldPathResolver) -> PathTarget | None:
    path = parse_field_path(text)
    return resolver.resolve(path) if path else None


def _describe_scalar[KeywordsT: Keywords](
    keywords: KeywordsT, type_: Type, name: str, adopted: AdoptedType
) -> KeywordsT:
    """Add a type's name and values to a field, or to its items if it is a list or a map."""
    match type_:
        case Array(inner) | Map(inner):
            return replace(keywords, items=_describe_scalar(keywords.items or Keywords(), inner, name, adopted))
    already_documented = {documented.value for documented in keywords.values}
    added = []
    for key, text in adopted.values.items():
        value = _convert_value(key, type_)
        is_allowed = not keywords.enum or value in keywords.enum
        if is_allowed and value not in already_documented:
            added.append(DocumentedValue(value=value, description=text))
    if any(documented.description for documented in added):
        keywords = replace(keywords, values=(*keywords.values, *added))
    return replace(keywords, go_type=keywords.go_type or name)


def _convert_value(key: str, type_: Type) -> Json:
    """Return the value that a key of `values` means in a field of a type."""
    if isinstance(type_, Scalar) and type_.type != "string":
        with suppress(ValueError):
            return Json(json.loads(key))
    return Json(key)


def _describe_keys(field: Field, adopted: AdoptedType) -> Field:
    """List the keys of a map below its description. A schema has no other place for them."""
    items = "\n".join(f"* `{key}`: {' '.join(text.split())}" for key, text in adopted.values.items() if text)
    return replace(field, description="\n\n".join(filter(None, (field.description, items))))
