"""The first draft of a hand-written REST API: its mistakes, its editor schemas, and its overview."""

import pytest

DISCOVERY = """\
title: Shop
version: '2.1'
license: [MIT]
contact: {name: Support, email: help@shop.example}
terms_of_service: https://shop.example/terms
tags:
- Staff
- {name: Boxes, title: Cartons, description: A box is flat.}
operations:
- {tag: Boxes, method: POST, path: /boxes, body: {type: Box}, consumes: [application/json]}
- {tag: Staff, method: GET, path: /staff}
"""
BOX = "definitions:\n- name: Box\n  fields:\n  - {name: pin, type: string, write_only: true}\n"

pytestmark = pytest.mark.slow


@pytest.fixture
def model(tmp_path, monkeypatch, apiglot):
    monkeypatch.chdir(tmp_path)
    apiglot("init", ".", "--locales", "en,uk")
    (tmp_path / "model/definitions").mkdir()
    (tmp_path / "model/definitions/box.yaml").write_text(BOX)
    (tmp_path / "model/discovery.yaml").write_text(DISCOVERY)
    return tmp_path / "model"


def test_the_editor_schema_of_an_earlier_release_is_only_a_warning(model, apiglot):
    apiglot("sync")
    schema = model / ".schema/apiglot.json"
    schema.write_text(schema.read_text("utf-8").replace('"markup-added",', ""), "utf-8")

    assert "model-stale" in apiglot("check", exit_code=0).output


def test_the_pages_show_what_the_api_states(model, apiglot):
    schemas = {path: path.read_bytes() for path in (model / ".schema").iterdir()}
    assert model / ".schema/discovery.json" in schemas

    assert "warning" not in apiglot("sync").stderr

    assert schemas == {path: path.read_bytes() for path in (model / ".schema").iterdir()}
    assert (DISCOVERY, BOX) == ((model / "discovery.yaml").read_text(), (model / "definitions/box.yaml").read_text())
    pages = model.parent / "docs/en/reference"
    overview = (pages / "operations/about-shop.md").read_text()
    for shown in ("`2.1`", "MIT", "mailto:help@shop.example", "https://shop.example/terms"):
        assert shown in overview
    assert "A box is flat." in (pages / "operations/boxes.md").read_text()
    assert "write-only" in (pages / "definitions/box.md").read_text().lower()
    index = (pages / "index.md").read_text()
    assert index.index("Staff") < index.index("Cartons")
    assert 'msgid "A box is flat."' in (model.parent / "locales/uk/LC_MESSAGES/common.po").read_text()


def test_one_run_prints_each_unknown_key(model, apiglot):
    (model / "discovery.yaml").write_text(DISCOVERY.replace("{type: Box}", "{type: Box, example: {}}"))
    (model / "definitions/box.yaml").write_text(BOX + "  - {name: size, type: object, fields: []}\n")

    result = apiglot("sync")

    first, second = result.stderr.splitlines()
    assert result.exit_code == 3
    assert first.startswith("apiglot: model/definitions/box.yaml:5#/definitions/0/fields/1/fields: unknown key")
    assert second.endswith("unknown key 'example'; write `examples: [{value: ...}]`")


def test_a_name_that_matches_no_operation_gets_a_warning(model, apiglot):
    text = DISCOVERY.replace("- Staff", "- Staf").replace("title: Cartons", "operations: [PUT /boxes]")
    (model / "discovery.yaml").write_text(text + "tag_groups:\n- {name: All, tags: [Boxes, Crates]}\n")
    apiglot("sync")

    result = apiglot("check")

    warnings = [line for line in (result.stdout + result.stderr).splitlines() if "discovery.yaml:" in line]
    assert result.exit_code == 0
    assert ["7", "8", "13", "11"] == [line.split(":")[1] for line in warnings]
    assert "no operation has the tag 'Staf'; did you mean Staff?" in warnings[0]
    assert "did you mean Staf?" in warnings[3]  # Either spelling can be the mistake.
