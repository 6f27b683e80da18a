"""Find the translated files that a harvest names in a language's own folder, each with its original."""

import os
import posixpath
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from apiglot.config import ConfigFile
from apiglot.errors import ConfigError
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.harvest.guides.texts import SplitFile, TranslatedFile, split_texts
from apiglot.listing.files import Folder, is_page, split_page
from apiglot.listing.home_page import is_starter
from apiglot.listing.translated_pages import (
    CHECKSUM_KEY,
    compute_checksum,
    find_counterpart,
    read_checksum,
    read_front_matter,
    select_guides,
)
from apiglot.workspace.guides.files import GuideFiles, find_guide_files
from apiglot.workspace.original_history import find_originals
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import PARTIALS, is_partial


class OwnFiles(NamedTuple):
    """The pages at some paths of a language's folder."""

    translations: list[TranslatedFile]
    skipped: dict[str, str]
    """Why each other guide cannot be harvested, by its path in the project."""
    generated: int
    """The number of pages that Apiglot wrote."""


def find_own_files(project: ProjectState, locale: str, paths: Sequence[Path]) -> OwnFiles:
    """Return the pages at or below some paths, which must be in the folder of the locale.

    Raises:
        ConfigError: A path has no page, or the settings of MkDocs cannot be read.
    """
    config = project.config
    files = find_guide_files(project.root, config)
    source, own = files.open(config.source_locale), files.open(locale)
    given = _list_given_pages(project.root, files, locale, paths)
    written = [name for name in given if not (is_partial(name) or is_generated_page(own.read(name)))]

    after_deletion = Folder(frozenset(own.names).difference(written), own.read, own.settings)
    in_catalog = select_guides(config, files.list_borrowed(locale, after_deletion, source))
    originals, skipped = {}, {}
    for name in written:
        src_uri = find_counterpart(name, source)
        reason = _explain_unreadable(name, own, locale) or _explain_original(config, src_uri, source, in_catalog)
        if not reason and own.read(name) == source.read(src_uri):
            reason = "it is a copy of its original, or a link to it"
        if reason:
            skipped[files.locate(locale, name)] = reason
        else:
            originals[name] = src_uri
    return OwnFiles(_read_files(project, files, locale, originals), skipped, len(given) - len(written))


def find_name_in_folder(path: Path, folder: Path) -> str | None:
    """Return `guides` for `docs/uk/guides`, "." for the folder itself, and None for a path outside it."""
    # A page or a subfolder can be a symbolic link that leads out of the folder, and so can the way to the folder.
    for inner in (Path(os.path.normpath(path.absolute())), path.resolve()):
        for outer in (folder.absolute(), folder.resolve()):
            if inner.is_relative_to(outer):
                return inner.relative_to(outer).as_posix()
    return None


def _list_given_pages(root: Path, files: GuideFiles, locale: str, paths: Iterable[Path]) -> list[str]:
    home = files.get_folder(locale)
    folder = Path(os.path.normpath(root.resolve() / home))
    # In a host, the file `fees.uk.md` is the page `fees.md`.
    pages = {
        posixpath.relpath(files.locate(locale, uri), home): uri for uri in filter(is_page, files.open(locale).names)
    }
    given: set[str] = set()
    for path in paths:
        start = find_name_in_folder(path, folder)
        if start is None:
            raise ConfigError("is not one of the site's own pages; harvest it in another run", where=str(path))
        found = [src_uri for name, src_uri in pages.items() if start in {".", name} or name.startswith(f"{start}/")]
        if not found:
            raise ConfigError("has no Markdown page" if path.exists() else "does not exist", where=str(path))
        given.update(found)
    return sorted(given)


def _explain_unreadable(name: str, own: Folder, locale: str) -> str:
    """Return why a file is no published translation, or ""."""
    if name not in own.published:
        return "the site does not publish it"
    content = own.read(name)
    try:
        content.decode()
    except UnicodeDecodeError:
        return "it is not UTF-8; save it as that"
    return "it is still the starter page" if is_starter(name, content, locale) else ""


def _explain_original(config: ConfigFile, src_uri: str, source: Folder, in_catalog: set[str]) -> str:
    """Return why the catalog could not take the place of a file, or ""."""
    if not src_uri:
        return "the source language publishes no page with this path"
    if not select_guides(config, [src_uri]):
        return "`translations.pages` does not name it"
    if src_uri not in in_catalog:
        return "without the file, this language would not get the original; see `apiglot check`"
    is_placeholder = is_starter(src_uri, source.read(src_uri), config.source_locale)
    return "its original is still the starter page" if is_placeholder else ""


def _read_files(
    project: ProjectState, files: GuideFiles, locale: str, originals: dict[str, str]
) -> list[TranslatedFile]:
    """Split the files that are the keys of `originals`, and the revisions of the originals that they record."""
    config = project.config
    source, own = files.open(config.source_locale), files.open(locale)
    behind = {}
    for name, src_uri in originals.items():
        checksum = read_checksum(read_front_matter(own.read(name)))
        if checksum and checksum != compute_checksum(source.read(src_uri)):
            behind[name] = (project.root / files.locate(config.source_locale, src_uri), checksum)
    earlier = find_originals(behind.values())

    # A translation includes its language's partials, and so does the original once the language borrows it.
    own_partials = re.compile(rf"(8<.*[\"'/]){re.escape(locale)}(?=/{PARTIALS}/)".encode())
    translations = []
    for name, src_uri in originals.items():
        content = own_partials.sub(rb"\g<1>" + config.source_locale.encode(), own.read(name))
        today = _split(src_uri, source.read(src_uri))
        recorded = None
        if name in behind:
            if behind[name] in earlier:
                recorded = _split(src_uri, earlier[behind[name]])
        elif read_checksum(read_front_matter(content)):
            recorded = today
        file = TranslatedFile(
            path=files.locate(locale, name),
            original_path=files.locate(config.source_locale, src_uri),
            translation=_split(src_uri, content),
            today=today,
            recorded=recorded,
            is_behind=name in behind,
        )
        translations.append(file)
    return translations


def _split(src_uri: str, content: bytes) -> SplitFile:
    markdown, meta = split_page(content)
    meta.pop(CHECKSUM_KEY, None)
    return split_texts(src_uri, content, markdown, meta)
