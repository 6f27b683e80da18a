"""Name the translations of hand-written pages that did not change with their originals."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from apiglot.changes.pages import COPY_UNCHANGED, SkippedInput
from apiglot.commands.comparing.pages.sites import OwnSite
from apiglot.config import ConfigFile
from apiglot.listing.home_page import is_starter
from apiglot.listing.translated_pages import (
    CHECKSUM_KEY,
    compute_checksum,
    format_checksum_line,
    list_translated_locales,
    read_checksum,
    read_front_matter,
)


class _Pages(NamedTuple):
    """The published hand-written pages of one language on both sides, by `src_uri`."""

    before: Mapping[str, bytes]
    after: Mapping[str, bytes]


def list_unchanged_translations(old: OwnSite, new: OwnSite, config: ConfigFile) -> Iterator[SkippedInput]:
    """Yield the translations whose original changed, moved or went away. Those with the same advice share an item."""
    source, docs = config.source_locale, config.paths.docs
    originals = _Pages(old.list_pages(source), new.list_pages(source))
    paths_by_advice = defaultdict(list)
    for locale in list_translated_locales(config):
        translations = _Pages(old.list_pages(locale), new.list_pages(locale))
        for src_uri, page in translations.after.items():
            advice = _advise(src_uri, originals, translations, f"{docs}/{source}/{src_uri}")
            if advice and _is_translation(src_uri, page, locale):
                paths_by_advice[src_uri, advice].append(f"{docs}/{locale}/{src_uri}")

    for (_, advice), paths in sorted(paths_by_advice.items()):
        yield SkippedInput(reason=COPY_UNCHANGED, what=", ".join(paths), explanation=advice)


def _is_translation(src_uri: str, page: bytes, locale: str) -> bool:
    is_link = not page  # A snapshot does not read the target of a symbolic link.
    if is_link or not src_uri.endswith(".md"):
        return False
    # Only a translator adds these keys to a starter.
    return bool({CHECKSUM_KEY, "description"} & read_front_matter(page).keys()) or not is_starter(src_uri, page, locale)


def _advise(src_uri: str, originals: _Pages, translations: _Pages, original: str) -> str:
    """Return what to do with a translation whose `original` is gone, or has changed without it. Otherwise ""."""
    if src_uri not in originals.after:
        is_left_over = src_uri in originals.before and src_uri in translations.before
        return f"{original} was moved, deleted or excluded; do the same with the translation" if is_left_over else ""
    former_uri = _find_former_path(src_uri, translations)
    if former_uri not in originals.before or originals.before[former_uri] == originals.after[src_uri]:
        return ""
    old, new = compute_checksum(originals.before[former_uri]), compute_checksum(originals.after[src_uri])
    if old == new:
        return ""

    recorded = read_checksum(read_front_matter(translations.after[src_uri]))
    recorded_before = read_checksum(read_front_matter(translations.before[former_uri]))
    # The new line alone settles a corrected typo, but it would also hide the earlier changes.
    lag = f"was already behind {original} before this change"
    if recorded == new:
        hides_lag = recorded_before not in {"", old, new}
        return f"{lag}, and only its checksum changed; check it against the earlier changes too" if hides_lag else ""
    if recorded and old not in {recorded, recorded_before}:
        return f"{lag}; run apiglot check, and translate the earlier changes too"
    advice = f"did not change with {original}; update the translation"
    return f"{advice}, then write {format_checksum_line(new)}" if recorded else advice


def _find_former_path(src_uri: str, translations: _Pages) -> str:
    """Return the path that a translation had in the base, or "" if its text is new or was edited."""
    # Checksums ignore the `redirect_from` that a moved page gains.
    checksum = compute_checksum(translations.after[src_uri])
    candidates = (
        [src_uri] if src_uri in translations.before else sorted(translations.before.keys() - translations.after.keys())
    )
    return next((path for path in candidates if compute_checksum(translations.before[path]) == checksum), "")
