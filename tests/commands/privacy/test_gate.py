"""Publishing stops if a selector selects nothing or a mark was not imported. The nearest correct projects build."""

import re
from contextlib import suppress

import pytest
import yaml
from apiglot.commands.checking.settings import collect_hideable_names
from apiglot.project import Project

from tests.commands.loaded_modules import list_loaded_modules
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
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.outputs import OUTPUTS
from tests.support.programs import run_program
from tests.support.small_sources import FAN, LAMP, snapshot, write
from tests.support.unprivileged import run_python_unprivileged

pytestmark = pytest.mark.slow

LATER_OPERATION = """\
paths:
  /later:
    get:
      responses: {"204": {description: Done.}}
      x-codeSamples: [{lang: Go, source: later(), x-internal: true}]
  /audit: {get: {responses: {"204": {description: Done.}}, x-internal: true}}
"""


@pytest.mark.parametrize("output", [output for output in OUTPUTS if output.name != "pages"], ids=str)
def test_a_pattern_that_matches_nothing_stops_each_output(tmp_path, output):
    project = create_project(tmp_path, LAMP, "en,uk", hide=["*.Lamp.spec.misspelled"])
    output.prepare(project)

    result = output.run(project)

    assert result.exit_code == 3
    assert f"{REFUSAL}, because it could include private parts: hide: *.Lamp.spec.misspelled" in result.output
    assert not output.list_files(project, "uk")

    configure(project, hide=["*.Lamp.spec.watts"])
    assert output.run(project).exit_code == 0


def test_a_pattern_that_matches_nothing_stops_a_build_without_a_project_and_the_plugin(tmp_path):
    settings = {"hide": ["Order.zqmagrin"]}
    host = {"site_name": "Host", "plugins": [{"apiglot": {"sources": ["api.yaml"], "settings": settings}}]}
    write(tmp_path, {"api.yaml": WITH_MARGIN, "s.yml": yaml.safe_dump(settings), "mkdocs.yml": yaml.safe_dump(host)})
    write(tmp_path, {"docs/index.md": "# Host\n"})

    own = run_apiglot("build", "api.yaml", "--settings", "s.yml", cwd=tmp_path, exit_code=3)
    hosted = run_program("mkdocs", "build", cwd=tmp_path, exit_code=1)

    assert "did you mean Order.zqmargin?" in own.output
    assert REFUSAL in hosted.stderr
    assert not (tmp_path / "site").exists()


def test_the_preview_starts_although_a_build_would_stop(tmp_path):
    project = create_project(tmp_path, SHOP, hide=["Invoice"])
    lines = []

    def interrupt_once_serving(line):
        lines.append(line)
        if line.startswith("serving"):
            raise KeyboardInterrupt

    with suppress(KeyboardInterrupt):
        Project.load(project).serve(port=0, log=interrupt_once_serving)

    assert any(line.startswith("serving http://127.0.0.1:") for line in lines)


def test_a_whole_document_that_is_marked_later_stops_publishing_until_it_is_imported(tmp_path):
    write(tmp_path, {"lamp.yaml": LAMP})
    project = create_project(tmp_path, WITH_MARGIN, sources={"api": "api.yaml", "lamp": "lamp.yaml"})
    write(project, {"api.yaml": WITH_MARGIN + "x-internal: true\n"})

    assert "the sources now mark" in export(project, exit_code=3)
    run_apiglot("sync", cwd=project)
    export(project)

    assert not find_private_words(read_files((project / "out").rglob("*")))


def test_a_refused_build_keeps_the_previous_site(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])
    run_apiglot("build", cwd=project)
    before = snapshot(project / "site")
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin", "zqmarkup")})
    run_apiglot("sync", cwd=project)

    run_apiglot("build", cwd=project, exit_code=3)

    assert before == snapshot(project / "site")
    configure(project, hide=["Order.zqmarkup"])
    run_apiglot("build", cwd=project)
    assert not find_private_words(read_files((project / "site").rglob("*")))


