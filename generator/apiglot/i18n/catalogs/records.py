"""Read the lists that a harvest writes beside a locale's PO files. The first line of each ends with its format."""

import re

from apiglot.errors import CatalogError

_FORMAT = re.compile(r"^# .* Format (\d{1,9})\s*$", re.MULTILINE)


def decode_record(content: bytes, where: str, known_format: int) -> str:
    """Return the text of a record.

    Raises:
        CatalogError: Its format is newer than the known one.
    """
    text = content.decode("utf-8-sig", errors="replace")
    if (header := _FORMAT.search(text)) and int(header[1]) > known_format:
        raise CatalogError("was written by a newer release; upgrade Apiglot", where=where)
    return text
