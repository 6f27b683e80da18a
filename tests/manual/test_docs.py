"""The generated reference pages and the help match the code."""

import apiglot
from apiglot.config import parse_config

from tools.reference_pages import EXAMPLE_SETTINGS, render_pages


def test_the_reference_pages_are_current():
    for path, content in render_pages().items():
        assert path.read_text(encoding="utf-8") == content, "run `make docs`"


def test_the_example_settings_are_valid():
    assert parse_config(EXAMPLE_SETTINGS.read_text(encoding="utf-8")).title == "Lamp API"


def test_every_public_name_is_callable_and_documented():
    for name in apiglot.__all__:
        assert callable(getattr(apiglot, name)), name
        assert getattr(apiglot, name).__doc__, name