@pytest.mark.parametrize("pattern", ["Invoice.margin", "*.margin", "GET /orders/{id} filter[[]name]"])
def test_the_advised_ignore_excuses_one_pattern_of_shared_settings(tmp_path, pattern):
    project = create_project(tmp_path, WITH_MARGIN, hide=[pattern, "Order.zqmargin"])

    refusal = export(project, exit_code=3)
    configure(project, checks={"ignore": [yaml.safe_load(re.search(r"add (\{id: .*\}) to", refusal)[1])]})
    export(project)

    assert not find_private_words(read_files((project / "out").rglob("*")))
    configure(project, hide=[pattern, "Order.zqmagrin"])
    assert "Order.zqmagrin" in export(project, exit_code=3)


def test_a_deleted_field_is_not_taken_for_a_misspelled_one(tmp_path):
    project = create_project(tmp_path, SHOP, hide=["Order.margin"])

    refusal = export(project, exit_code=3)

    assert ("did you mean" in refusal, "run `apiglot sync`" in refusal) == (False, False)
    assert "an older release that you still deploy, keep the pattern" in refusal
    configure(project, hide=[])
    export(project)


@pytest.mark.parametrize("hide", [[], ["*.Lamp.spec.watts"]], ids=["pattern deleted", "pattern kept"])
def test_a_project_builds_after_deleting_the_file_of_a_kind(tmp_path, hide):
    write(tmp_path, {"shop.yaml": SHOP})
    sources = {"api": "api.yaml", "shop": "shop.yaml"}
    project = create_project(tmp_path, LAMP, sources=sources, hide=["*.Lamp.spec.watts"])
    (project / "model/light/lamp-v1.yaml").unlink()
    configure(project, hide=hide)

    run_apiglot("build", cwd=project)

    assert not list(project.glob("site/**/lamp-v1"))


@pytest.mark.parametrize(
    "checks",
    [
        {"ignore": [{"id": "hide-unused", "reason": "Several APIs share it."}]},
        {"levels": {"hide-unused": "warning"}},
        {"levels": {"hide-unused": "warning", "no-such-check": "error"}},
    ],
)
def test_the_settings_of_check_decide_about_an_idle_pattern(tmp_path, checks):
    assert REFUSAL not in export(create_project(tmp_path, SHOP, hide=["Invoice"], checks=checks))


@pytest.mark.parametrize("name", ["openapi", "crds", "crd-details"])
def test_each_mark_that_the_model_lacks_stops_publishing(tmp_path, name):
    """The model is imported with all marks but one. A link is on no page, so its mark changes nothing."""
    text = read_spec(name)
    project = create_project(tmp_path, text)
    missed = []
    for mark in MARK.finditer(text):
        write(project, {"api.yaml": f"{text[: mark.start()]}false{text[mark.end() :]}"})
        run_apiglot("import", cwd=project)
        write(project, {"api.yaml": text})
        if "the sources now mark" not in export(project, exit_code=None):
            missed += find_private_words(read_files((project / "out").rglob("*")))

    assert missed == []


@pytest.mark.parametrize("schema", ["CHOICE", "{type: array, items: {type: object, additionalProperties: CHOICE}}"])
def test_a_marked_alternative_stops_publishing_although_its_type_is_public_elsewhere(tmp_path, schema):
    carrier = schema.replace("CHOICE", '{oneOf: [{$ref: "#/components/schemas/Drone"}, {type: string}]}')
    fields = f'        carrier: {carrier}\n        scout: {{$ref: "#/components/schemas/Drone"}}\n'
    text = SHOP + fields + "    Drone: {type: object, properties: {range: {type: integer}}}\n"
    project = create_project(tmp_path, text)
    write(project, {"api.yaml": text.replace('Drone"}, ', 'Drone", x-internal: true}, ')})

    assert "the sources now mark Order.carrier" in export(project, exit_code=3)
    run_apiglot("sync", cwd=project)
    export(project)


