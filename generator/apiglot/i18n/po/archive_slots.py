"""Lay out an archive so that two branches seldom add their entries at the same place.

Git reports a conflict if both insert lines between the same two lines, and a short sorted list has few such gaps. The
file therefore has a fixed number of numbered comment lines, and each entry follows the one that its checksum selects.
They are extracted comments, which every PO tool accepts and no release of Apiglot reads in an archive.
"""

import zlib
from collections import defaultdict
from collections.abc import Iterable

from apiglot.i18n.po.entries import PoEntry

_SLOTS = 128
_EXPLANATION = "#. The numbered lines keep new entries apart, so that git can merge two branches.\n"


def join_in_slots(header: str, entries: Iterable[tuple[PoEntry, str]]) -> str:
    """Return the content of an archive, given the text of its header and each entry with its text."""
    slots: defaultdict[int, list[str]] = defaultdict(list)
    for entry, text in entries:
        checksum = zlib.crc32("\0".join(entry.key).encode(errors="surrogatepass"))
        slots[checksum % _SLOTS].append(text)

    parts = [header, "\n", _EXPLANATION]
    for slot in range(_SLOTS):
        parts.append(f"#. {slot + 1}\n")
        if slot in slots:
            parts.append("\n" + "\n".join(slots[slot]) + "\n")
    # The last slot needs a line after it too.
    return "".join(parts) + "#. End\n"
