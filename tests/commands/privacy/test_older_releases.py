"""A build publishes what its own checkout says. An older release also omits what is private today."""

import shutil

import pytest
from apiglot.config import CURRENT_SETTINGS, load_config

from tests.commands.privacy.projects import (
    LIBRARY,
    MARK,
    REFUSAL,
    SHOP,
    WITH_MARGIN,
    commit,
    configure,
    create_project,
    export,
    find_private_words,
    read_files,
    read_spec,
    write_model,
)
from tests.compat.archives import unpack
from tests.compat.editing import edit_entry, replace_text
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.guide_runner import Reader, read_section
from tests.support.programs import run_program
from tests.support.small_sources import LAMP, write

pytestmark = pytest.mark.slow

MARKED = WITH_MARGIN.replace("zqmargin: {", "zqmargin: {x-internal: true, ")


def start_repository(folder):
    git(folder, "init", "--quiet")
    git(folder, "config", "user.name", "A")
    git(folder, "config", "user.email", "a@example.org")
    commit(folder, "v1.0")


def read_deployed(repository, version):
    checkout = repository.with_name("deployed")
    git(repository, "worktree", "add", checkout, "gh-pages")
    return checkout / version


@pytest.mark.parametrize("subfolder", ["", "docs/api"])
@pytest.mark.ci_cases(subfolder=["docs/api"])
def test_the_recipe_of_the_manual_deploys_a_tag_that_an_earlier_release_imported(tmp_path, monkeypatch, subfolder):
    repository = tmp_path / "repository"
    project = unpack("0.18.0/project", repository / subfolder)
    configure(project, hide=["Sauna.stove"])
    start_repository(repository)
    # Since then, the hidden field has left with its pattern, and a text was reworded after its translation changed.
    run_apiglot("sync", cwd=project)
    edit_entry(project, "The sauna.", "Уся сауна.")
    edit_entry(project, "Read a sauna", "Переглянути сауну")
    replace_text(project / "api.yaml", "The sauna.", "Everything about it.")
    replace_text(project / "api.yaml", "stove: {type: boolean, description: It stays on all night.}", "zqlater: {}")
    configure(project, hide=["Sauna.lamp", "Sauna.zqlater"], locales=["en", "uk", "ko"])
    run_apiglot("sync", cwd=project)
    commit(repository, "v1.1")
    monkeypatch.setenv("TMPDIR", str(tmp_path))

    Reader(project, in_process=True).follow(*read_section("releasing", "older"))

    assert (git(repository, "status", "--porcelain"), git(repository, "worktree", "list").count("\n")) == ("", 1)
    site = read_deployed(repository, "1.0")
    assert all((site / locale / "reference/index.html").is_file() for locale in ("en", "uk", "ko"))
    text = read_files(site.rglob("*"))
    assert [word for word in ("уся сауна", "переглянути сауну", "the sauna.") if word not in text] == []
    assert [word for word in ("it stays on", "не вимикається", "zqlater", "everything about") if word in text] == []


def test_mike_deploys_a_model_that_is_not_committed_unless_it_is_staged(tmp_path):
    project = create_project(tmp_path / "project", WITH_MARGIN, hide=["Order.zqmargin"])
    start_repository(project)
    write(project, {"api.yaml": SHOP + "        total: {type: string}\n"})
    configure(project, hide=[])
    run_apiglot("sync", cwd=project)

    run_program("mike", "deploy", "1.1", cwd=project)
    commit(project, "v1.1")
    git(project, "checkout", "v1.0", "--", "model")
    refused = run_program("mike", "deploy", "1.0", cwd=project, exit_code=1)

    assert "follow guides/releasing.md#older" in refused.stderr
    assert not read_deployed(project, "1.0").exists()
    assert "fields-total" in read_files((tmp_path / "deployed/1.1").rglob("*"))


def test_a_plain_build_ignores_what_is_staged(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])
    start_repository(project)
    configure(project, hide=[])
    commit(project, "launched")
    write(project, {"api.yaml": WITH_MARGIN.replace("List orders", "List all orders")})
    run_apiglot("sync", cwd=project)
    commit(project, "reworded")
    git(project, "revert", "--no-commit", "HEAD")

    run_apiglot("build", cwd=project)

    assert find_private_words(read_files((project / "site").rglob("*"))) == {"zqmargin"}


@pytest.fixture
def export_older(tmp_path, monkeypatch):
    """Return a function that exports the project in `old` with the settings in `today`."""

    def export_with_variable(exit_code=0, settings=tmp_path / "today/apiglot.yml"):
        with monkeypatch.context() as patch:
            patch.setenv(CURRENT_SETTINGS, str(settings))
            output = export(tmp_path / "old", exit_code)
        return output, find_private_words(read_files((tmp_path / "old/out").rglob("*")))

    return export_with_variable


def create_checkouts(folder, text, **settings):
    old = create_project(folder / "old", text, **settings)
    return old, shutil.copytree(old, folder / "today")


@pytest.mark.parametrize("path", ["", "apiglot.yml", "../today", "../today/mkdocs.yml", "../gone/apiglot.yml"])
def test_a_wrong_path_stops_the_build(tmp_path, export_older, path):
    create_checkouts(tmp_path, WITH_MARGIN)

    output, words = export_older(3, path)

    assert (f"{CURRENT_SETTINGS}: {path!r} is not the apiglot.yml of another" in output, words) == (True, set())


def test_only_a_later_pattern_may_match_nothing(tmp_path, export_older):
    old, today = create_checkouts(tmp_path, WITH_MARGIN)
    configure(today, hide=["Order.zqmargin", "GET /orders filter[[]later]"])
    assert export_older()[1] == set()

    configure(old, hide=["GET /orders filter[[]later]"])

    assert "matches nothing" in export_older(3)[0]