@pytest.mark.parametrize(
    "options",
    [
        "[{type: string}, {type: boolean}, {type: number, x-internal: true}]",
        "[{type: string}, {type: boolean}, {type: string, enum: [zqstaff], x-internal: true}]",
        "[{type: string, minLength: 1, description: A name.}, {type: boolean}]",
    ],
    ids=["a new one is marked", "one of the same type stays public", "one gains a constraint"],
)
def test_a_held_back_model_is_published_if_its_alternatives_are_still_public(tmp_path, options):
    text = SHOP + "        zqcost: {type: string, x-internal: true}\n        carrier: {oneOf: OPTIONS}\n"
    project = create_project(tmp_path, text.replace("OPTIONS", "[{type: string}, {type: boolean}]"))
    write(project, {"api.yaml": text.replace("OPTIONS", options)})

    assert REFUSAL not in export(project)


def test_a_new_mark_on_a_code_sample_names_only_that_sample(tmp_path):
    text = SHOP.replace("      summary:", "      x-codeSamples: [{lang: Go, source: zqlist()}]\n      summary:")
    project = create_project(tmp_path, text)
    write(project, {"api.yaml": text.replace("lang: Go", "x-internal: true, lang: Go")})

    assert "now mark GET /orders code_samples zqlist() as internal" in export(project, exit_code=3)


def test_a_new_mark_on_a_link_stops_publishing_although_the_text_before_it_has_changed(tmp_path):
    text = SHOP.replace("      summary:", "      description: Old.\n      externalDocs: {url: LINK}\n      summary:")
    project = create_project(tmp_path, text.replace("LINK", "'https://zqwiki.example'"))
    write(
        project, {"api.yaml": text.replace("LINK", "'https://zqwiki.example', x-internal: true").replace("Old", "New")}
    )

    assert "now mark GET /orders as internal" in export(project, exit_code=3)


def test_a_new_mark_on_a_type_that_the_settings_publish_stops_nothing(tmp_path):
    project = create_project(tmp_path, SHOP, show_internal="used-types")
    write(project, {"api.yaml": SHOP + "      x-internal: true\n"})

    assert REFUSAL not in export(project)


@pytest.mark.parametrize("text", [SHOP, SHOP.replace("paths:", "paths: [")], ids=["valid", "unfinished"])
def test_a_project_whose_marked_source_was_never_imported_builds(tmp_path, text):
    run_apiglot("init", tmp_path, "--locales", "en")
    write(tmp_path, {"api.yaml": text + "      x-internal: true\n"})
    configure(tmp_path, sources={"api": "api.yaml"})

    assert "were never imported" in run_apiglot("build", cwd=tmp_path).output


def test_a_source_that_is_ahead_of_the_model_is_exported_if_nothing_is_hidden(tmp_path):
    project = create_project(tmp_path, SHOP)
    write(project, {"api.yaml": SHOP + "        total: {type: string}\n"})

    run_apiglot("generate", "--format", "source", "--output", "out/{locale}.yaml", cwd=project)

    assert "total" in (project / "out/en.yaml").read_text(encoding="utf-8")


def test_a_held_back_model_is_published_although_only_a_new_internal_operation_uses_its_type(tmp_path):
    project = create_project(tmp_path, SHOP)
    write(project, {"api.yaml": SHOP.replace("/orders:\n    get:\n", "/audit:\n    get:\n      x-internal: true\n")})

    export(project)

    assert "list orders" in read_files((project / "out").rglob("*"))


def test_a_marked_document_in_a_source_folder_counts_as_read(tmp_path):
    admin = "openapi: 3.1.0\ninfo: {title: Admin, version: '1'}\npaths: {/zqusers: {get: {responses: {}}}}\n"
    project = write(tmp_path, {"specs/shop.yaml": SHOP, "specs/admin.yaml": admin})
    run_apiglot("init", ".", "specs", "--locales", "en", cwd=project)
    write(project, {"specs/admin.yaml": admin + "x-internal: true\n"})
    assert "run `apiglot sync`" in export(project, exit_code=3)

    for command in ("sync", "check", "build"):
        run_apiglot(command, cwd=project)

    assert not find_private_words(read_files((project / "site").rglob("*")))


