"""The script that isolates values in the right-to-left text that other scripts add to a page."""

import json
import re

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

from apiglot.bundled import bundled_path
from apiglot.text.translated import direction

DIRECTION_SCRIPT = "assets/direction.js"
_EXPRESSION = re.compile(r'(?<=new RegExp\()"([A-Z_]+)"')
"""A placeholder in the script, `new RegExp("NAME"`, which names a pattern of the Python module."""


def read_direction_script() -> str:
    """Return the script with the expressions of text/translated/direction.py, so that build and browser agree."""
    script = bundled_path("templates", "theme", DIRECTION_SCRIPT).read_text(encoding="utf-8")
    return _EXPRESSION.sub(lambda name: json.dumps(getattr(direction, name[1]).pattern), script)


def install_direction_script(files: Files, config: MkDocsConfig, locale: str) -> None:
    """Add the script to the pages of a right-to-left locale, and remove it from any other locale."""
    if unfilled := files.get_file_from_path(DIRECTION_SCRIPT):
        files.remove(unfilled)
    if direction.is_right_to_left(locale):
        files.append(File.generated(config, DIRECTION_SCRIPT, content=read_direction_script()))
        if DIRECTION_SCRIPT not in config.extra_javascript:
            config.extra_javascript.append(DIRECTION_SCRIPT)
