"""Convert between an Api and the YAML files of a model folder.

Paths are POSIX and relative to that folder. Each page has a file (`storage/csi-driver-v1.yaml`,
`definitions/meta-object-meta-v1.yaml`); `api.yaml`, `parameters.yaml`, `operations.yaml`, `discovery.yaml` and
`changes.yaml` are shared. A path without its extension, which can be `.yaml` or `.yml`, is a stem.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import pairwise
from typing import Any, Literal, TypeVar

import msgspec

from apiglot.errors import ModelError
from apiglot.model.api import (
    Api,
    CommonDefinition,
    Definition,
    FormerPage,
    GroupFolder,
    Operation,
    Page,
    Parameter,
    Release,
    Resource,
    Source,
)
from apiglot.model.order import sort_for_reading
from apiglot.model.paths import Stems
from apiglot.model.rest import find_rest_pages
from apiglot.model.short_forms.expansion import Expander, names_operation_set, read_definitions
from apiglot.model.short_forms.operation_sets import OperationSets, OperationsFile, load_built_in_sets
from apiglot.model.short_forms.rest_api import add_tags, is_handwritten_rest
from apiglot.model.short_forms.type_names import TypeNames
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.type_chains import MAX_CHAIN, find_long_chain
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.model.storage.yaml_records import convert_if_valid, locate_error
from apiglot.model.storage.yaml_writer import dump_record
from apiglot.model.suggestions import suggest_name
from apiglot.model.types import version_priority
from apiglot.record import Record

FORMAT = 8
"""The version of the file format. Formats 2 to 8 add keys and files and rename nothing, so earlier models load
unchanged, and the next command that writes the model raises the number. `idioms` gives all formats the same meaning."""
_FIRST_FORMAT_WITH_ORDER = 8


class ApiFile(Record, frozen=True, kw_only=True):
    """api.yaml: information about the model as a whole."""

    format: int
    """The version of the file format: 8."""
    title: str = ""
    sources: tuple[Source, ...] = ()
    """The documents that the model was imported from."""
    groups: tuple[GroupFolder, ...] = ()
    """The folder of each group, in model/ and in URLs. It is recorded so that published URLs stay the same."""
    former: tuple[FormerPage, ...] = ()
    """Removed pages, whose URLs redirect to their successors."""
    operation_order: Literal["written", "path"] = "written"
    """The order of hand-written REST operations. A model from before format 8 gets `path`, so that its pages stay
    the same; remove the line to use the order of discovery.yaml."""


class ParametersFile(Record, frozen=True, kw_only=True):
    """parameters.yaml: each shared parameter once."""

    parameters: tuple[Parameter, ...]


class DiscoveryFile(Record, frozen=True, kw_only=True):
    """discovery.yaml: the operations that belong to no kind."""

    operations: tuple[Operation, ...]


class ChangesFile(Record, frozen=True, kw_only=True):
    """changes.yaml: what each release changed."""

    releases: tuple[Release, ...]
    """The newest first."""


SCHEMAS: Mapping[type[Record], str] = {
    ApiFile: "api",
    ChangesFile: "changes",
    CommonDefinition: "definition",
    DiscoveryFile: "discovery",
    OperationsFile: "operations",
    ParametersFile: "parameters",
    Resource: "resource",
}
"""The name of the published JSON Schema of each kind of file."""

OPERATION_SETS = "operations"
"""The stem of the one file that only authors write. Its content reaches the Api through the resources."""

_SHARED: Mapping[str, type[Record]] = {"changes": ChangesFile, "discovery": DiscoveryFile, "parameters": ParametersFile}
_Page = TypeVar("_Page", Resource, CommonDefinition)


def split_into_files(api: Api) -> dict[str, Record]:
    """Return the record of each file of a model, by stem."""
    header = ApiFile(format=FORMAT, title=api.title, sources=api.sources, groups=api.groups, former=api.former)
    if api.sorts_operations and any(map(is_handwritten_rest, api.discovery)):
        header = msgspec.structs.replace(header, operation_order="path")
    found: dict[str, Record] = {"api": header}
    if api.parameters:
        found["parameters"] = ParametersFile(parameters=api.parameters)
    if api.discovery:
        found["discovery"] = DiscoveryFile(operations=_order_for_storage(api))
    if api.releases:
        found["changes"] = ChangesFile(releases=api.releases)
    return found | dict(Stems(api).pages(api))


def _order_for_storage(api: Api) -> tuple[Operation, ...]:
    """Return the operations without a kind: the hand-written ones in the order of their pages, then the others."""
    if api.own_source is None:
        return api.discovery
    places = [(tag.name, request) for tag in api.own_source.tags for request in tag.operations]
    ranks = {place: rank for rank, place in enumerate(places)}
    return tuple(sorted(api.discovery, key=lambda each: ranks.get((each.tag, each.request), len(ranks))))


def format_file(file: Record, path: str) -> str:
    """Return the canonical text of one model file.

    Raises:
        ModelError: A value cannot be written as YAML.
    """
    schema = f"{'../' * path.count('/')}.schema/{SCHEMAS[type(file)]}.json"
    try:
        return dump_record(file, schema=schema)
    except ModelError as error:
        raise ModelError(error.message, where=path) from None


def index_files(paths: Iterable[str], folder: str = "model") -> dict[str, str]:
    """Map the stem of each model file to its path. Overlays and hidden files are skipped.

    Raises:
        ModelError: A stem has both a .yaml and a .yml file.
    """
    found: dict[str, str] = {}
    for path in sorted(paths):
        if not path.startswith(("overlay/", ".")):
            other = found.setdefault(path.removesuffix(".yaml").removesuffix(".yml"), path)
            if other != path:
                raise ModelError(f"{folder}/{other} exists too; merge the two files", where=f"{folder}/{path}")
    return found


def read_format(text: str, where: str) -> int | None:
    """Return the format number in the text of api.yaml, whatever else that file contains."""
    data = parse_yaml(text, where=where)
    number = data.get("format") if isinstance(data, dict) else None
    return number if isinstance(number, int) else None


def load_model(texts: Mapping[str, str], *, folder: str = "model") -> Api:
    """Parse a model folder, without its overlays. A folder without model files gives an empty Api.

    Args:
        texts: The text of each YAML file, by path.
        folder: The prefix of paths in error messages.

    Raises:
        ModelError: A file is invalid. The error has its path, line and JSON Pointer.
    """
    paths = index_files(texts, folder)
    return _ModelLoader(texts, paths, folder).load() if paths else Api()


class _ModelLoader:
    """Parses the files of one model folder and checks them against each other."""

    def __init__(self, texts: Mapping[str, str], paths: Mapping[str, str], folder: str) -> None:
        self._paths = paths
        self._texts = {stem: texts[path] for stem, path in paths.items()}
        self._folder = folder
        self._definitions: dict[str, str] = {}
        self._kinds: dict[object, str] = {}
        self._parameters: dict[str, Parameter] = {}
        self._set_parameters: dict[str, Parameter] = {}
        self._set_users: set[str] = set()
        self._own_source: Source | None = None

    def load(self) -> Api:
        """Return the sorted model."""
        header = self._read_header()
        files = self._read_files()
        parameters = files.get("parameters", ParametersFile(parameters=())).parameters
        discovery = files.get("discovery", DiscoveryFile(operations=())).operations
        releases = files.get("changes", ChangesFile(releases=())).releases
        self._check_distinct("parameters", "/parameters", [parameter.key for parameter in parameters])
        pages: dict[str, Page] = {stem: file for stem, file in files.items() if isinstance(file, Page)}
        # Only api.yaml describes the sources. A hand-written model has nothing to lose without it.
        if "api" not in self._paths and any(entry.source for entry in (*pages.values(), *discovery)):
            raise ModelError(f"there is no api.yaml; create it with the line `format: {FORMAT}`", where=self._folder)
        self._check_operations("discovery", discovery)
        self._check_type_chains({stem: page for stem, page in pages.items() if not page.source})
        for stem, page in pages.items():
            pages[stem] = (
                self._register_resource(stem, page) if isinstance(page, Resource) else self._register_common(stem, page)
            )
        own_source, sorts_operations = self._describe_own_api(header, discovery)
        api = sort_model(
            Api(
                title=header.title,
                sources=header.sources,
                groups=header.groups,
                former=header.former,
                resources=tuple(page for page in pages.values() if isinstance(page, Resource)),
                common=tuple(page for page in pages.values() if isinstance(page, CommonDefinition)),
                discovery=discovery,
                parameters=tuple((self._set_parameters | self._parameters).values()),
                releases=releases,
                own_source=own_source,
                sorts_operations=sorts_operations,
            )
        )
        self._check_names(api, pages)
        return api

    def _describe_own_api(self, header: ApiFile, operations: Iterable[Operation]) -> tuple[Source | None, bool]:
        """Return the hand-written REST API, and whether its operations are sorted as they were before format 8."""
        own = list(filter(is_handwritten_rest, operations))
        source = self._own_source
        if any(not each.name for each in header.sources):
            if source:
                message = "api.yaml describes these operations too, as a source without a name; remove that source"
                raise ModelError(message, where=self._where("discovery"))
            return None, False
        if not own:
            return None, False
        if source and not source.title:
            source = msgspec.structs.replace(source, title="API")
        is_earlier = header.format < _FIRST_FORMAT_WITH_ORDER and source is None
        is_sorted = is_earlier or header.operation_order == "path"
        if is_sorted and source is None:
            return None, True
        return add_tags(source, own, keeps_order=not is_sorted), is_sorted

    def _where(self, stem: str) -> str:
        path = self._paths.get(stem, f"{stem}.yaml")
        return f"{self._folder}/{path}" if self._folder else path

    def _parse(self, stem: str) -> WrittenEntry:
        return WrittenEntry.parse(self._texts.get(stem, ""), self._where(stem))

    def _choose_record(self, stem: str) -> type[Record]:
        if stem in _SHARED:
            return _SHARED[stem]
        if stem.count("/") == 1 and stem != self._paths[stem]:
            return CommonDefinition if stem.startswith("definitions/") else Resource
        message = "not a model file; rename it to <group>/<kind>-<version>.yaml or move it out of the model"
        raise ModelError(message, where=self._where(stem))

    def _read_files(self) -> dict[str, Any]:
        """Return the record of each file but api.yaml and operations.yaml, and collect the parameters."""
        types = {stem: self._choose_record(stem) for stem in self._texts if stem not in ("api", OPERATION_SETS)}
        files: dict[str, Any] = {}
        short: dict[str, WrittenEntry] = {}
        names: list[str] = []
        handwritten_names: list[str] = []
        for stem, type_ in types.items():
            entry = self._parse(stem)
            if file := convert_if_valid(entry.value, type_):
                files[stem] = file
                definitions = getattr(file, "definitions", ())
            else:
                short[stem] = entry
                definitions = () if type_ is DiscoveryFile else read_definitions(entry, type_)
            names += (definition.name for definition in definitions)
            if not entry.get("source").value:
                handwritten_names += (definition.name for definition in definitions)
        sets = OperationSets(self._parse(OPERATION_SETS), load_built_in_sets())
        expander = Expander(TypeNames(names, handwritten_names), sets, has_kinds=Resource in types.values())
        if "parameters" in short:
            files["parameters"] = expander.expand(short.pop("parameters"), ParametersFile, {})
        if "parameters" in files:
            self._parameters = {parameter.key: parameter for parameter in files["parameters"].parameters}
        if "discovery" in short:
            operations, self._own_source = expander.expand_discovery(short.pop("discovery"), self._parameters)
            files["discovery"] = DiscoveryFile(operations=operations)
        for stem, entry in short.items():
            files[stem] = expander.expand(entry, types[stem], self._parameters)
        self._set_parameters = expander.used_parameters
        self._set_users = {stem for stem, entry in short.items() if names_operation_set(entry)}
        return {stem: files[stem] for stem in types}

    def _error(self, message: str, stem: str, pointer: str) -> ModelError:
        return locate_error(message, self._texts[stem], pointer, where=self._where(stem), error=ModelError)

    def _read_header(self) -> ApiFile:
        if "api" not in self._paths:
            return ApiFile(format=FORMAT)
        number = read_format(self._texts["api"], self._where("api"))
        if number and number > FORMAT:
            raise self._error(
                f"the model has format {number} and this version of apiglot reads {FORMAT}; upgrade apiglot",
                "api",
                "/format",
            )
        return self._parse("api").convert(ApiFile)

    def _register_resource(self, stem: str, resource: Resource) -> Resource:
        other = self._kinds.setdefault(resource.gvk, stem)
        if other != stem:
            raise self._error(
                f"{resource.gvk} is already defined in {self._where(other)}; remove one of the files", stem, "/kind"
            )
        definitions = self._register_definitions(stem, resource.definitions)
        self._check_operations(stem, resource.operations)
        return msgspec.structs.replace(
            resource, definitions=definitions, operations=_sorted_operations(resource.operations)
        )

    def _register_common(self, stem: str, common: CommonDefinition) -> CommonDefinition:
        return msgspec.structs.replace(common, definitions=self._register_definitions(stem, common.definitions))

    def _register_definitions(self, stem: str, definitions: tuple[Definition, ...]) -> tuple[Definition, ...]:
        """Reject duplicate types and fields, and return the definitions of one file in page order."""
        if not definitions:
            raise self._error("has no definitions; add at least one", stem, "/definitions")
        for index, definition in enumerate(definitions):
            other = self._definitions.setdefault(definition.name, stem)
            if other != stem or any(definition.name == earlier.name for earlier in definitions[:index]):
                raise self._error(
                    f"{definition.name} is already defined in {self._where(other)}; remove one definition",
                    stem,
                    f"/definitions/{index}/name",
                )
            self._check_distinct(stem, f"/definitions/{index}/fields", [field.name for field in definition.fields])
        return sort_for_reading(definitions)

    def _check_operations(self, stem: str, operations: tuple[Operation, ...]) -> None:
        """Reject duplicates, which would share an anchor, and undefined parameters."""
        self._check_distinct(stem, "/operations", [each.request for each in operations])
        for index, operation in enumerate(operations):
            codes = [response.code for response in operation.responses]
            self._check_distinct(stem, f"/operations/{index}/responses", codes)
            self._check_distinct(stem, f"/operations/{index}/parameters", list(operation.parameters))
            for place, key in enumerate(operation.parameters):
                if key not in self._parameters and stem not in self._set_users:
                    message = f"parameters.yaml has no parameter {key!r}{suggest_name(key, self._parameters)}"
                    raise self._error(message, stem, f"/operations/{index}/parameters/{place}")

    def _check_type_chains(self, pages: Mapping[str, Page]) -> None:
        definitions, places = {}, {}
        for stem, page in pages.items():
            for index, definition in enumerate(page.definitions):
                definitions[definition.name] = definition
                places[definition.name] = stem, f"/definitions/{index}"
        if name := find_long_chain(definitions):
            short_name = definitions[name].short_name
            message = f"{short_name} starts a chain of more than {MAX_CHAIN} nested types; flatten some of them"
            raise self._error(message, *places[name])

    def _check_distinct(self, stem: str, pointer: str, names: list[str]) -> None:
        if len(set(names)) < len(names):
            place = next(index for index, name in enumerate(names) if name in names[:index])
            raise self._error(f"{names[place]!r} appears twice; remove one", stem, f"{pointer}/{place}")

    def _check_names(self, api: Api, pages: Mapping[str, Page]) -> None:
        stems = Stems(api)
        for stem, page in pages.items():
            if stems.of(page) != stem:
                raise ModelError(
                    f"the file name does not match its content; rename it to {self._where(stems.of(page))}",
                    where=self._where(stem),
                )


def sort_model(api: Api) -> Api:
    """Return the model with each list in its documented order."""
    api = sort_fields(api)
    resources = sorted(api.resources, key=lambda item: version_priority(item.version), reverse=True)
    resources.sort(key=lambda item: (item.group, item.kind))
    return msgspec.structs.replace(
        api,
        sources=tuple(sorted(api.sources, key=lambda source: source.name)),
        groups=tuple(sorted(api.groups, key=lambda group: group.name)),
        former=tuple(sorted(api.former, key=lambda page: page.stem)),
        resources=tuple(resources),
        common=tuple(sorted(api.common, key=lambda item: item.definitions[0].name)),
        discovery=_sorted_operations(api.discovery),
        parameters=tuple(sorted(api.parameters, key=lambda parameter: parameter.key)),
    )


def sort_fields(api: Api) -> Api:
    """Sort the fields of each type by name, except on the pages of a REST API, which keep the author's order."""
    rest = {id(page) for page in find_rest_pages(api)}
    return msgspec.structs.replace(
        api,
        resources=tuple(map(_sort_page_fields, api.resources)),
        common=tuple(page if id(page) in rest else _sort_page_fields(page) for page in api.common),
    )


def _sort_page_fields(page: _Page) -> _Page:
    if all(first.name <= second.name for each in page.definitions for first, second in pairwise(each.fields)):
        return page
    definitions = (
        msgspec.structs.replace(each, fields=tuple(sorted(each.fields, key=lambda field: field.name)))
        for each in page.definitions
    )
    return msgspec.structs.replace(page, definitions=sort_for_reading(definitions))


def _sorted_operations(operations: tuple[Operation, ...]) -> tuple[Operation, ...]:
    return tuple(sorted(operations, key=lambda operation: (operation.path, operation.method)))
