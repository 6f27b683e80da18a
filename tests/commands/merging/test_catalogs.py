"""`sync` merges catalogs by entry, and stops only if two people want different texts."""

import re
import shutil
import subprocess

import polib
import pytest
import yaml
from apiglot.i18n.merging.provenance import read_provenance

from tests.commands.merging.team import WAYS, describe_crd
from tests.commands.merging.texts import DEPTH, DRAFT, GERMAN, LIGHT, LINE, OWNER, SOUND, TAIL

pytestmark = pytest.mark.slow
SEA = "locales/de/LC_MESSAGES/sea.po"
DEEPER = "How far down the chain reaches."
UNUSED = "Deprecated: use mooring instead."
ANCHOR, CHAIN = "The anchor lies on the sea bed.", "Its chain must be long enough for the tide."


def add_kind(team, kind, group="sea"):
    team.add_kind(kind, group, name=f"What sailors call this {kind.lower()}.")
    team.run("sync")
    team.translate(f"What sailors call this {kind.lower()}.", f"Wie man dieses {kind} nennt.")


def add_two_kinds(team, way="merge"):
    unmerged = team.diverge(lambda: add_kind(team, "Raft"), lambda: add_kind(team, "Reef"), way)
    assert f"api/{SEA}" in unmerged


def translate_differently(team):
    def translate(word):
        team.translate(DEPTH, f"Die Tiefe in Metern, {word}.")
        team.translate(OWNER, f"Das Hafenamt, {word}.")
        add_kind(team, word.capitalize())

    team.diverge(lambda: translate("links"), lambda: translate("rechts"))


def keep_their_first_entry(team):
    pattern = r"<<<<<<<.*?\n=======\n(.*?)>>>>>>>[^\n]*\n"
    (team.folder / SEA).write_text(re.sub(pattern, r"\1", team.read(SEA), count=1, flags=re.DOTALL), encoding="utf-8")


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("style", ["merge", "diff3", "zdiff3"])
@pytest.mark.ci_each_value
def test_two_new_kinds_keep_their_translations(team, way, style):
    team.git(f"config merge.conflictStyle {style}")
    add_two_kinds(team, way)

    output = team.finish()

    assert re.search(rf"merged by entry: .*{SEA}", output)
    assert "warning" not in output
    assert "Wie man dieses Raft nennt." in team.read("docs/de/reference/sea/raft-v1.md")
    assert "Wie man dieses Reef nennt." in team.read("docs/de/reference/sea/reef-v1.md")
    assert not (team.folder / ".apiglot/replaced").exists()


def test_files_that_were_staged_with_long_markers_are_resolved(team):
    (team.top / ".git/info").mkdir(exist_ok=True)
    (team.top / ".git/info/attributes").write_text("* conflict-marker-size=12\n")
    add_two_kinds(team)
    team.git("add -A")

    team.finish()

    assert team.list_entries()["What sailors call this reef."].translated


def test_two_rewordings_merge_without_a_conflict(templates, tmp_path):
    team = templates["ignored"].copy(tmp_path / "clone")

    unmerged = team.diverge(lambda: team.reword(DEPTH, DEEPER), lambda: team.reword(LIGHT, "Its glow after dusk."))

    assert unmerged == []
    assert team.list_entries(archived=True).keys() == {DEPTH, LIGHT}
    team.run("check")


def test_two_new_archives_are_united(team):
    (team.folder / "locales/de/LC_MESSAGES/archive.po").unlink()
    team.commit()
    unmerged = team.diverge(lambda: team.reword(DEPTH, DEEPER), lambda: team.reword(LINE, "Its reach.", "kite"))
    assert "api/locales/de/LC_MESSAGES/archive.po" in unmerged

    team.finish()

    archived = {msgid: entry.msgstr for msgid, entry in team.list_entries(archived=True).items()}
    assert archived == {DEPTH: GERMAN[DEPTH], LINE: GERMAN[LINE]}


