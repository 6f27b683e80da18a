"""Find compressed copies, such as `index.html.gz`, that a build makes outdated.

They are the user's files, so they stay. A server that prefers them would go on showing the old pages.
"""

import gzip
import zlib
from collections.abc import Iterator
from pathlib import Path

from apiglot.cache import read_file
from apiglot.output import format_count, format_list
from apiglot.site.assembly.site_files import SiteFiles

_SUFFIXES = ("gz", "br", "zst")
_NAMED = 3


def report_outdated_copies(staged: Path, site_dir: Path, old: SiteFiles) -> tuple[str, ...]:
    """Return a notice if the site's folder has compressed copies that differ from the staged site."""
    outdated = sorted(_find_outdated_copies(staged, site_dir, old))
    if not outdated:
        return ()
    count = format_count(len(outdated), "outdated compressed file")
    return (f"the site has {count} ({format_list(outdated, _NAMED)}); compress the site again, or delete them",)


def _find_outdated_copies(staged: Path, site_dir: Path, old: SiteFiles) -> Iterator[str]:
    for path in old.present - old.own:
        original, _, suffix = path.rpartition(".")
        if suffix not in _SUFFIXES or (staged / path).exists():
            continue
        content = read_file(staged / original)
        if content is None:
            is_outdated = original in old.own or _is_removed_page(original, staged, old)
        elif suffix == "gz":
            is_outdated = not _unpacks_to(site_dir / path, content)
        else:
            # Python cannot unpack these formats, so only a change in this build is noticed.
            is_outdated = content != read_file(site_dir / original)
        if is_outdated:
            yield path


def _is_removed_page(path: str, staged: Path, old: SiteFiles) -> bool:
    """Return whether a path is that of a page which an earlier build removed from a locale."""
    locale = path.partition("/")[0]
    return path.endswith(".html") and path not in old.present and (staged / locale).is_dir()


def _unpacks_to(archive: Path, content: bytes) -> bool:
    try:
        with gzip.open(archive) as file:
            return file.read(len(content) + 1) == content
    except OSError, EOFError, zlib.error:
        return False
