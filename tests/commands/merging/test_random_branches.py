"""Whatever two branches do, a merge and `sync` lose, misplace and approve nothing.

Each text has a number, and each translation repeats that of its source text, so a misplaced one shows.
"""

import copy
import random
import re

import pytest

from tests.commands.merging.team import KINDS

pytestmark = pytest.mark.slow
WORDS = ("anchor", "bell", "chain", "deck", "flag", "hull", "keel", "mast", "oar", "rope", "sail", "wave")


class Branch:
    """One person's random work. The two people never change the same field in the source, nor the same entry."""

    def __init__(self, team, kinds, rng, side):
        self.team, self.rng, self.side = team, rng, side
        self.kinds = copy.deepcopy(kinds)
        self.base = kinds
        self.changes = {}
        """The new text of each (kind, field), or None."""
        self.work = {}
        """The translation of each text, and whether it is approved."""
        self._count = 0

    def make_text(self):
        self._count += 1
        words = " ".join(self.rng.sample(WORDS, self.rng.choice((3, 11))))
        return f"Text {self.side + 1}{self._count:02} about the {words}."

    def list_own(self, items, salt):
        return [item for item in sorted(items) if random.Random(f"{salt}{item}").randrange(2) == self.side]

    def change_field(self, kind, field, text):
        self.changes[kind, field] = text
        apply_changes(self.kinds, {(kind, field): text})
        self.team.write_kinds(self.kinds)

    def choose_field(self):
        fields = [(kind, field) for kind, content in self.kinds.items() for field in content["fields"]]
        return self.rng.choice(self.list_own(fields, "source"))

    def reword(self):
        self.change_field(*self.choose_field(), self.make_text())

    def remove_field(self):
        self.change_field(*self.choose_field(), None)

    def add_field(self):
        self.change_field(self.rng.choice(sorted(self.base)), f"{self.rng.choice(WORDS)}{self.side}", self.make_text())

    def add_kind(self):
        group = self.rng.choice(("sea", "river"))
        self.change_field(f"{group.capitalize()}{'AB'[self.side]}", "name", self.make_text())

    def translate(self):
        self.team.run("update")
        texts = [text for text in self.team.list_entries() if text.startswith("Text ")]
        for text in self.rng.sample(self.list_own(texts, "catalog"), 2):
            entry = self.team.list_entries()[text]
            is_approval = entry.state == "draft"
            msgstr = entry.msgstr if is_approval else translate(text, self.rng.choice(("neu", "anders")))
            is_approved = is_approval or entry.fuzzy or self.rng.random() < 0.7
            self.team.translate(text, msgstr, fuzzy=not is_approved)
            self.work[text] = (msgstr, is_approved)

    def do_work(self):
        for step in self.rng.choices((self.reword, self.reword, self.remove_field, self.add_field, self.add_kind), k=2):
            step()
        self.translate()


def translate(text, word):
    return f"Satz {text.split()[1]} ist {word} und nennt einige Teile des Schiffes."


def apply_changes(kinds, changes):
    for (kind, field), text in changes.items():
        fields = kinds.setdefault(kind, {"group": kind[:-1].lower(), "fields": {}})["fields"]
        fields.pop(field, None)
        if text:
            fields[field] = text


@pytest.fixture(scope="module")
def starts(templates, tmp_path_factory):
    rng, kinds, work = random.Random(0), {}, {}
    for position, (kind, content) in enumerate(KINDS.items()):
        texts = (f"Text 9{position}{number} about the {' '.join(rng.sample(WORDS, 4))}." for number in range(7))
        kinds[kind] = {"group": content["group"], "fields": dict(zip(WORDS, texts, strict=False))}
        for number, text in enumerate(kinds[kind]["fields"].values()):
            if number % 3:
                work[text] = (translate(text, "alt"), number % 3 == 1)

    teams = {}
    for pages, template in templates.items():
        team = teams[pages] = template.copy(tmp_path_factory.mktemp(pages) / "clone")
        team.write_kinds(kinds)
        team.run("sync")
        for text, (msgstr, is_approved) in work.items():
            team.translate(text, msgstr, fuzzy=not is_approved)
        team.save()
    return teams, kinds, work


@pytest.mark.parametrize("seed", range(40))
@pytest.mark.ci_cases(seed=[0, 1, 2, 3])
def test_nothing_is_lost_misplaced_or_approved(starts, tmp_path, seed):
    teams, kinds, work = starts
    team = teams[("committed", "ignored")[seed % 2]].copy(tmp_path / "clone")
    rng = random.Random(seed)
    team.git(f"config merge.conflictStyle {rng.choice(('merge', 'diff3', 'zdiff3'))}")
    ours, theirs = Branch(team, kinds, rng, 0), Branch(team, kinds, rng, 1)
    team.diverge(ours.do_work, theirs.do_work, ("merge", "rebase")[seed // 2 % 2])
    merged = copy.deepcopy(kinds)
    apply_changes(merged, ours.changes | theirs.changes)
    team.write_kinds(merged)

    assert "warning" not in team.finish()

    entries, archived = team.list_entries(), team.list_entries(archived=True)
    current = {text for content in merged.values() for text in content["fields"].values()}
    assert {text for text in entries if text.startswith("Text ")} == current
    expected = work | ours.work | theirs.work
    for text, (msgstr, is_approved) in expected.items():
        entry = (entries if text in current else archived)[text]
        assert (entry.msgstr, entry.translated) == (msgstr, is_approved), text
    for text in current - expected.keys():
        assert entries[text].state in {"untranslated", "outdated"}, text
        if entries[text].has_text:
            # An outdated entry has the newest translation of the text that it replaced.
            assert entries[text].msgstr == expected[entries[text].previous][0]
    pages = "".join(page.read_text(encoding="utf-8") for page in team.folder.glob("docs/de/reference/*/*.md"))
    published = {expected[text][0] for text in current & expected.keys() if expected[text][1]}
    assert set(re.findall(r"Satz \d+ .*?\.", pages)) == published

    team.commit()
    team.run("check")
