"""The causes of changes to what Apiglot adds to a description: link titles and stage badges."""

import pytest
from apiglot import Project

from tests.commands.comparing.pages.lamps import (
    commit,
    configure,
    list_pages,
    list_words,
    read_diff,
    regenerate,
    substitute,
    translate,
)
from tests.kubernetes.stages.documents import CORE, fields_of, kubernetes, save
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
OVEN = "reference/example/oven-v1.md"
URL = "https://kubernetes.io/docs/concepts/oven-doors"


@pytest.fixture
def linked(bakery):
    """A project with a translated description, whose link has a translated title."""
    project = bakery("project") / "api"
    substitute(project, "../crds/oven.yaml", "The door.", f"The door. More info: {URL}")
    regenerate(project, is_imported=True)
    translate(project, "uk", "The door.", f"Дверцята. Докладніше: {URL}")
    translate(project, "uk", "oven doors", "Дверцята печі")
    commit(project)
    return project


def test_link_title_is_a_translation_of_the_pages_that_show_it(linked):
    translate(linked, "uk", "oven doors", "Двері печі")

    diff = read_diff(linked)

    assert {("uk", OVEN, "changed", "translation")} == list_pages(diff)
    assert [("Link title", [OVEN])] == [(each["reference"], each["src_uris"]) for each in diff["translations"]]


def test_title_of_a_removed_link_is_no_changed_translation(linked):
    substitute(linked, "../crds/oven.yaml", f" More info: {URL}", "")
    regenerate(linked, is_imported=True)

    diff = read_diff(linked)

    assert {(locale, OVEN, "changed", "api") for locale in ("en", "uk")} == list_pages(diff)
    assert ["The door."] == [each["english"] for each in diff["translations"]]


@pytest.mark.parametrize("cause", ["api", "setting"])
def test_new_stage_is_caused_by_what_changed_the_release(tmp_path, cause):
    Project.create(tmp_path, locales=("en",))
    document = kubernetes(33)
    if cause == "setting":  # It counts only if the fields do not tell the release.
        fields_of(document, f"{CORE}PodSpec")["ours"] = {"type": "string"}
    Project.load(tmp_path).import_sources(save(tmp_path, document))
    git(tmp_path, "init", "-q", "-b", "main")
    commit(tmp_path)
    if cause == "api":
        Project.load(tmp_path).import_sources(save(tmp_path, kubernetes(34)))
    else:
        configure(tmp_path, "release: Kubernetes 1.34")

    passages = read_diff(tmp_path)["passages"]

    resources = [each for each in passages if any(at["label"] == "PodSpec > resources" for at in each["places"])]
    assert any(state == "added" and "beta" in text for each in resources for state, text in list_words(each))
    assert {(cause,)} == {tuple(each["causes"]) for each in passages}
