"""Overlays: a project's own descriptions, examples, badges and links, applied on top of the imported model.

`overlay/storage/csi-driver-v1.yaml` applies to `storage/csi-driver-v1.yaml`, and `overlay/parameters.yaml` to
`parameters.yaml`. An entry that matches nothing is an error, so that no text is lost silently.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, TypeVar

import msgspec
from msgspec.structs import replace

from apiglot.errors import ModelError
from apiglot.model import adoption
from apiglot.model.api import (
    Api,
    BadgeOverrides,
    CommonDefinition,
    Definition,
    Field,
    Link,
    Operation,
    Page,
    Parameter,
    Resource,
    Source,
)
from apiglot.model.files import DiscoveryFile, ParametersFile, sort_fields
from apiglot.model.media_patches import align_media_types
from apiglot.model.order import sort_for_reading
from apiglot.model.patches import apply_patch
from apiglot.model.paths import Stems
from apiglot.model.suggestions import suggest_name
from apiglot.model.types import Json, iter_references
from apiglot.model.yaml_reader import escape_pointer, parse_yaml
from apiglot.model.yaml_records import ConversionError, convert_data, locate_error
from apiglot.record import Record

FOLDER = "overlay/"


class SourceList(Record, frozen=True, kw_only=True):
    """The part of api.yaml that an import replaces."""

    sources: tuple[Source, ...] = ()


Content = Page | DiscoveryFile | ParametersFile | SourceList
"""A model file that can have an overlay."""
Target = Definition | Field | Operation | Parameter
"""A record that an overlay can name."""
_Target = TypeVar("_Target", Definition, Field, Operation, Parameter)


class OverlayFile(Record, frozen=True, kw_only=True):
    """One file in model/overlay/."""

    texts: dict[str, str] = msgspec.field(default_factory=dict)
    """Descriptions that override the imported ones. A key is a type (`CSIDriverSpec`, or its full name), a field
    (`CSIDriverSpec.attachRequired`), an operationId or, in overlay/parameters.yaml, the key of a parameter."""
    examples: dict[str, Json] = msgspec.field(default_factory=dict)
    """Example values, by field or type."""
    badges: dict[str, BadgeOverrides] = msgspec.field(default_factory=dict)
    """Corrections to badges, with the keys of `texts`. A field path (`Deployment.spec.template.spec.restartPolicy`)
    corrects the badges at that path only."""
    example: str = ""
    """A manifest, as YAML text, to show instead of the generated one."""
    links: tuple[Link, ...] = ()
    """Further reading, in page order."""
    patch: dict[str, Any] = msgspec.field(default_factory=dict)
    """Any other change, in the shape of the model file. Definitions, fields, operations and parameters are mappings by
    name, and null removes a key."""
    based_on: dict[str, str] = msgspec.field(default_factory=dict)
    """The source description that an entry of `texts` was written for. An import adds it when that description
    changes, and `apiglot check` warns until you remove or update it."""


class Overlay(Record, frozen=True, kw_only=True):
    """An overlay file and the page that it applies to."""

    page: str
    """The stem of the page (`storage/csi-driver-v1`), or `api`, `parameters` or `discovery`."""
    file: OverlayFile
    where: str
    """The path of the file, relative to the project."""
    text: str
    """The YAML source, for line numbers."""

    def error(self, message: str, pointer: str) -> ModelError:
        """Return an error located at a JSON Pointer into the file."""
        return locate_error(message, self.text, pointer, where=self.where, error=ModelError)


def load_overlays(texts: Mapping[str, str], *, folder: str = "model") -> tuple[Overlay, ...]:
    """Parse the overlays among the files of a model folder, and return them sorted by path.

    Raises:
        ModelError: A file is not a valid overlay.
    """
    overlays: dict[str, Overlay] = {}
    for path, text in sorted(texts.items()):
        if not path.startswith(FOLDER) or path == adoption.IN_MODEL:
            continue
        where = f"{folder}/{path}" if folder else path
        page, _, extension = path.removeprefix(FOLDER).rpartition(".")
        if extension not in ("yaml", "yml"):
            raise ModelError("not an overlay; name it like its model file, <kind>-<version>.yaml", where=where)
        if page in overlays:
            raise ModelError(f"{overlays[page].where} exists too; merge the two files", where=where)
        try:
            file = convert_data(read_sections(text, where), OverlayFile)
        except ConversionError as error:
            raise locate_error(error.message, text, error.pointer, where=where, error=ModelError) from None
        overlays[page] = Overlay(page=page, file=file, where=where, text=text)
        _check_links(overlays[page], file.links, "/links")
    return tuple(overlays.values())


def read_sections(text: str, where: str) -> Any:
    """Return an overlay as plain data, without the sections whose last entry was deleted."""
    data = parse_yaml(text, where=where) or {}
    return {key: value for key, value in data.items() if value is not None} if isinstance(data, dict) else data


def split_model(api: Api) -> dict[str, Content]:
    """Return the content of each model file that can have an overlay, by stem."""
    return {
        **dict(Stems(api).pages(api)),
        "api": SourceList(sources=api.sources),
        "discovery": DiscoveryFile(operations=api.discovery),
        "parameters": ParametersFile(parameters=api.parameters),
    }


def follow_renames(api: Api, overlays: Iterable[Overlay]) -> tuple[Overlay, ...]:
    """Point each overlay of a renamed page at the page that now has its type.

    Another version of a kind is not a rename: text written for v1beta1 may be false for v1.
    """
    overlays = tuple(overlays)
    former = {page.stem: page.type for page in api.former}
    if not any(overlay.page in former for overlay in overlays):
        return overlays
    pages = dict(Stems(api).pages(api))
    stems = {definition.name: stem for stem, page in pages.items() for definition in page.definitions}
    moved = {stem: stems[name] for stem, name in former.items() if name in stems and stem not in pages}
    return tuple(replace(overlay, page=moved.get(overlay.page, overlay.page)) for overlay in overlays)


def apply_overlays(api: Api, overlays: Iterable[Overlay]) -> Api:
    """Return the model with its overlays applied.

    Raises:
        ModelError: An overlay names a page or an entry that the model lacks. The message suggests the closest one.
    """
    overlays = follow_renames(api, overlays)
    if not overlays:
        return api
    contents = split_model(api)
    for overlay in overlays:
        if overlay.page not in contents:
            raise overlay.error(f"the model has no page {overlay.page}{suggest_name(overlay.page, contents)}", "")
        contents[overlay.page] = _apply(overlay, patch_content(overlay, contents[overlay.page]), api)
    files = contents.values()
    result = replace(
        api,
        resources=tuple(file for file in files if isinstance(file, Resource)),
        common=tuple(file for file in files if isinstance(file, CommonDefinition)),
        sources=next(file.sources for file in files if isinstance(file, SourceList)),
        discovery=next(file.operations for file in files if isinstance(file, DiscoveryFile)),
        parameters=next(file.parameters for file in files if isinstance(file, ParametersFile)),
    )
    _check_parameter_keys(result, contents, [overlay for overlay in overlays if overlay.file.patch])
    return sort_fields(result)


def index_types(definitions: tuple[Definition, ...]) -> Mapping[str, tuple[tuple[str, str], ...]]:
    """Map each overlay key to the (type name, field name or "") pairs that it can mean.

    An inline object has the same name as the field that contains it. That key means the field, whose description covers
    both.
    """
    types: dict[str, tuple[tuple[str, str], ...]] = {}
    fields: dict[str, tuple[tuple[str, str], ...]] = {}
    for definition in definitions:
        for name in dict.fromkeys((definition.short_name, definition.name)):
            types[name] = (*types.get(name, ()), (definition.name, ""))
            for field in definition.fields:
                key = f"{name}.{field.name}"
                fields[key] = (*fields.get(key, ()), (definition.name, field.name))
    return types | fields


EntryPath = tuple[str, ...]
"""Where an entry is in its file, as a patch names it: `("definitions", "com.example.v1.Lamp", "fields", "watts")`."""


def index_targets(content: Content) -> dict[str, dict[EntryPath, Target]]:
    """Map each overlay key of a model file to the records that it can mean. A usable key means exactly one."""
    if isinstance(content, SourceList):
        return {}
    if isinstance(content, ParametersFile):
        return {each.key: {("parameters", each.key): each} for each in content.parameters}
    definitions = () if isinstance(content, DiscoveryFile) else content.definitions
    records: dict[tuple[str, str], tuple[EntryPath, Target]] = {}
    for owner in definitions:
        location = ("definitions", owner.name)
        records[owner.name, ""] = (location, owner)
        records |= {(owner.name, field.name): ((*location, "fields", field.name), field) for field in owner.fields}
    targets = {key: dict(records[each] for each in pairs) for key, pairs in index_types(definitions).items()}
    for operation in () if isinstance(content, CommonDefinition) else content.operations:
        targets.setdefault(operation.id, {})["operations", operation.request] = operation
    return targets


def patch_content(overlay: Overlay, content: Content) -> Content:
    """Return a model file with only the `patch` of its overlay applied.

    Raises:
        ModelError: The patch is invalid.
    """
    if not overlay.file.patch:
        return content
    try:
        content = apply_patch(content, overlay.file.patch)
    except ConversionError as error:
        raise overlay.error(error.message, f"/patch{error.pointer}") from None
    _check_links(overlay, getattr(content, "links", ()), "/patch/links")
    if isinstance(content, Resource | DiscoveryFile):
        patches = overlay.file.patch.get("operations") or {}
        operations = (align_media_types(each, patches.get(each.request) or {}) for each in content.operations)
        content = replace(content, operations=tuple(operations))
    if isinstance(content, Page):
        return replace(content, definitions=sort_for_reading(content.definitions))
    return content


def _apply(overlay: Overlay, content: Content, api: Api) -> Content:
    _check_sections(overlay, content)
    targets = index_targets(content)
    at_paths = {
        key: badges for key, badges in overlay.file.badges.items() if key not in targets and _is_path(key, content, api)
    }
    changes: dict[EntryPath, dict[str, Any]] = {}
    for section, attribute in (("texts", "description"), ("examples", "example"), ("badges", "badges")):
        for key, value in getattr(overlay.file, section).items():
            if section != "badges" or key not in at_paths:
                changes.setdefault(_locate(overlay, section, key, targets), {})[attribute] = value
    content = _change_entries(content, changes)
    if isinstance(content, Resource):
        paths = dict(content.path_badges) | {key.partition(".")[2]: badges for key, badges in at_paths.items()}
        content = replace(content, example=overlay.file.example or content.example, path_badges=tuple(paths.items()))
    return replace(content, links=content.links + overlay.file.links) if isinstance(content, Page) else content


def _change_entries(content: Content, changes: Mapping[EntryPath, dict[str, Any]]) -> Content:
    def change(target: _Target, *location: str) -> _Target:
        attributes = changes.get(location, {})
        if "badges" in attributes and attributes["badges"].required is not None and hasattr(target, "required"):
            attributes["required"] = attributes["badges"].required
        return replace(target, **attributes) if attributes else target

    def change_type(owner: Definition) -> Definition:
        fields = tuple(change(field, "definitions", owner.name, "fields", field.name) for field in owner.fields)
        return replace(change(owner, "definitions", owner.name), fields=fields)

    if isinstance(content, ParametersFile):
        return replace(content, parameters=tuple(change(each, "parameters", each.key) for each in content.parameters))
    if isinstance(content, SourceList):
        return content
    lists: dict[str, Any] = {}
    if not isinstance(content, DiscoveryFile):
        lists["definitions"] = tuple(map(change_type, content.definitions))
    if not isinstance(content, CommonDefinition):
        lists["operations"] = tuple(change(each, "operations", each.request) for each in content.operations)
    return replace(content, **lists)


def _is_path(key: str, content: Content, api: Api) -> bool:
    """Return whether a key is a field path that starts at the kind of a page."""
    kind, *steps = key.split(".")
    if not isinstance(content, Resource) or kind != content.kind:
        return False
    definitions = {each.name: each for each in (*api.definitions(), *content.definitions)}
    owners = [content.definitions[0]]
    for step in steps:
        fields = [field for owner in owners for field in owner.fields if field.name == step]
        if not fields:
            return False
        owners = [definitions[name] for field in fields for name in iter_references(field.type) if name in definitions]
    return True


def _locate(overlay: Overlay, section: str, key: str, targets: Mapping[str, Mapping[EntryPath, Target]]) -> EntryPath:
    found = [each for each in targets.get(key, ()) if section != "examples" or each[0] == "definitions"]
    if len(found) == 1:
        return found[0]
    if found:
        message = f"{key!r} is ambiguous; use the full name of the type"
    elif overlay.page == "parameters":
        message = f"parameters.yaml has no parameter {key!r}{suggest_name(key, targets)}"
    else:
        message = f"{overlay.page} has nothing named {key!r}{_suggest_key(key, targets.keys() - {key})}"
    raise overlay.error(message, f"/{section}/{escape_pointer(key)}")


def _suggest_key(key: str, known: Iterable[str]) -> str:
    """Suggest a similar sibling, or the same name elsewhere. A long shared prefix is no evidence.

    The text of a removed `Certificate.spec.commonName` must not end up on `Certificate.spec.dnsNames`.
    """
    parent, _, name = key.rpartition(".")
    parts = [each.rpartition(".") for each in known]
    if sibling := suggest_name(name, {other for owner, _, other in parts if owner == parent}):
        return sibling.replace("did you mean ", f"did you mean {parent}." if parent else "did you mean ")
    return suggest_name(key, {f"{owner}.{name}" for owner, _, other in parts if owner and other == name})


def _check_sections(overlay: Overlay, content: Content) -> None:
    if not isinstance(content, Page):
        for key in ("examples", "example", "links"):
            if getattr(overlay.file, key):
                raise overlay.error("not allowed here; this overlay takes `texts`, `badges` and `patch`", f"/{key}")
    elif overlay.file.example:
        if not isinstance(content, Resource):
            raise overlay.error("only a kind has a manifest; use `examples` for a type or field", "/example")
        _check_manifest(content, overlay)


def _check_links(overlay: Overlay, links: Iterable[Link], pointer: str) -> None:
    for index, link in enumerate(links):
        if not link.url.startswith("https://"):
            raise overlay.error(f"{link.url!r} must begin with https://", f"{pointer}/{index}/url")


def _check_parameter_keys(api: Api, contents: Mapping[str, Content], patches: Iterable[Overlay]) -> None:
    known = {parameter.key for parameter in api.parameters}
    for overlay in patches:
        patched = getattr(contents[overlay.page], "operations", ())
        for operation in api.operations() if overlay.page == "parameters" else patched:
            if missing := set(operation.parameters) - known:
                raise overlay.error(f"{operation.request} uses the undefined parameter {min(missing)!r}", "/patch")


def _check_manifest(page: Resource, overlay: Overlay) -> None:
    try:
        manifest = parse_yaml(overlay.file.example, where="example")
    except ModelError as error:
        raise overlay.error(f"the manifest is not YAML: {error}", "/example") from None
    expected = {"apiVersion": page.gvk.api_version, "kind": page.kind}
    if not isinstance(manifest, dict) or any(manifest.get(key) != value for key, value in expected.items()):
        lines = ", ".join(f"{key}: {value}" for key, value in expected.items())
        raise overlay.error(f"the manifest must have {lines}", "/example")
