"""List the inputs of a locale's MkDocs build.

They are listed explicitly: settings, pages and their snippets, themes, UI catalogs and statistics. Hooks, other plugins
and unknown Markdown extensions can read anything, so a site that has them is always built in full.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.utils import get_build_date, markdown_extensions

from apiglot.bundled import bundled_path
from apiglot.config import FILE_NAME, load_config
from apiglot.i18n.shared_catalogs import list_shared_files
from apiglot.site.cache import InputFiles, digest_values, read_file, walk
from apiglot.site.coverage import find_hidden_locales, find_template_folders, progress_path

_KNOWN_PLUGINS = frozenset({"apiglot", "apiglot.observer", "search", "material/search"})
_SELF_CONTAINED_EXTENSION = re.compile(
    r"abbr|admonition|attr_list|def_list|fenced_code|footnotes|md_in_html|nl2br|sane_lists|smarty|tables|toc"
    r"|pymdownx\.(?!b64)[\w.]+"
)
_SNIPPET = re.compile(rb"""8<-+[ \t]+["']([^"':\n\0]+)""")
_SNIPPET_BLOCK = re.compile(rb"8<-+\r?$", re.MULTILINE)


@dataclass(frozen=True)
class LocaleInputs:
    """Everything that a build of one locale reads, apart from its indexes."""

    common: str
    """A digest of the inputs that any page may depend on."""
    texts: dict[str, str]
    """The digests of the others, by path: pages, snippets and the statistics of the coverage page."""
    files: InputFiles
    has_standard_theme: bool
    """Whether all HTML templates are Material's or Apiglot's. Others may print anything about any page."""


def list_inputs(project: Path, locale: str, config: MkDocsConfig) -> LocaleInputs | None:
    """Return the inputs of a build that has not started yet, or None if they cannot be listed."""
    if has_unknown_inputs(config):
        return None
    docs = sorted(walk(config.docs_dir))
    pages = [Path(path) for path in docs if path.endswith(markdown_extensions)]
    snippets = _find_snippets(pages, config)
    if snippets is None:
        return None
    theme_files = list(walk(config.theme.custom_dir)) if config.theme.custom_dir else []
    common = {path for path in docs if not path.endswith(markdown_extensions)}
    common.update(theme_files, map(str, _list_project_files(project, locale)))
    files = InputFiles((*common, *pages, *snippets, project / progress_path(locale)))
    is_standard = _has_standard_theme(config, theme_files)
    return LocaleInputs(
        common=digest_values(
            _describe_settings(config),
            [(path, files.digests[path]) for path in sorted(common)],
            # Links depend on the pages that exist, and the language switcher also on those of the other locales.
            _list_all_pages(config),
            sorted(find_hidden_locales(project)),
            "" if is_standard else get_build_date(),
        ),
        texts={path: digest for path, digest in files.digests.items() if path not in common},
        files=files,
        has_standard_theme=is_standard,
    )


def loads_other_code(settings: Mapping[str, object]) -> bool:
    """Return whether MkDocs settings, validated or not, name a hook, or a plugin or extension that we do not know."""
    return bool(
        settings.get("hooks")
        or not _KNOWN_PLUGINS.issuperset(_iter_names(settings.get("plugins")))
        or not all(map(_SELF_CONTAINED_EXTENSION.fullmatch, _iter_names(settings.get("markdown_extensions"))))
    )


def _iter_names(setting: object) -> Iterator[str]:
    """Yield the names in a mapping, or in a list of names and mappings."""
    if isinstance(setting, list):
        for item in setting:
            yield from _iter_names(item)
    elif isinstance(setting, Mapping):
        yield from map(str, setting)
    elif setting:
        yield str(setting)


def has_unknown_inputs(config: MkDocsConfig) -> bool:
    """Return whether a build may depend on anything, including the working directory."""
    return bool(
        loads_other_code(config)
        or config.mdx_configs.get("pymdownx.snippets", {}).get("url_download")
        # An object that shows only its address, such as a function from `!!python/name`, cannot be compared.
        or " at 0x" in repr(_describe_settings(config))
    )


def _describe_settings(config: MkDocsConfig) -> object:
    settings = {name: value for name, value in config.items() if name not in {"plugins", "site_dir", "theme"}}
    theme = (config.theme.dirs, sorted(config.theme.static_templates), dict(config.theme))
    return settings, theme, {name: dict(plugin.config) for name, plugin in config.plugins.items()}


def _list_project_files(project: Path, locale: str) -> list[str | Path]:
    """Return the files that the plugin reads. The built-in ones are part of the installation."""
    settings = load_config(project)
    catalogs = project / settings.paths.locales / locale
    # The coverage page is rendered during the build.
    templates = (path for folder in find_template_folders(project) for path in walk(folder))
    return [
        project / FILE_NAME,
        *templates,
        *(catalogs / name for name in ("glossary.csv", "attribution.yaml", "LC_MESSAGES/ui.po")),
        *(
            path
            for path in list_shared_files(project, settings.translations.shared)
            if path.name in {"ui.po", "attribution.yaml"}
        ),
    ]


def _list_all_pages(config: MkDocsConfig) -> list[str]:
    return sorted(path for path in walk(Path(config.docs_dir).parent) if path.endswith(markdown_extensions))


def _has_standard_theme(config: MkDocsConfig, theme_files: list[str]) -> bool:
    if config.theme.name != "material" or config.extra_templates:
        return False
    if Path(config.theme.custom_dir or "").resolve() == bundled_path("templates", "theme").resolve():
        return True
    return not any(path.endswith((".html", ".xml")) for path in theme_files)


def _find_snippets(pages: list[Path], config: MkDocsConfig) -> set[Path] | None:
    """Return every path at which an included file is looked for, or None if a page uses the block notation."""
    options = config.mdx_configs.get("pymdownx.snippets", {})
    bases = options.get("base_path", Path(config.docs_dir).parent)
    bases = bases if isinstance(bases, list) else [bases]
    names: set[str] = set(options.get("auto_append", ()))
    found = {Path(base, name).absolute() for base in bases for name in ("", *names)}
    unread = [*pages, *found]
    while unread:
        content = read_file(unread.pop()) or b""
        if _SNIPPET_BLOCK.search(content):
            return None
        new = {os.fsdecode(name).strip() for name in set(_SNIPPET.findall(content))} - names
        paths = [Path(base, name).absolute() for base in bases for name in new]
        names |= new
        found.update(paths)
        unread += paths
    return found
