"""Two random branches of one project, which git has merged.

A history has many small catalogs, because git aligns the lines of each on its own. Every text has a unique number.
"""

import itertools
import random
import re
import subprocess
from contextlib import suppress
from dataclasses import dataclass, field

import polib
import yaml
from apiglot.i18n.merging.prefilled import checksum_text

from tests.commands.merging.team import WAYS, Team, describe_crd
from tests.support.small_sources import write

KINDS = [f"Boat{letter}" for letter in "abcdefghijklmnopqrst"]
WORDS = ["".join(letters) for letters in itertools.product("bdklmrst", "aeiou", ("ld", "mp", "nt", "sk"))]
SOURCES = ("model", "crds", "openapi")
EDITORS = ("plain", "plain", "crlf", "msgcat")
CHANGES = ("rename", "rename", "rename", "reword", "respell", "respell", "add", "remove", "share")
EDITS = ("correct",) * 6 + ("approve", "approve", "draft", "model", "doubt", "empty", "remark")
RESPELLED_FIELD = 2
"""Only this field of a kind loses a full stop. It shares no text, because a shared one would split in two."""


@dataclass(frozen=True)
class State:
    """A message's translation in one version. Equal states have the same text and approval."""

    text: str = ""
    is_approved: bool = False
    remarks: tuple = field(default=(), compare=False)
    is_respelled: bool = field(default=False, compare=False)


