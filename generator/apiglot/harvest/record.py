"""The record of harvested pages in locales/<locale>/harvested.txt, which tells an export what it may replace.

A page is identified by a digest of its content. The record therefore holds in any clone, and does not cover a page that
was edited after the harvest.
"""

import hashlib
import re
from collections.abc import Mapping
from pathlib import Path

from apiglot.files.plan import Plan, plan_files, read_files
from apiglot.i18n.catalogs.records import decode_record

FORMAT = 1
_HEADER = f"# The pages that `apiglot generate --replace-harvested` may replace. Format {FORMAT}\n"
_LINE = re.compile(r"^([0-9a-f]{32}) +(.*\S)", re.MULTILINE)
_API_METADATA = re.compile(rb"^api_metadata:\s*\n +\w", re.MULTILINE)


def digest_page(content: bytes) -> str:
    """Return the identity of a page, whichever line endings git gave it."""
    return hashlib.sha256(content.replace(b"\r\n", b"\n")).hexdigest()[:32]


def is_reference_page(content: bytes) -> bool:
    """Return whether a page documents one type. A page that only links to types has a list as its `api_metadata`."""
    return _API_METADATA.search(content.partition(b"\n---")[0]) is not None


def read_harvested(root: Path, locales_folder: str, locale: str) -> dict[str, str]:
    """Return the names of a locale's harvested pages by digest.

    Raises:
        CatalogError: The record has a newer format.
    """
    path = _record_path(locales_folder, locale)
    return _parse_record(read_files(root, [path]).get(path, b""), path)


def plan_record(root: Path, locales_folder: str, locale: str, pages: Mapping[str, str]) -> Plan:
    """Plan adding pages, given as names by digest, to a locale's record.

    Raises:
        CatalogError: The record has a newer format.
    """
    path = _record_path(locales_folder, locale)
    existing = read_files(root, [path])
    recorded = _parse_record(existing.get(path, b""), path)
    if pages.keys() <= recorded.keys():
        return Plan()
    entries = sorted((" ".join(name.split()), digest) for digest, name in {**pages, **recorded}.items())
    text = _HEADER + "".join(f"{digest} {name}\n" for name, digest in entries)
    return plan_files({path: text.encode(errors="replace")}, existing)


def _record_path(locales_folder: str, locale: str) -> str:
    return f"{locales_folder}/{locale}/harvested.txt"


def _parse_record(content: bytes, where: str) -> dict[str, str]:
    """Skip lines that are no entry, so that the conflict markers of a merge leave the pages of both branches."""
    return dict(_LINE.findall(decode_record(content, where, FORMAT)))