def test_two_texts_for_one_entry_stop_the_merge_until_a_person_has_chosen(team):
    translate_differently(team)

    message = team.run("sync", status=3)

    lines = team.read(SEA).splitlines()
    first, second = (number for number, line in enumerate(lines, 1) if line.startswith("<<<<<<<"))
    assert f"{SEA}:{first}: both sides translated this message differently (also {SEA}:{second})" in message
    for text in ("Metern, links.", "Metern, rechts.", "dieses Links", "dieses Rechts"):
        assert team.read(SEA).count(text) == 1

    keep_their_first_entry(team)
    assert "also" not in team.run("sync", status=3)
    keep_their_first_entry(team)
    team.finish()

    entries = team.list_entries()
    assert (entries[DEPTH].msgstr, entries[DEPTH].translated) == ("Die Tiefe in Metern, rechts.", True)


def test_a_file_in_which_only_one_of_gits_conflicts_is_resolved_is_left_alone(team):
    translate_differently(team)
    keep_their_first_entry(team)
    files = team.read_files()

    assert f"`git checkout --merge {SEA}`" in team.run("sync", status=3)

    assert team.read_files() == files


@pytest.mark.parametrize("way", ["merge", "rebase"])
@pytest.mark.parametrize(
    ("msgid", "reworded", "state"),
    [
        (DEPTH, DEEPER, "outdated"),
        (OWNER, DEEPER, "outdated"),
        (DEPTH, DEPTH.rstrip("."), "translated"),
        (DEPTH, DEPTH.replace("The", "depth is the"), "translated"),
    ],
    ids=["corrected", "newly translated", "cosmetic change", "added opening"],
)
@pytest.mark.ci_each_value
def test_a_translation_follows_the_text_that_the_other_side_reworded(team, way, msgid, reworded, state):
    team.diverge(lambda: team.reword(msgid, reworded), lambda: team.translate(msgid, "Der neue Wortlaut."), way)

    team.finish()

    entry = team.list_entries()[reworded]
    assert (entry.msgstr.rstrip("."), entry.state) == ("Der neue Wortlaut", state)
    assert team.list_entries(archived=True)[msgid].msgstr == "Der neue Wortlaut."


def change_depth(team, change):
    """Change the source of the field `depth` in several steps. Return its description."""
    description = DEPTH
    for step in change.split():
        if step == "rename":
            team.reword("  depth:", "  anchorDepth:")
        elif step == "remove":
            team.add_kind("Buoy", "sea", light=LIGHT)
        elif step == "comment":
            comment_on(team, description, "Checked.")
        else:
            description = DEPTH.rstrip(".") if step == "respell" else DEEPER
            team.reword(DEPTH, description)
        team.run("sync")
    return description


def comment_on(team, msgid, comment="Which one?"):
    before = next(text for text in team.read(SEA).split("\n\n") if f'msgid "{msgid}"' in text)
    team.substitute(SEA, before, f"# {comment}\n{before}")


@pytest.mark.parametrize("change", ["rename", "respell", "respell rename", "respell comment", "reword rename"])
@pytest.mark.parametrize("msgstr", ["Die Ankertiefe.", ""], ids=["correction", "deletion"])
@pytest.mark.parametrize("comment", ["", "Which one?"])
@pytest.mark.ci_cases(comment=["Which one?"])
@pytest.mark.ci_each_value
def test_a_correction_or_deletion_survives_a_change_of_its_field(team, change, msgstr, comment):
    descriptions = []

    def edit():
        team.translate(DEPTH, msgstr)
        if comment:
            comment_on(team, DEPTH)

    team.diverge(lambda: descriptions.append(change_depth(team, change)), edit)
    team.finish()

    entry = team.list_entries()[descriptions[0]]
    assert (entry.msgstr, entry.translated) == (msgstr, bool(msgstr) and "reword" not in change)
    assert ("Checked." in entry.notes) == ("comment" in change)
    assert comment in team.read(SEA) + team.read("locales/de/LC_MESSAGES/archive.po")


