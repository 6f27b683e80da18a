"""A hand-written project in git with one translated paragraph, and what its writers and translators do to it."""

import itertools
import shutil
import subprocess
from contextlib import chdir, suppress

from tests.i18n.projects import edit_entry, read_entries
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.small_sources import write

MODEL = "model/definitions/thing.yaml"
# Git merges the edits of the first and the last line without a conflict.
DEFINITION = """\
definitions:
- name: Thing
  fields:
  - name: part
    type: string
    description: |-
      Includes the lamps
      that are lit.
      It is checked evry minute.
"""
MISTAKE = "Включва угасените лампи. Проверява се всяка минута."
CORRECTION = "Включва светещите лампи. Проверява се всяка минута."
WAYS = ("merge", "merge back", "rebase", "rebase back", "squash", "cherry-pick", "cherry-pick back")


class Lamps:
    def __init__(self, folder):
        self.folder = folder
        # With one message, the same edit on two branches within a second would be one commit.
        self._commit_numbers = itertools.count(1)

    def start(self):
        self.git("init", "-qb", "main")
        self.run("init", ".", "--locales", "en,bg", "--no-site")
        write(self.folder, {MODEL: DEFINITION})
        self.run("sync")
        self.translate(MISTAKE)
        return self

    def copy(self, folder):
        shutil.copytree(self.folder, folder)
        return Lamps(folder)

    def run(self, *words):
        with chdir(self.folder):
            return run_apiglot(*words, exit_code=0).output

    def git(self, *words):
        return git(self.folder, "-c", "core.editor=true", *words)

    def commit(self):
        self.git("add", "-A")
        self.git("commit", "-q", "--allow-empty", "-m", f"Change {next(self._commit_numbers)}")

    @property
    def entry(self):
        entries = read_entries(self.folder, "bg", "common").values()
        return next(entry for entry in entries if "the lamps" in entry.msgid)

    @property
    def published(self):
        return self.entry.msgstr if self.entry.is_published else None

    def edit(self, old, new):
        text = (self.folder / MODEL).read_text()
        assert old in text
        write(self.folder, {MODEL: text.replace(old, new)})

    def change(self, old, new):
        """Edit the English, and leave its translation outdated."""
        self.edit(old, new)
        self.run("update")
        self.commit()

    def accept(self, sentence):
        output = self.run("update", "--accept", sentence)
        self.commit()
        return output

    def reword(self, old, new):
        """Replace a word of the last sentence, and keep the translation."""
        self.edit(old, new)
        return self.accept(f"It is checked {new} minute.")

    def translate(self, text):
        edit_entry(self.folder, "bg", self.entry.msgid, "common", msgstr=text, flags=(), previous="", notes="")
        self.commit()

    def correct(self):
        self.translate(CORRECTION)

    def withdraw(self):
        edit_entry(self.folder, "bg", self.entry.msgid, "common", flags=("fuzzy",), notes="Doubtful: the opposite")
        self.commit()

    def diverge(self, on_main, on_other, way, *, english="main"):
        """Do one thing on each branch, and join them. In a conflict of the model, keep the `english` of that branch."""
        self.git("checkout", "-qb", "other")
        on_other()
        self.git("checkout", "-q", "main")
        on_main()
        chosen = self.git("show", f"{english}:{MODEL}")
        current, other = ("other", "main") if way.endswith(" back") else ("main", "other")
        self.git("checkout", "-q", current)
        command = way.removesuffix(" back")
        steps = {"squash": ("merge", "--squash", other), "cherry-pick": ("cherry-pick", f"..{other}")}
        self.join(steps.get(command, (command, other)), chosen)

    def join(self, command, chosen_model=""):
        with suppress(subprocess.CalledProcessError):
            self.git(*command)
        while unmerged := self.git("diff", "--name-only", "--diff-filter=U").split():
            if MODEL in unmerged:
                write(self.folder, {MODEL: chosen_model.rstrip("\n") + "\n"})
            self.run("sync")
            self.commit()
            if command[0] != "merge":
                with suppress(subprocess.CalledProcessError):
                    self.git(command[0], "--continue")
        self.run("sync")
        self.commit()
