"""A translator gives a link another URL."""

import pytest
from apiglot.commands.translating.machine.draft_tasks import select_tasks
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import Translations
from apiglot.workspace.state import ProjectState

from tests.i18n.projects import (
    configure,
    edit_entry,
    make_project,
    po_file,
    read_entries,
    read_stats,
    render_page,
    run,
)
from tests.site.projects import write_files

GUIDE, COLOURS, METADATA = (f"https://example.org/{name}" for name in ("guide", "docs/colours", "metadata"))
DESCRIPTIONS = {"colour": f"The colour. More info: {COLOURS}", "size": f"See the [guide]({GUIDE})."}


@pytest.mark.slow
def test_entry_changes_the_links_of_headers_descriptions_and_types(tmp_path):
    project = make_project(tmp_path, "en,uk,ko", DESCRIPTIONS)
    write_files(project / "model/overlay", {"light/lamp-v1.yaml": f"links: [{{text: Guide, url: '{GUIDE}'}}]"})
    configure(project, links={"io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta": METADATA})
    run(project, "update")
    edit_entry(project, "uk", DESCRIPTIONS["colour"], msgstr=f"Колір. Докладніше: {COLOURS}")
    before, korean = render_page(project, "uk"), read_stats(project, "ko")
    urls = {url: url.replace(".org", ".org.ua") for url in (GUIDE, COLOURS, METADATA)}
    assert all(url in before for url in urls)

    with po_file(project, "uk").open("a", encoding="utf-8") as catalog:
        catalog.writelines(f'\nmsgctxt "URL"\nmsgid "{old}"\nmsgstr "{new}"\n' for old, new in urls.items())

    assert before.replace("example.org/", "example.org.ua/") == render_page(project, "uk")
    run(project, "sync")
    run(project, "check")
    assert urls == {url: read_entries(project, "uk", "ui")[url].msgstr for url in urls}
    assert "example.org/" not in render_page(project, "uk")
    assert "Unused" not in read_entries(project, "uk", "ui")[GUIDE].comment
    assert korean == read_stats(project, "ko")


@pytest.mark.slow
def test_catalog_offers_the_links_that_no_text_has_without_asking_for_them(tmp_path):
    project = make_project(tmp_path, "en,uk", DESCRIPTIONS)
    write_files(project / "model/overlay", {"light/lamp-v1.yaml": f"links: [{{text: Guide, url: '{GUIDE}'}}]"})
    configure(project, links={"io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta": METADATA})
    run(project, "sync")

    entries = read_entries(project, "uk", "ui").values()
    assert {GUIDE: "", METADATA: ""} == {entry.msgid: entry.msgstr for entry in entries if entry.msgctxt == "URL"}
    assert "URL" not in {task.entry.msgctxt for task in select_tasks(ProjectState(project))["uk"]}

    # A PO editor can fill an entry, but cannot add one.
    file, empty = po_file(project, "uk", "ui"), f'msgid "{GUIDE}"\nmsgstr "'
    file.write_text(file.read_text(encoding="utf-8").replace(empty, f"{empty}{GUIDE}/uk"), encoding="utf-8")

    assert f"[Guide]({GUIDE}/uk)" in render_page(project, "uk")
    assert METADATA not in run(project, "check", "--format", "json")


@pytest.mark.parametrize(
    ("msgstr", "shown"),
    [
        ("https://example.net/2/світло_(фізика)", "https://example.net/2/світло_%28фізика%29"),
        ("javascript:alert(1)", None),
        ("https://example.org/a b", None),
        ('https://example.org/"><b>', None),
        ("/uk/guide", None),
    ],
)
def test_text_that_is_no_url_is_ignored_with_a_warning(msgstr, shown):
    entry = PoEntry(msgctxt="URL", msgid=GUIDE, msgstr=msgstr)
    findings = check_translation(entry, CheckContext(locale="uk"))

    assert shown == Translations("uk", [Catalog(domain="ui", entries=(entry,))]).urls.get(GUIDE)
    assert ([] if shown else ["link-different"]) == [finding.check for finding in findings]


@pytest.mark.slow
def test_script_in_a_link_of_a_kind_reaches_no_page(tmp_path):
    project = make_project(tmp_path, "en")
    with (project / "model/light/lamp-v1.yaml").open("a", encoding="utf-8") as model:
        model.write("links: [{text: Guide, url: 'javascript:alert(1)'}]\n")
    run(project, "generate", "--format", "markdown", "--output", tmp_path / "export")
    exported = "".join(file.read_text(encoding="utf-8") for file in (tmp_path / "export").rglob("*.md"))

    for text in (exported, render_page(project, "en")):
        assert "Guide" in text
        assert "javascript:" not in text