@pytest.mark.parametrize("way", ["merge", "rebase"])
@pytest.mark.parametrize("second", ["Its colour after dusk.", "The depth of the lamp in metres.", DEPTH.rstrip(".")])
@pytest.mark.ci_each_value
def test_a_correction_follows_a_shared_text_into_each_of_its_rewordings(team, way, second):
    team.add_kind("Buoy", "sea", depth=DEPTH, light=LIGHT, sound=DEPTH)
    team.run("sync")
    team.save()

    def correct():
        team.translate(DEPTH, "Die Ankertiefe.")
        comment_on(team, DEPTH)

    team.diverge(lambda: team.add_kind("Buoy", "sea", depth=DEEPER, light=LIGHT, sound=second), correct, way)
    team.finish()

    for msgid in (DEEPER, second):
        entry = team.list_entries()[msgid]
        assert (entry.msgstr, entry.remarks) == ("Die Ankertiefe.", ("Which one?",))
        assert entry.translated if msgid == DEPTH.rstrip(".") else read_provenance(entry) == (DEPTH, "reviewer")


@pytest.mark.parametrize("depth", [DEEPER, DEPTH], ids=["both outdated", "one outdated"])
@pytest.mark.parametrize("ending", ["", ", at most."], ids=["respelled", "reworded"])
@pytest.mark.parametrize(
    "edits", [{"depth": "Tief.", "sound": "Laut."}, {"depth": "Tief."}, {"sound": "Laut."}, {"sound": ""}], ids=str
)
@pytest.mark.ci_each_value
def test_fields_that_once_shared_a_text_keep_their_own_translations(team, depth, ending, edits):
    def describe(**fields):
        team.add_kind("Buoy", "sea", **fields)
        team.run("sync")

    def edit():
        for field, msgstr in edits.items():
            team.translate(before[field], msgstr)

    before = {"depth": depth, "sound": "How far the bell carries."}
    after = {field: text.rstrip(".") + ending for field, text in before.items()}
    describe(depth=DEPTH, sound=DEPTH)
    describe(**before)
    team.save()
    team.diverge(lambda: describe(**after), edit)

    team.finish()

    entries = team.list_entries()
    for field, msgid in after.items():
        assert entries[msgid].msgstr == edits.get(field, GERMAN[DEPTH])
        if edits.get(field):
            assert entries[msgid].translated == (not ending)


def test_a_revision_does_not_reach_another_field_that_leaves_the_shared_text(team):
    def describe(light, sound):
        team.add_kind("Buoy", "sea", depth=DEPTH, light=light, sound=sound)
        team.run("sync")

    describe(DEPTH, DEPTH)
    describe(DEPTH, "How far the bell carries.")
    team.save()
    team.diverge(
        lambda: describe(DEEPER, "How far the horn carries."),
        lambda: team.translate("How far the bell carries.", "Laut."),
    )

    team.finish()

    entries = team.list_entries()
    assert (entries[DEEPER].msgstr, entries["How far the horn carries."].msgstr) == (GERMAN[DEPTH], "Laut.")


@pytest.mark.parametrize("layout", ["fields", "paragraphs"])
@pytest.mark.parametrize("change", [("//old.", "//new."), ("See", "Also read")], ids=["moved", "reworded"])
@pytest.mark.parametrize("msgstr", ["Mehr unter {}.", ""], ids=["correction", "deletion"])
@pytest.mark.ci_each_value
def test_an_edit_stays_with_one_of_two_texts_that_differ_in_a_url(team, layout, change, msgstr):
    def describe(first, second):
        fields = {"depth": first, "sound": second} if layout == "fields" else {"depth": f"{first}\n\n{second}"}
        team.add_kind("Buoy", "sea", **fields)
        team.run("sync")

    urls = ["https://old.example.org/depth", "https://old.example.org/sound"]
    before = [f"See {url} for more." for url in urls]
    after = [text.replace(*change) for text in before]
    describe(*before)
    for text, url in zip(before, urls, strict=True):
        team.translate(text, f"Siehe {url}.")
    team.save()
    team.diverge(lambda: describe(*after), lambda: team.translate(before[1], msgstr.format(urls[1])))

    team.finish()

    expected = [f"Siehe {urls[0]}.", msgstr.format(urls[1])]
    assert [team.list_entries()[text].msgstr for text in after] == [text.replace(*change) for text in expected]


