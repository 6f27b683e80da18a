"""Reuse a locale from the published site when none of its inputs has changed.

The inputs are listed explicitly: settings, pages and their snippets, themes, UI catalogs, the Document's indexes and
the installed code. Hooks, other plugins and unknown Markdown extensions can read anything, so a site that has them is
always rebuilt.
"""

from __future__ import annotations

import os
import re
import shutil
import sys
from collections.abc import Iterator
from hashlib import blake2b
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.utils import get_build_date, markdown_extensions

from apiglot.bundled import PACKAGE_DIR, bundled_path
from apiglot.config import FILE_NAME, load_config
from apiglot.file_stamps import stamp_file, stamp_files
from apiglot.i18n.shared_catalogs import list_shared_files
from apiglot.site.coverage import find_template_folders, progress_path
from apiglot.site.records import BuiltLocale

_KNOWN_PLUGINS = frozenset({"apiglot", "material/search"})
_SELF_CONTAINED_EXTENSION = re.compile(
    r"abbr|admonition|attr_list|def_list|fenced_code|footnotes|md_in_html|nl2br|sane_lists|smarty|tables|toc"
    r"|pymdownx\.(?!b64)[\w.]+"
)
_SNIPPET = re.compile(rb"""8<-+[ \t]+["']([^"':\n\0]+)""")
_SNIPPET_BLOCK = re.compile(rb"8<-+\r?$", re.MULTILINE)
_SITEMAPS = frozenset({"sitemap.xml", "sitemap.xml.gz"})
"""Rewritten or removed once all locales are built."""


def fingerprint_settings(config: MkDocsConfig, indexes: bytes) -> str:
    """Return a digest of the inputs that are not project files, or "" if the build may depend on anything."""
    snippets = config.mdx_configs.get("pymdownx.snippets", {})
    if (
        config.hooks
        or not _KNOWN_PLUGINS.issuperset(config.plugins)
        or not all(_SELF_CONTAINED_EXTENSION.fullmatch(name) for name in config.markdown_extensions)
        or snippets.get("url_download")
    ):
        return ""
    settings = {name: value for name, value in config.items() if name not in {"plugins", "site_dir", "theme"}}
    theme = (config.theme.dirs, sorted(config.theme.static_templates), dict(config.theme))
    plugins = {name: dict(plugin.config) for name, plugin in config.plugins.items()}
    # The language switcher links only to pages that exist in the other locales.
    pages = sorted(map(str, Path(config.docs_dir).parent.rglob("*.md")))
    state = (sys.version, _installed_code(), get_build_date(), settings, theme, plugins, pages, _hash(indexes))
    return _hash(repr(state).encode())


def _installed_code() -> list[str]:
    """Identify installed packages by their versioned directory names, and Apiglot, which may be a checkout, by time."""
    packages = {path.name for folder in sys.path for path in Path(folder).glob("*.dist-info")}
    sources = set(map(str, stamp_files((PACKAGE_DIR,), (".py",)).items()))
    return sorted(packages | sources)


def fingerprint_inputs(project: Path, locale: str, config: MkDocsConfig) -> dict[str, str]:
    """Return the digest of each file that a build of the locale reads, or nothing if they cannot be listed."""
    pages = list(_walk(Path(config.docs_dir)))
    snippets = _find_snippets([path for path in pages if path.suffix in markdown_extensions], config)
    if snippets is None:
        return {}
    paths = [project / FILE_NAME, project / progress_path(locale), *pages, *snippets]
    # The coverage page is rendered during the build.
    paths += [path for folder in find_template_folders(project) for path in folder.rglob("*.md.j2")]
    for theme in filter(None, (config.theme.custom_dir, str(bundled_path("templates", "theme")))):
        paths += _walk(Path(theme))
    settings = load_config(project)
    paths += list_shared_files(project, settings.translations.shared)
    for locales in (project / settings.paths.locales, bundled_path("locales")):
        paths += (locales / locale / name for name in ("glossary.csv", "attribution.yaml", "LC_MESSAGES/ui.po"))
    return {str(path): _digest(path) for path in paths}


def _find_snippets(pages: list[Path], config: MkDocsConfig) -> set[Path] | None:
    """Return every path at which an included file is looked for, or None if a page uses the block notation."""
    options = config.mdx_configs.get("pymdownx.snippets", {})
    bases = options.get("base_path", Path(config.docs_dir).parent)
    bases = bases if isinstance(bases, list) else [bases]
    names: set[str] = set(options.get("auto_append", ()))
    found = {Path(base, name).absolute() for base in bases for name in ("", *names)}
    unread = [*pages, *found]
    while unread:
        content = _read(unread.pop()) or b""
        if _SNIPPET_BLOCK.search(content):
            return None
        new = {os.fsdecode(name).strip() for name in set(_SNIPPET.findall(content))} - names
        paths = [Path(base, name).absolute() for base in bases for name in new]
        names |= new
        found.update(paths)
        unread += paths
    return found


def was_modified(inputs: dict[str, str], since: float) -> bool:
    """Return whether an input was saved or deleted during a build, which may then have read either version."""
    stamps = (stamp_file(path) for path, digest in inputs.items() if digest)
    return any(stamp is None or stamp.modified_ns > since * 1e9 for stamp in stamps)


def fingerprint_outputs(folder: Path) -> dict[str, str]:
    """Return the digest of each file of a built locale, by its path relative to the folder."""
    paths = {path.relative_to(folder).as_posix(): path for path in folder.rglob("*") if not path.is_symlink()}
    return {name: _digest(path) for name, path in paths.items() if path.is_file() and name not in _SITEMAPS}


def reuse_previous_build(record: BuiltLocale, old_site: Path, new_site: Path) -> bool:
    """Put a locale's published files into the new site, unless one was changed or removed; return whether it did.

    Hard links are safe here: nothing writes into a published file, and the old site is about to be deleted.
    """
    if not record.files.items() <= fingerprint_outputs(old_site).items():
        return False
    for name in record.files:
        (new_site / name).parent.mkdir(parents=True, exist_ok=True)
        try:
            os.link(old_site / name, new_site / name)
        except OSError:
            shutil.copyfile(old_site / name, new_site / name)
    return True


def _walk(folder: Path) -> Iterator[Path]:
    """Yield the files below a folder, following symbolic links as MkDocs does."""
    return (Path(parent, name) for parent, _, names in os.walk(folder, followlinks=True) for name in names)


def _read(path: Path) -> bytes | None:
    try:
        return path.read_bytes() if path.is_file() else None
    except OSError:
        return None


def _digest(path: Path) -> str:
    content = _read(path)
    return "" if content is None else _hash(content)


def _hash(data: bytes) -> str:
    return blake2b(data, digest_size=16).hexdigest()
