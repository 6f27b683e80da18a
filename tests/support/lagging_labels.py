"""Find the labels that Ukrainian or Korean lacks. They may lag until the release check."""

from functools import cache

from apiglot.bundled import bundled_path
from apiglot.i18n.po.files import read_po

LOCALES = ("uk", "ko")
_CATALOGS = bundled_path("locales")


@cache
def list_missing_labels(locale: str) -> tuple[str, ...]:
    """Return the msgids of ui.pot that a locale's catalog has not translated."""
    messages = read_po((_CATALOGS / "ui.pot").read_bytes(), "ui.pot", "ui").entries
    catalog = read_po((_CATALOGS / locale / "LC_MESSAGES/ui.po").read_bytes(), "ui.po", "ui", locale)
    translated = {entry.key for entry in catalog.entries if entry.translated}
    return tuple(message.msgid for message in messages if message.key not in translated)
