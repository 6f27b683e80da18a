"""A seeded random walk through a team's year: releases, translators on branches, harvests and full disks.

Every sentence that a person writes has a serial number, so each text can be traced to the English that it was written
for. The walk reports a fault if a command removes a number from the files, or if a reviewed entry has other English.
"""

import copy
import json
import os
import random
import re
import resource
import signal
import subprocess
from collections import Counter
from contextlib import suppress

import polib
from apiglot import ApiglotError, Project

NOUNS = ["oven", "tray", "door", "timer", "glaze", "shelf", "burner", "vent", "probe", "fan", "brick", "cone", "flue"]
VERBS = ["heats", "cools", "opens", "closes", "locks", "checks", "turns", "holds", "feeds", "drains"]
TAILS = ["before firing", "after firing", "at night", "on demand", "during a pause", "when it is empty"]
SERIAL = re.compile(r"№(\d+)")
HINT = re.compile(r"^#\. .*", re.MULTILINE)
SETTINGS = 'operations: false\noutputs: [{format: hugo, folder: "site/{locale}", locales: [uk]}]\n'
PAGE = """---
api_metadata:
  apiVersion: "{version}"
  kind: "{kind}"
---

## {kind} {{#{kind}}}

"""


def split_sentences(text):
    return [sentence for sentence in re.split(r"(?<=\.)\s+", text) if sentence]


def normalize(text):
    return re.sub(r"[\s.]+", " ", text.lower()).strip()


