"""`ui.po` leaves out the labels that the site does not show, and keeps their translations."""

import json
import shutil
import subprocess

import pytest
from apiglot import Project
from apiglot.bundled import bundled_path
from apiglot.commands.translating.machine.draft_tasks import select_tasks
from apiglot.i18n.migrations.ui_strings import load_rewordings
from apiglot.i18n.po.entries import UNUSED_LABEL, PoEntry
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.formats import FORMAT
from apiglot.i18n.po.stored_entries import prepare_entries
from msgspec.structs import replace

from tests.i18n.ferry import make_ferry
from tests.i18n.projects import (
    DESCRIPTIONS,
    configure,
    invoke,
    make_project,
    po_file,
    read_entries,
    read_stats,
    run,
    write_crd,
)

POLISH = "Dozwolone wartości: {values}"
LABEL = "Valid values: {values}"
EXPORTED = "HTTP Request"


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    return make_project(tmp_path_factory.mktemp("labels"), "en,pl")


@pytest.fixture
def project(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "project")


def read_labels(project):
    return read_entries(project, "pl", "ui")


def list_all_labels(project, change=lambda entry: entry):
    """Give ui.po every label, with a mark on the unused ones, as earlier releases did."""
    file = po_file(project, "pl", "ui")
    used = read_po((project / "locales/ui.pot").read_bytes(), "", "ui").by_key
    built_in = read_po(bundled_path("locales/ui.pot").read_bytes(), "", "ui")
    labels = built_in.mapped(lambda entry: replace(entry, comment=UNUSED_LABEL)).by_key | used
    labels = prepare_entries(replace(built_in, entries=tuple(map(change, labels.values()))), None).entries
    file.write_bytes(format_po(replace(read_po(file.read_bytes(), "", "ui"), entries=labels)).encode())


def fill_label(project, **changes):
    list_all_labels(project, lambda entry: replace(entry, **changes) if entry.msgid == LABEL else entry)


def add_enum(project):
    crd = write_crd(project, DESCRIPTIONS)
    crd.write_text(crd.read_text().replace("type: string", "type: string\n" + " " * 16 + "enum: [a, b]", 1))
    run(project, "import", crd, "--update")


def test_the_catalogs_the_statistics_and_a_model_get_the_same_messages(project):
    files = po_file(project, "pl").parent.iterdir()
    entries = sum(len(read_po(file.read_bytes(), "", "").entries) for file in files)
    stats = read_stats(project, "pl")

    assert LABEL not in read_labels(project)
    assert entries == sum(step["messages"] for step in stats["steps"])
    assert entries == len(select_tasks(Project.load(project))["pl"])


def test_a_crd_does_not_use_the_labels_of_templates_that_it_only_imports(project):
    assert not {"Body", "Media type", "Server", "Responses from your server"} & read_labels(project).keys()


def test_a_translation_of_an_unused_label_comes_last_until_the_site_shows_it(project):
    fill_label(project, msgstr=POLISH)
    run(project, "update")
    assert list(read_labels(project))[-1] == LABEL
    assert UNUSED_LABEL in read_labels(project)[LABEL].comment

    add_enum(project)

    assert UNUSED_LABEL not in read_labels(project)[LABEL].comment
    assert "Dozwolone wartości" in (project / "docs/pl/reference/light/lamp-v1.md").read_text("utf-8")


def test_a_draft_and_a_comment_wait_in_the_archive(project):
    fill_label(project, msgstr=POLISH, flags=("fuzzy",), notes="Ask the team.")
    run(project, "update")
    assert LABEL not in read_labels(project)

    add_enum(project)

    entry = read_labels(project)[LABEL]
    assert (entry.msgstr, entry.state, entry.notes) == (POLISH, "draft", "Ask the team.")


def test_the_marks_of_an_earlier_release_keep_a_label_from_being_drafted(project):
    list_all_labels(project)
    for file in project.glob("locales/*.pot"):
        file.write_text(file.read_text("utf-8").replace(f"Format: {FORMAT}", "Format: 5"), "utf-8")

    assert LABEL not in {task.entry.msgid for task in select_tasks(Project.load(project))["pl"]}


