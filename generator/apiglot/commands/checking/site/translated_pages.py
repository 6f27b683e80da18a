"""Report the translated pages whose `translated_from` does not match their original."""

from __future__ import annotations

import re
from collections.abc import Iterator

from apiglot.errors import ConfigError
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.listing.translated_pages import (
    CHECKSUM_KEY,
    compute_checksum,
    format_checksum_line,
    list_translated_locales,
    list_written_pages,
    read_checksum,
    read_front_matter,
)
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState

_KEY_LINE = re.compile(rf"\s*[\"']?{CHECKSUM_KEY}\b".encode())
"""The start of `translated_from: v1a2b3c4d`."""


def check_translated_pages(project: ProjectState) -> Iterator[Finding]:
    """Yield a warning for each published copy whose checksum is outdated or unusable."""
    config = project.config
    locales = list_translated_locales(config)
    if not locales:
        return
    try:
        source, *folders = (read_folder(project.root, config, code) for code in (config.source_locale, *locales))
    except ConfigError:
        return  # The check of links reports the settings.
    for locale, folder in zip(locales, folders, strict=True):
        for src_uri, copy in list_written_pages(folder).items():
            original = source.read(src_uri) if src_uri in source.published else None
            line = _find_key(copy)
            # A link to the original has any key that the original has.
            if not line or copy == original:
                continue
            if problem := _describe_problem(copy, original, f"{config.paths.docs}/{config.source_locale}/{src_uri}"):
                yield create_finding("page-behind", f"{config.paths.docs}/{locale}/{src_uri}", problem, line=line)


def _find_key(copy: bytes) -> int:
    """Return the line of the key in the front matter, even if that is not valid YAML, or 0 if it has none."""
    if CHECKSUM_KEY.encode() not in copy:
        return 0
    lines = copy.removeprefix(b"\xef\xbb\xbf").splitlines()
    number = next((number for number, line in enumerate(lines, 1) if _KEY_LINE.match(line)), 0)
    if CHECKSUM_KEY in read_front_matter(copy):
        return number or 1
    # Further down, a guide may be explaining the key.
    fences = [line for line in lines[:number] if line.strip() == b"---"]
    is_in_first_block = len(fences) == 1 and b"".join(lines[:number]).lstrip().startswith(b"---")
    return number if is_in_first_block else 0


def _describe_problem(copy: bytes, original: bytes | None, path: str) -> str:
    """Return what is wrong with a copy that has the key, and how to fix it, or "" if it is up to date."""
    if original is None:
        return f"its original, {path}, is missing or not published; move or delete this page, or remove {CHECKSUM_KEY}"
    meta = read_front_matter(copy)
    checksum = compute_checksum(original)
    line = format_checksum_line(checksum)
    if CHECKSUM_KEY not in meta:
        return f"{CHECKSUM_KEY} cannot be read; start the file with `---`, valid YAML such as `{line}`, and `---`"
    recorded = read_checksum(meta)
    if not recorded:
        return f"{CHECKSUM_KEY} is not a checksum; once this page agrees with {path}, write `{line}`"
    return "" if recorded == checksum else f"{path} has changed; update this page, then write `{line}`"
