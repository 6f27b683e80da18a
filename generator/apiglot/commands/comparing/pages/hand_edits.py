"""Find generated files that the revision changed to something other than what Apiglot generates."""

from __future__ import annotations

import hashlib
import json
from collections import Counter
from collections.abc import Callable, Iterator, Mapping

from apiglot.changes.pages import EditedPage
from apiglot.commands.comparing.pages.passages import Hunk, Passage, find_hunks, split_passages
from apiglot.commands.comparing.pages.reading import PageReader, read_partial
from apiglot.commands.comparing.pages.snapshots import Snapshot
from apiglot.config import PSEUDO_LOCALE


def find_edited_pages(
    base: Snapshot, revision: Snapshot, find_reader: Callable[[str], PageReader]
) -> Iterator[EditedPage]:
    """Yield the edited files. A file that is merely stale is as in the base, and left to `check`.

    Args:
        base: The old side.
        revision: The side whose files are examined.
        find_reader: Returns the reader of the revision for a locale.

    Raises:
        RenderError: A template fails.
    """
    # Pages that the base does not commit are leftovers of a local build.
    if revision.config.site and revision.config.commit_pages and base.generated:
        changed = list_changed_files(base.generated, revision.generated)
        for locale in revision.config.locale_codes:
            if locale != PSEUDO_LOCALE and any(path.startswith(f"{locale}/") for path in changed):
                yield from _find_in_locale(base, revision, changed, find_reader(locale))


def _find_in_locale(
    base: Snapshot, revision: Snapshot, changed: Mapping[str, str], reader: PageReader
) -> Iterator[EditedPage]:
    locale = reader.document.locale.folder
    src_uris = {page.src_uri for page in reader.document.outline.pages}
    for path, committed in changed.items():
        folder, _, src_uri = path.partition("/")
        if folder != locale or not (src_uri in src_uris or path in reader.partials):
            continue
        generated = reader.render_page(src_uri) if src_uri in src_uris else reader.partials[path]
        if committed == generated:
            continue
        texts = (generated, committed, decode_page(base.generated.get(path, b"")))
        expected, found, earlier = (_read_file(reader, src_uri if src_uri in src_uris else "", each) for each in texts)
        # If the file is also stale, leave out what it merely kept from the base.
        edited_anchors: set[str] = set()
        for hunk in find_hunks(earlier, found):
            edited_anchors |= _collect_anchors(hunk)
        edited_hunks = [hunk for hunk in find_hunks(expected, found) if _collect_anchors(hunk) & edited_anchors]
        passages = tuple(hunk.texts for hunk in edited_hunks)
        file = f"{revision.config.paths.docs}/{path}"
        yield EditedPage(locale=locale, file=file, passages=passages, edit=_digest_edit(generated, committed))


def _collect_anchors(hunk: Hunk) -> set[str]:
    """Return the anchors of the passages on both sides of a hunk."""
    return {passage.anchor for side in hunk for passage in side}


def _digest_edit(generated: str, committed: str) -> str:
    """Return a hash of the added and removed lines, which other changes to the page leave as it is."""
    old, new = Counter(generated.splitlines()), Counter(committed.splitlines())
    # An edit that only reorders lines has neither.
    lines = (sorted((old - new).elements()), sorted((new - old).elements())) if old != new else committed
    return hashlib.sha256(json.dumps(lines).encode()).hexdigest()[:12]


def list_changed_files(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> dict[str, str]:
    """Return the text of the files that are new or different, ignoring line endings."""
    changed = {path: decode_page(content) for path, content in after.items() if content != before.get(path)}
    return {path: text for path, text in changed.items() if path not in before or text != decode_page(before[path])}


def _read_file(reader: PageReader, src_uri: str, markdown: str) -> list[Passage]:
    """Return the passages of a page, or of a partial if there is no `src_uri`."""
    if not src_uri:
        return read_partial(markdown)
    return split_passages(reader.convert_page(src_uri, reader.expand(markdown, {})))


def decode_page(content: bytes) -> str:
    """Return the text of a file, whatever its line endings."""
    return content.decode(errors="replace").replace("\r\n", "\n")
