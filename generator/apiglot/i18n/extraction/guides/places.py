"""What the catalogs record about the place of a text in a guide.

A sentence means the same anywhere in its page, but "Free" is a price in one table and an empty locker in the next. So
the msgctxt of a short text ends with its kind and its column: `page: fees.md, cell, column “Price”`. It names no
section or row: each rename would change keys, and a correction on another branch would miss them.

No catalog records a number. With one, a new paragraph would change every later entry, and conflict with other edits.
"""

import re
from collections import Counter
from collections.abc import Iterable
from urllib.parse import unquote

from msgspec.structs import replace

from apiglot.i18n.extraction.texts import TextPath
from apiglot.i18n.po.entries import MessageKey, PoEntry, is_guide_text, split_guide_context

NAV_SECTION_PLACE = "section of the navigation"
"""Ends the msgctxt of a title in `nav_sections`."""
_SENTENCE = r"\S\s.*[.!?:]\W*\Z|(?:\S+\s){4}|[。！？]"  # noqa: RUF001 - Chinese and Japanese have no spaces
"""Finds `Call us.`, or five words without a full stop, as in a list. This rule is part of the stored format."""


def is_sentence(msgid: str) -> bool:
    """Return whether a text is long enough to have one meaning, wherever it stands."""
    return re.search(_SENTENCE, msgid) is not None


def is_optional(key: MessageKey) -> bool:
    """Return whether a guide's text needs no translation, being spelled like a name. A heading always needs one."""
    context, msgid = key
    if not (is_guide_text(key) and split_guide_context(context)[1].startswith(("cell", "list item", "link"))):
        return False  # "OpenAPI-Regeln" is a German heading.
    from apiglot.text.guides.msgids import is_name  # noqa: PLC0415 - few projects need it

    return is_name(msgid)


def number_guide_texts(entries: Iterable[PoEntry]) -> list[PoEntry]:
    """Return the entries of POT files, with the block numbers that their order gives to the texts of pages."""
    counts: Counter[str] = Counter()
    numbered = []
    for entry in entries:
        if not is_guide_text(entry.key):
            numbered.append(entry)
            continue
        # Format 11 has a reference with a number for each use: `docs%2Fen%2Ffees.md:3`.
        files = [unquote(reference.partition(":")[0]) for reference in entry.references]
        counts.update(set(files))
        references = tuple(str(TextPath(owner=file, block=counts[file])) for file in files)
        numbered.append(replace(entry, references=references))
    return numbered
