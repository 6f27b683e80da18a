"""One style sheet and one script for host sites, assembled from the theme's own files."""

import re

from apiglot.bundled import bundled_path
from apiglot.files.ownership.signatures import ASSET_HEADER
from apiglot.fragments import tree
from apiglot.fragments.direction import read_direction_script
from apiglot.fragments.originals import ORIGINALS_SCRIPT, ORIGINALS_STYLES

ASSETS = "assets/apiglot"
STYLES = f"{ASSETS}/apiglot.css"
SCRIPT = f"{ASSETS}/apiglot.js"
_REM = re.compile(r"(?<![\w.-])(-?\d*\.?\d+)rem\b(?=[^{};]*[;}])")
"""The length in `margin: .5rem;`, but not one in the condition of a media query, which allows no variables."""


def read_assets() -> dict[str, str]:
    """Return the assets by their path in `docs_dir`."""
    theme_styles = [f"theme/{name}" for name in (*tree.STYLES, ORIGINALS_STYLES)]
    theme_scripts = [f"theme/{name}" for name in (*tree.SCRIPTS, ORIGINALS_SCRIPT)]
    styles = _concatenate("guest.css", *theme_styles, "guest-colors.css")
    scripts = _concatenate(*theme_scripts)
    return {
        # The styles assume Material's root font size of 20px, which a guest must not impose on other themes.
        STYLES: _REM.sub(r"calc(\1 * var(--apiglot-rem, 1rem))", styles),
        SCRIPT: f"{scripts}\n{read_direction_script()}",
    }


def _concatenate(*names: str) -> str:
    return ASSET_HEADER + "\n".join(bundled_path("templates", name).read_text(encoding="utf-8") for name in names)