@pytest.mark.parametrize("way", ["source", "source before sync", "referenced file", "overlay", "source that is gone"])
def test_a_part_that_is_internal_today_stops_the_build_until_it_is_hidden(tmp_path, export_older, way):
    _, today = create_checkouts(tmp_path, WITH_MARGIN)
    if way == "overlay":
        patch = "patch: {definitions: {Order: {fields: {zqmargin: {internal: true}}}}}\n"
        write(today, {"model/overlay/definitions/order.yaml": patch})
    elif way == "referenced file":
        write(today, {"api.yaml": SHOP.partition("    Order:")[0] + "    Order: {$ref: order.yaml}\n"})
        write(today, {"order.yaml": "properties: {id: {type: string}, zqmargin: {type: string, x-internal: true}}"})
    else:
        write(today, {"api.yaml": MARKED})
    if way in {"source", "source that is gone"}:
        run_apiglot("sync", cwd=today)
    if way == "source that is gone":
        (today / "api.yaml").unlink()

    refusal = export_older(3)[0]
    assert "today's checkout marks Order.zqmargin as internal" in refusal
    assert "Descriptions that mention a name keep it" in refusal
    configure(today, hide=["Order.zqmargin"])
    assert export_older()[1] == set()


def test_a_hand_written_tag_that_is_internal_today_stops_the_build(tmp_path, export_older):
    _, today = create_checkouts(tmp_path, LIBRARY.replace("internal: true", "internal: false"))
    export_older()
    write_model(today, LIBRARY)

    assert "DELETE /books as internal" in export_older(3)[0]
    configure(today, hide=["DELETE /books"])
    assert export_older()[1] == set()


def test_a_mark_that_only_todays_overlay_lifts_does_not_stop_the_build(tmp_path, export_older):
    _, today = create_checkouts(tmp_path, WITH_MARGIN)
    patch = "patch: {definitions: {Order: {fields: {zqmargin: {internal: false}}}}}\n"
    write(today, {"api.yaml": MARKED})
    run_apiglot("sync", cwd=today)
    write(today, {"model/overlay/definitions/order.yaml": patch})

    assert REFUSAL not in export_older()[0]


def test_a_document_that_is_internal_today_stops_the_build_although_todays_model_lacks_it(tmp_path, export_older):
    write(tmp_path, {"old/lamp.yaml": LAMP})
    _, today = create_checkouts(tmp_path, WITH_MARGIN, sources={"api": "api.yaml", "lamp": "lamp.yaml"})
    write(today, {"api.yaml": WITH_MARGIN + "x-internal: true\n"})
    run_apiglot("sync", cwd=today)

    assert "today's checkout marks" in export_older(3)[0]


def test_each_later_mark_stops_the_build_and_the_same_marks_do_not(tmp_path, export_older):
    text = read_spec("swagger")
    old, _ = create_checkouts(tmp_path, text)
    assert export_older()[1] == set()
    missed = []
    for mark in MARK.finditer(text):
        write(old, {"api.yaml": f"{text[: mark.start()]}false{text[mark.end() :]}"})
        run_apiglot("import", cwd=old)
        missed += export_older(None)[1]

    assert missed == []


@pytest.mark.parametrize(
    ("then", "now", "words"), [(True, False, set()), (False, True, set()), (True, True, {"zqmargin"})]
)
def test_the_stricter_show_internal_applies(tmp_path, export_older, then, now, words):
    _, today = create_checkouts(tmp_path, MARKED, show_internal=then)
    configure(today, show_internal=now)

    assert export_older()[1] == words


def test_the_languages_and_accepted_findings_are_those_of_today(tmp_path, monkeypatch):
    outputs = [{"format": "markdown", "folder": "{locale}-md", "locales": codes} for codes in (["ko"], ["en", "ko"])]
    ignore = {"id": "number-different", "reason": "A kilobyte."}
    write(tmp_path, {"old/apiglot.yml": "{}", "today/apiglot.yml": "{}"})
    configure(tmp_path / "old", locales=["en", "ko"], outputs=outputs)
    configure(tmp_path / "today", locales=["en", "uk"], checks={"ignore": [ignore]})
    monkeypatch.setenv(CURRENT_SETTINGS, str(tmp_path / "today/apiglot.yml"))

    config = load_config(tmp_path / "old")

    assert (config.locale_codes, [output.locales for output in config.outputs]) == (("en", "uk"), [("en",)])
    assert [each.id for each in config.checks.ignore] == ["number-different"]


@pytest.mark.parametrize(("source", "exit_code"), [(WITH_MARGIN, 3), (SHOP, 0)], ids=["today's", "the tag's"])
def test_an_ignored_source_may_be_made_again_but_not_copied_from_today(tmp_path, export_older, source, exit_code):
    old, today = create_checkouts(tmp_path, SHOP)
    write(old, {".gitignore": "api.yaml\n"})
    start_repository(old)
    write(today, {"api.yaml": WITH_MARGIN})
    run_apiglot("sync", cwd=write(old, {"api.yaml": source}))

    output, words = export_older(exit_code)

    assert ("api.yaml is today's source" in output, words) == (bool(exit_code), set())


def test_hide_is_not_advised_for_a_part_that_it_cannot_match(tmp_path, export_older):
    _, today = create_checkouts(tmp_path, SHOP)
    write(today, {"api.yaml": SHOP.replace("Fine.,", "Fine., x-internal: true,")})

    assert "GET /orders responses 200 as internal; mark them on a branch" in export_older(3)[0]
