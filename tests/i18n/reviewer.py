"""A project with one hand-written kind, and a reviewer who edits its Ukrainian PO files as text."""

import copy
import json
import shutil
from contextlib import contextmanager

import polib

from tests.i18n.projects import configure, invoke, po_file, run, run_in_thread
from tests.support.small_sources import write

BELL, BELL_UK = "The bell rings twice.", "Дзвінок дзвонить двічі."
KNOWN, KNOWN_UK = "The volume that should be attached.", "Том, який слід приєднати."
"""A text with a built-in translation."""
DOUBT = "Doubtful: this says the opposite"
PAGE = "reference/hall/door-v1.md"


class Hall:
    def __init__(self, root, locale="uk", **settings):
        self.root, self.locale = root, locale
        invoke("init", root, "--locales", f"en,{locale}")
        if settings:
            configure(root, translations=settings)

    def copy(self, root):
        twin = copy.copy(self)
        twin.root = shutil.copytree(self.root, root)
        return twin

    def run(self, *words):
        return run(self.root, *words)

    def describe(self, **descriptions):
        fields = [{"name": name, "type": "string", "description": text} for name, text in descriptions.items()]
        kind = {"group": "hall.example.com", "version": "v1", "kind": "Door", "plural": "doors", "scope": "Cluster"}
        definition = {"name": "Door", "fields": [{"name": "id", "type": "string"}, *fields]}
        write(
            self.root,
            {"model/hall/door-v1.yaml": json.dumps(kind | {"operations": "none", "definitions": [definition]})},
        )

    def release(self, **descriptions):
        self.describe(**descriptions)
        self.run("sync")
        return self

    def file(self, domain="hall"):
        return po_file(self.root, self.locale, domain)

    def find(self, msgid, domain="hall"):
        return polib.pofile(str(self.file(domain))).find(msgid)

    @contextmanager
    def edit(self, msgid, domain="hall"):
        catalog = polib.pofile(str(self.file(domain)), wrapwidth=0)
        yield catalog.find(msgid)
        catalog.save()

    def approve(self, msgid, msgstr=None, domain="hall"):
        with self.edit(msgid, domain) as entry:
            entry.msgstr, entry.fuzzy = entry.msgstr if msgstr is None else msgstr, False

    def empty(self, msgid, domain="hall"):
        with self.edit(msgid, domain) as entry:
            entry.msgstr = ""

    def doubt(self, msgid, domain="hall", comment=DOUBT, *, on_top=False, flagged=True):
        with self.edit(msgid, domain) as entry:
            lines = [comment, entry.tcomment] if on_top else [entry.tcomment, comment]
            entry.tcomment, entry.fuzzy = "\n".join(lines).strip(), flagged

    def end_doubt(self, msgid, domain="hall"):
        with self.edit(msgid, domain) as entry:
            entry.tcomment = "\n".join(line for line in entry.tcomment.split("\n") if "oubtful" not in line)

    def read_page(self):
        self.run("sync")
        return (self.root / "docs" / self.locale / PAGE).read_text(encoding="utf-8")

    def harvest(self, *options, **texts):
        """Harvest a page and its original. `texts` has the English and the translation of each field."""
        head = '---\napi_metadata:\n  apiVersion: "hall.example.com/v1"\n  kind: "Door"\n---\n\n## Door {#Door}\n\n'
        for index, folder in enumerate(("original", "team")):
            fields = "".join(f"- **{name}** (string)\n\n  {pair[index]}\n\n" for name, pair in texts.items())
            write(self.root, {f"{folder}/door-v1.md": head + fields})
        pages = (self.root / "team", "--source-pages", self.root / "original")
        return self.run("harvest", "--locale", self.locale, *pages, *options)

    def ask_model(self, server, *options):
        return run_in_thread(self.root, "translate", "--base-url", server.url, "--model", "tiny", *options)
