"""Detect the layout of a page from its content, and read its descriptions.

A translated CRD, such as `doc-ru-widgets.yaml`, repeats the schema tree with translated descriptions. It has no group
or kind, so these come from the original CRD beside it, or from the plural in its file name.
"""

import re
from collections.abc import Iterator
from itertools import islice
from typing import Any

from apiglot.errors import SourceError
from apiglot.harvest.api_index import ApiIndex, PageText
from apiglot.harvest.pages.kubernetes_pages import read_kubernetes_page
from apiglot.harvest.pages.print_view import read_print_view
from apiglot.i18n.extraction.texts import TextPath
from apiglot.model.api import Definition
from apiglot.model.storage.limits import Limits
from apiglot.model.storage.yaml_reader import parse_source_yaml

# Signs of Markdown or HTML, such as `## Lamp` or `<table>`. The page of a type without fields has only `api_metadata:`.
_MARKED_UP = re.compile(r"^api_metadata:|^#{1,6} |^ *- \*\*|<(?:html|table|h[1-6]|td)\b", re.MULTILINE | re.IGNORECASE)
_SCHEMA = re.compile(r"^ *openAPIV3Schema:", re.MULTILINE)


def read_page(text: str, file: str, index: ApiIndex, *, original: str = "") -> tuple[list[PageText], str]:
    """Return the descriptions on a page, and a problem with the whole page if there is one.

    `original` is the content of the CRD that a translated CRD belongs to.
    """
    if _SCHEMA.search(text):
        try:
            original_crd = next(_parse_yaml(original), {})
            # The name of a `doc-ru-` file identifies one CRD. Any other file can have several whole ones.
            is_partial_crd = original_file_name(file) != file
            max_documents = 1 if is_partial_crd else None
            descriptions: list[PageText] = []
            for translated in islice(_parse_yaml(text), max_documents):
                descriptions += _read_crd(translated, file, original_crd, index)
        except SourceError as error:
            return [], f"line {error.where.rpartition(':')[2]}: {error.message}"
    elif _MARKED_UP.search(text):
        descriptions = list(read_kubernetes_page(text, index))
    else:
        descriptions = list(read_print_view(text, index))
    if not any(description.text for description in descriptions):
        return descriptions, "no description of a type, field or parameter was found"
    return descriptions, ""


def _parse_yaml(text: str) -> Iterator[dict[str, Any]]:
    return (_mapping(document) for document, _ in parse_source_yaml(text, "", Limits()))


_TRANSLATED_CRD = re.compile(r"doc-[a-z]{2,3}(?:[-_][A-Za-z]+)?-(.+)\.ya?ml\Z")


def original_file_name(file: str) -> str:
    """Return `widgets.yaml` for `doc-ru-widgets.yaml`, and any other name unchanged."""
    return re.sub(_TRANSLATED_CRD, r"\1.yaml", file)


def _read_crd(translated: dict[str, Any], file: str, original_crd: Any, index: ApiIndex) -> Iterator[PageText]:
    """Yield the descriptions of a translated CRD; `original_crd` is empty if it is unknown."""
    spec = _mapping(_mapping(original_crd).get("spec")) or _mapping(translated.get("spec"))
    plural = _mapping(spec.get("names")).get("plural") or original_file_name(file).partition(".")[0]
    versions = _mapping(translated.get("spec")).get("versions") or ()
    for version in map(_mapping, versions):
        name = str(version.get("name", ""))
        root = index.find_custom_resource(str(spec.get("group", "")), name, str(plural))
        schema = _mapping(_mapping(version.get("schema")).get("openAPIV3Schema"))
        trail = (root.name,) if root else ()
        if text := _description(schema):
            path = TextPath(owner=root.name) if root else None
            yield PageText(label=f"{plural} {name}", path=path, text=text, trail=trail)
        yield from _read_properties(schema, root, "", index, trail)
        yield from _read_columns(version.get("additionalPrinterColumns"), root)


def _read_columns(columns: Any, root: Definition | None) -> Iterator[PageText]:
    if not isinstance(columns, list):
        return
    for column in map(_mapping, columns):
        if text := _description(column):
            path = TextPath(owner=root.name, part=f"column.{column.get('name')}") if root else None
            yield PageText(label=f"column {column.get('name')}", path=path, text=text)


def _read_properties(
    schema: dict[str, Any], root: Definition | None, parent: str, index: ApiIndex, trail: tuple[str, ...]
) -> Iterator[PageText]:
    """Yield the descriptions below a schema. `parent` is its field path, and `trail` its key path in the CRD."""
    for name, value in _mapping(schema.get("properties")).items():
        field = _mapping(value)
        dotted = f"{parent}.{name}".strip(".")
        resolved = index.find_field(root, dotted) if root else None
        path = resolved.path if resolved else None
        field_trail = (*trail, "properties", str(name))
        if text := _description(field):
            yield PageText(label=dotted, path=path, text=text, trail=field_trail)
        key = "items" if _mapping(field.get("items")) else "additionalProperties"
        items = _mapping(field.get(key))
        if text := _description(items):
            items_path = index.locate_items(resolved.path, resolved.type) if resolved else None
            yield PageText(label=f"{dotted}, each item", path=items_path, text=text, trail=(*field_trail, key))
        yield from _read_properties(field, root, dotted, index, field_trail)
        yield from _read_properties(items, root, dotted, index, (*field_trail, key))


def _description(schema: dict[str, Any]) -> str:
    return str(schema.get("description") or "").strip()


def _mapping(value: Any) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}