class Api:
    """Three kinds, and the changes that their authors make."""

    def __init__(self, chance):
        self.chance = chance
        self.history = []
        self.kinds = {}
        for kind, group in (("Kiln", "arts"), ("Wheel", "arts"), ("Mould", "clay")):
            fields = {f"f{kind[0].lower()}{number}": self.describe() for number in range(4)}
            self.kinds[kind] = {"group": group, "version": "v1alpha1", "fields": fields}

    def write_sentence(self):
        pick = self.chance.choice
        return f"The {pick(NOUNS)} {pick(VERBS)} the {pick(NOUNS)} {pick(TAILS)}."

    def describe(self):
        lengths = [self.chance.choice([1, 1, 2, 3]) for _ in range(self.chance.choice([1, 1, 2]))]
        return [[self.write_sentence() for _ in range(length)] for length in lengths]

    def change(self):
        self.history.append(copy.deepcopy(self.kinds))
        if self.chance.random() < 0.25 and len(self.history) > 1:
            self.kinds = copy.deepcopy(self.chance.choice(self.history[-4:-1]))
            return
        for _ in range(self.chance.randint(1, 4)):
            fields = self.chance.choice(list(self.kinds.values()))["fields"]
            change = self.chance.choice([self.change_text, self.change_text, self.change_fields])
            change(fields, self.chance.choice(list(fields)))
        if self.chance.random() < 0.3:
            self.change_kind(self.chance.choice(list(self.kinds)))

    def change_text(self, fields, name):
        paragraphs = fields[name]
        sentences = self.chance.choice(paragraphs)
        position = self.chance.randrange(len(sentences))
        match self.chance.choice(["word", "word", "word", "sentence", "paragraph", "join", "split", "case"]):
            case "word":
                sentences[position] = re.sub("|".join(VERBS), self.chance.choice(VERBS), sentences[position])
            case "sentence":
                sentences.insert(position, self.write_sentence())
            case "paragraph":
                paragraphs.insert(self.chance.randint(0, len(paragraphs)), [self.write_sentence()])
            case "join" if len(paragraphs) > 1:
                paragraphs[:2] = [paragraphs[0] + paragraphs[1]]
            case "split" if len(paragraphs[0]) > 1:
                paragraphs[:1] = [paragraphs[0][:1], paragraphs[0][1:]]
            case "case":
                sentences[0] = sentences[0][0].swapcase() + sentences[0][1:]

    def change_fields(self, fields, name):
        match self.chance.choice(["rename", "remove", "add", "share", "swap"]):
            case "rename":
                fields[f"g{self.chance.randrange(999)}"] = fields.pop(name)
            case "remove" if len(fields) > 2:
                del fields[name]
            case "add":
                fields[f"h{self.chance.randrange(999)}"] = self.describe()
            case "share":
                others = self.chance.choice(list(self.kinds.values()))["fields"]
                fields[name] = copy.deepcopy(self.chance.choice(list(others.values())))
            case "swap":
                other = self.chance.choice(list(fields))
                fields[name], fields[other] = fields[other], fields[name]

    def change_kind(self, kind):
        match self.chance.choice(["promote", "rename", "move"]):
            case "promote":
                self.kinds[kind]["version"] = self.chance.choice(["v1beta1", "v1", "v2"])
            case "rename":
                self.kinds[kind.rstrip("0123456789") + str(self.chance.randrange(9))] = self.kinds.pop(kind)
            case "move":
                self.kinds[kind]["group"] = self.chance.choice(["arts", "clay", "zinc"])

    def list_descriptions(self, kind):
        return {name: "\n\n".join(map(" ".join, text)) for name, text in self.kinds[kind]["fields"].items()}

    def format_crds(self):
        documents = []
        for kind, facts in self.kinds.items():
            descriptions = self.list_descriptions(kind)
            fields = {name: {"type": "string", "description": text} for name, text in descriptions.items()}
            schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}}
            group, plural = f"{facts['group']}.example.com", f"{kind.lower()}s"
            version = {"name": facts["version"], "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
            spec = {
                "group": group,
                "scope": "Namespaced",
                "names": {"kind": kind, "plural": plural},
                "versions": [version],
            }
            head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
            documents.append(json.dumps({**head, "metadata": {"name": f"{plural}.{group}"}, "spec": spec}))
        return "\n---\n".join(documents)

    def format_page(self, kind, descriptions):
        facts = self.kinds[kind]
        page = PAGE.format(version=f"{facts['group']}.example.com/{facts['version']}", kind=kind)
        page += f"- **spec** ({kind}Spec)\n\n"
        for name, text in descriptions.items():
            indented = text.replace("\n\n", "\n\n    ")
            page += f"  - **spec.{name}** (string)\n\n    {indented}\n\n"
        return page


class Walk:
    """One project in a Git repository."""

    def __init__(self, seed, root):
        self.chance = random.Random(seed)
        self.root = root
        self.api = Api(self.chance)
        self.english = []
        """The sentence that each serial number translates."""
        self.branches = set()
        self.faults = []
        self.counts = Counter()
        Project.create(root, locales=["en", "uk"], site=False)
        with (root / "apiglot.yml").open("a") as settings:
            settings.write(SETTINGS)
        self.git("init", "-qb", "main")
        self.import_api()

    def step(self):
        steps = [self.release] * 4 + [self.work] * 4 + [self.integrate] * 3
        self.chance.choice([*steps, self.edit_on_main, self.accept, self.harvest, self.fill_disk])()

    def git(self, *words, check=True):
        options = ("-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "core.editor=true")
        return subprocess.run(["git", *options, *words], cwd=self.root, capture_output=True, text=True, check=check)

    def commit(self, subject):
        self.git("add", "-A")
        self.git("commit", "-qm", subject, "--allow-empty")

    def list_catalogs(self):
        return [file for file in sorted(self.root.glob("locales/uk/LC_MESSAGES/*.po")) if file.stem != "ui"]

    def find_serials(self):
        files = (*self.list_catalogs(), *self.root.glob("site/uk/old/*.md"))
        # A hint only quotes a sentence, so it does not count as storing one.
        texts = (HINT.sub("", file.read_text(encoding="utf-8")).replace('"\n"', "") for file in files)
        return {int(number) for text in texts for number in SERIAL.findall(text)}

    def run(self, name, command):
        self.counts[name] += 1
        before = self.find_serials()
        command(Project.load(self.root))
        if lost := before - self.find_serials():
            self.faults.append(f"{name} lost {sorted(lost)}")
        for file in self.list_catalogs():
            for entry in polib.pofile(str(file)).translated_entries():
                written_for = " ".join(self.english[int(number)] for number in SERIAL.findall(entry.msgstr))
                if written_for and normalize(written_for) != normalize(entry.msgid):
                    self.faults.append(f"after {name}, {entry.msgid!r} has the reviewed text for {written_for!r}")

    def translate(self, english):
        sentences = []
        for sentence in split_sentences(english):
            sentences.append(f"Речення №{len(self.english)} описує, як працює ця піч.")
            self.english.append(sentence)
        return " ".join(sentences)

    def edit_catalogs(self, editor, share):
        """Translate some messages, leave some revisions fuzzy, and save the files as an editor does."""
        for file in self.list_catalogs():
            if file.stem == "archive":
                continue
            catalog = polib.pofile(str(file), wrapwidth=0 if editor == "unwrapped" else 78)
            for entry in catalog:
                is_own = re.match(rf"[Tt]he ({'|'.join(NOUNS)}) ", entry.msgid)
                if is_own and self.chance.random() < (share / 6 if entry.translated() else share):
                    entry.msgstr = self.translate(entry.msgid)
                    if entry.fuzzy and self.chance.random() < 0.7:
                        entry.flags.remove("fuzzy")
                        entry.previous_msgid = None
            catalog.save()
            if editor == "gettext":
                subprocess.run(["msgcat", "--output-file", file, file], check=True)

    def import_api(self):
        (self.root / "crds.yaml").write_text(self.api.format_crds())
        self.run("import", lambda project: project.import_and_update(self.root / "crds.yaml"))
        self.commit("Import a release")

    def release(self):
        self.api.change()
        self.import_api()

    def fill_disk(self):
        """Import a release in a process that cannot write large files, and then again."""
        self.api.change()
        (self.root / "crds.yaml").write_text(self.api.format_crds())
        limit = self.chance.choice([file.stat().st_size for file in self.list_catalogs()])
        self.run("failed import", lambda project: self.import_with_limit(project, limit))
        self.import_api()

    def import_with_limit(self, project, limit):
        if child := os.fork():
            assert os.waitpid(child, 0)[1] == 0
            return
        code = 1
        try:
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
            with suppress(ApiglotError):
                project.import_and_update(self.root / "crds.yaml")
            code = 0
        finally:
            os._exit(code)

    def edit_on_main(self):
        self.edit_catalogs(self.chance.choice(["wrapped", "gettext"]), share=0.3)
        if self.chance.random() < 0.5:
            self.run("update", Project.update_catalogs)
        self.commit("Translate on main")

    def accept(self):
        term = self.chance.choice(NOUNS)
        with suppress(ApiglotError):
            self.run("accept", lambda project: project.update_catalogs(accept=[f"term:{term}"], doubtful=True))
        self.commit("Accept drafts")

    def harvest(self):
        """Harvest a page that also describes a removed field, and replace it."""
        kind = self.chance.choice(list(self.api.kinds))
        english = self.api.list_descriptions(kind) | {"removed": self.api.write_sentence()}
        translated = {name: "\n\n".join(map(self.translate, text.split("\n\n"))) for name, text in english.items()}
        pages = [self.root / "site" / locale / "old" / f"{kind.lower()}.md" for locale in ("en", "uk")]
        for page, descriptions in zip(pages, (english, translated), strict=True):
            page.parent.mkdir(parents=True, exist_ok=True)
            page.write_text(self.api.format_page(kind, descriptions), encoding="utf-8")
        self.run("harvest", lambda project: project.harvest(pages[1], locale="uk", source_pages=[pages[0]]))
        self.run("replace", lambda project: project.generate(replace_harvested=True))
        assert not pages[1].exists()
        self.commit("Harvest a page")

    def work(self):
        editor = self.chance.choice(["wrapped", "unwrapped", "gettext"])
        self.git("checkout", "-q", *([] if editor in self.branches else ["-B"]), editor)
        self.branches.add(editor)
        self.edit_catalogs(editor, share=self.chance.choice([0.1, 0.1, 0.6]))
        if self.chance.random() < 0.3:
            self.run("update", Project.update_catalogs)
        self.commit("Translate")
        self.git("checkout", "-q", "main")

    def integrate(self):
        if not self.branches:
            self.work()
            return
        branch = self.chance.choice(sorted(self.branches))
        self.branches.remove(branch)
        files = self.git("diff", "--name-only", "--diff-filter=AM", f"main...{branch}", "--", "*.po").stdout.split()
        way = self.chance.choice(["merge", "rebase", "stale file"])
        if way == "stale file":
            self.git("checkout", branch, "--", *files, check=False) if files else None
        elif not self.merge_cleanly(branch, way):
            way = "conflict"
            self.keep_translators_side(branch, files)
        self.run(way, Project.update_catalogs)
        self.commit(f"Take in a branch: {way}")

    def merge_cleanly(self, branch, way):
        if way == "rebase":
            is_clean = not self.git("rebase", "main", branch, check=False).returncode
            self.git("rebase", "--abort", check=False)
            self.git("checkout", "-q", "main")
            if not is_clean:
                return False
        is_clean = not self.git("merge", "--no-edit", branch, check=False).returncode
        self.git("merge", "--abort", check=False)
        return is_clean

    def keep_translators_side(self, branch, files):
        """Resolve each conflict with the branch's lines. If that breaks a file, take the branch's files whole."""
        self.git("merge", "--no-edit", "--strategy-option=theirs", branch, check=False)
        if Project.load(self.root).languages.catalogs.errors:
            self.git("checkout", "ORIG_HEAD", "--", "locales")
            self.git("checkout", branch, "--", *files)


def take_walk(seed, root, steps):
    """Return a walk after some steps, or after the first one with a fault."""
    walk = Walk(seed, root)
    for _ in range(steps):
        if not walk.faults:
            walk.step()
    return walk
