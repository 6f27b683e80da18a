"""A small REST site with a `nav` and an announcement, and a translator who has only its PO files."""

import json
import re

import polib

from tests.i18n.projects import invoke, run
from tests.support.small_sources import write

NAV = """
  - Home: index.md
  - Guides:
      - Money:
          - Fees: fees.md
  - Rides: reference/operations/rides.md
  - Forum: https://forum.example.org/
"""
TITLE = "City bike rental"


def create_site(folder, locales, nav=NAV, announcement="{{ _('We close in May.') }}", title=TITLE):
    operation = {"tags": ["Rides"], "summary": "List rides", "responses": {"204": {"description": "No rides."}}}
    info = {"title": title, "version": "2", "description": "Rent a bike."}
    document = {"openapi": "3.1.0", "info": info, "paths": {"/r": {"get": operation}}}
    write(folder, {"bikes.json": json.dumps(document)})
    invoke("init", folder, folder / "bikes.json", "--locales", locales, "--title", "42")
    edit(folder / "mkdocs.yml", "# custom_dir: theme", "custom_dir: overrides")
    edit(folder / "mkdocs.yml", "  features:\n", "  features:\n    - navigation.tabs\n    - navigation.footer\n")
    write(folder, {f"docs/{locales.split(',')[0]}/fees.md": "# 1\n"})
    set_nav(folder, nav)
    announce(folder, announcement)
    run(folder, "sync")
    return folder


def edit(file, old, new):
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new), encoding="utf-8")


def set_nav(project, nav):
    settings = (project / "mkdocs.yml").read_text(encoding="utf-8").partition("\nnav:")[0]
    write(project, {"mkdocs.yml": f"{settings}\nnav: {nav}\n"})


def announce(project, text, folder="overrides"):
    write(project, {f"{folder}/main.html": '{% extends "base.html" %}{% block announce %}' + text + "{% endblock %}"})


def list_msgids(project, locale, context, domain="ui"):
    file = project / f"locales/{locale}/LC_MESSAGES/{domain}.po"
    entries = polib.pofile(str(file)) if file.is_file() else []
    return [entry.msgid for entry in entries if (entry.msgctxt or "") == context]


def translate(project, locale, translations=None):
    """Enter some translations by msgid, or else give every empty entry a text without Latin letters."""
    for file in (project / "locales" / locale / "LC_MESSAGES").glob("*.po"):
        catalog = polib.pofile(str(file), wrapwidth=0)
        for number, entry in enumerate(catalog.untranslated_entries()):
            invented = " ".join((f"訳{number}", *re.findall(r"\{\w+\}", entry.msgid)))
            entry.msgstr = translations.get(entry.msgid, "") if translations else invented
            entry.msgstr_plural = dict.fromkeys(entry.msgstr_plural, entry.msgstr)
        catalog.save()
