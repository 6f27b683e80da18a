"""The list in locales/<locale>/harvested-pages.txt of the translated files that are moving into the PO file.

A language's own file of a page usually takes that page out of its catalog. A listed file does not, so that a team can
review the harvested drafts before it deletes the file.
"""

from collections.abc import Iterable
from pathlib import Path

from apiglot.files.plan import Plan, plan_files, read_files
from apiglot.i18n.catalogs.records import decode_record

FORMAT = 1
_HEADER = f"# The files whose pages stay in own_pages.po. Delete the line of a file that you keep. Format {FORMAT}\n"


def read_harvested_guides(root: Path, locales_folder: str, locale: str) -> set[str]:
    """Return the listed files, relative to the project.

    Raises:
        CatalogError: The list has a newer format.
    """
    path = _locate_list(locales_folder, locale)
    return _parse_list(read_files(root, [path]).get(path, b""), path)


def plan_harvested_guides(root: Path, locales_folder: str, locale: str, files: Iterable[str]) -> Plan:
    """Plan adding files to the list, and dropping those that were deleted.

    Raises:
        CatalogError: The list has a newer format.
    """
    path = _locate_list(locales_folder, locale)
    existing = read_files(root, [path])
    listed = _parse_list(existing.get(path, b""), path).union(files)
    text = _HEADER + "".join(f"{file}\n" for file in sorted(listed) if (root / file).is_file())
    return plan_files({path: text.encode(errors="replace")}, existing)


def _locate_list(locales_folder: str, locale: str) -> str:
    return f"{locales_folder}/{locale}/harvested-pages.txt"


def _parse_list(content: bytes, where: str) -> set[str]:
    lines = map(str.strip, decode_record(content, where, FORMAT).splitlines())
    return {line for line in lines if line and not line.startswith("#")}
