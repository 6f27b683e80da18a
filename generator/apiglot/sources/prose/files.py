"""Read OpenAPI documents and CRDs with the files that they reference, without inlining anything.

A value is identified by its file and a `Pointer`, whose first step is the number of the document in that file. `$ref:
pets.yaml#/Pet` resolves to `(0, "Pet")` in pets.yaml.
"""

import os
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import unquote

from msgspec.structs import replace

from apiglot.errors import SourceError
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.storage.limits import Limits, LimitUsage
from apiglot.model.storage.spellings import PlainScalar
from apiglot.model.storage.yaml_reader import ScalarsByLine
from apiglot.sources.crds.xrd import is_xrd
from apiglot.sources.reading.documents import InputFile, parse_values
from apiglot.sources.reading.path_guard import PathGuard
from apiglot.sources.reading.references import unescape_segment
from apiglot.text import origins

Pointer = origins.Pointer

_TEXT_SUFFIXES = (".md", ".markdown", ".txt")
_DATA_SUFFIXES = (".json", ".yaml", ".yml")
_URL = re.compile(r"[a-z][a-z0-9+.-]*:|[/\\]{2}", re.IGNORECASE)
"""Matches the start of `https://example.com`, `//example.com` or a Windows network path."""


class SourceFile:
    """One file, which is parsed on first use.

    Attributes:
        document: Its name and content.
        path: Its absolute path, or only a name if it came from standard input.
        yaml_1_2: The YAML version of the document that references it. None if its own content decides.
        scalars: The unquoted numbers and booleans of each of `values`, once those are read.
    """

    def __init__(self, document: InputFile, limits: Limits, *, yaml_1_2: bool | None = None) -> None:
        self.document = document
        self.path = document.origin.file
        self.yaml_1_2 = yaml_1_2
        self.scalars: list[list[PlainScalar]] = []
        self._limits = limits

    @property
    def is_text(self) -> bool:
        """Whether the whole file is one description."""
        return self.path.suffix.lower() in _TEXT_SUFFIXES

    @property
    def is_data(self) -> bool:
        """Whether it is JSON or YAML, unlike a referenced description, code sample or image."""
        is_referenced = self.yaml_1_2 is not None
        return not is_referenced or self.path.suffix.lower() in _DATA_SUFFIXES

    @cached_property
    def text(self) -> str:
        """The content with LF line ends, so that a checkout on Windows gives the same export."""
        return decode_unicode(self.document.data, where=self.document.name, error=SourceError).replace("\r\n", "\n")

    @cached_property
    def values(self) -> list[Any]:
        """The documents in the file, as plain data."""
        if self.is_text:
            return [self.text]
        scalars: ScalarsByLine = {}
        parsed = parse_values(self.document, self._limits, LimitUsage(), yaml_1_2=self.yaml_1_2, scalars=scalars)
        self.scalars = [scalars.get(line, []) for _, line in parsed]
        return [value for value, _ in parsed]

    def parse(self, content: bytes) -> list[Any]:
        """Return the documents in a version of this file.

        Raises:
            SourceError: The content is malformed or exceeds a limit.
        """
        parsed = parse_values(replace(self.document, data=content), self._limits, LimitUsage(), yaml_1_2=self.yaml_1_2)
        return [value for value, _ in parsed]


class Located(NamedTuple):
    """A value and its position."""

    value: Any
    file: SourceFile
    pointer: Pointer