def test_a_marked_document_that_is_named_alone_is_compared(tmp_path):
    marked = WITH_MARGIN + "x-internal: true\n"
    write(tmp_path, {"old.yaml": marked, "new.yaml": marked.replace("/orders", "/purchases")})

    run_apiglot("diff", "old.yaml", "old.yaml", cwd=tmp_path)
    assert "GET /orders" in run_apiglot("diff", "old.yaml", "new.yaml", cwd=tmp_path, exit_code=1).output


def test_a_selection_is_not_called_up_to_date_and_the_advice_tracks_it(tmp_path):
    project = write(tmp_path, {"crds.yaml": f"{LAMP}---\n{FAN}"})
    run_apiglot("init", ".", "--locales", "en", cwd=project)
    run_apiglot("import", "crds.yaml", "--only", "light.example.com/v1/Lamp", "--update", cwd=project)
    for command in ("sync", "check"):
        assert "list all kinds to keep under `only`" in run_apiglot(command, cwd=project).output
    configure(project, hide=["*.Lamp.spec.watts"])
    report = run_apiglot("sync", cwd=project).output
    assert ("up to date" in report.splitlines(), "not checked" in report) == (False, False)

    configure(project, hide=[], only=["light.example.com/v1/Lamp"])
    run_apiglot("import", "crds.yaml", "--update", cwd=project)

    assert "not checked" not in run_apiglot("sync", cwd=project).output + run_apiglot("check", cwd=project).output
    assert ["Lamp"] == [kind.kind for kind in Project.load(project).api.resources]
    write(project, {"crds.yaml": f"{LAMP.replace('watts', 'power')}---\n{FAN}"})
    assert "source-changed" in run_apiglot("check", cwd=project, exit_code=1).output


def test_a_model_that_is_held_back_builds_strictly(tmp_path):
    project = create_project(tmp_path, SHOP, hide=[])
    write(project, {"api.yaml": WITH_MARGIN.replace("paths:\n", LATER_OPERATION)})
    configure(project, hide=["Order.zqmargin", "GET /later"])

    result = run_apiglot("build", "--strict", cwd=project)

    assert "the sources have changed" in result.output


@pytest.mark.parametrize(
    ("renamed", "pattern"),
    [(("zqmargin", "zqmarkup"), "Order.zqmarkup"), (("Order", "Invoice"), "Invoice.zqmargin")],
)
def test_a_pattern_for_a_later_name_of_a_published_field_stops_publishing(tmp_path, renamed, pattern):
    project = create_project(tmp_path, WITH_MARGIN)
    write(project, {"api.yaml": WITH_MARGIN.replace(*renamed)})
    configure(project, hide=[pattern])

    refusal = export(project, exit_code=3)
    assert f"hide: {pattern} matches nothing" in refusal
    assert "If it is new in the sources, run `apiglot sync`" in refusal
    run_apiglot("sync", cwd=project)
    export(project)
    assert not find_private_words(read_files((project / "out").rglob("*")))


def test_a_build_of_a_current_model_loads_neither_search_for_private_parts(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])

    loaded = list_loaded_modules(project, "build")

    assert {name for name in loaded if name.startswith("commands.privacy.")} == {"commands.privacy.gate"}


def test_a_second_build_takes_the_verdicts_on_patterns_and_translations_from_the_cache(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])
    searches = {"commands.checking.settings", "commands.checking.rejected_translations"}

    assert [searches & list_loaded_modules(project, "build") for _ in range(2)] == [searches, set()]


