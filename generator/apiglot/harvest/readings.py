"""The record in locales/<locale>/harvested-places.txt of the texts that were read at only some of their places.

Pages can be harvested one at a time. The record tells a later harvest which places the translation in the catalog came
from, and that no translator has changed it since.
"""

import hashlib
import re
from collections.abc import Set as AbstractSet
from pathlib import Path
from typing import NamedTuple

from apiglot.files.plan import Plan, plan_files, read_files
from apiglot.harvest.record import decode_record

FORMAT = 1
_HEADER = f"# The places that `apiglot harvest` has read of the texts that have further ones. Format {FORMAT}\n"
_LINE = re.compile(r"^(\S+) ([0-9a-f]{16})\s*$", re.MULTILINE)


class Reading(NamedTuple):
    """A place, with a digest of the translation that a harvested page had there."""

    place: str
    digest: str
    """Of the msgid and its translation, which can be empty."""


def sign_reading(place: str, msgid: str, translation: str) -> Reading:
    """Return the record of a translation at a place."""
    content = f"{msgid}\0{translation}".encode(errors="surrogatepass")
    return Reading(place, hashlib.sha256(content).hexdigest()[:16])


class Readings:
    """The record of one locale.

    Attributes:
        stored: Its entries.
    """

    def __init__(self, root: Path, locales_folder: str, locale: str) -> None:
        """Read the file, if there is one.

        Raises:
            CatalogError: It has a newer format.
        """
        self._path = f"{locales_folder}/{locale}/harvested-places.txt"
        self._existing = read_files(root, [self._path])
        text = decode_record(self._existing.get(self._path, b""), self._path, FORMAT)
        self.stored = {Reading(*line) for line in _LINE.findall(text)}

    def plan_adding(self, readings: AbstractSet[Reading]) -> Plan:
        """Plan the file with more entries."""
        if readings <= self.stored:
            return Plan()
        text = _HEADER + "".join(f"{place} {digest}\n" for place, digest in sorted(self.stored | readings))
        return plan_files({self._path: text.encode(errors="replace")}, self._existing)
