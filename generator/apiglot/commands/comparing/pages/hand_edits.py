"""Find generated files that the revision changed to something other than what Apiglot generates."""

import hashlib
import json
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from functools import partial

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
        is_page = src_uri in src_uris
        if folder != locale or not (is_page or path in reader.partials):
            continue
        generated = reader.render_page(src_uri) if is_page else reader.partials[path]
        if committed == generated:
            continue
        read: Callable[[str], list[Passage]] = partial(_read_page, reader, src_uri) if is_page else read_partial
        in_base = decode_page(base.generated.get(path, b""))
        hunks = _find_edited_hunks(read(generated), read(committed), read(in_base))
        passages = tuple(hunk.texts for hunk in hunks)
        file = f"{revision.config.paths.docs}/{path}"
        yield EditedPage(locale=locale, file=file, passages=passages, edit=_digest_edit(generated, committed))


def _find_edited_hunks(generated: list[Passage], committed: list[Passage], in_base: list[Passage]) -> list[Hunk]:
    """Return the differences from the generated text, except stale passages that the file kept from the base."""
    edited_anchors: set[str] = set()
    for hunk in find_hunks(in_base, committed):
        edited_anchors |= _collect_anchors(hunk)
    return [hunk for hunk in find_hunks(generated, committed) if _collect_anchors(hunk) & edited_anchors]


def _collect_anchors(hunk: Hunk) -> set[str]:
    """Return the anchors of the passages on both sides of a hunk."""
    return {passage.anchor for passage in (*hunk.before, *hunk.after)}


def _digest_edit(generated: str, committed: str) -> str:
    """Return a hash of the added and removed lines, which other changes to the page leave as it is."""
    old, new = Counter(generated.splitlines()), Counter(committed.splitlines())
    removed = sorted((old - new).elements())
    added = sorted((new - old).elements())
    # An edit that only reorders lines has neither, so the whole text identifies it.
    edit = (removed, added) if removed or added else committed
    return hashlib.sha256(json.dumps(edit).encode()).hexdigest()[:12]


def list_changed_files(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> dict[str, str]:
    """Return the text of the files that are new or different, ignoring line endings."""
    changed = {path: decode_page(content) for path, content in after.items() if content != before.get(path)}
    return {path: text for path, text in changed.items() if path not in before or text != decode_page(before[path])}


def _read_page(reader: PageReader, src_uri: str, markdown: str) -> list[Passage]:
    return split_passages(reader.convert_page(src_uri, reader.expand(markdown, {})))


def decode_page(content: bytes) -> str:
    """Return the text of a file, whatever its line endings."""
    return content.decode(errors="replace").replace("\r\n", "\n")
