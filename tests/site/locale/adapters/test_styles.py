"""The order of Apiglot's style sheets and the project's."""

from pathlib import PurePath

import pytest
from apiglot.site.locale.adapters.styles import (
    SYSTEM_FONT,
    add_style_sheets,
    keep_system_font,
    move_before_project_sheets,
)
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.theme import Theme


@pytest.mark.parametrize(
    ("listed", "loaded"),
    [
        ("own", "content fields operations reference own"),
        ("reference own", "content fields operations reference own"),
        ("own reference", "content fields operations own reference"),
        ("early content late", "fields operations early content reference late"),
    ],
)
def test_the_projects_sheets_come_last_unless_it_orders_them(listed, loaded):
    sheets = [f"assets/{name}.css" for name in listed.split()]

    add_style_sheets(sheets)

    assert loaded.split() == [PurePath(sheet).stem for sheet in sheets]


@pytest.mark.parametrize(
    ("written", "is_added"),
    [
        ({}, True),
        ({"font": {"code": "Courier"}}, True),
        ({"font": True}, True),
        ({"font": False}, False),
        ({"font": {"text": "Inter"}}, False),
        ({"font": {"text": "Roboto", "code": "Roboto Mono"}}, False),
    ],
)
def test_the_themes_font_applies_only_if_the_project_names_it(written, is_added):
    config = MkDocsConfig()
    config.load_dict({"theme": Theme("material", **written), "extra_css": []})

    keep_system_font(config, {"theme": written})

    assert is_added == (SYSTEM_FONT in config.extra_css)


@pytest.mark.parametrize(
    ("listed", "loaded"),
    [
        ("reference own", "reference print own"),
        ("own reference", "own reference print"),
        ("reference early content late", "reference early content print late"),
    ],
)
def test_the_sheet_of_a_single_page_follows_the_built_in_ones(listed, loaded):
    def link(names):
        return "".join(f'<link rel="stylesheet" href="../assets/{name}.css">' for name in names.split())

    sheets = [f"assets/{name}.css" for name in listed.split()]

    assert link(loaded) == move_before_project_sheets(link(f"{listed} print"), "assets/print.css", sheets)