def test_a_new_mark_is_published_with_show_internal(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, show_internal=True)
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin: {", "zqmargin: {x-internal: true, ")})

    assert REFUSAL not in export(project)


def test_a_new_mark_in_a_referenced_file_stops_publishing(tmp_path):
    write(tmp_path, {"margin.yaml": "{type: object, properties: {zqrate: {type: string}}}"})
    project = create_project(tmp_path, SHOP + "        margin: {$ref: margin.yaml}\n")
    write(project, {"margin.yaml": "{type: object, properties: {zqrate: {type: string, x-internal: true}}}"})

    assert "zqrate as internal" in export(project, exit_code=3)


def test_an_absent_source_is_no_error(tmp_path):
    project = create_project(tmp_path, read_spec("swagger"))
    (project / "api.yaml").unlink()

    run_apiglot("build", "--strict", cwd=project)

    assert "okpublic" in read_files((project / "site/en").rglob("*.html"))


@pytest.mark.parametrize("edit", [("paths:", "paths: ["), ("info: {", "info: {x-internal: true, ")])
def test_a_source_with_marks_that_cannot_be_imported_stops_publishing(tmp_path, edit):
    project = create_project(tmp_path, read_spec("swagger"))
    write(project, {"api.yaml": read_spec("swagger").replace(*edit)})

    assert "a source has x-internal, but cannot be imported" in export(project, exit_code=3)


def test_a_renamed_internal_tag_stops_publishing(tmp_path):
    project = create_project(tmp_path, LIBRARY.replace("name: Staff", "name: Back office"))

    assert "has the internal tag 'Back office'; if it was 'Staff'" in export(project, exit_code=3)
    write_model(project, LIBRARY.replace("Staff", "Back office"))
    export(project)
    assert not find_private_words(read_files((project / "out").rglob("*")))


def test_an_unused_internal_tag_beside_unlisted_tags_can_be_removed(tmp_path):
    unused = LIBRARY.replace("[Books, ", "[").replace("zqwipe, tag: Staff", "Return, tag: Loans")
    project = create_project(tmp_path, unused)

    assert "if it was 'Books' or 'Loans'" in export(project, exit_code=3)
    write_model(project, unused.replace("  tags: [{name: Staff, internal: true}]\n", ""))
    export(project)


def test_an_internal_tag_may_wait_for_its_first_operation(tmp_path):
    project = create_project(tmp_path, LIBRARY.replace("tag: Staff", "tag: Books"))

    assert REFUSAL not in export(project)


@pytest.fixture
def released(tmp_path):
    """A project whose second release replaces a public and a hidden field with another hidden one."""
    project = create_project(tmp_path, WITH_MARGIN + "        legacy: {type: string}\n", hide=["Order.zqmargin"])
    git(project, "init", "--quiet")
    commit(project, "v1.0")
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin", "zqdebug")})
    configure(project, hide=["Order.zqdebug"])
    run_apiglot("sync", cwd=project)
    commit(project, "v1.1")
    return project


@pytest.mark.parametrize("command", ["merge --no-commit", "merge --squash", "cherry-pick --no-commit"])
def test_a_merge_that_renames_a_hidden_field_stops_publishing(tmp_path, command):
    project = create_project(tmp_path, WITH_MARGIN)
    git(project, "init", "--quiet", "--initial-branch", "main")
    commit(project, "v1.0")
    git(project, "switch", "--quiet", "--create", "rename")
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin", "zqmarkup")})
    run_apiglot("import", cwd=project)
    commit(project, "renamed")
    git(project, "switch", "--quiet", "main")
    configure(project, hide=["Order.zqmargin"])
    commit(project, "hidden")

    git(project, *command.split(), "rename")

    assert REFUSAL in export(project, exit_code=3)


def test_the_history_does_not_name_a_hidden_field_that_was_deleted_with_its_pattern(released):
    write(released, {"api.yaml": SHOP})
    configure(released, hide=[])
    run_apiglot("sync", cwd=released)
    commit(released, "v1.2")

    run_apiglot("history", cwd=released)

    changes = read_files([released / "model/changes.yaml"])
    assert ("legacy" in changes, find_private_words(changes)) == (True, set())


@pytest.mark.parametrize("removed", ["        zqmargin: {type: string}\n", "  /zqaudit: {get: {responses: {}}}\n"])
def test_a_recorded_release_does_not_name_a_removed_part_that_its_base_hides(tmp_path, removed):
    text = WITH_MARGIN.replace("paths:\n", "paths:\n  /zqaudit: {get: {responses: {}}}\n")
    project = create_project(tmp_path, text, hide=["Order.zq*", "GET /zqaudit"])
    git(project, "init", "--quiet")
    commit(project, "v1.0")
    write(project, {"api.yaml": text.replace(removed, "") + "        zqpublic: {type: string}\n"})
    configure(project, hide=[])
    run_apiglot("sync", cwd=project)

    report = run_apiglot("diff", "v1.0", "--record", "1.1", cwd=project, exit_code=None)

    assert find_private_words(removed) <= find_private_words(report.output)
    assert find_private_words(read_files([project / "model/changes.yaml"])) == {"zqpublic"}


@pytest.mark.parametrize(("options", "words"), [([], set()), (["--settings", "empty.yml"], {"zqmargin"})])
def test_a_source_inside_a_project_inherits_hide_unless_it_has_settings(tmp_path, options, words):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])
    write(project, {"empty.yml": "{}\n", "lamp.yaml": LAMP})

    for source in ("api.yaml", "lamp.yaml"):  # No pattern matches the second API.
        run_apiglot("generate", source, "--single-file", "--output", f"{source}.md", *options, cwd=project)

    assert find_private_words(read_files([project / "api.yaml.md"])) == words