def describe_depth(team, *paragraphs):
    team.add_kind("Buoy", "sea", depth="\n\n".join(paragraphs))
    team.run("sync")


def test_two_paragraphs_with_one_translation_keep_their_own_corrections(team):
    def correct():
        team.translate(DEPTH, "Erstens.")
        team.translate(LIGHT, "Zweitens.")

    after = [text.replace("The", "Its") for text in (DEPTH, LIGHT)]
    describe_depth(team, DEPTH, LIGHT)
    team.translate(LIGHT, GERMAN[DEPTH])
    team.save()
    team.diverge(lambda: describe_depth(team, *after), correct)

    team.finish()

    assert [team.list_entries()[text].msgstr for text in after] == ["Erstens.", "Zweitens."]


@pytest.mark.parametrize(
    "after",
    [
        (LIGHT, ANCHOR.rstrip("."), CHAIN.rstrip(".")),
        (LIGHT, ANCHOR.replace("bed", "floor"), CHAIN.replace("the", "any")),
        (ANCHOR, LIGHT, CHAIN.replace("the", "any")),
        (CHAIN.rstrip("."),),
        ("Weights must hold its place.", "Ropes stay dry."),
        (ANCHOR.replace("bed", "floor"), "Allow extra chain length for spring tides and storms.", UNUSED),
    ],
    ids=["respelled", "reworded", "inserted between", "first removed", "rewritten in place", "rewritten and added"],
)
def test_the_halves_of_a_split_paragraph_keep_their_revisions(team, after):
    def revise():
        team.translate(ANCHOR, "Anker.")
        team.translate(CHAIN, "Kette.")

    describe_depth(team, f"{ANCHOR} {CHAIN}")
    team.translate(f"{ANCHOR} {CHAIN}", "Anker. Kette.")
    describe_depth(team, ANCHOR, CHAIN)
    team.save()
    team.diverge(lambda: describe_depth(team, *after), revise)

    team.finish()

    halves = [team.list_entries()[text].msgstr for text in after if text not in {LIGHT, UNUSED}]
    assert halves == ["Anker.", "Kette."][-len(halves) :]


@pytest.mark.parametrize("moved", [0, 1])
@pytest.mark.parametrize("other", ["See", "Also see"], ids=["other kept", "other reworded"])
@pytest.mark.ci_each_value
def test_a_correction_follows_its_url_past_an_inserted_paragraph(team, moved, other):
    urls = ["https://old.example.org/depth", "https://old.example.org/sound"]
    before = [f"See {url} for more." for url in urls]
    after = [text.replace("old", "new") if text == before[moved] else text.replace("See", other) for text in before]
    describe_depth(team, *before)
    for text, url in zip(before, urls, strict=True):
        team.translate(text, f"Siehe {url}.")
    team.save()
    team.diverge(
        lambda: describe_depth(team, LIGHT, *after), lambda: team.translate(before[moved], f"Mehr unter {urls[moved]}.")
    )

    team.finish()

    entries = team.list_entries()
    assert entries[after[moved]].msgstr == f"Mehr unter {urls[moved]}.".replace("old", "new")
    assert entries[after[1 - moved]].msgstr == f"Siehe {urls[1 - moved]}."