class History(Team):
    """`fields` maps a kind and a number to the name of a field and its paragraphs."""

    def __init__(self, top, seed):
        super().__init__(top)
        self.rng, self.numbers = random.Random(seed), itertools.count(1000)
        ways = (*WAYS, "merge --squash")
        self.source, self.editor, self.way = (options[seed % len(options)] for options in (SOURCES, EDITORS, ways))

    def merge_branches(self):
        """Make the branches, and let git merge them. Return the states of the base, of our side and of theirs."""
        fields, base = self.commit_base()
        keys = self.rng.sample(sorted(fields), len(fields))

        self.git("checkout -qb other")
        changed = self.change_fields(fields, keys[: self.rng.choice((0, 6))], CHANGES)
        theirs = self.edit_catalogs((0.3, 0.7, 1), EDITS)
        self.git("stash" if self.way == "stash pop" else "commit -qm Theirs")

        self.git("checkout -q main")
        first = self.change_fields(fields, keys[-30:], CHANGES)
        changed |= first | self.change_fields(fields | first, keys[-20:], CHANGES)
        ours = self.edit_catalogs((0, 0, 0.2), EDITS)
        self.git("commit -qm Ours")

        with suppress(subprocess.CalledProcessError):
            self.git(self.way if self.way == "stash pop" else f"{self.way} other")
        self.write_source(fields | changed)  # People resolve the files that they wrote.
        return base, ours, theirs

    def commit_base(self):
        """Commit a project with approved, model-written, outdated and empty entries."""
        fields = {}
        for kind, number in itertools.product(KINDS, range(3)):
            fields[kind, number] = (f"mast{number}", [self.make_text() for _ in range(self.rng.randint(1, 3))])
        self.git("init -qb main")
        self.git(f"config merge.conflictStyle {self.rng.choice(('merge', 'diff3', 'zdiff3'))}")
        source = "" if self.source == "model" else self.source
        if source:
            self.write_source(fields)
        self.run(f"init . {source} --locales en,de,fr --no-commit-pages")
        if self.editor == "crlf":
            write(self.folder, {".gitattributes": "*.po text eol=crlf\n"})
        self.change_fields(fields, (), ())
        self.edit_catalogs((0.5, 1), ("correct", "correct", "model"))
        fields |= self.change_fields(fields, self.rng.sample(sorted(fields), len(fields) // 2), ("reword",))
        self.commit()
        return fields, self.read_states()

    def make_text(self, author="Source"):
        words = self.rng.sample(WORDS, self.rng.choice((3, 12)))
        return f"{author}{next(self.numbers)} {' '.join(words)} of it."

    def change_fields(self, fields, keys, changes):
        """Change some fields, update the catalogs, and return the changed fields."""
        changed = {}
        for kind, number in keys:
            name, texts = fields[kind, number][0], list(fields[kind, number][1])
            change, index = self.rng.choice(changes), self.rng.randrange(len(texts))
            if change == "rename":
                name = f"{self.rng.choice(WORDS)}{number}"
            elif change == "reword":
                texts[index] = f"Source{next(self.numbers)} {texts[index].partition(' ')[2]}"
            elif change == "respell" and number == RESPELLED_FIELD:
                texts[index] = texts[index].rstrip(".")
            elif change == "add":
                texts.insert(index, self.make_text())
            elif change == "remove" and len(texts) > 1:
                del texts[index]
            elif change == "share" and number != RESPELLED_FIELD:  # The message moves to common.po.
                _, other_texts = fields[self.rng.choice(KINDS), 0]
                texts.append(other_texts[0])
            changed[kind, number] = (name, texts)
        self.write_source(fields | changed)
        self.run("update" if self.source == "model" else "import --update")
        return changed

    def write_source(self, fields):
        files, schemas = {}, {}
        for kind in KINDS:
            name = kind.lower()
            own_fields = sorted(value for (owner, _), value in fields.items() if owner == kind)
            descriptions = {key: "\n\n".join(texts) for key, texts in own_fields}
            properties = {key: {"type": "string", "description": text} for key, text in descriptions.items()}
            schemas[kind] = {"type": "object", "properties": properties}
            if self.source == "crds":
                files[f"crds/{name}.yaml"] = describe_crd(kind, name, descriptions)
            elif self.source == "model":
                definition = {"name": kind, "fields": [{"name": key, **rest} for key, rest in properties.items()]}
                names = {"group": f"{name}.example.com", "version": "v1", "kind": kind, "plural": f"{name}s"}
                content = {"scope": "Cluster", "operations": "none", "definitions": [definition]}
                files[f"model/{name}/{name}-v1.yaml"] = names | content
        if self.source == "openapi":
            head = {"openapi": "3.0.3", "info": {"title": "Boats", "version": "1"}, "paths": {}}
            files["openapi/boats.yaml"] = head | {"components": {"schemas": schemas}}
        write(self.folder, {path: yaml.dump(content, Dumper=yaml.CSafeDumper) for path, content in files.items()})

    def list_po_files(self):
        return [file for file in sorted(self.folder.glob("locales/*/LC_MESSAGES/*.po")) if file.stem != "archive"]

    def edit_catalogs(self, shares, edits):
        """Edit a share of each catalog's entries as a person or a model does, and run no command."""
        for file in self.list_po_files():
            header, *entries = file.read_text("utf-8").rstrip().split("\n\n")
            share = self.rng.choice(shares)
            entries = [self.edit_entry(text, edits) if self.rng.random() < share else text for text in entries]
            newline = "\r\n" if self.editor == "crlf" else "\n"
            file.write_text("\n\n".join((header, *entries)) + "\n", "utf-8", newline=newline)
            if self.editor == "msgcat":
                subprocess.run(["msgcat", "-o", file, file], check=True)
        self.git("add -A")
        return self.read_states()

    def edit_entry(self, text, edits):
        entry, edit = polib.pofile(text, encoding="utf-8")[0], self.rng.choice(edits)
        if not entry.msgid.startswith("Source") or (edit == "model" and entry.translated()):
            return text
        if edit == "remark":
            return f"# Remark{next(self.numbers)}\n{text}"
        if edit == "empty":
            entry.msgstr = ""
        elif edit in {"correct", "draft"}:
            entry.msgstr = self.make_text("Person")
        elif edit == "model":
            entry.msgstr, entry.previous_msgid = self.make_text("Model"), None
            checksums = f"{checksum_text(entry.msgid)}:{checksum_text(entry.msgstr)}"
            entry.tcomment = f"Origin: draft, model-written. [model:{checksums}]"
        entry.flags = ["fuzzy"] if entry.msgstr and edit in {"draft", "model", "doubt"} else []
        return entry.__unicode__(wrapwidth=0).rstrip()

    def read_states(self):
        """Return the state of each message in each locale. A final full stop is cosmetic, so the key has none."""
        states = {}
        for file in self.list_po_files():
            for entry in polib.pofile(str(file)):
                msgid, remarks = entry.msgid.rstrip("."), tuple(re.findall(r"Remark\d+", entry.tcomment))
                text = "" if entry.msgstr == "..." else entry.msgstr  # The dots of a wrapped file are no translation.
                is_approved = bool(text) and entry.translated()
                states[file.parts[-3], msgid] = State(text, is_approved, remarks, msgid == entry.msgid)
        return states
