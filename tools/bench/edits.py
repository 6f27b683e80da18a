"""Pick messages that appear on exactly one page, spread over all catalogs, and edit them as a translator would."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import msgspec

from tools.bench.measure import BenchError

LOCALE = "uk"
_MESSAGE = re.compile(r'^msgid "([^"\\\n]{20,})"\nmsgstr ""\n(?!")', re.MULTILINE)
"""An entry that has no translation of the project's own, so that the site shows the built-in one."""
_NOT_OF_THE_API = frozenset({"archive", "ui"})
_PARTIALS = "_partials"
_MARKED_UP = frozenset("`{%<[*_&~#|")


class Edit(msgspec.Struct, frozen=True, kw_only=True):
    """A message that one page shows."""

    catalog: Path
    message: str
    """The msgid and msgstr lines."""

    @contextmanager
    def apply(self, msgstr: str) -> Iterator[None]:
        """Translate the message for the duration of the block, leaving the other lines as they are."""
        before = self.catalog.read_bytes()
        msgid, _, _ = self.message.partition("\n")
        after = before.replace(self.message.encode(), f'{msgid}\nmsgstr "{msgstr}"\n'.encode(), 1)
        self.catalog.write_bytes(after)
        try:
            yield
        finally:
            self.catalog.write_bytes(before)


def find_edits(project: Path, count: int) -> tuple[Edit, ...]:
    """Return a reproducible choice of messages.

    Raises:
        BenchError: The project has too few.
    """
    pages = {path: path.read_text(encoding="utf-8") for path in (project / "docs/en").rglob("*.md")}
    messages = [
        (path, match)
        for path in sorted((project / "locales" / LOCALE / "LC_MESSAGES").glob("*.po"))
        if path.stem not in _NOT_OF_THE_API
        for match in _MESSAGE.finditer(path.read_text(encoding="utf-8"))
        if not _MARKED_UP & set(match[1])
    ]
    found: dict[str, Edit] = {}
    for number in range(count):
        for path, match in messages[len(messages) * number // count :]:
            shown = [page for page, text in pages.items() if match[1] in text]
            if len(shown) == 1 and _PARTIALS not in shown[0].parts and match[0] not in found:
                found[match[0]] = Edit(catalog=path, message=match[0])
                break
    if len(found) < count:
        raise BenchError(f"{len(found)} messages of {project.name} stand on one page each, not {count}; lower --rounds")
    return tuple(found.values())