def describe_versions(team, **descriptions):
    """Give the field `depth` a description in each API version."""
    crds = [describe_crd("Buoy", "sea", {"depth": text}) for text in descriptions.values()]
    versions = [{**crd["spec"]["versions"][0], "name": name} for crd, name in zip(crds, descriptions, strict=True)]
    crds[0]["spec"]["versions"] = [{**version, "storage": version is versions[0]} for version in versions]
    (team.folder / "crds/buoy.yaml").write_text(yaml.safe_dump(crds[0]), encoding="utf-8")
    team.run("sync")


@pytest.mark.parametrize("first", [DEPTH, DEEPER, None], ids=["v1 kept", "v1 reworded", "v1 removed"])
@pytest.mark.parametrize("ending", ["low tide", "mean low tide."], ids=["respelled", "reworded"])
@pytest.mark.ci_each_value
def test_a_revision_for_a_new_version_stays_with_that_version(team, first, ending):
    before, after = (DEPTH.replace(".", f", at {words}") for words in ("low tide.", ending))
    descriptions = {"v1": first, "v2": after} if first else {"v2": after}

    def revise():
        team.translate(before, "Bei Ebbe.")
        if first:
            team.translate(DEPTH, "Die Ankertiefe.")

    describe_versions(team, v1=DEPTH, v2=before)
    team.save()
    team.diverge(lambda: describe_versions(team, **descriptions), revise)

    team.finish()

    entries = team.list_entries()
    assert [entries[text].msgstr for text in descriptions.values()] == [*["Die Ankertiefe."] * bool(first), "Bei Ebbe."]
    assert entries[after].translated == (ending == "low tide")


@pytest.mark.parametrize("revised", ["v1", "v2"])
def test_a_revision_survives_when_both_versions_take_its_text(team, revised):
    describe_versions(team, **{"v1": DEPTH, "v2": DEPTH, revised: DEEPER.rstrip(".")})
    team.save()
    team.diverge(
        lambda: describe_versions(team, v1=DEEPER, v2=DEEPER), lambda: team.translate(DEEPER.rstrip("."), "Die Kette.")
    )

    team.finish()

    entry = team.list_entries()[DEEPER]
    assert (entry.msgstr, entry.translated) == ("Die Kette.", True)


@pytest.mark.parametrize("way", ["merge", "rebase"])
@pytest.mark.ci_cases(way=["merge"])
def test_a_correction_keeps_its_place_when_another_entry_moves(team, way):
    def describe(colour, first):
        team.add_kind("Buoy", "sea", colour=colour, depth=f"{first}\n\n{CHAIN}", light=LIGHT)
        team.run("sync")

    describe("Its paint.", DEPTH)
    team.save()
    team.diverge(lambda: describe(LIGHT, "Distance from waterline."), lambda: team.translate(DEPTH, "Tief."), way)

    team.finish()

    assert team.list_entries()["Distance from waterline."].msgstr == "Tief."


@pytest.mark.parametrize(
    ("after", "corrected", "expected"),
    [
        ({"v1": "new"}, "v1", "v1"),
        ({"v2": "new"}, "v2", "v2"),
        ({"v2": "old", "v3": "old"}, "v1 v2", "v2 v3"),
        ({"v2": "new", "v3": "new"}, "v2", "v2"),
        ({"v1": "old", "v2": "new", "v3": "old"}, "v1 v2", "v1 v2 v3"),
    ],
    ids=str,
)
def test_a_correction_follows_its_version_when_others_come_and_go(team, after, corrected, expected):
    def link(version, host="old"):
        return f"https://{host}.example.org/{version}"

    def describe(hosts):
        describe_versions(team, **{version: f"See {link(version, host)} for more." for version, host in hosts.items()})

    def translate(words, versions):
        for version in versions:
            team.translate(f"See {link(version)} for more.", f"{words} {link(version)}.")

    both = {"v1": "old", "v2": "old"}
    describe(both)
    translate("Siehe", both)
    team.save()
    team.diverge(lambda: describe(after), lambda: translate("Mehr unter", corrected.split()))

    team.finish()

    for url in (link(version, after[version]) for version in expected.split()):
        assert team.list_entries()[f"See {url} for more."].msgstr == f"Mehr unter {url}."