@pytest.mark.parametrize(
    ("old", "new", "exit_code"),
    [(r" *- name: zqmargin\n.*\n", "", 0), ("zqmargin", "markup", 3), ("Order", "Purchase", 3)],
    ids=["deleted", "field renamed", "type renamed"],
)
def test_without_its_source_a_deleted_field_passes_and_a_renamed_one_does_not(tmp_path, old, new, exit_code):
    write(tmp_path, {"api.yaml": WITH_MARGIN})
    run_apiglot("init", "site", cwd=tmp_path)
    project = tmp_path / "site"
    run_apiglot("import", tmp_path / "api.yaml", cwd=project)
    (tmp_path / "api.yaml").unlink()
    configure(project, hide=["Order.zqmargin"])
    for file in list(project.glob("model/**/*.yaml")):
        file.write_text(re.sub(old, new, file.read_text()))
        file.rename(file.with_stem(file.stem.replace(old.lower(), new.lower())))
    assert "Order.zqmargin" not in collect_hideable_names(Project.load(project).api)

    assert (REFUSAL in export(project, exit_code)) == bool(exit_code)


def test_an_operation_that_was_renamed_by_hand_is_not_taken_for_a_renamed_field(tmp_path):
    write(tmp_path, {"api.yaml": WITH_MARGIN})
    project = tmp_path / "site"
    run_apiglot("init", project)
    run_apiglot("import", tmp_path / "api.yaml", cwd=project)
    configure(project, hide=["Order.zqmargin"])
    order, discovery = project / "model/definitions/order.yaml", project / "model/discovery.yaml"
    order.write_text(re.sub(r" *- name: zqmargin\n.*\n", "", order.read_text()))
    discovery.write_text(discovery.read_text().replace("orders", "purchases"))

    assert REFUSAL not in export(project)


def test_another_source_inside_a_project_is_published_if_a_pattern_hides_a_field_of_an_overlay(tmp_path):
    project = create_project(tmp_path, SHOP)
    patch = "patch: {definitions: {Order: {fields: {zqmargin: {type: string}}}}}\n"
    write(project, {"model/overlay/definitions/order.yaml": patch, "lamp.yaml": LAMP})
    configure(project, hide=["Order.zqmargin"])

    run_apiglot("generate", "lamp.yaml", "--single-file", "--output", "lamp.md", cwd=project)

    assert "watts" in (project / "lamp.md").read_text(encoding="utf-8")


