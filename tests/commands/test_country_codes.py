"""Whoever adds a language whose code is better known as that of a country is asked once, and nothing fails."""

import pytest
from apiglot.config import question_locale

from tests.i18n.projects import configure, invoke, run
from tests.support.installed_commands import LANTERNS

WARNING = "warning: the language code 'kr' is Kanuri; did you mean ko, which is Korean?\n"


@pytest.mark.parametrize(("code", "meant"), [("kr", "ko"), ("kr-KR", "ko"), ("se", "sv"), ("br", "pt-BR")])
def test_the_code_of_a_country_suggests_its_language(code, meant):
    assert f"did you mean {meant}," in question_locale(code)


@pytest.mark.parametrize("code", ["ko", "uk", "pt-BR", "se-NO", "kr-Latn"])
def test_other_codes_are_not_questioned(code):
    assert "" == question_locale(code)


def test_init_asks(tmp_path):
    assert 1 == invoke("init", tmp_path, "--locales", "en,kr").count(WARNING)
    assert WARNING not in run(tmp_path, "sync")


def test_the_first_sync_with_the_language_asks(tmp_path):
    invoke("init", tmp_path, "--locales", "en,uk")
    configure(tmp_path, locales=["en", "uk", "kr"], strict=True)

    assert [1, 0] == [run(tmp_path, "sync").count(WARNING) for _ in range(2)]


@pytest.mark.parametrize(("code", "count"), [("kr", 1), ("br", 0), ("se", 0)])
def test_a_command_without_a_project_asks_only_about_kr(tmp_path, code, count):
    output = invoke("generate", LANTERNS, "--locale", code, "--format", "markdown", "--output", tmp_path)

    assert count == output.count("warning: the language code")