@pytest.mark.parametrize("is_between", [False, True], ids=["first half moves", "between the halves"])
def test_a_revision_passes_a_paragraph_that_is_in_another_catalog(team, is_between):
    rewritten = "Paint protects against rust."

    def describe(*paragraphs):
        team.add_kind("Buoy", "sea", depth="\n\n".join(paragraphs))
        team.add_kind("Kite", "sky", line=LINE, tail=paragraphs[0] if rewritten in paragraphs else TAIL)
        team.run("sync")

    describe(f"{ANCHOR} {CHAIN}")
    team.translate(f"{ANCHOR} {CHAIN}", "Anker. Kette.")
    describe(ANCHOR, *[TAIL] * is_between, CHAIN)
    team.save()
    team.diverge(lambda: describe(TAIL if is_between else ANCHOR, rewritten), lambda: team.translate(CHAIN, "Kette."))

    team.finish()

    assert team.list_entries()[rewritten].msgstr == "Kette."


def test_a_correction_follows_a_field_that_its_own_side_renamed(team):
    def rename_and_correct():
        change_depth(team, "rename")
        team.translate(DEPTH, "Die Ankertiefe.")

    team.diverge(lambda: change_depth(team, "reword"), rename_and_correct)
    team.git("checkout --theirs api/crds/buoy.yaml")
    team.reword(DEPTH, DEEPER)
    team.finish()

    assert team.list_entries()[DEEPER].msgstr == "Die Ankertiefe."


@pytest.mark.parametrize("opening", ["`depth` is", "`depth`:"])
def test_a_correction_survives_backticks_around_the_name_of_its_field(team, opening):
    old, new = f"{opening.replace('`', '')} the draught.", f"{opening} the draught."
    team.reword(DEPTH, f'"{old}"')
    team.run("sync")
    team.translate(old, "depth ist falsch.")
    team.save()
    team.diverge(lambda: team.reword(old, new), lambda: team.translate(old, "depth ist der Tiefgang."))

    team.finish()

    entry = team.list_entries()[new]
    assert (entry.msgstr, entry.translated) == ("`depth` ist der Tiefgang.", True)


@pytest.mark.parametrize("change", ["reword", "remove"])
def test_a_comment_on_an_untranslated_entry_survives_a_change_of_its_field(team, change):
    team.translate(DEPTH, "")
    team.save()

    def change_field():
        team.reword("type: string", "type: boolean")
        change_depth(team, change)

    assert f"api/{SEA}" in team.diverge(change_field, lambda: comment_on(team, DEPTH))
    team.finish()

    assert "Which one?" in team.read(SEA) + team.read("locales/de/LC_MESSAGES/archive.po")


@pytest.mark.parametrize(
    "steps", ["respell correct", "correct reword", "correct remove", "comment remove", "comment reword"]
)
def test_work_on_the_side_that_changed_the_field_survives_the_other_sides_correction(team, steps):
    def work_and_change():
        description = DEPTH
        for step in steps.split():
            if step == "correct":
                team.translate(description, "Links.")
            else:
                description = change_depth(team, step)

    team.diverge(work_and_change, lambda: team.translate(DEPTH, "Rechts."))
    team.finish()

    stored = team.read(SEA) + team.read("locales/de/LC_MESSAGES/archive.po")
    assert "Rechts." in stored
    assert ("Links." if "correct" in steps else "Checked.") in stored


