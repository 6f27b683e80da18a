"""Editors render CommonMark, which has no attribute lists."""

import json

import pytest

from tests.rest.downloads import translate
from tests.support.command_line import run_apiglot
from tests.support.small_sources import LAMP, write

URL = "https://kubernetes.io/docs/concepts/colors/warm-and-cold-light/#warm-light"


@pytest.mark.slow
def test_a_link_with_an_untranslated_title_has_no_language_mark(tmp_path):
    english = f"The color. More info: {URL}"
    write(tmp_path, {"lamp.yaml": LAMP.replace("The color of the light.", json.dumps(english))})
    run_apiglot("init", tmp_path, tmp_path / "lamp.yaml", "--locales", "en,uk")
    translate(tmp_path, {english: f"Колір. Докладніше: {URL}"})

    run_apiglot("schemas", tmp_path / "out", "--project", tmp_path)
    explained = run_apiglot(
        "explain", "Lamp.spec", "--locale", "uk", "--format", "markdown", "--project", tmp_path
    ).stdout

    schema = (tmp_path / "out/uk/light.example.com/lamp_v1.json").read_text(encoding="utf-8")
    assert f"]({URL})" in schema
    assert "lang=" not in schema + explained