class FileSet:
    """Some OpenAPI documents and CRDs, and the files that they reference.

    Attributes:
        roots: The OpenAPI documents, CRDs and XRDs.
    """

    def __init__(self, documents: Iterable[InputFile], limits: Limits) -> None:
        """Parse the documents. As in an import, a faulty file is skipped if it was only found in a folder.

        Raises:
            SourceError: Any other file is malformed.
        """
        self.roots: list[Located] = []
        self._limits = limits
        self._files: dict[Path, SourceFile] = {}
        self._targets: dict[tuple[SourceFile, str], Located | None] = {}
        for document in documents:
            file = SourceFile(document, limits)
            try:
                roots = list(_find_roots(file))
            except SourceError:
                if document.found:
                    continue
                raise
            if roots and file.path not in self._files:
                self._files[file.path] = file
                self.roots += roots

    def resolve(self, ref: str, start: SourceFile) -> Located | None:
        """Return the target of a `$ref` in a file, or None if it is a URL, is missing or cannot be read."""
        if (start, ref) not in self._targets:
            self._targets[start, ref] = None  # This ends a cycle.
            path, _, fragment = ref.partition("#")
            file = self.open(path, start) if path else start
            self._targets[start, ref] = self._descend(file, fragment) if file else None
        return self._targets[start, ref]

    def _descend(self, file: SourceFile, fragment: str) -> Located | None:
        """Follow a pointer, also through a reference on its way, as in `schemas: {$ref: schemas.yaml}`."""
        anchor, *steps = fragment.split("/")
        try:
            here = Located(file.values[0], file, (0,))
            for step in map(unescape_segment, steps):
                is_reference = isinstance(here.value, dict) and isinstance(here.value.get("$ref"), str)
                if is_reference and step not in here.value:
                    here = self.resolve(here.value["$ref"], here.file) or here
                key = int(step) if isinstance(here.value, list) else step
                here = Located(here.value[key], here.file, (*here.pointer, key))
        except SourceError, LookupError, TypeError, ValueError:
            return None
        return None if anchor else here  # A named anchor, as in `#pet`, is not a pointer.

    def list_files(self, root: Located) -> list[SourceFile]:
        """Return the file of a root, and every file that it needs, such as those of examples and code samples."""
        files = [root.file]
        if not is_openapi(root.value):
            return files
        for file in files:  # The list grows during the loop.
            if file is not root.file and file.path.suffix.lower() not in _DATA_SUFFIXES:
                continue
            with suppress(SourceError):
                paths = {ref.partition("#")[0] for ref in _iter_references(file.values)}
                for path in sorted(paths - {""}):
                    referenced = self.open(path, file)
                    if referenced and referenced not in files:
                        files.append(referenced)
        return files

    def iter_targets(self, value: Any, start: SourceFile) -> Iterator[Located]:
        """Yield what the references in a value lead to. That is a whole file unless they point straight into it."""
        for ref in _iter_references(value):
            path = ref.partition("#")[0]
            file = self.open(path, start) if path else start
            if file is None:
                continue
            target = None
            if file.is_data:
                target = self.resolve(ref, start)
                if target is None or target.file is not file:
                    target = self.resolve("#", file)  # The whole document.
            yield target or Located(value=None, file=file, pointer=())

    def open(self, relative: str, start: SourceFile) -> SourceFile | None:
        """Return the file at a path that another one names, or None if it is missing or may not be read."""
        referrer = start.document
        if _URL.match(relative) or referrer.path is None or referrer.is_redirected:
            return None
        path = Path(os.path.normpath(referrer.path.parent / unquote(relative)))
        if path not in self._files:
            root = referrer.root or referrer.path.parent
            name = os.path.normpath(Path(referrer.name).parent / unquote(relative))
            try:
                if not PathGuard(root).admit(path).is_file():
                    return None
            except SourceError, OSError, ValueError:
                return None
            data = PathGuard(root).read(path, self._limits.size, name)
            document = replace(referrer, name=name, data=data, path=path, root=root)
            self._files[path] = SourceFile(document, self._limits, yaml_1_2=_uses_yaml_1_2(start))
        return self._files[path]


def _uses_yaml_1_2(file: SourceFile) -> bool:
    """Return whether a file is part of an OpenAPI 3 document. The files that it references inherit the answer."""
    if file.yaml_1_2 is not None:
        return file.yaml_1_2
    return any(isinstance(value, dict) and "openapi" in value for value in file.values)


def is_openapi(value: Any) -> bool:
    """Return whether a parsed document is Swagger 2 or OpenAPI 3."""
    return isinstance(value, dict) and ("openapi" in value or "swagger" in value)


def _find_roots(file: SourceFile) -> Iterator[Located]:
    waiting = [Located(value, file, (number,)) for number, value in enumerate(file.values)]
    for located in waiting:  # The list grows during the loop.
        value, _, pointer = located
        if isinstance(value, list):
            waiting += [Located(item, file, (*pointer, index)) for index, item in enumerate(value)]
        elif not isinstance(value, dict):
            continue
        elif is_openapi(value) or _is_crd(value):
            yield located
        elif str(value.get("kind", "")).endswith("List"):
            waiting.append(Located(value.get("items"), file, (*pointer, "items")))


def _is_crd(value: dict[str, Any]) -> bool:
    """Return whether an object is a whole CRD or XRD. The items of a typed list have no kind."""
    spec = value.get("spec")
    has_versions = isinstance(spec, dict) and "versions" in spec
    return has_versions and (value.get("kind") in ("CustomResourceDefinition", None) or is_xrd(value))


def _iter_references(values: Any) -> Iterator[str]:
    """Yield each `$ref`, each `externalValue` of an example, and each target in a discriminator's mapping."""
    waiting: list[Any] = [values]
    while waiting:
        value = waiting.pop()
        if isinstance(value, list):
            waiting += value
        elif isinstance(value, dict):
            waiting += value.values()
            refs = [value.get("$ref"), value.get("externalValue")]
            is_discriminator = "propertyName" in value
            if is_discriminator and isinstance(value.get("mapping"), dict):
                refs += value["mapping"].values()
            yield from (ref for ref in refs if isinstance(ref, str))
