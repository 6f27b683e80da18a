"""Bytes to recognised documents: OpenAPI v2, OpenAPI v3.0, custom resource definitions.

In: a name, a source and bytes in YAML or JSON, one document or several, plain or inside a List. Out: the documents
that can be imported, as plain data with the place where each stands, and a note for each that is something else. A file
that the user named has to hold such a document; one that was found in a folder may be anything.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Literal, NamedTuple, NoReturn

from apiglot.errors import SourceError
from apiglot.model.encoding import decode_unicode
from apiglot.model.limits import Limits, suggest_limit
from apiglot.model.record import Record
from apiglot.model.yaml_reader import parse_source_yaml
from apiglot.sources.olm import find_alm_examples
from apiglot.sources.report import Notes

Format = Literal["openapi-v2", "openapi-v3", "crd", "olm"]

_SURROGATE = re.compile(r"\\u[dD][89a-fA-F]")
_CRD_V1 = "apiextensions.k8s.io/v1"
_TEMPLATE = re.compile(r"^\s*(?:- +)?(?:[\w./-]+: +)?\{\{", re.MULTILINE)
"""An action of a Helm template in the place of a key or a value."""
_BEGINNINGS = {
    b"version https://git-lfs.github.com/": "a pointer of Git LFS, not the file itself; fetch that: `git lfs pull`",
    b"\x1f\x8b": "compressed; unpack it first: `gunzip`",
    b"PK\x03\x04": "an archive; unpack it first",
    b"<": "a web page, not a document; save the raw file",
}
"""How files begin that were meant to be a document, and what to do."""


class _RefusedNumberError(ValueError):
    """A number that JSON does not have."""


class Document(Record, frozen=True, kw_only=True):
    """One file as it was read."""

    name: str
    """For messages: the path, relative to the project where it lies inside it."""
    source: str
    """The name of the source to which it belongs."""
    data: bytes
    path: Path | None = None
    """The absolute path, if the document is a file."""
    found: bool = False
    """It stands in a folder that the user named: it is left out where it describes no API."""


class Recognised(NamedTuple):
    """One document of a known format."""

    format: Format
    data: dict[str, Any]
    where: str
    """File, or file:line where a file holds several documents."""
    pointer: str
    """JSON Pointer to the document inside its file; empty but in a List."""
    source: str
    found: bool


def recognised(document: Document, limits: Limits, notes: Notes) -> tuple[Recognised, ...]:
    """The documents of one file that can be imported, in the file's order.

    Raises:
        SourceError: the file cannot be read, is beyond a limit, or holds nothing that can be imported.
    """
    where = document.name
    values = list(_values(document, limits))
    found: list[Recognised] = []
    others: list[tuple[str, Any]] = []
    for value, line in values:
        place = f"{where}:{line}" if len(values) > 1 else where
        for item, pointer in _items(value, ""):
            format_ = _format(item, place, pointer)
            if format_ == "crd" and document.found and _is_patch(item):
                notes.add("patch", where, "a patch, not a whole CRD")
            elif format_ is None:
                others.append((place, item))
            else:
                found.append(Recognised(format_, item, place, pointer, document.source, document.found))
    if not found and not document.found:
        raise _refusal(others, where)
    for place, item in others or ([] if values else [(where, None)]):
        kind = item.get("kind") if isinstance(item, dict) else None
        what, at = (str(kind), place) if kind else (where, "")
        notes.add("other-object", what, "no description of an API", where=at)
    return tuple(found)


def _is_patch(crd: dict[str, Any]) -> bool:
    """Whether a CRD is what kustomize lays over another one: a folder of Kubebuilder holds both."""
    spec = crd.get("spec")
    return not (isinstance(spec, dict) and "versions" in spec)


def _refusal(others: list[tuple[str, Any]], where: str) -> SourceError:
    """Why a file that the user named cannot be imported."""
    if not others:
        return SourceError("empty; give an OpenAPI document or a CRD", where=where)
    place, first = others[0]
    if isinstance(first, dict) and first.get("kind") == "Status" and "status" in first:
        said = first.get("message") or first.get("reason") or first["status"]
        message = f"the answer of a server that did not give the document: {said}; ask with an account that may read it"
        return SourceError(message, where=place)
    return SourceError(
        f"{_title(first)} is neither an OpenAPI 2.0 or 3.0 document nor a CustomResourceDefinition of {_CRD_V1}; "
        "see `kubectl get --raw /openapi/v2` and `kubectl get crd -o yaml`",
        where=place,
    )


def _values(document: Document, limits: Limits) -> Iterator[tuple[Any, int]]:
    """Each value of a file, and the line where it begins."""
    where = document.name
    if len(document.data) > limits.size:
        raise SourceError(f"larger than {limits.size:,} bytes; split it{suggest_limit('size')}", where=where)
    for beginning, problem in _BEGINNINGS.items():
        if document.data.startswith(beginning):
            raise SourceError(problem, where=where)
    text = decode_unicode(document.data, where=where, error=SourceError)
    try:
        yield from _parsed(text, where, limits)
    except SourceError:
        if template := _TEMPLATE.search(text):
            line = text.count("\n", 0, template.end()) + 1
            message = "a Helm template; render it first: `helm template CHART --include-crds`"
            raise SourceError(message, where=f"{where}:{line}") from None
        raise


def _parsed(text: str, where: str, limits: Limits) -> Iterator[tuple[Any, int]]:
    if text.lstrip()[:1] in ("{", "["):
        try:
            value = _json_value(text, where)
        except SourceError:
            # Flow style begins like JSON, and is YAML.
            if not where.endswith((".yaml", ".yml")):
                raise
        else:
            yield value, 1
            return
    for value, line in parse_source_yaml(text, where, limits):
        if value is not None:
            yield value, line


def _json_value(text: str, where: str) -> Any:
    try:
        value = json.loads(text, parse_constant=_refused_constant, parse_float=_finite)
        if _SURROGATE.search(text):
            json.dumps(value, ensure_ascii=False).encode()
    except json.JSONDecodeError as error:
        cut = error.pos >= len(text.rstrip())
        problem = "the file ends too early" if cut or "Unterminated" in error.msg else error.msg
        raise SourceError(f"not JSON: {problem}; mend or complete the file", where=f"{where}:{error.lineno}") from None
    except UnicodeEncodeError:
        raise SourceError("not JSON: half of a surrogate pair; write the whole character", where=where) from None
    except RecursionError:
        raise SourceError("nested too deep; flatten the document", where=where) from None
    except ValueError as error:
        problem = str(error) if isinstance(error, _RefusedNumberError) else "a number of thousands of digits"
        raise SourceError(f"not JSON: {problem}; mend the file", where=where) from None
    return value


def _finite(text: str) -> float:
    number = float(text)
    if math.isinf(number):
        return _refused_constant(text)
    return number


def _refused_constant(word: str) -> NoReturn:
    raise _RefusedNumberError(f"{word} is not a JSON value")


def _items(value: Any, pointer: str) -> Iterator[tuple[Any, str]]:
    """The document itself, or what a Kubernetes List or a JSON array holds."""
    items = value.get("items") if isinstance(value, dict) and str(value.get("kind", "")).endswith("List") else value
    if not isinstance(items, list):
        yield value, pointer
        return
    base = f"{pointer}/items" if items is not value else pointer
    for index, item in enumerate(items):
        yield item, f"{base}/{index}"


def _format(data: Any, where: str, pointer: str) -> Format | None:
    if not isinstance(data, dict):
        return None
    if "swagger" in data:
        if str(data["swagger"]) != "2.0":
            message = f"Swagger {data['swagger']}; convert the document to OpenAPI 2.0 or 3.0"
            raise SourceError(message, where=where, pointer=f"{pointer}/swagger")
        return "openapi-v2"
    if "openapi" in data:
        version = str(data["openapi"])
        if not (version == "3.0" or version.startswith("3.0.")):
            message = f"OpenAPI {version}; give the document as OpenAPI 3.0 or 2.0"
            raise SourceError(message, where=where, pointer=f"{pointer}/openapi")
        return "openapi-v3"
    if data.get("kind") == "CustomResourceDefinition":
        if data.get("apiVersion", _CRD_V1) != _CRD_V1:
            message = f"CRD of {data['apiVersion']}; CRDs must be {_CRD_V1}: `kubectl get crd NAME -o yaml` gives that"
            raise SourceError(message, where=where, pointer=f"{pointer}/apiVersion")
        return "crd"
    return "olm" if find_alm_examples(data) else None


def _title(data: Any) -> str:
    if not isinstance(data, dict):
        return "a list" if isinstance(data, list) else "a single value"
    kind, metadata = data.get("kind"), data.get("metadata")
    name = metadata.get("name") if isinstance(metadata, dict) else None
    if isinstance(kind, str) and kind:
        return f"{kind} {name}" if isinstance(name, str) else kind
    return "a mapping with the keys " + ", ".join(sorted(map(str, data))[:5]) if data else "an empty mapping"