def test_a_source_inside_a_project_whose_pattern_matches_nothing_is_not_published(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmagrin"])

    result = run_apiglot("generate", "api.yaml", "--single-file", "--output", "api.md", cwd=project, exit_code=3)

    assert "did you mean Order.zqmargin?" in result.output
    assert not (project / "api.md").exists()


def test_a_source_inside_a_project_is_not_published_if_it_renamed_a_hidden_field(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin", "zqmarkup"), "lamp.yaml": LAMP})

    result = run_apiglot("generate", "api.yaml", "--single-file", "--output", "api.md", cwd=project, exit_code=3)

    assert REFUSAL in result.output
    assert not (project / "api.md").exists()

    write(project, {"api.yaml": WITH_MARGIN.replace("id: {", "id: {description: Changed., ")})
    run_apiglot("generate", "lamp.yaml", "--single-file", "--output", "lamp.md", cwd=project)


def test_a_source_is_not_exported_if_it_renamed_a_hidden_field_since_the_import(tmp_path):
    project = create_project(tmp_path, WITH_MARGIN, hide=["Order.zqmargin"])
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin", "zqmarkup")})

    result = run_apiglot("generate", "--format", "source", "--output", "out/{locale}.yaml", cwd=project, exit_code=3)

    assert REFUSAL in result.output
    assert "run `apiglot sync`" in result.output
    assert not (project / "out").exists()
    export(project, 0)  # Pages come from the model, which still hides the field.


WITH_MARKUP = WITH_MARGIN.replace("zqmargin", "zqmarkup")
IGNORED = {"ignore": [{"id": "hide-unused", "reason": "Several APIs share these settings."}]}


@pytest.mark.parametrize(
    ("imported", "current", "settings"),
    [
        pytest.param(SHOP, WITH_MARGIN, {"hide": ["Order.zqmargin"]}, id="added"),
        pytest.param(WITH_MARGIN, SHOP, {"hide": ["Order.zqmargin"]}, id="deleted"),
        pytest.param(WITH_MARGIN, WITH_MARKUP, {"hide": ["Order.zqmargin", "Order.zqmarkup"]}, id="both names"),
        pytest.param(
            WITH_MARGIN,
            WITH_MARGIN.replace("zqmargin", "total"),
            {"hide": ["Order.zqmargin"], "checks": IGNORED},
            id="ignored",
        ),
    ],
)
def test_a_source_that_is_ahead_of_the_model_is_exported_only_after_an_import(tmp_path, imported, current, settings):
    project = create_project(tmp_path, imported)
    configure(project, **settings)
    write(project, {"api.yaml": current})
    command = ("generate", "--format", "source", "--output", "out/{locale}.yaml")

    assert "run `apiglot sync`" in run_apiglot(*command, cwd=project, exit_code=3).output
    run_apiglot("sync", cwd=project)
    if "zqmargin" not in current and "checks" not in settings:
        assert "if it was deleted, remove the pattern" in run_apiglot(*command, cwd=project, exit_code=3).output
        configure(project, hide=settings["hide"][1:])
    run_apiglot(*command, cwd=project)

    exported = (project / "out/en.yaml").read_text(encoding="utf-8")
    assert "List orders" in exported
    assert "zq" not in exported


TIER = "{type: string, enum: [zqgold]}"
WITH_TIER = SHOP + f'        tier: {{$ref: "#/components/schemas/Tier"}}\n    Tier: {TIER}\n'


@pytest.mark.parametrize(
    ("imported", "current", "pattern"),
    [
        pytest.param(WITH_TIER, SHOP + f"        tier: {TIER}\n", "Tier", id="inlined"),
        pytest.param(
            SHOP + f"        zqtier: {TIER}\n", SHOP.replace("{type: string}", TIER), "Order.zqtier", id="public name"
        ),
    ],
)
def test_a_source_is_not_exported_if_a_hidden_part_moved_without_a_new_name(tmp_path, imported, current, pattern):
    project = create_project(tmp_path, imported, hide=[pattern])
    write(project, {"api.yaml": current})

    result = run_apiglot("generate", "--format", "source", "--output", "out/{locale}.yaml", cwd=project, exit_code=3)

    assert REFUSAL in result.output
    assert not (project / "out").exists()


def test_a_crd_is_exported_although_it_renamed_a_hidden_field(tmp_path):
    """Its export keeps the hidden fields anyway."""
    project = create_project(tmp_path, LAMP, hide=["*.Lamp.spec.watts"])
    write(project, {"api.yaml": LAMP.replace("watts", "power")})

    run_apiglot("generate", "--format", "source", "--output", "out/{locale}.yaml", cwd=project)

    assert "power" in (project / "out/en.yaml").read_text(encoding="utf-8")


def test_a_source_inside_a_project_is_published_although_the_model_lacks_its_changes(tmp_path):
    project = create_project(tmp_path, SHOP)
    write(project, {"api.yaml": WITH_MARGIN.replace("id: {", "id: {description: zqtext, x-internal: true, ")})
    configure(project, hide=["Order.zqmargin"])

    run_apiglot("generate", "api.yaml", "--single-file", "--output", "api.md", cwd=project)

    assert not find_private_words(read_files([project / "api.md"]))


def test_importing_one_source_does_not_export_the_new_marks_of_another(tmp_path):
    write(tmp_path, {"lamp.yaml": LAMP})
    settings = {
        "sources": {"api": "api.yaml", "lamp": "lamp.yaml"},
        "outputs": [{"format": "markdown", "folder": "out"}],
    }
    project = create_project(tmp_path, WITH_MARGIN, **settings)
    write(project, {"api.yaml": WITH_MARGIN.replace("zqmargin: {", "zqmargin: {x-internal: true, ")})

    assert REFUSAL in run_apiglot("import", "lamp.yaml", "--update", cwd=project, exit_code=3).output
    run_apiglot("sync", cwd=project)

    assert not find_private_words(read_files((project / "out").rglob("*")))


@pytest.mark.parametrize(("edit", "exit_code"), [(("internal: true", "internal: false"), 3), (("List", "Get"), 0)])
def test_an_imported_file_that_lost_its_mark_stops_the_export_but_another_edit_does_not(tmp_path, edit, exit_code):
    create_project(tmp_path, SHOP.replace("      summary:", "      x-internal: true\n      summary:"))
    file = tmp_path / "model/discovery.yaml"
    file.write_text(file.read_text().replace(*edit))

    assert ("the sources now mark GET /orders" in export(tmp_path, exit_code)) == bool(exit_code)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "locked", "mode"),
    [
        ("api/a.yaml", "api", 0),
        ("api/*.yaml", "api", 0),
        ("api", "api/a.yaml", 0),
        ("api", "api", 0o644),
        ("link.yaml", "api", 0),
    ],
)
def test_an_unreadable_source_stops_the_export(tmp_path, source, locked, mode):
    run_apiglot("init", ".", "api", "--locales", "en", cwd=write(tmp_path, {"api/a.yaml": SHOP}))
    configure(tmp_path, sources={"api": source})
    (tmp_path / "link.yaml").symlink_to("api/a.yaml")
    (tmp_path / locked).chmod(mode)

    command = ("generate", "--project", tmp_path, "--format", "markdown", "--output", tmp_path / "out")
    result = run_python_unprivileged("-m", "apiglot", *command)

    (tmp_path / locked).chmod(0o700)
    assert (result.returncode, "cannot be read" in result.stderr, (tmp_path / "out").exists()) == (3, True, False)
