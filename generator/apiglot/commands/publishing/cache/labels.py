"""Keep the UI strings of a project's templates in the build cache, because finding them parses every template."""

from collections.abc import Sequence
from pathlib import Path

from apiglot.cache import digest_values, read_entry, write_entry
from apiglot.i18n.extraction.messages import Message, NamedText, extract_ui_messages
from apiglot.record import Record

_ENTRY = "labels"


class _Labels(Record, frozen=True, kw_only=True):
    templates: str
    """A digest of the names and texts of the templates."""
    messages: tuple[Message, ...]


def load_labels(root: Path, templates: Sequence[NamedText], *, is_read_only: bool) -> tuple[Message, ...]:
    """Return the UI strings of templates from the cache, or else extract them and, unless `is_read_only`, store them.

    Raises:
        RenderError: A template has a syntax error.
    """
    key = digest_values(*templates)
    entry = read_entry(root, _ENTRY, _Labels)
    if entry and entry.templates == key:
        return entry.messages
    messages = extract_ui_messages(templates)
    if not is_read_only:
        write_entry(root, _ENTRY, _Labels(templates=key, messages=messages))
    return messages
