"""Copy the host's files, such as `docs/_redirects`, to the root of the site. listing/host_files.py names them."""

import filecmp
import os
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path, PurePosixPath

from mkdocs.config.defaults import MkDocsConfig

from apiglot.files.writing import remove_empty_folders
from apiglot.listing.host_files import ALWAYS_COPIED, is_host_file, leaves_project, list_host_files
from apiglot.listing.settings import SiteSettings
from apiglot.site.assembly.site_files import SiteFiles
from apiglot.site.files import write_file
from apiglot.site.locale.config import read_locale_settings, read_settings
from apiglot.site.records import Site


def copy_host_files(staged: Path, site: Site) -> tuple[str, ...]:
    """Copy the files into the staged site, and return a notice for each link that was not followed."""
    docs = site.project / site.docs
    for name in ALWAYS_COPIED:
        if (docs / name).is_file():
            write_file(staged / name, (docs / name).read_bytes())
    names = [name for name in list_host_files(docs, site.project) if name not in ALWAYS_COPIED]
    if not names:
        return ()
    for settings in _iter_settings(site):
        names = [name for name in names if not settings.is_withheld(name)]
    notices = []
    for name in names:
        if leaves_project(docs, name, site.project):
            notices.append(f"{site.docs}/{name} links out of the project, so it is not published; copy it there")
        else:
            write_file(staged / name, (docs / name).read_bytes())
    return tuple(notices)


def _iter_settings(site: Site) -> Iterator[SiteSettings]:
    """Yield the shared settings and those of the source language, whose `exclude_docs` can replace the shared one."""
    shared = site.project / site.options.config_file
    if shared.is_file():
        yield SiteSettings(read_settings(shared, MkDocsConfig()))
    yield SiteSettings(read_locale_settings(site.project, site.locales[0], site.options, MkDocsConfig()))


def remove_previous_copies(site_dir: Path) -> None:
    """Remove the host files that an earlier build is known to have written. The user's own files stay."""
    copies = list(filter(is_host_file, SiteFiles(site_dir, ()).own))
    for path in copies:
        (site_dir / path).unlink()
    remove_empty_folders(site_dir, copies)


def find_displaced_copies(site_dir: Path, new: Iterable[str], own: Collection[str]) -> set[str]:
    """Return the host files among the `new` paths that yield to the user's. A previous build wrote the `own` ones."""
    copies = (path for path in new if is_host_file(path) and path not in ALWAYS_COPIED)
    return {path for path in copies if path not in own and _is_taken(site_dir, path)}


def _is_taken(site_dir: Path, path: str) -> bool:
    # On a server, `.well-known` is often a link or a folder that belongs to the client that renews certificates.
    for parent in PurePosixPath(path).parents[:-1]:
        folder = site_dir / parent
        is_usable = os.access(folder, os.W_OK) and folder.is_dir() and not folder.is_symlink()
        if os.path.lexists(folder) and not is_usable:
            return True
    return os.path.lexists(site_dir / path)


def report_displaced_copies(staged: Path, site_dir: Path, paths: Iterable[str]) -> Iterator[str]:
    """Yield a notice for each of those files, unless the user's has the same content."""
    _, different, unreadable = filecmp.cmpfiles(staged, site_dir, paths, shallow=False)
    for path in sorted(different + unreadable):
        yield (
            f"{path} was not copied from the docs folder, because your own file or folder in {site_dir.name}/ "
            "is in its place; remove that to get the copy"
        )
