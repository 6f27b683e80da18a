"""A project whose guides are translated in a PO file, and a translator's edits of that file."""

import lxml.html
import polib
from apiglot import Project
from apiglot.i18n.po.entries import split_guide_context

from tests.i18n.projects import configure, po_file, run
from tests.site.projects import write_files

MODEL = "operations: [{summary: List parcels, method: GET, path: /parcels, tag: Parcels, responses: [{code: 204}]}]\n"


def create_guides(project, guides, locales=("en", "uk"), **translations):
    Project.create(project, locales=locales)
    write_files(project, {"model/discovery.yaml": MODEL})
    configure(project, translations={"pages": ["guides/"], **translations})
    edit_guides(project, guides)
    return project


def write_guides(project, guides):
    """Write the English guides by their names, or delete those whose text is None."""
    for name, text in guides.items():
        if text is None:
            (project / "docs/en/guides" / name).unlink()
        else:
            write_files(project / "docs/en/guides", {name: text})


def edit_guides(project, guides):
    write_guides(project, guides)
    return run(project, "sync")


def open_catalog(project, locale="uk", domain="own_pages"):
    return polib.pofile(str(po_file(project, locale, domain)), wrapwidth=0)


def translate(project, translations, locale="uk", *, fuzzy=False, comment=""):
    """Enter translations by msgid, in every page that has the text."""
    catalog = open_catalog(project, locale)
    assert set() == translations.keys() - {entry.msgid for entry in catalog}
    for entry in catalog:
        if entry.msgid in translations:
            entry.msgstr, entry.previous_msgid, entry.tcomment = translations[entry.msgid], None, comment
            entry.flags = ["fuzzy"] if fuzzy else []
    catalog.save()


def list_entries(project, name):
    entries = [entry for entry in open_catalog(project) if entry.msgctxt]
    return [entry for entry in entries if split_guide_context(entry.msgctxt)[0] == f"page: guides/{name}"]


def find_entry(project, name, msgid):
    return next((entry for entry in list_entries(project, name) if entry.msgid == msgid), None)


def list_shown(project, name):
    """Return the Ukrainian texts that the next build shows on a guide, by msgid."""
    translations = Project.load(project).languages.translations("uk")
    texts = [translations.lookup(entry.msgid, entry.msgctxt) for entry in list_entries(project, name)]
    return {text.source: text.text for text in texts if text.state != "fallback"}


def read_built_page(project, url):
    return lxml.html.fromstring((project / "site" / url / "index.html").read_text(encoding="utf-8"))