def test_a_harvest_keeps_the_unused_labels_out_but_translates_a_title_that_equals_one(tmp_path):
    def write_api(name, title):
        field = {"type": "string", "title": title}
        body = {"content": {"application/json": {"schema": {"type": "object", "properties": {"license": field}}}}}
        operation = {"operationId": "list", "responses": {"200": {"description": "Found."} | body}}
        api = {"openapi": "3.1.0", "info": {"title": "Shop", "version": "1"}, "paths": {"/a": {"get": operation}}}
        (tmp_path / name).write_text(json.dumps(api))
        return tmp_path / name

    project, source = tmp_path / "shop", write_api("en.json", "License")
    invoke("init", project, source, "--locales", "en,pl")
    configure(project, outputs=[{"format": "source", "folder": "out/{locale}"}])
    run(project, "update")
    assert "License" not in read_labels(project)

    run(project, "harvest", "--locale", "pl", write_api("pl.json", "Licencja"), "--source-pages", source, "--accept")

    assert read_labels(project)["License"].msgstr == "Licencja"
    assert LABEL not in read_labels(project)
    assert "stale" not in run(project, "check", "--only", "catalogs")


def test_a_broken_template_leaves_the_labels_as_they_are(project):
    (project / "templates/parts").mkdir(parents=True)
    (project / "templates/parts/entry.md.j2").write_text("{{ missing.value }}")

    assert ": up to date" in run(project, "update")


def test_the_labels_of_exports_are_in_use_if_the_project_has_one(project):
    assert EXPORTED not in read_labels(project)
    configure(project, outputs=[{"format": "markdown", "folder": "out/{locale}"}])
    run(project, "check", "--only", "catalogs")

    run(project, "update")

    assert EXPORTED in read_labels(project)


def test_check_asks_for_an_update_when_a_page_starts_to_show_a_label_but_not_when_it_stops(project):
    template = project / "templates/reference.md.j2"
    template.parent.mkdir(exist_ok=True)
    template.write_text("# {{ _('Unique items') }}")
    assert "catalog-stale" in run(project, "check", "--only", "catalogs", code=1)

    run(project, "update")
    assert "Unique items" in read_labels(project)

    template.write_text("# Reference")
    run(project, "check", "--only", "catalogs")


def test_the_pot_file_has_the_labels_of_the_po_file(project):
    pot, po = (
        read_po(file.read_bytes(), "", "ui") for file in (project / "locales/ui.pot", po_file(project, "pl", "ui"))
    )

    assert list(pot.by_key) == list(po.by_key)


@pytest.mark.slow
def test_git_merges_a_label_that_comes_into_use_with_translations_of_all_the_others(project, tmp_path):
    file = po_file(project, "pl", "ui")
    base = file.read_text("utf-8")
    (tmp_path / "base.po").write_text(base, "utf-8")
    head, _, body = base.partition("\n\n")
    (tmp_path / "translator.po").write_text(f"{head}\n\n" + body.replace('msgstr ""', 'msgstr "Napis"'), "utf-8")
    add_enum(project)

    subprocess.run(["git", "merge-file", file, tmp_path / "base.po", tmp_path / "translator.po"], check=True)

    assert not read_labels(project)[LABEL].has_text
    assert read_labels(project)["Light"].translated


@pytest.mark.slow
@pytest.mark.parametrize("api", ["greenhouse", "lamp", "ferry"])
def test_no_output_shows_a_label_that_was_set_aside(project, root, tmp_path, api):
    if api == "greenhouse":
        run(project, "import", root / "docs/en/guides/greenhouse.yaml", "--update")
    elif api == "ferry":
        project = make_ferry(tmp_path / "ferry", "en,pl")
    outputs = [{"format": name, "folder": f"out/{name}/{{locale}}"} for name in ("markdown", "hugo")]
    configure(project, outputs=[] if api == "lamp" else outputs, translations={"publish_drafts": True})
    run(project, "update")
    file = po_file(project, "pl", "common" if api == "ferry" else "light")
    if file.exists():
        drafts = read_po(file.read_bytes(), "", "").mapped(lambda each: replace(each, msgstr=f"Szkic: {each.msgid}"))
        file.write_bytes(format_po(drafts.mapped(PoEntry.as_fuzzy)).encode())

    def flag_unused(entry):
        text = f"NIEUŻYWANE {entry.msgid}" if UNUSED_LABEL in entry.comment else entry.msgid
        return replace(entry, msgstr=text, plurals=(text,) * len(entry.plurals))

    list_all_labels(project, flag_unused)
    run(project, "generate")
    run(project, "build", "--locale", "pl")

    files = [path for folder in ("site", "out") for path in (project / folder).rglob("*") if path.is_file()]
    assert files
    assert [path for path in files if b"NIEU" in path.read_bytes()] == []


def test_a_label_that_stays_in_use_is_not_taken_for_the_former_wording_of_an_unused_one():
    labels = read_po(bundled_path("locales/ui.pot").read_bytes(), "", "ui").by_key

    assert all(each.last_format for each in load_rewordings() if (each.old_context, each.old) in labels)
