"""What `checks.levels` changes in a project, and what it leaves alone."""

import json

import pytest
from apiglot import Project

from tests.commands.checking.harbour import MODEL, create_harbour
from tests.commands.comparing.pages.lamps import configure, run, substitute, translate

pytestmark = pytest.mark.slow

KOREAN = "크레인의 팔이 닿을 수 있는 거리이다."


def test_a_raised_check_fails_in_every_format_unless_it_is_ignored(tmp_path):
    project = create_harbour(tmp_path)
    substitute(project, MODEL, "type: string", "type: io.k8s.api.core.v1.Tolerattion")
    run(project, "sync")
    assert 0 == run(project, "check").exit_code

    configure(project, "checks:\n  levels: {type-undefined: error}")
    text, github, report = (run(project, "check", "--format", form) for form in ("text", "github", "json"))

    assert 1 == text.exit_code == github.exit_code == report.exit_code
    assert "error type-undefined (1)" in text.stdout
    assert f"::error title=type-undefined,file={MODEL}" in github.stdout
    assert 1 == json.loads(report.stdout)["summary"][""]["error"]
    assert ["error"] == [finding.severity for finding in Project.load(project).check(only=["model"])]

    configure(project, "  ignore: [{id: type-undefined, reason: It is new.}]")
    assert 0 == run(project, "check").exit_code


def test_a_level_does_not_withhold_a_translation_or_undo_its_dismissal(tmp_path):
    project = create_harbour(tmp_path, "checks: {levels: {language-wrong: error}}")
    translate(project, "uk", "The distance", KOREAN)

    assert 0 == run(project, "sync").exit_code
    assert KOREAN in (project / "docs/uk/reference/harbour/crane-v1.md").read_text(encoding="utf-8")
    assert 1 == run(project, "check").exit_code

    entry = 'msgid "The distance'
    substitute(project, "locales/uk/LC_MESSAGES/harbour.po", entry, f"#, ignore-language-wrong\n{entry}")
    assert "language-wrong" not in run(project, "check").stdout
