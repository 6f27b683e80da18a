"""A small project whose guides are translated in a PO file."""

import json

from apiglot.i18n.po.entries import split_guide_context
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import interpret_entry
from apiglot.listing.translated_pages import compute_checksum

from tests.i18n.projects import configure, edit_entry, invoke, po_file, run, write_crd
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

FEES = """\
# Fees

You can safely retry a payment.

A parcel waits for 3 days.

## Refunds

- Call the desk.
- Show the receipt.
"""
UKRAINIAN = {
    "Fees": "Тарифи",
    "You can safely retry a payment.": "Платіж можна безпечно повторити.",
    "A parcel waits for 3 days.": "Посилка чекає 3 дні.",
    "Refunds": "Повернення",
    "Call the desk.": "Зателефонуйте на стійку.",
    "Show the receipt.": "Покажіть квитанцію.",
}


def make_guides(folder, locales="en,uk"):
    project = folder / "project"
    invoke("init", project, "--locales", locales)
    run(project, "import", write_crd(project, {"watts": "The power of the bulb."}))
    configure(project, translations={"pages": ["guides/"]})
    write(project, {"docs/en/guides/fees.md": FEES})
    run(project, "sync")
    return project


def translate_text(text):
    for english, ukrainian in UKRAINIAN.items():
        text = text.replace(english, ukrainian)
    return text


def translate_entries(project, *msgids):
    for msgid in msgids or UKRAINIAN:
        edit_entry(project, "uk", msgid, "own_pages", msgstr=UKRAINIAN[msgid])


def write_translation(project, text, name="fees.md", front_matter=""):
    """Write the Ukrainian file of a guide, with the checksum of today's original."""
    checksum = compute_checksum((project / "docs/en/guides" / name).read_bytes())
    write(project, {f"docs/uk/guides/{name}": f"---\ntranslated_from: {checksum}\n{front_matter}---\n\n{text}"})


def read_blocks(project, page="guides/fees.md"):
    """Return the Ukrainian entries of a page by msgid."""
    catalog = read_po(po_file(project, "uk", "own_pages").read_bytes(), "", "own_pages")
    entries = [entry for entry in catalog.entries if split_guide_context(entry.msgctxt)[0] == f"page: {page}"]
    return {entry.msgid: interpret_entry(entry) for entry in entries}


def list_findings(project, check):
    result = run_apiglot("check", "--only", "catalogs", "--format", "json", cwd=project, exit_code=None)
    findings = json.loads(result.stdout)["findings"]
    return [finding for finding in findings if finding["check"] == check]
