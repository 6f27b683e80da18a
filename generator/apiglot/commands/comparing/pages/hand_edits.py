"""Find generated files that the revision changed to something other than what Apiglot generates."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from apiglot.changes.pages import EditedPage
from apiglot.commands.comparing.pages.passages import Passage, find_hunks
from apiglot.commands.comparing.pages.reading import PageReader, read_partial
from apiglot.commands.comparing.pages.snapshots import Snapshot


def find_hand_edits(base: Snapshot, revision: Snapshot, reader: PageReader) -> Iterator[EditedPage]:
    """Yield the edited files of one locale. A file that is merely stale is as in the base, and left to `check`.

    Args:
        base: The old side.
        revision: The side whose files are examined.
        reader: Renders the revision in the locale.

    Raises:
        RenderError: A template fails.
    """
    locale = reader.document.locale.folder
    src_uris = {page.src_uri for page in reader.document.outline.pages}
    for path, committed in list_changed_files(base.generated, revision.generated).items():
        folder, _, src_uri = path.partition("/")
        if folder != locale or not (src_uri in src_uris or path in reader.partials):
            continue
        generated = reader.render_page(src_uri) if src_uri in src_uris else reader.partials[path]
        if committed == generated:
            continue
        texts = (generated, committed, _decode(base.generated.get(path, b"")))
        expected, found, earlier = (_read_file(reader, src_uri if src_uri in src_uris else "", each) for each in texts)
        # If the file is also stale, leave out what it merely kept from the base.
        edited = {passage.anchor for hunk in find_hunks(earlier, found) for side in hunk for passage in side}
        hunks = (hunk for hunk in find_hunks(expected, found) if any(p.anchor in edited for side in hunk for p in side))
        passages = tuple(hunk.texts for hunk in hunks)
        yield EditedPage(locale=locale, file=f"{revision.config.paths.docs}/{path}", passages=passages)


def list_changed_files(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> dict[str, str]:
    """Return the text of the files that are new or different, ignoring line endings."""
    changed = {path: _decode(content) for path, content in after.items() if content != before.get(path)}
    return {path: text for path, text in changed.items() if path not in before or text != _decode(before[path])}


def _read_file(reader: PageReader, src_uri: str, markdown: str) -> list[Passage]:
    """Return the passages of a page, or of a partial if there is no `src_uri`."""
    return (reader.read_page(src_uri, reader.expand(markdown, {})) if src_uri else read_partial(markdown)).passages


def _decode(content: bytes) -> str:
    return content.decode(errors="replace").replace("\r\n", "\n")