def test_a_correction_follows_a_message_to_another_catalog(team):
    team.diverge(lambda: team.add_kind("Well", "land", depth=DEPTH), lambda: team.translate(DEPTH, "Die Ankertiefe."))

    team.finish()

    entry = team.list_entries()[DEPTH]
    assert (entry.msgstr, entry.notes) == ("Die Ankertiefe.", "")


@pytest.mark.parametrize("way", ["merge", "rebase"])
def test_a_correction_in_a_catalog_that_the_other_side_deleted_is_archived(team, way):
    remove_kind = (team.folder / "crds/kite.yaml").unlink
    unmerged = team.diverge(remove_kind, lambda: team.translate(LINE, "Die Schnurlänge."), way)
    assert "api/locales/de/LC_MESSAGES/sky.po" in unmerged

    team.finish()

    assert team.list_entries(archived=True)[LINE].msgstr == "Die Schnurlänge."
    assert not list(team.folder.glob("docs/*/reference/sky/*"))


def test_one_message_that_both_sides_added_at_different_places_is_joined(team):
    def add_field(name, translation):
        team.reword(
            f"              {name}:\n",
            f"              {name[:-1]}: {{type: string, description: Its name.}}\n              {name}:\n",
        )
        team.run("sync")
        team.translate("Its name.", translation)

    team.diverge(lambda: add_field("depth", ""), lambda: add_field("sound", "Ihr Name."), "rebase")
    assert team.read(SEA).count('msgid "Its name."') == 2

    team.finish()

    assert team.list_entries()["Its name."].msgstr == "Ihr Name."


@pytest.mark.parametrize("way", ["merge", "rebase"])
def test_git_does_not_approve_a_draft_that_the_reviewer_never_saw(team, way):
    rewritten = "Ob bei Sturm eine Glocke läutet."
    unmerged = team.diverge(lambda: team.translate(SOUND), lambda: team.translate(SOUND, rewritten, fuzzy=True), way)
    assert (unmerged, team.list_entries()[SOUND].translated) == ([], True)

    team.finish()

    entry = team.list_entries()[SOUND]
    assert (entry.msgstr, entry.state) == (rewritten, "draft")
    assert DRAFT in entry.notes


def test_an_export_without_comments_keeps_an_outdated_entry_outdated(team):
    team.reword(DEPTH, DEEPER)
    team.save()

    def export():
        catalog = polib.pofile(str(team.folder / SEA))
        for entry in catalog:
            entry.comment, entry.tcomment, entry.occurrences, entry.previous_msgid = "", "", [], None
        catalog.find(OWNER).msgstr = "Das Hafenamt."
        catalog.save()

    assert f"api/{SEA}" in team.diverge(export, lambda: team.reword(SOUND, "Whether it has a horn."))
    team.finish()

    entries = team.list_entries()
    assert (entries[DEEPER].state, entries[OWNER].state) == ("outdated", "translated")


@pytest.mark.gettext
def test_gettext_reads_an_archive_with_its_numbered_lines(team):
    if not shutil.which("msgcat"):
        pytest.skip("no gettext")
    team.reword(DEPTH, DEEPER)
    team.run("sync")
    archive = team.folder / "locales/de/LC_MESSAGES/archive.po"
    subprocess.run(["msgfmt", "--check", "-o", "-", archive], check=True, capture_output=True)

    assert [entry.msgid for entry in polib.pofile(str(archive))] == [DEPTH]
    subprocess.run(["msgcat", "-o", archive, archive], check=True)
    team.reword(DEEPER, DEPTH)
    team.run("sync")
    assert team.list_entries()[DEPTH].translated


def test_a_new_kind_leaves_the_entries_of_shared_messages_as_they_are(team):
    team.add_kind("Well", "land", tail=TAIL, depth=DEPTH)
    team.run("sync")
    before = team.read("locales/de/LC_MESSAGES/common.po")
    assert TAIL in before

    team.add_kind("Adit", "cave", tail=TAIL)
    team.run("sync")

    assert team.read("locales/de/LC_MESSAGES/common.po") == before
