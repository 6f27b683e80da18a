"""Name the translated copies of hand-written pages that did not change with their originals."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from apiglot.changes.pages import COPY_UNCHANGED, SkippedInput
from apiglot.commands.comparing.pages.sites import OwnSite
from apiglot.config import ConfigFile
from apiglot.listing.translated_pages import (
    compute_checksum,
    format_checksum_line,
    is_starting_home_page,
    list_translated_locales,
    read_checksum,
    read_front_matter,
)


class _Pages(NamedTuple):
    """The published hand-written pages of one language on both sides, by `src_uri`."""

    before: Mapping[str, bytes]
    after: Mapping[str, bytes]


def list_unchanged_translations(old: OwnSite, new: OwnSite, config: ConfigFile) -> Iterator[SkippedInput]:
    """Yield one item for each original that changed, moved or went away without its copies."""
    source = config.source_locale
    originals = _Pages(old.list_pages(source), new.list_pages(source))
    locales_by_page = defaultdict(list)
    pages_with_checksums = set()
    for locale in list_translated_locales(config):
        copies = _Pages(old.list_pages(locale), new.list_pages(locale))
        for src_uri, copy in copies.after.items():
            if _is_translation(src_uri, copy, locale) and _is_left_behind(src_uri, originals, copies):
                locales_by_page[src_uri].append(locale)
                if read_checksum(read_front_matter(copy)):
                    pages_with_checksums.add(src_uri)

    for src_uri, locales in sorted(locales_by_page.items()):
        original = f"{config.paths.docs}/{source}/{src_uri}"
        if src_uri not in originals.after:
            explanation = f"{original} was moved, deleted or excluded; do the same with the translation"
        else:
            explanation = f"did not change with {original}; update the translation"
            if src_uri in pages_with_checksums:
                explanation += f", then write {format_checksum_line(compute_checksum(originals.after[src_uri]))}"
        paths = (f"{config.paths.docs}/{locale}/{src_uri}" for locale in locales)
        yield SkippedInput(reason=COPY_UNCHANGED, what=", ".join(paths), explanation=explanation)


def _is_translation(src_uri: str, copy: bytes, locale: str) -> bool:
    is_link = not copy  # A snapshot does not read the target of a symbolic link.
    return src_uri.endswith(".md") and not is_link and not is_starting_home_page(src_uri, copy, locale)


def _is_left_behind(src_uri: str, originals: _Pages, copies: _Pages) -> bool:
    """Return whether the original of a copy is gone, or has changed while the copy has not."""
    if src_uri not in originals.after:
        return src_uri in originals.before and src_uri in copies.before
    former_uri = _find_former_path(src_uri, copies)
    if former_uri not in originals.before or originals.before[former_uri] == originals.after[src_uri]:
        return False
    checksum = compute_checksum(originals.after[src_uri])
    # A change such as a corrected typo needs only the new checksum.
    recorded = read_checksum(read_front_matter(copies.after[src_uri]))
    return checksum not in {compute_checksum(originals.before[former_uri]), recorded}


def _find_former_path(src_uri: str, copies: _Pages) -> str:
    """Return the path that a copy had in the base, or "" if its text is new or was edited."""
    # Checksums ignore the `redirect_from` that a moved page gains.
    checksum = compute_checksum(copies.after[src_uri])
    candidates = [src_uri] if src_uri in copies.before else sorted(copies.before.keys() - copies.after.keys())
    return next((path for path in candidates if compute_checksum(copies.before[path]) == checksum), "")
