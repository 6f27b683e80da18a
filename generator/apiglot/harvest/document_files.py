"""Load translated OpenAPI documents, and find the document that each was translated from."""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from apiglot.errors import ConfigError
from apiglot.model.storage.encoding import narrow_ascii
from apiglot.model.storage.limits import Limits
from apiglot.sources.prose.files import FileSet, is_openapi
from apiglot.sources.prose.pairing import count_shared_parts
from apiglot.sources.prose.places import ProseDocument
from apiglot.sources.reading.documents import InputFile
from apiglot.sources.reading.path_guard import PathGuard

_SUFFIXES = (".json", ".yaml", ".yml")
# The key that marks an OpenAPI document: `openapi:` at the top level of YAML, or `"swagger": "2.0"` in JSON.
_VERSION_KEY = re.compile(rb"""^["']?(?:openapi|swagger)["']?\s*:|"(?:openapi|swagger)"\s*:\s*["\d]""", re.MULTILINE)


def load_documents(
    paths: Iterable[Path], limits: Limits, prose_keys: Sequence[str], source_root: Path | None
) -> list[ProseDocument]:
    """Read the OpenAPI documents among some files and folders.

    Raises:
        SourceError: One of them is malformed.
    """
    files: list[InputFile] = []
    for path in paths:
        files += read_openapi_files(path, limits, source_root)
    file_set = FileSet(files, limits)
    return [ProseDocument(root, file_set, prose_keys) for root in file_set.roots if is_openapi(root.value)]


def read_openapi_files(path: Path, limits: Limits, source_root: Path | None) -> Iterator[InputFile]:
    """Yield the files at or below a path that look like OpenAPI documents, without parsing them."""
    folder = path.resolve() if path.is_dir() else None
    files = sorted(path.rglob("*")) if folder else [path]
    for file in files:
        if file.suffix.lower() not in _SUFFIXES or not file.is_file():
            continue
        name = file.relative_to(path).as_posix() if folder else file.name
        data = PathGuard(folder or file, source_root).read(file, limits.size, name)
        if _VERSION_KEY.search(narrow_ascii(data)):
            yield InputFile(name=name, source="", data=data, path=file.resolve(), root=source_root or folder)


def choose_counterpart(document: ProseDocument, others: Sequence[ProseDocument]) -> ProseDocument | None:
    """Return the document that has most in common with a given one, or None if none describes the same API."""
    best = None
    best_rank = (0, False)
    for other in others:
        shared_parts = count_shared_parts(document, other)
        has_same_name = other.root.file.path.name == document.root.file.path.name
        rank = (shared_parts, has_same_name)
        if shared_parts and rank > best_rank:
            best, best_rank = other, rank
    return best


def require_original(translated: ProseDocument, originals: Sequence[ProseDocument]) -> ProseDocument | None:
    """Return the document among `originals` that `translated` was made from, or None if `originals` is empty.

    Raises:
        ConfigError: The originals describe another API.
    """
    original = choose_counterpart(translated, originals)
    if originals and original is None:
        message = f"describes another API than {translated.root.file.document.name}; --source-pages needs its original"
        raise ConfigError(message, where=originals[0].root.file.document.name)
    return original
