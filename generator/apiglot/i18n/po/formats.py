"""The number of a catalog's format: the rules by which descriptions become msgids, and the notes that entries can have.

1. Version 0.1.0, which recorded no number.
2. Sentences that become badges stay in their msgid. POT files record the number.
3. A paragraph of a block quote is one message, where format 2 had one for each line.
4. PO files record the number too, and can have drafts from known sentences. The msgids are those of format 3.
5. A fuzzy entry records the English that its text was written for and who wrote it. The msgids are those of format 3.
6. The descriptions of REST APIs are read as CommonMark, which joins and splits some of their messages.
   Two extracted comments mark a title that only repeats a name, and a label that is also a text of the API.
   An empty entry with the note `DELETED_DRAFT` gets no new draft. A draft with the note `REVISED` keeps the previous
   msgid for its reviewer, and is not outdated. The text `...` with the note `MERGE_GUARD` is no translation.
   `ui.pot` marks the labels that the site does not use, and a `ui.po` lists only those of them that it translates.
   A msgctxt that starts with `as in` comes from `harvest`, and an extracted comment marks the entries of its text.
7. An entry without the fuzzy flag can record that its text is model-written. A `ui.po` keeps a label whose text equals
   the built-in one. `ui.pot` leaves out the unused built-in labels that no locale translates.
   `model-written.txt` in the folder of a locale lists its model-written entries.
   No filler is `...`.
   A fuzzy entry can have the note `COMMENTS_LOST`.
   A msgctxt that starts with `whole description` marks a description that is one message, in Markdown.
8. Every entry without the fuzzy flag is approved. A model-written one is a draft with the note `MODEL_WRITTEN`, and
   `model-written.txt` lists only such drafts.
   There are no fillers: an untranslated entry is empty, and can have continuation lines and a reference to them.
   A msgctxt that starts with `example at` marks a string in an example.
9. There are no continuation lines, and no references to them. Status lines have new words, and stay after approval.
   The provenance of a fuzzy text is a tag on its status line. `model-written.txt` also keeps the approved entries.
   Only known boilerplate is cut from the description of an operation or of metadata.
10. A POT entry can have a previous msgid: the text that its last edit replaced, while a translation of it is outdated.
    A number inside a sentence starts no list, and wrapped lines of Chinese and Japanese are joined without a space.
    POT files and archives record this number. Other PO files keep 9, and are migrated if the POT files lack a msgid.
11. An archive can have entries that start with `apiglot-accepted`, and link a translation to its accepted copy.
    A msgctxt that starts with `page` marks a block of a hand-written page. Other msgids are those of format 10.
12. The msgctxt of a page's short text ends with its place, and the references of a page's texts have no numbers.
    Such a msgid lacks the marker of an alert, and has the final braces of a paragraph; see migrations/guide_keys.py.
    Two extracted comments mark a page's text that may be a name, and one that is inside a condition.

Since 0.10.0, the paragraph of the built-in `fieldManager` names `application/apply-patch+yaml`. Its old msgid
identifies the entry to correct in a file of any format; see migrations/media_type.py.

Since 0.13.0, `ui.po` can have the contexts `title in nav` and `theme override`. These are ordinary entries, which an
earlier release archives like any unknown message, and which the next update restores. So the number stays.
"""

from collections.abc import Iterable, Sequence

from apiglot.errors import CatalogError
from apiglot.i18n.po.entries import Catalog, Header

FORMAT = 12
"""The format of a project's catalogs, which its POT files record."""
_PO_FORMAT = 9
"""Raise this only if a PO file can no longer be read without it. The number ends the header of each PO file, and PO
editors add their fields there, so a new one conflicts with translators' open branches."""
_FUZZY_MODEL_TEXT_SINCE = 8
_MODEL_TEXT_SINCE = _ONLY_USED_LABELS_SINCE = _ROUND_TRIPS_SINCE = 7
FORMAT_HEADER = ("X-Apiglot-Catalog-Format", str(FORMAT))
PO_FORMAT_HEADER = (FORMAT_HEADER[0], str(_PO_FORMAT))
_FIRST_FORMAT_HEADER = ("X-Apiglot-Upgraded-From-Format", "1")
"""In the POT files of a project that went from format 1 straight to one in which PO files record their format."""


def read_format(catalog: Catalog) -> int | None:
    """Return the format that a catalog records, if any."""
    value = dict(catalog.header).get(FORMAT_HEADER[0], "").strip()
    return int(value) if value.isascii() and value.isdecimal() else None


def has_earlier_format(catalog: Catalog) -> bool:
    """Return whether a catalog names the format of an earlier release."""
    return (read_format(catalog) or FORMAT) < FORMAT


def records_model_text(catalog: Catalog) -> bool:
    """Return whether a catalog's format tells a published model-written text from one that a person approved."""
    return (read_format(catalog) or 0) >= _MODEL_TEXT_SINCE


def predates_fuzzy_model_text(catalog: Catalog) -> bool:
    """Return whether a catalog names a format in which an unreviewed entry could lack the fuzzy flag."""
    return (read_format(catalog) or FORMAT) < _FUZZY_MODEL_TEXT_SINCE


def supports_round_trips(catalog: Catalog) -> bool:
    """Return whether a catalog's format has the checksums and flags that show what another tool has dropped."""
    return (read_format(catalog) or 0) >= _ROUND_TRIPS_SINCE


def omits_unused_labels(pot: Catalog) -> bool:
    """Return whether the update that wrote a POT file left the unused labels out of `ui.pot`."""
    return (read_format(pot) or 0) >= _ONLY_USED_LABELS_SINCE


def require_known_format(catalog: Catalog) -> None:
    """Raise a CatalogError if a later release wrote a catalog."""
    if (number := read_format(catalog) or 0) > FORMAT:
        message = f"has catalog format {number}, but this release reads up to {FORMAT}; upgrade Apiglot"
        raise CatalogError(message, where=catalog.where)


def expects_first_format(pots: Iterable[Catalog]) -> bool:
    """Return whether an unnumbered PO file counts as format 1 in the project that has these POT files.

    If not, a msgid that the POT files lack is a source text that has changed since, and needs no migration.
    """
    numbered = [pot for pot in pots if read_format(pot)]
    return not numbered or any(_FIRST_FORMAT_HEADER in pot.header for pot in numbered)


def describe_upgrade(pots: Sequence[Catalog]) -> Header:
    """Return the header fields by which new POT files record that the project with these `pots` began in format 1."""
    return (_FIRST_FORMAT_HEADER,) if pots and expects_first_format(pots) else ()
