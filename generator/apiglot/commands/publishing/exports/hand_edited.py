"""Decide what an export does with the pages that people wrote in its folder."""

import posixpath
import re
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path

from apiglot.errors import OutputError
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import Plan, plan_files, read_files, read_tree
from apiglot.harvest.record import digest_page, is_reference_page

KEEP_FRONT_MATTER = "keep_front_matter: true"
_INDEX = "_index.md"
_FRONT_MATTER = re.compile(r"\A---\n.*?\n--- *(?:\n|\Z)", re.DOTALL)
# `keep_front_matter: True`, in each spelling of YAML 1.1. The front matter is not parsed: its faults are the host's.
_KEEP_ENTRY = re.compile(
    r"""^["']?keep_front_matter["']?[ \t]*:\s+(?:!!bool\s+)?(?i:true|yes|on|y)(?:[ \t]+#.*|[ \t]*)$""", re.MULTILINE
)


def find_hand_edited(folder: Path, paths: Collection[str]) -> dict[str, bytes]:
    """Return the content of the existing files among `paths` that Apiglot did not write, by path."""
    return _drop_generated(read_files(folder, paths))


def keep_front_matter(folder: Path, pages: Mapping[str, str]) -> dict[str, str]:
    """Return new pages, each with the front matter of its existing file if that has `keep_front_matter: true`."""
    result = dict(pages)
    for path, content in read_files(folder, pages).items():
        front_matter = _FRONT_MATTER.match(content.decode(errors="replace").replace("\r\n", "\n"))
        if front_matter and _KEEP_ENTRY.search(front_matter[0]):
            body = _FRONT_MATTER.sub("", pages[path])
            result[path] = f"{front_matter[0].rstrip()}\n{body}"
    return result


def find_reference_pages(folder: Path) -> list[str]:
    """Return the hand-edited pages in a folder that document a type, or none if part of the folder is unreadable."""
    try:
        pages = _drop_generated(read_tree(folder, suffixes=(".md",)))
    except OutputError:
        return []
    return [path for path, content in pages.items() if is_reference_page(content)]


def plan_removals(folder: Path, harvested: Collection[str], exported: Collection[str]) -> Plan:
    """Plan the removal of the harvested reference pages whose paths the export does not use.

    A section that loses all its pages loses its index too, unless that has text of its own.

    Args:
        folder: The folder of the export.
        harvested: The digests of the harvested pages.
        exported: The paths of the export's pages.
    """
    files = read_tree(folder)
    unused_pages = {}
    for path, content in _drop_generated(files).items():
        is_unused_page = path.endswith(".md") and path not in exported
        if is_unused_page and digest_page(content) in harvested:
            unused_pages[path] = content
    removed = {path: content for path, content in unused_pages.items() if is_reference_page(content)}
    remaining = {*files, *exported} - removed.keys()
    for section in {posixpath.dirname(path) for path in removed} - {""}:
        index = f"{section}/{_INDEX}"
        is_emptied = all(path == index for path in remaining if path.startswith(f"{section}/"))
        if is_emptied and index in unused_pages and not _has_body(unused_pages[index]):
            removed[index] = unused_pages[index]
    return plan_files({}, removed, remove=removed, taken_in=removed)


def list_replaced(plan: Plan) -> Iterator[tuple[str, str]]:
    """Yield `replaced` or `removed` and the path of each hand-edited page that the plan of an export touches."""
    for path, _ in iter_replaced(plan):
        yield "removed" if path in plan.removed else "replaced", path


def iter_replaced(plan: Plan) -> Iterator[tuple[str, bytes]]:
    """Yield the path and the content of each hand-edited page that the plan of an export touches."""
    for path, content in sorted(plan.read):
        if content is not None and path.endswith(".md") and not is_generated_page(content):
            yield path, content


def _drop_generated(files: Mapping[str, bytes]) -> dict[str, bytes]:
    return {path: content for path, content in files.items() if not is_generated_page(content)}


def _has_body(page: bytes) -> bool:
    """Return whether a page has text below its front matter, or has no front matter."""
    _, closing_line, body = page.partition(b"\n---")
    return bool(body.strip()) or not closing_line
