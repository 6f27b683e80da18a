"""A page says what a reader must supply to its commands. tests/browser/test_rest_needs.py covers the choices."""

import pytest

from tests.rest.downloads import create_project, translate
from tests.rest.pages import OK, describe_api, render, text_of
from tests.rest.shed import ENCODE, PREFIX, describe_shed


def test_each_operation_names_its_variables_and_a_page_describes_each_scheme_once():
    page = render(describe_shed(), "operations/shed")

    assert list(map(text_of, page.find_class("needed"))) == [
        "Environment variables to set: APISERVER, AUTHORIZATION",
        "Environment variables to set: APISERVER, ID, AUTHORIZATION, PHOTO",
    ]
    assert list(map(text_of, page.find_class("scheme-note"))) == [f"Key {PREFIX}", "Login Use your member number."]


def test_a_command_without_variables_has_no_such_line():
    document = describe_shed() | {"servers": [{"url": "https://shed.example"}], "security": []}
    assert len(render(document, "operations/shed").find_class("needed")) == 1


def test_only_a_path_with_a_variable_has_the_reminder_to_encode():
    page = render(describe_shed(), "operations/shed")

    (reminder,) = page.find_class("url-encoding")
    assert text_of(reminder) == ENCODE
    assert "ID" in text_of(reminder.getprevious())


@pytest.mark.parametrize(
    ("name", "variable"),
    [
        ("username", "PATH_USERNAME"),
        ("user", "PATH_USER"),
        ("userName", "PATH_USER_NAME"),
        ("api-user", "PATH_API_USER"),
        ("login", "PATH_LOGIN"),
        ("userId", "USER_ID"),
        ("host", "API_HOST"),
    ],
)
def test_a_path_variable_does_not_look_like_the_login(name, variable):
    paths = {f"/keepers/{{{name}}}": {"delete": {"tags": ["Shed"], "responses": OK}}}
    page = render(describe_api(paths, servers=[{"url": "https://shed.example"}]), "operations/shed")

    assert f"/keepers/${{{variable}:?}}" in page.text_content()


@pytest.mark.slow
def test_the_line_and_the_description_are_translated(tmp_path):
    create_project(tmp_path, describe_shed())

    translate(tmp_path, {PREFIX: "Додайте «token» і пробіл перед ключем."}).generate()

    page = (tmp_path / "docs/uk/reference/operations/shed.md").read_text(encoding="utf-8")
    assert "Задайте змінні середовища: `APISERVER`, `AUTHORIZATION`" in page
    assert "Додайте «token» і пробіл перед ключем." in page
