"""A project in git, and the edits that its authors and translators make."""

import json
import shutil
import subprocess
from pathlib import Path

import yaml
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.stored_entries import interpret_entry
from msgspec.structs import replace

from tests.commands.invoking import invoke
from tests.support.git_commands import git
from tests.support.small_sources import snapshot, write

KINDS = {
    "Buoy": {
        "group": "sea",
        "fields": {
            "depth": "The depth of the anchor in metres.",
            "light": "The colour that it shows at night.",
            "owner": "The harbour office that maintains it, and gets a report whenever its lamp or its bell fails.",
            "sound": "Whether a bell rings in fog.",
        },
    },
    "Kite": {"group": "sky", "fields": {"line": "The length of the string.", "tail": "How many ribbons trail behind."}},
}
WAYS = ("merge", "rebase", "cherry-pick", "stash pop")


def describe_crd(kind, group, fields):
    properties = {name: {"type": "string", "description": text} for name, text in sorted(fields.items())}
    spec = {"type": "object", "properties": properties}
    schema = {"type": "object", "description": f"One {kind.lower()} of the fleet.", "properties": {"spec": spec}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{kind.lower()}s.{group}.example.com"},
        "spec": {
            "group": f"{group}.example.com",
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": f"{kind.lower()}s"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}],
        },
    }


class Team:
    """One clone. `folder` is the project, which can be below the top of the repository."""

    def __init__(self, top: Path, subfolder: str = ""):
        self.top, self.folder = top, top / subfolder

    def start(self, *options):
        self.folder.mkdir(parents=True, exist_ok=True)
        git(self.top, "init", "-qb", "main")
        self.write_kinds(KINDS)
        self.run(" ".join(("init . crds --locales en,de", *options)))
        return self

    def copy(self, top):
        shutil.copytree(self.top, top, symlinks=True)
        return Team(top, str(self.folder.relative_to(self.top)))

    def run(self, command, status=0):
        result = invoke(self.folder, command)
        assert result.exit_code == status, result.output
        return result.output

    def git(self, command):
        return git(self.top, *command.split())

    def commit(self):
        self.git("add -A")
        self.git("commit -q --allow-empty -m Change")

    def save(self):
        self.run("sync")
        self.commit()

    def diverge(self, ours, theirs, way="merge"):
        """Make each change on its own branch, and bring them together. Return the files that git leaves unmerged."""
        self.git("checkout -qb other")
        theirs()
        self.run("sync")
        if way == "stash pop":
            self.git("add -A")
            self.git("stash")
        else:
            self.commit()
        self.git("checkout -q main")
        ours()
        self.save()
        try:
            self.git(way if way == "stash pop" else f"{way} other")
        except subprocess.CalledProcessError as error:
            if not self.list_unmerged():
                raise AssertionError(error.stderr) from error
        return self.list_unmerged()

    def list_unmerged(self):
        return self.git("diff --name-only --diff-filter=U").split()

    def finish(self):
        """Run `sync`, and assert what it promises after any merge. Return its output."""
        index = self.git("ls-files --stage")
        output = self.run("sync")
        files = self.read_files()
        assert [path for path, content in files.items() if b"<<<<<<<" in content or b">>>>>>>" in content] == []
        assert "resolved" not in self.run("sync")
        assert self.read_files() == files
        assert self.git("ls-files --stage") == index
        # `check` reports a mixed entry until its repair is staged.
        if not self.list_unmerged():
            self.git("add -A")
        self.run("check")
        return output

    def read_files(self):
        files = snapshot(self.top).items()
        return {path: content for path, content in files if not path.startswith(".git/") and ".apiglot/" not in path}

    def read(self, path):
        return (self.folder / path).read_text(encoding="utf-8")

    def substitute(self, path, old, new):
        assert old in self.read(path)
        write(self.folder, {path: self.read(path).replace(old, new)})

    def write_kinds(self, kinds):
        shutil.rmtree(self.folder / "crds", ignore_errors=True)
        for kind, content in kinds.items():
            self.add_kind(kind, content["group"], **content["fields"])

    def add_kind(self, kind, group, **fields):
        text = yaml.safe_dump(json.loads(json.dumps(describe_crd(kind, group, fields))), width=200)
        write(self.folder, {f"crds/{kind.lower()}.yaml": text})

    def write_kind(self, kind, fields=""):
        """Add a hand-written kind in a group of its own."""
        name = kind.lower()
        head = f"group: {name}.example.org\nversion: v1\nkind: {kind}\nplural: {name}s\nscope: Namespaced\n"
        body = f"operations: standard\ndefinitions: [{{name: {kind}, description: A lock., fields: [{fields}]}}]\n"
        write(self.folder, {f"model/{name}/{name}-v1.yaml": head + body})

    def reword(self, old, new, kind="buoy"):
        self.substitute(f"crds/{kind}.yaml", old, new)

    def list_catalogs(self):
        files = sorted(self.folder.glob("locales/de/LC_MESSAGES/*.po"))
        return {file: read_po(file.read_bytes(), file.name, file.stem, "de") for file in files}

    def list_entries(self, *, archived=False):
        catalogs = [catalog for catalog in self.list_catalogs().values() if (catalog.domain == "archive") == archived]
        return {entry.msgid: interpret_entry(entry) for catalog in catalogs for entry in catalog.entries}

    def translate(self, msgid, msgstr=None, *, fuzzy=False):
        """Change the text and the fuzzy flag of an entry, and nothing else, as a PO editor does."""

        def change(entry):
            if entry.msgid != msgid:
                return entry
            flags = (*["fuzzy"] * fuzzy, *(flag for flag in entry.flags if flag != "fuzzy"))
            notes = "" if entry.is_source_copy else entry.notes
            return replace(entry, msgstr=entry.msgstr if msgstr is None else msgstr, flags=flags, notes=notes)

        for file, catalog in self.list_catalogs().items():
            if catalog.domain != "archive" and ("", msgid) in catalog.by_key:
                file.write_text(format_po(catalog.mapped(change)), encoding="utf-8")
