"""Read tools/data.toml, the list of the third-party documents that the tests use."""

import re
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

MANIFEST = Path(__file__).with_name("data.toml")

_SEGMENT = r"[^./\\:\x00-\x1f][^/\\:\x00-\x1f]*"
"""A file or folder name. It starts with no dot, which rules out `..` and the downloader's own files."""
_RELATIVE_PATH = (rf"{_SEGMENT}(?:/{_SEGMENT})*", "a relative path in which no part starts with a dot")
_FORMS = {
    "repository": (r"\w[\w.-]*/\w[\w.-]*", "OWNER/NAME"),
    "commit": (r"[0-9a-f]{40}", "a full commit hash"),
    "name": _RELATIVE_PATH,
    "path": _RELATIVE_PATH,
    "sha256": (r"[0-9a-f]{64}", "the output of sha256sum"),
}


class DataError(Exception):
    """A failure, as one line with its place and its fix."""


@dataclass(frozen=True)
class DataFile:
    """One file of a repository at a commit."""

    name: str
    """Its path in the data folder."""
    repository: str
    commit: str
    path: str
    """Its path in the repository."""
    sha256: str
    optional: bool
    """Whether the download succeeds without this file, once it has disappeared."""


def read_manifest(manifest: Path = MANIFEST) -> list[DataFile]:
    """Return the listed files, or raise DataError at the first malformed entry."""
    try:
        sources = tomllib.loads(manifest.read_text(encoding="utf-8"))["source"]
        entries = [{**source, **file} for source in sources for file in source["files"]]
    except ValueError as error:
        raise DataError(f"{manifest}: {error}") from None
    except KeyError, TypeError:
        raise DataError(f"{manifest}: expected [[source]] tables, each with a list of `files`") from None

    files: dict[str, DataFile] = {}
    for entry in entries:
        file = _parse_entry(entry, manifest)
        if file.name in files:
            raise DataError(f"{manifest}: {file.name} is listed twice; remove one entry")
        files[file.name] = file
    return list(files.values())


def is_data_name(name: str) -> bool:
    """Whether a name is one that a manifest may give to a file, which keeps it inside the data folder."""
    return bool(re.fullmatch(_RELATIVE_PATH[0], name))


def _parse_entry(entry: dict[str, Any], manifest: Path) -> DataFile:
    for key, (pattern, form) in _FORMS.items():
        value = entry.get(key)
        if not isinstance(value, str) or not re.fullmatch(pattern, value):
            raise DataError(f"{manifest}: `{key}` of {entry.get('name', entry.get('path'))!r} must be {form}")
    return DataFile(**{key: entry[key] for key in _FORMS}, optional=entry.get("optional") is True)
