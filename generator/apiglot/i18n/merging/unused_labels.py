"""Set aside the labels that a site does not show, so that nobody is asked to translate them.

`ui.pot` leaves them out. That records them for the commands that render no pages. Only a label with a reviewed
translation stays, last and with a mark in the extracted comment, since `explain` and other projects can use it. The
merge moves a draft or a comment to the archive, and restores it when the site starts to show the label.
"""

from collections.abc import Container, Iterable, Sequence

from msgspec.structs import replace

from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.extraction.urls import URL
from apiglot.i18n.po.entries import UNUSED_LABEL, Catalog, MessageKey
from apiglot.i18n.po.formats import omits_unused_labels


def set_aside_labels(
    messages: Iterable[Message],
    unused: Container[MessageKey],
    catalogs: Sequence[Catalog],
    project_labels: Container[MessageKey],
) -> list[Message]:
    """Return the messages with the unused labels last, marked, and only for the locales that have translated them.

    The `project_labels` stay in `ui.pot`, so that a new one can be told from an unused one.
    """
    translated_in: dict[MessageKey, list[str]] = {}
    for catalog in catalogs:
        for key, entry in catalog.by_key.items():
            if key in unused and entry.is_published and catalog.domain != ARCHIVE:
                translated_in.setdefault(key, []).append(catalog.locale)

    in_use, set_aside = [], []
    for message in messages:
        if message.domain != UI or message.key not in unused:
            in_use.append(message)
            continue
        locales = tuple(locale for locale in translated_in.get(message.key, ()) if message.concerns(locale))
        if not locales and message.key not in project_labels:
            continue
        # The mark comes first, because an editor that wraps comments then leaves it in one piece.
        set_aside.append(replace(message, locales=locales, comment=f"{UNUSED_LABEL}\n{message.comment}".rstrip()))
    return in_use + set_aside


def read_unused_labels(
    stored: Catalogs, messages: Iterable[Message], project_labels: Container[MessageKey]
) -> set[MessageKey]:
    """Return the labels that the last update did not find in use."""
    if not any(map(omits_unused_labels, stored.pots)):
        # Up to catalog format 5, only the PO files had the mark.
        return _read_marks(stored.pots) or _read_marks(stored.catalogs)
    # A URL that a translator has just added is not in the POT file either.
    in_ui = (message for message in messages if message.domain == UI and message.msgctxt != URL)
    labels = {message.key for message in in_ui if message.is_counted and message.key not in project_labels}
    pot_keys = [pot.by_key for pot in stored.pots]
    left_out = labels.difference(*pot_keys)
    return left_out | _read_marks(stored.pots)


def _read_marks(catalogs: Iterable[Catalog]) -> set[MessageKey]:
    marked: set[MessageKey] = set()
    for catalog in catalogs:
        if catalog.domain == UI:
            marked.update(entry.key for entry in catalog.entries if UNUSED_LABEL in entry.comment)
    return marked
