"""The page diff reports what the pages have: each field's own translation, and no words that neither side has."""

import json
import pickle
from pathlib import Path

import pytest
from apiglot.text.commonmark import CommonMark
from apiglot.text.contexts import add_contexts, read_contexts

from tests.commands.comparing.pages.lamps import (
    commit,
    configure,
    git,
    list_catalogs,
    list_pages,
    list_words,
    regenerate,
    run,
    substitute,
    write,
)
from tests.support.programs import run_program

pytestmark = pytest.mark.slow

KIND = """\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Namespaced
operations: standard
definitions:
- name: Lamp
  description: A lamp lights a room.
  fields:
  - {{name: watts, type: integer, description: {power}}}
  - {{name: {field}, type: integer, description: {power}}}
"""
PAGE = "reference/light/lamp-v1.md"
POWER = "The power of the bulb."
SHORT = "Selects the objects in one room."
LONG = f"{SHORT} A room that does not exist gives an empty list. Names are case-sensitive."


def create_project(project: Path, locales: str, field: str = "peak") -> None:
    run(project, "init", project, "--locales", locales)
    write(project, "model/light/lamp-v1.yaml", KIND.format(field=field, power=POWER))
    git(project, "init", "-q", "-b", "main")


@pytest.fixture(params=["peak", "worst"], ids=["before the other field", "after it"])
def with_context(request: pytest.FixtureRequest, tmp_path: Path) -> Path:
    create_project(tmp_path, "en,uk", request.param)
    configure(tmp_path, f"message_contexts: [{{path: com.example.light.v1.Lamp/{request.param}, context: highest}}]")
    regenerate(tmp_path)
    for catalog in list_catalogs(tmp_path, "uk"):
        for entry in catalog:
            if entry.msgid == POWER:
                entry.msgstr = "Пікова потужність лампи." if entry.msgctxt else "Звичайна потужність лампи."
                catalog.save()
    regenerate(tmp_path)
    commit(tmp_path)
    return tmp_path


def run_diff(project: Path, *options: str) -> dict:
    """Return the JSON report of a new process, whose caches have not met the project's texts."""
    return json.loads(run_program("apiglot", "diff", "HEAD", "--format", "json", *options, cwd=project).stdout)


def list_changed_words(report: dict) -> list[tuple[str, str]]:
    return [word for passage in report["page_diff"]["passages"] for word in list_words(passage)]


def test_a_corrected_entry_with_a_context_changes_its_page(with_context: Path):
    substitute(with_context, "locales/uk/LC_MESSAGES/light.po", "Пікова", "Найбільша")
    regenerate(with_context)

    report = run_diff(with_context)

    assert {("uk", PAGE, "changed", "translation")} == list_pages(report["page_diff"])
    assert [("removed", "Пікова"), ("added", "Найбільша")] == list_changed_words(report)
    assert "page-edited" not in json.dumps(report)


def test_a_removed_context_changes_its_page(with_context: Path):
    substitute(with_context, "apiglot.yml", "message_contexts:", "# message_contexts:")
    regenerate(with_context)

    assert {("removed", "Пікова"), ("added", "Звичайна")} <= set(list_changed_words(run_diff(with_context)))


@pytest.mark.parametrize("text", ["The key.", CommonMark("The key.")], ids=["plain", "CommonMark"])
def test_the_contexts_of_a_text_cannot_change(text: str):
    stored = pickle.loads(pickle.dumps(add_contexts(text, ("door",))))  # noqa: S301

    with pytest.raises(AttributeError):
        stored.contexts = ("map",)
    assert ("door",) == read_contexts(stored)


@pytest.mark.parametrize(
    ("old", "new", "state"), [(SHORT, LONG, "added"), (LONG, SHORT, "removed")], ids=["grows", "shrinks"]
)
def test_the_sentences_of_a_shared_parameter_change_in_one_direction(tmp_path: Path, old, new, state):
    create_project(tmp_path, "en")
    write(tmp_path, "model/operations.yaml", "parameter_groups:\n  list: [<<built_in>>, room]\n")
    parameter = f"{{key: room, name: room, in: query, type: string, description: {old}}}"
    write(tmp_path, "model/parameters.yaml", f"parameters: [{parameter}]\n")
    regenerate(tmp_path)
    commit(tmp_path)
    substitute(tmp_path, "model/parameters.yaml", old, new)
    regenerate(tmp_path)

    states = {mark for mark, text in list_changed_words(run_diff(tmp_path)) if "empty list" in text}

    assert {state} == states


@pytest.mark.parametrize("new_actions", ["list", "list watch"], ids=["removed", "replaced"])
def test_a_removed_operation_never_had_the_new_words_of_its_parameter(tmp_path: Path, new_actions: str):
    def write_model(actions: str, description: str) -> None:
        operation = "{{id: {0}Lamp, method: GET, path: /{0}/lamps, action: {0}, parameters: [room]}}"
        operations = ", ".join(map(operation.format, actions.split()))
        kind = KIND.format(field="peak", power=POWER).replace("standard", f"[{operations}]")
        write(tmp_path, "model/light/lamp-v1.yaml", kind)
        parameter = f"{{key: room, name: room, in: query, type: string, description: {description}}}"
        write(tmp_path, "model/parameters.yaml", f"parameters: [{parameter}]\n")
        regenerate(tmp_path)

    create_project(tmp_path, "en")
    write_model("get list", "Names the kitchen.")
    commit(tmp_path)
    write_model(new_actions, "Names the cellar.")

    words = list_changed_words(run_diff(tmp_path, "--fail-on", "none"))

    assert {"added"} == {mark for mark, text in words if "cellar" in text}
    assert {"removed"} == {mark for mark, text in words if "kitchen" in text}
