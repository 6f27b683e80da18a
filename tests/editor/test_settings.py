"""apiglot.yml in an editor."""

import pytest
from apiglot.diagnostics.registry import IDS_BY_NAME
from apiglot.workspace.model_writing import read_editor_schemas

from tests.editor.language_server import LanguageServer, program

pytestmark = pytest.mark.editor


def test_the_checks_under_levels_are_completed_and_validated(tmp_path):
    schema = tmp_path / "apiglot.json"
    schema.write_text(read_editor_schemas(has_operation_sets=False)[".schema/apiglot.json"], encoding="utf-8")

    with LanguageServer(program(), schemas={schema.as_uri(): "*.yml"}) as editor:
        editor.problems("empty.yml", "checks:\n  levels:\n    ")

        assert IDS_BY_NAME.keys() <= set(editor.completions("empty.yml", 2, 4))
        assert not editor.problems("right.yml", "checks: {levels: {type-undefined: error}}")
        assert editor.problems("check.yml", "checks: {levels: {type-undefind: error}}")
        assert editor.problems("level.yml", "checks: {levels: {type-undefined: fatal}}")
