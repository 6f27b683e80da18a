"""Put Apiglot's style sheets and font between the theme's and the project's, so that the project's win."""

import re
from collections.abc import Mapping, Sequence

from mkdocs.config.defaults import MkDocsConfig

from apiglot.fragments.tree import STYLES

SYSTEM_FONT = "assets/system-font.css"
_FRAME_STYLES = "assets/reference.css"
_THEME_FONT = "Roboto"


def add_style_sheets(extra_css: list[str]) -> None:
    """Insert the sheets that `extra_css` lacks, as early as possible. Those that it lists keep their order."""
    extra_css[:0] = [path for path in STYLES if path not in extra_css]
    if _FRAME_STYLES not in extra_css:
        # It overrides rules of the others.
        extra_css.insert(max(map(extra_css.index, STYLES)) + 1, _FRAME_STYLES)


def move_before_project_sheets(html: str, path: str, extra_css: Sequence[str]) -> str:
    """Return a page whose link to the sheet `path` directly follows Apiglot's sheets in `extra_css`.

    A sheet that only some pages need is linked by a template, and the theme has no block among those of `extra_css`.
    """
    built_in = [sheet for sheet in extra_css if sheet in (*STYLES, _FRAME_STYLES)]
    if not built_in or built_in[-1] == extra_css[-1]:
        return html
    last, moved = _find_link(html, built_in[-1]), _find_link(html, path)
    if not last or not moved or moved.start() < last.end():
        return html
    return html[: last.end()] + moved[0] + html[last.end() : moved.start()] + html[moved.end() :]


def _find_link(html: str, path: str) -> re.Match[str] | None:
    # `<link rel="stylesheet" href="../../assets/print.css">`
    return re.search(rf'<link rel="stylesheet" href="[./]*{re.escape(path)}">', html)


def keep_system_font(config: MkDocsConfig, written: Mapping[str, object]) -> None:
    """Override the theme's default text font, unless the project names a font or has turned the theme's off.

    Args:
        config: The validated settings, in which a default looks like a choice.
        written: The settings as the project wrote them.
    """
    font = config.theme.get("font")
    if font is False:
        return
    name = font.get("text") if isinstance(font, dict) else None
    written_theme = written.get("theme")
    is_written = isinstance(written_theme, dict) and "font" in written_theme
    is_default = not name or (name == _THEME_FONT and not is_written)
    if is_default:
        config.extra_css = [SYSTEM_FONT, *config.extra_css]
