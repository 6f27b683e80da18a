"""Complete a site's MkDocs configuration with what the reference needs."""

from html import escape, unescape
from pathlib import Path
from typing import Any

from markupsafe import Markup
from mkdocs.config.defaults import MkDocsConfig

from apiglot.bundled import bundled_path
from apiglot.config import FILE_NAME, load_config
from apiglot.fragments.theme_strings import Translator, language_name
from apiglot.fragments.tree import PLACE_SCRIPT
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.site.coverage import find_hidden_locales
from apiglot.site.languages import DEFAULT_TITLE
from apiglot.site.locale.adapters.styles import add_style_sheets
from apiglot.site.old_packages import require_safe_theme
from apiglot.site.themes import require_supported_theme
from apiglot.text.translated.direction import is_right_to_left

_EXTENSIONS: dict[str, dict[str, Any]] = {
    "admonition": {},
    "attr_list": {},
    "def_list": {},
    "tables": {},
    "toc": {"permalink": True, "toc_depth": 3},
    "pymdownx.details": {},
    "pymdownx.highlight": {"anchor_linenums": False},
    "pymdownx.snippets": {"check_paths": True, "restrict_base_path": True},
    "pymdownx.superfences": {},
}
_SCRIPTS = ("assets/content.js", "assets/reference.js")


def add_page_requirements(config: MkDocsConfig) -> None:
    """Add the Markdown extensions, styles and script of generated pages, where the configuration lacks them."""
    for name, options in _EXTENSIONS.items():
        if name not in config.markdown_extensions:
            config.markdown_extensions.append(name)
        config.mdx_configs.setdefault(name, {**options})
    config.mdx_configs["pymdownx.snippets"]["base_path"] = list_snippet_folders(config)
    add_style_sheets(config.extra_css)
    # It precedes the scripts that mkdocs.yml lists, because reference.js is usually among them.
    if PLACE_SCRIPT not in map(str, config.extra_javascript):
        config.extra_javascript.insert(0, PLACE_SCRIPT)
    config.extra_javascript += [path for path in _SCRIPTS if path not in map(str, config.extra_javascript)]


def list_snippet_folders(config: MkDocsConfig) -> list[Any]:
    """Return where snippets are looked for: beside the locales, where the partials are, and then as configured."""
    bases = config.mdx_configs.get("pymdownx.snippets", {}).get("base_path", [])
    return [str(Path(config.docs_dir).parent), *(bases if isinstance(bases, list) else [bases])]


def configure_theme(config: MkDocsConfig, project: Path, locale: str, translate: Translator) -> None:
    """Add the built-in theme below the project's own, fill the language switcher, and translate the theme's labels."""
    require_supported_theme(config)
    require_safe_theme()
    if config.site_name == DEFAULT_TITLE:
        config.site_name = translate(DEFAULT_TITLE)
    # The theme prints the name without escaping it.
    config.site_name = Markup(escape(unescape(config.site_name)))  # noqa: S704 - escaped on this line
    built_in = bundled_path("templates", "theme").resolve()
    if built_in not in (Path(path).resolve() for path in config.theme.dirs):
        after_custom_dir = 1 if config.theme.custom_dir else 0
        config.theme.dirs.insert(after_custom_dir, str(built_in))
    hidden = {f"/{code}/" for code in find_hidden_locales(project) - {locale}}
    languages = list_languages(project, config.extra.get("alternate"))
    config.extra["alternate"] = [entry for entry in languages if entry.get("link") not in hidden]
    if is_right_to_left(locale) and not config.theme.get("direction"):
        config.theme["direction"] = "rtl"
    _translate_labels(config, translate)


def _translate_labels(config: MkDocsConfig, translate: Translator) -> None:
    """Translate the labels that are set in mkdocs.yml: those of the colour switch and of permalinks."""
    palettes = config.theme.get("palette")
    if isinstance(palettes, list):
        for palette in palettes:
            toggle = palette.get("toggle")
            if toggle and "name" in toggle:
                toggle["name"] = translate(toggle["name"])
    toc = config.mdx_configs["toc"]
    toc["permalink_title"] = translate(toc.get("permalink_title", "Link to this section"))


def list_languages(project: Path, configured: list[dict[str, str]] | None) -> list[dict[str, str]]:
    """Return the entries of the language switcher: those in mkdocs.yml, or else all locales of the project.

    A name in apiglot.yml overrides the one in mkdocs.yml.
    """
    languages = load_config(project).languages if (project / FILE_NAME).is_file() else ()
    if configured is None:
        configured = [
            {"name": language_name(locale.code), "link": f"/{locale.code}/", "lang": language_tag(locale.code)}
            for locale in languages
        ]
    names_by_link = {f"/{locale.code}/": locale.name for locale in languages}
    entries = [dict(entry) for entry in configured]
    for entry in entries:
        if name := names_by_link.get(entry.get("link", "")):
            entry["name"] = name
    return entries
