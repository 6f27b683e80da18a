"""Apiglot's Ukrainian and Korean strings replace the theme's, so a missing one would appear in English."""

import re
from importlib.resources import files
from pathlib import Path

import jinja2
import pytest

LANGUAGES = Path(__file__).parents[2] / "templates/theme/partials/languages"


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_every_label_of_the_theme_is_translated(locale):
    english = (files("material") / "templates/partials/languages/en.html").read_text(encoding="utf-8")
    keys = re.findall(r'^ +"([\w.]+)":', english, re.MULTILINE)
    labels = [key for key in keys if not key.startswith(("direction", "search.config."))]
    translate = vars(jinja2.Template((LANGUAGES / f"{locale}.html").read_text(encoding="utf-8")).module)["t"]

    assert "blog.archive" in labels
    assert [] == [label for label in labels if not translate(label)]
