"""Overlays: a project's own descriptions, examples, badges and links, applied on top of the imported model.

`overlay/storage/csi-driver-v1.yaml` applies to `storage/csi-driver-v1.yaml`, and `overlay/parameters.yaml` to
`parameters.yaml`. An entry that matches nothing is an error, so that no text is lost silently.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any

import msgspec
from msgspec.structs import replace

from apiglot.errors import ModelError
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
from apiglot.model.non_null import restore_non_null
from apiglot.model.order import sort_for_reading
from apiglot.model.overlays import adoption
from apiglot.model.overlays.outdated import omit_outdated_keys
from apiglot.model.overlays.patches import align_media_types, apply_patch, to_data
from apiglot.model.paths import Stems
from apiglot.model.rest import record_types_of_kinds
from apiglot.model.short_forms.group_additions import add_group_parameters
from apiglot.model.storage.files import DiscoveryFile, ParametersFile, sort_fields
from apiglot.model.storage.spellings import OwnerTypes
from apiglot.model.storage.yaml_reader import escape_pointer, join_pointer, parse_yaml
from apiglot.model.storage.yaml_records import ConversionError, convert_data, locate_error
from apiglot.model.suggestions import suggest_name
from apiglot.model.types import Json, iter_references
from apiglot.record import Record

HARVESTED_CONTEXTS = "overlay/harvested.yaml"
"""The file in the model folder in which `apiglot harvest` lists message contexts."""
FOLDER = "overlay/"
FORMAT = 2
"""Format 2 adds the keys of `patch` and `badges` to `based_on`. Only an overlay with such an entry gets the number."""


class SourceList(Record, frozen=True, kw_only=True):
    """The part of api.yaml that an import replaces."""

    sources: tuple[Source, ...] = ()


Content = Page | DiscoveryFile | ParametersFile | SourceList
"""A model file that can have an overlay."""
Target = Definition | Field | Operation | Parameter
"""A record that an overlay can name."""
ATTRIBUTE_BY_SECTION = {"texts": "description", "examples": "example", "badges": "badges"}
"""The attribute of a target that each section of an overlay sets."""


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
    based_on: dict[str, Json] = msgspec.field(default_factory=dict)
    """What the source said before it changed something that this overlay overrides. An import adds an entry, by the key
    of `texts` or the JSON Pointer of a key in `patch` or `badges`. Delete it to confirm your text or value."""
    format: int = 1
    """The format of this file. An import sets it."""


class Overlay(Record, frozen=True, kw_only=True):
    """An overlay file and the page that it applies to."""

    page: str
    """The stem of the page (`storage/csi-driver-v1`), or `api`, `parameters` or `discovery`."""
    file: OverlayFile
    where: str
    """The path of the file, relative to the project."""
    text: str
    """The YAML source, for line numbers."""
    types: OwnerTypes | None = None

    def error(self, message: str, pointer: str) -> ModelError:
        """Return an error located at a JSON Pointer into the file."""
        return locate_error(message, self.text, pointer, where=self.where, error=ModelError)


def load_overlays(texts: Mapping[str, str], *, folder: str = "model") -> tuple[Overlay, ...]:
    """Parse the overlays among the files of a model folder, and return them sorted by path.

    Args:
        texts: The content of each file, by its path in the model folder. Files outside `overlay/` are skipped.
        folder: The path of the model folder in the project, for error messages.

    Raises:
        ModelError: A file is not a valid overlay.
    """
    overlays: dict[str, Overlay] = {}
    for path, text in sorted(texts.items()):
        if not path.startswith(FOLDER) or path in (adoption.IN_MODEL, HARVESTED_CONTEXTS):
            continue
        where = f"{folder}/{path}" if folder else path
        page, _, extension = path.removeprefix(FOLDER).rpartition(".")
        if extension not in ("yaml", "yml"):
            raise ModelError("not an overlay; name it like its model file, <kind>-<version>.yaml", where=where)
        if page in overlays:
            raise ModelError(f"{overlays[page].where} exists too; merge the two files", where=where)
        data = read_sections(text, where)
        if isinstance(data, dict) and isinstance(data.get("format"), int) and data["format"] > FORMAT:
            raise ModelError("was written by a newer release; upgrade Apiglot", where=where)
        try:
            file = convert_data(data, OverlayFile)
        except ConversionError as error:
            raise locate_error(error.message, text, error.pointer, where=where, error=ModelError) from None
        overlays[page] = Overlay(page=page, file=file, where=where, text=text)
        _check_links(overlays[page], file.links, "/links")
    return tuple(overlays.values())


def load_model_overlays(api: Api, texts: Mapping[str, str], *, folder: str) -> tuple[Overlay, ...]:
    """Like `load_overlays`, but follow the renamed pages of a model, and keep the values of its strings as typed."""
    overlays = follow_renames(api, load_overlays(texts, folder=folder))
    contents = split_model(api) if overlays else {}
    return tuple(_restore_strings(overlay, contents.get(overlay.page), api) for overlay in overlays)


def _restore_strings(overlay: Overlay, content: Content | None, api: Api) -> Overlay:
    """Read an overlay again with the types of its entries, which tell whether `default: 2.10` is a text."""
    if content is None or not (overlay.file.examples or overlay.file.badges or overlay.file.patch):
        return overlay
    with suppress(ModelError):  # `apply_overlays` reports it.
        content = patch_content(overlay, content)
    targets = {key: follow_field_path(key, content, api.definitions()) for key in overlay.file.badges}
    types: dict[EntryPath, str] = {}
    for key, meanings in (targets | index_targets(content)).items():
        for location, target in meanings.items():
            owners = (("examples", key), ("badges", key), ("patch", *location))
            types |= dict.fromkeys(owners, str(getattr(target, "type", "")))
    file = convert_data(read_sections(overlay.text, overlay.where, types), OverlayFile)
    return replace(overlay, file=file, types=types)


def read_sections(text: str, where: str, types: OwnerTypes | None = None) -> Any:
    """Return an overlay as plain data, without the sections whose last entry was deleted."""
    data = parse_yaml(text, where=where, types=types) or {}
    if not isinstance(data, dict):
        return data
    return {section: entries for section, entries in data.items() if entries is not None}


def split_model(api: Api) -> dict[str, Content]:
    """Return the content of each model file that can have an overlay, by stem."""
    return {
        **dict(Stems(api).pages(api)),
        "api": SourceList(sources=api.sources),
        "discovery": DiscoveryFile(operations=api.standalone_operations),
        "parameters": ParametersFile(parameters=api.parameters),
    }


def follow_renames(api: Api, overlays: Iterable[Overlay]) -> tuple[Overlay, ...]:
    """Point each overlay of a renamed page at the page that now has its type.

    Another version of a kind is not a rename: text written for v1beta1 may be false for v1.
    """
    overlays = tuple(overlays)
    former_types = {page.stem: page.type for page in api.former}
    if not any(overlay.page in former_types for overlay in overlays):
        return overlays

    pages = dict(Stems(api).pages(api))
    stem_by_type = {}
    for stem, page in pages.items():
        for definition in page.definitions:
            stem_by_type[definition.name] = stem

    new_stems = {}
    for old_stem, type_name in former_types.items():
        if type_name in stem_by_type and old_stem not in pages:
            new_stems[old_stem] = stem_by_type[type_name]
    return tuple(replace(overlay, page=new_stems.get(overlay.page, overlay.page)) for overlay in overlays)


def apply_overlays(api: Api, overlays: Iterable[Overlay]) -> Api:
    """Return the model with its overlays applied, and with the parameters that operations.yaml adds to every kind.

    An overlay's `patch` is applied first, so its other sections can name what the patch adds.

    Raises:
        ModelError: An overlay names a page or an entry that the model lacks. The message suggests the closest one.
    """
    overlays = follow_renames(api, overlays)
    if not overlays:
        return record_types_of_kinds(_add_own_source(add_group_parameters(api)))

    contents = split_model(api)
    for overlay in overlays:
        if overlay.page not in contents:
            raise overlay.error(f"the model has no page {overlay.page}{suggest_name(overlay.page, contents)}", "")
        current = _omit_outdated(overlay, contents[overlay.page], api)
        patched = patch_content(current, contents[overlay.page])
        contents[overlay.page] = _apply_sections(current, patched, api)

    result = _join_model(api, contents.values())
    for overlay in overlays:
        if overlay.file.patch:
            _check_parameter_keys(overlay, contents[overlay.page], result)
    return record_types_of_kinds(_add_own_source(add_group_parameters(sort_fields(result))))


def _omit_outdated(overlay: Overlay, content: Content, api: Api) -> Overlay:
    """Return an overlay without the keys of `patch` and `badges` in which pages follow the source."""
    based_on = overlay.file.based_on
    if not based_on:
        return overlay
    patch_content(overlay, content)  # A suspended key must be valid too.
    badges = {}
    for name, overrides in overlay.file.badges.items():
        kept = {
            key: value
            for key, value in to_data(overrides).items()
            if join_pointer(("badges", name, key)) not in based_on
        }
        badges[name] = convert_data(kept, BadgeOverrides)
    patch = omit_outdated_keys(overlay.file.patch, to_data(content), based_on, api.parameters)
    return replace(overlay, file=replace(overlay.file, patch=patch, badges=badges))


def _add_own_source(api: Api) -> Api:
    """List a hand-written REST API among the sources, where pages, catalogs and the diff look for its servers."""
    if api.own_source is None:
        return api
    return replace(api, sources=(api.own_source, *api.sources), own_source=None)


def _join_model(api: Api, contents: Iterable[Content]) -> Api:
    """Put the contents of the model files back into the model. This is the reverse of `split_model`."""
    resources = []
    common = []
    for content in contents:
        match content:
            case Resource():
                resources.append(content)
            case CommonDefinition():
                common.append(content)
            case SourceList():
                api = replace(api, sources=content.sources)
            case DiscoveryFile():
                api = replace(api, standalone_operations=content.operations)
            case ParametersFile():
                api = replace(api, parameters=content.parameters)
    return replace(api, resources=tuple(resources), common=tuple(common))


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
    targets: dict[str, dict[EntryPath, Target]] = {}
    if isinstance(content, ParametersFile):
        for parameter in content.parameters:
            targets[parameter.key] = {("parameters", parameter.key): parameter}
    if isinstance(content, Page):
        targets |= _index_types_and_fields(content.definitions)
    if isinstance(content, Resource | DiscoveryFile):
        for operation in content.operations:
            meanings = targets.setdefault(operation.id, {})
            meanings["operations", operation.request] = operation
    return targets


def _index_types_and_fields(definitions: tuple[Definition, ...]) -> dict[str, dict[EntryPath, Target]]:
    entries: dict[tuple[str, str], tuple[EntryPath, Target]] = {}
    for definition in definitions:
        path = ("definitions", definition.name)
        entries[definition.name, ""] = path, definition
        for field in definition.fields:
            entries[definition.name, field.name] = (*path, "fields", field.name), field

    targets = {}
    for key, meanings in index_types(definitions).items():
        targets[key] = dict(entries[meaning] for meaning in meanings)
    return targets


def patch_content(overlay: Overlay, content: Content) -> Content:
    """Return a model file with only the `patch` of its overlay applied.

    Raises:
        ModelError: The patch is invalid.
    """
    if not overlay.file.patch:
        return content
    try:
        content = restore_non_null(apply_patch(content, overlay.file.patch), content)
    except ConversionError as error:
        raise overlay.error(error.message, f"/patch{error.pointer}") from None
    _check_links(overlay, getattr(content, "links", ()), "/patch/links")
    if isinstance(content, Resource | DiscoveryFile):
        patches = overlay.file.patch.get("operations") or {}
        operations = []
        for operation in content.operations:
            patch = patches.get(operation.request) or {}
            operations.append(align_media_types(operation, patch))
        content = replace(content, operations=tuple(operations))
    if isinstance(content, Page):
        return replace(content, definitions=sort_for_reading(content.definitions))
    return content


def _apply_sections(overlay: Overlay, content: Content, api: Api) -> Content:
    """Return a model file with every section of its overlay applied, except `patch`."""
    _check_sections(overlay, content)
    targets = index_targets(content)

    changes: dict[EntryPath, dict[str, Any]] = {}
    path_badges: dict[str, BadgeOverrides] = {}
    for section, attribute in ATTRIBUTE_BY_SECTION.items():
        for key, value in getattr(overlay.file, section).items():
            if section == "badges" and key not in targets and follow_field_path(key, content, api.definitions()):
                _, _, path_below_kind = key.partition(".")
                path_badges[path_below_kind] = value
            else:
                entry_path = _locate(overlay, section, key, targets)
                changes.setdefault(entry_path, {})[attribute] = value
    content = _change_entries(content, changes)

    if isinstance(content, Resource):
        path_badges = dict(content.path_badges) | path_badges
        example = overlay.file.example or content.example
        content = replace(content, example=example, path_badges=tuple(path_badges.items()))
    if isinstance(content, Page):
        content = replace(content, links=content.links + overlay.file.links)
    return content


def _change_entries(content: Content, changes: Mapping[EntryPath, dict[str, Any]]) -> Content:
    """Return a model file in which the entry at each path of `changes` has the given attributes."""

    def change[TargetT: (Definition, Field, Operation, Parameter)](target: TargetT, *entry_path: str) -> TargetT:
        attributes = changes.get(entry_path)
        if not attributes:
            return target
        target = replace(target, **attributes)
        badges = attributes.get("badges")
        # The badge also corrects the `required` flag, which only fields and parameters have.
        if badges and badges.required is not None and hasattr(target, "required"):
            return replace(target, required=badges.required)
        return target

    def change_type(owner: Definition) -> Definition:
        fields = [change(field, "definitions", owner.name, "fields", field.name) for field in owner.fields]
        return replace(change(owner, "definitions", owner.name), fields=tuple(fields))

    if isinstance(content, ParametersFile):
        parameters = [change(parameter, "parameters", parameter.key) for parameter in content.parameters]
        content = replace(content, parameters=tuple(parameters))
    if isinstance(content, Page):
        content = replace(content, definitions=tuple(map(change_type, content.definitions)))
    if isinstance(content, Resource | DiscoveryFile):
        operations = [change(operation, "operations", operation.request) for operation in content.operations]
        content = replace(content, operations=tuple(operations))
    return content


def follow_field_path(key: str, content: Content, shared: Iterable[Definition] = ()) -> dict[EntryPath, Target]:
    """Return the fields that a path from the kind of a page names, such as `Deployment.spec.replicas`.

    The path can lead through the types of that page and `shared`. A field with `oneOf` leads to several types.
    """
    kind, *steps = key.split(".")
    if not isinstance(content, Resource) or kind != content.kind:
        return {}

    definitions = {definition.name: definition for definition in (*shared, *content.definitions)}
    owners = [content.definitions[0]]
    reached: dict[EntryPath, Target] = {}
    for step in steps:
        fields = [(owner, field) for owner in owners for field in owner.fields if field.name == step]
        reached = {("definitions", owner.name, "fields", step): field for owner, field in fields}
        names = [name for _, field in fields for name in iter_references(field.type)]
        owners = [definitions[name] for name in names if name in definitions]
    return reached


def _locate(overlay: Overlay, section: str, key: str, targets: Mapping[str, Mapping[EntryPath, Target]]) -> EntryPath:
    """Return the path of the entry that a key names. Raise a ModelError if it names none or several."""
    candidates = list(targets.get(key, ()))
    if section == "examples":  # Only types and fields have one.
        candidates = [entry_path for entry_path in candidates if entry_path[0] == "definitions"]
    if len(candidates) == 1:
        return candidates[0]

    if candidates:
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
    sibling_names = set()
    same_name_elsewhere = set()
    for known_key in known:
        known_parent, _, known_name = known_key.rpartition(".")
        if known_parent == parent:
            sibling_names.add(known_name)
        if known_parent and known_name == name:
            same_name_elsewhere.add(known_key)

    suggestion = suggest_name(name, sibling_names, prefix=f"{parent}." if parent else "")
    return suggestion or suggest_name(key, same_name_elsewhere)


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


def _check_parameter_keys(overlay: Overlay, content: Content, api: Api) -> None:
    """Raise a ModelError if a patch has left an operation with a parameter that the model does not define."""
    defined_keys = {parameter.key for parameter in api.parameters}
    # A patch of parameters.yaml can remove a parameter of any operation.
    operations = api.operations() if overlay.page == "parameters" else getattr(content, "operations", ())
    for operation in operations:
        undefined = set(operation.parameters) - defined_keys
        if undefined:
            raise overlay.error(f"{operation.request} uses the undefined parameter {min(undefined)!r}", "/patch")


def _check_manifest(page: Resource, overlay: Overlay) -> None:
    try:
        manifest = parse_yaml(overlay.file.example, where="example")
    except ModelError as error:
        raise overlay.error(f"the manifest is not YAML: {error}", "/example") from None
    expected = {"apiVersion": page.gvk.api_version, "kind": page.kind}
    if not isinstance(manifest, dict) or any(manifest.get(key) != value for key, value in expected.items()):
        lines = ", ".join(f"{key}: {value}" for key, value in expected.items())
        raise overlay.error(f"the manifest must have {lines}", "/example")
