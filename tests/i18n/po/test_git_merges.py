"""A branch's translation is never published for other English, however the two sides changed the file."""

import os
import shutil
import subprocess

import polib
import pytest

from tests.i18n.projects import configure, edit_entry, make_project, po_file, read_entries, run, write_crd

pytestmark = [pytest.mark.gettext, pytest.mark.skipif(not shutil.which("msgcat"), reason="needs GNU gettext")]

MAY = "The door of the kiln that the maker built may be opened while it is firing, by anyone who wears the gloves."
NEVER = MAY.replace("wears the gloves", "is never to be named")
GERMAN = "Die Tür dieses Ofens darf während des Brennens von allen geöffnet werden, die Handschuhe tragen."
FIRST, LAST = {"age": "The age of the kiln."}, {"zone": "The zone of the kiln."}
OTHER = {"dust": "How much dust has settled."}


def git(project, *words):
    identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org")
    return subprocess.run(["git", *identity, *words], cwd=project, check=False, capture_output=True).returncode


def commit(project):
    git(project, "add", "-A")
    git(project, "commit", "-qm", "Change")


def save_with_gettext(project):
    subprocess.run(["msgcat", "--output-file", po_file(project, "de"), po_file(project, "de")], check=True)


def translate(project, english, german):
    catalog = polib.pofile(str(po_file(project, "de")))
    entry = catalog.find(english)
    entry.msgstr, entry.flags, entry.previous_msgid = german, [], None
    catalog.save()


def release(project, fields):
    run(project, "import", write_crd(project, FIRST | fields | LAST))
    run(project, "update")
    save_with_gettext(project)
    commit(project)


def merge_after_releases(project, english, releases):
    """Translate on a branch, import on main, and merge. A conflict is resolved with the translator's lines."""
    save_with_gettext(project)
    git(project, "init", "-qb", "main")
    commit(project)
    git(project, "checkout", "-qb", "translator")
    translate(project, english, GERMAN)
    save_with_gettext(project)
    commit(project)
    git(project, "checkout", "-q", "main")
    for fields in releases:
        release(project, fields)
    assert git(project, "merge", "--squash", "--strategy-option=theirs", "translator") == 0


@pytest.mark.parametrize(
    "releases",
    [
        [{"door": NEVER}, {"door": NEVER, "vent": "The vent."}],
        [{}, OTHER],
        [{"door": MAY} | OTHER, OTHER],
    ],
    ids=["reworded", "removed, then another added", "another added, then removed"],
)
def test_a_translation_of_an_untranslated_entry_stays_with_its_english(tmp_path, releases):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)

    merge_after_releases(project, MAY, releases)

    run(project, "update")
    assert not any(entry.translated for entry in read_entries(project, "de").values())
    files = (polib.pofile(str(file)) for file in po_file(project, "de").parent.iterdir())
    assert GERMAN in {entry.msgstr for catalog in files for entry in catalog}


def test_the_revision_of_an_outdated_entry_is_not_published_after_another_change(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": "The door."} | LAST)
    translate(project, "The door.", "Die Tür.")
    run(project, "import", write_crd(project, FIRST | {"door": MAY} | LAST), "--update")

    merge_after_releases(project, MAY, [{"door": NEVER}])

    # Not even before the next update.
    assert "Handschuhe" not in run(project, "explain", "Lamp.spec.door", "--locale", "de")
    run(project, "update")
    entry = read_entries(project, "de")[NEVER]
    assert (entry.state, entry.msgstr) == ("outdated", GERMAN)


REVERSED = "Die Tür dieses Ofens darf während des Brennens nur von jemandem geöffnet werden, den keiner je nennt."


def translate_on_a_branch(project, repository):
    save_with_gettext(project)
    git(repository, "init", "-qb", "main")
    commit(repository)
    git(project, "checkout", "-qb", "translator")
    translate(project, MAY, GERMAN)
    save_with_gettext(project)
    commit(project)
    git(project, "checkout", "-q", "main")


def mix_two_entries(project, repository):
    """Commit a merge that has the msgid of main above the wrapped translation of a branch."""
    translate_on_a_branch(project, repository)
    release(project, {"door": NEVER})
    translate(project, NEVER, REVERSED)
    run(project, "update")
    save_with_gettext(project)
    commit(project)
    assert git(project, "merge", "--no-edit", "--strategy-option=theirs", "translator") == 0
    assert read_entries(project, "de")[NEVER].msgstr == GERMAN


@pytest.mark.parametrize("folder", ["", "docs"])
def test_an_entry_that_a_merge_commit_mixed_is_outdated(tmp_path, folder):
    (tmp_path / folder).mkdir(exist_ok=True)
    project = make_project(tmp_path / folder, "en,de", FIRST | {"door": MAY} | LAST)
    mix_two_entries(project, tmp_path)

    run(project, "update")

    entry = read_entries(project, "de")[NEVER]
    assert (entry.state, entry.msgstr) == ("outdated", GERMAN)


def test_a_person_can_approve_a_mixed_entry(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    mix_two_entries(project, tmp_path)
    run(project, "update")

    translate(project, NEVER, GERMAN)
    run(project, "update")
    run(project, "update")

    assert read_entries(project, "de")[NEVER].translated


def test_an_approval_holds_that_leaves_the_file_as_the_merge_commit_has_it(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    mix_two_entries(project, tmp_path)
    run(project, "update")

    git(project, "restore", po_file(project, "de"))
    run(project, "update")

    assert read_entries(project, "de")[NEVER].translated
    assert read_entries(project, "de", "archive")[MAY].msgstr == GERMAN


def test_a_review_before_the_merge_is_committed_holds(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    translate_on_a_branch(project, project)
    reworded = MAY.replace("anyone", "anybody")
    reword_and_save_in_an_editor(project, reworded)
    assert git(project, "merge", "--no-commit", "translator") == 0
    run(project, "update")

    translate(project, reworded, GERMAN)
    commit(project)
    run(project, "update")

    assert read_entries(project, "de")[reworded].translated


def test_a_text_that_a_merge_commit_gives_to_a_second_message_is_not_mixed(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    translate_on_a_branch(project, project)
    git(project, "merge", "--no-ff", "--no-commit", "translator")

    translate(project, LAST["zone"], GERMAN)
    commit(project)
    run(project, "update")

    assert read_entries(project, "de")[LAST["zone"]].translated


def reword_and_save_in_an_editor(project, english):
    """Remove and add the field in separate runs. Its entry then gets no dots, and git reports no conflict."""
    run(project, "import", write_crd(project, FIRST | LAST), "--update")
    run(project, "import", write_crd(project, FIRST | {"door": english} | LAST), "--update")
    save_with_gettext(project)
    commit(project)


@pytest.mark.parametrize(
    "commands",
    [
        ["merge --no-edit translator", "commit --allow-empty -m Later"],
        ["merge --squash translator"],
        ["checkout translator", "rebase main", "checkout main", "merge --ff-only translator"],
    ],
    ids=["merge, then a commit", "squash", "rebase"],
)
def test_a_text_that_git_moves_in_a_wrapped_file_is_outdated(tmp_path, commands):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    translate_on_a_branch(project, tmp_path)
    reword_and_save_in_an_editor(project, NEVER)
    for command in commands:
        assert git(project, *command.split()) == 0
    assert read_entries(project, "de")[NEVER].translated

    assert "catalog-mixed" in run(project, "check", "--only", "catalogs", code=1)
    run(project, "update")

    assert read_entries(project, "de")[NEVER].state == "outdated"
    assert read_entries(project, "de", "archive")[MAY].msgstr == GERMAN
    translate(project, NEVER, GERMAN)
    run(project, "update")
    assert read_entries(project, "de")[NEVER].translated


def list_ref_formats():
    """Return the formats in which the installed git can store refs. Reftable needs git 2.45, which Debian 12 lacks."""
    usage = subprocess.run(["git", "init", "-h"], check=False, capture_output=True, text=True)
    return ["files", "reftable"] if "ref-format" in usage.stdout + usage.stderr else ["files"]


@pytest.mark.parametrize("ref_format", list_ref_formats())
def test_a_text_that_a_stopped_cherry_pick_moves_is_outdated(tmp_path, monkeypatch, ref_format):
    monkeypatch.setenv("GIT_DEFAULT_REF_FORMAT", ref_format)
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    translate_on_a_branch(project, project)
    git(project, "checkout", "translator")
    (project / "notes.txt").write_text("Theirs")
    git(project, "add", "notes.txt")
    git(project, "commit", "--amend", "--no-edit")
    git(project, "checkout", "main")
    (project / "notes.txt").write_text("Ours")
    reword_and_save_in_an_editor(project, NEVER)
    assert git(project, "cherry-pick", "translator") == 1
    git(project, "add", "notes.txt")
    assert read_entries(project, "de")[NEVER].translated

    run(project, "update")

    assert read_entries(project, "de")[NEVER].state == "outdated"


@pytest.mark.parametrize("obstacle", ["another owner", "a newer format", "no git"])
def test_check_warns_if_git_cannot_read_the_repository(tmp_path, monkeypatch, obstacle):
    project = make_project(tmp_path, "en,de", FIRST)
    assert "catalog-mixed" not in run(project, "check", "--only", "catalogs")
    git(tmp_path, "init")
    assert "catalog-mixed" not in run(project, "check", "--only", "catalogs")

    if obstacle == "another owner":
        monkeypatch.setenv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")
        monkeypatch.setenv("GIT_CONFIG_GLOBAL", os.devnull)  # The settings of the tests trust every owner.
    elif obstacle == "a newer format":
        git(tmp_path, "config", "core.repositoryFormatVersion", "99")
    else:
        monkeypatch.setenv("PATH", str(tmp_path))

    output = run(project, "check", "--only", "catalogs")
    assert "warning catalog-mixed" in output
    assert "git cannot read the repository" in output


def test_a_person_can_fill_in_a_new_entry_with_the_text_of_another_one(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    git(project, "init", "-qb", "main")
    translate(project, LAST["zone"], GERMAN)
    commit(project)
    reword_and_save_in_an_editor(project, NEVER)

    translate(project, NEVER, GERMAN)
    run(project, "update")

    assert read_entries(project, "de")[NEVER].translated


def test_a_text_that_git_moves_below_another_address_is_outdated(tmp_path):
    old, new = (f"{MAY} See https://example.com/{page}" for page in ("old", "new"))
    project = make_project(tmp_path, "en,de", FIRST | {"door": old} | LAST)
    save_with_gettext(project)
    git(project, "init", "-qb", "main")
    commit(project)
    git(project, "checkout", "-qb", "translator")
    translate(project, old, f"{GERMAN} Siehe https://example.com/old")
    save_with_gettext(project)
    commit(project)
    git(project, "checkout", "-q", "main")
    reword_and_save_in_an_editor(project, new)
    assert git(project, "merge", "--no-edit", "translator") == 0

    run(project, "update")

    assert read_entries(project, "de")[new].state == "outdated"


def move_to_another_group(project):
    crd = project / "lamp.yaml"
    crd.write_text(crd.read_text().replace("light.example.com", "heat.example.com"))
    run(project, "import", crd)
    run(project, "update")
    commit(project)


def test_a_translation_stays_with_its_english_when_git_follows_a_renamed_file(tmp_path):
    others = {f"gauge{number}": f"Gauge {number} shows the heat{', and shows the heat' * 8}." for number in range(5)}
    project = make_project(tmp_path, "en,de", others | {"door": MAY})
    for english in others.values():
        edit_entry(project, "de", english, msgstr=english.replace("shows the heat", "zeigt die Hitze"))
    git(project, "init", "-qb", "main")
    commit(project)
    git(project, "checkout", "-qb", "translator")
    file, untranslated = po_file(project, "de"), f'msgid "{MAY}"\nmsgstr ""\n'
    file.write_text(file.read_text("utf-8").replace(untranslated, f'{untranslated}"{GERMAN}"\n'), "utf-8")
    commit(project)
    git(project, "checkout", "-q", "main")
    write_crd(project, others | {"door": NEVER})
    move_to_another_group(project)

    assert git(project, "merge", "--squash", "--strategy-option=theirs", "translator") == 0

    run(project, "update")
    entry = read_entries(project, "de", "heat")[NEVER]
    assert (entry.state, entry.msgstr) == ("outdated", GERMAN)


@pytest.mark.parametrize("locale", ["de", "de-AT"], ids=["moved project", "renamed locale"])
def test_a_correction_stays_approved_when_git_follows_a_moved_folder(tmp_path, locale):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    translate(project, MAY, REVERSED)
    translate_on_a_branch(project, tmp_path)
    if locale == "de":
        project = project.rename(tmp_path / "website")
    else:
        (project / "locales/de").rename(project / "locales" / locale)
        configure(project, locales=["en", locale])
    commit(project)
    assert git(project, "merge", "--no-edit", "translator") == 0

    run(project, "update")

    entry = read_entries(project, locale)[MAY]
    assert (entry.translated, entry.msgstr) == (True, GERMAN)


def test_removing_a_neighbor_does_not_conflict_with_an_approval(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    file, base, branch = po_file(project, "de"), tmp_path / "base.po", tmp_path / "branch.po"
    for version, flags in ((branch, ()), (base, ("fuzzy",))):
        edit_entry(project, "de", FIRST["age"], msgstr="Das Alter des Ofens.", flags=flags)
        shutil.copy(file, version)

    run(project, "import", write_crd(project, FIRST | LAST), "--update")

    assert git(project, "merge-file", file, base, branch) == 0
    assert read_entries(project, "de")[FIRST["age"]].translated


def test_a_translation_that_git_merged_into_a_pot_file_is_not_overwritten(tmp_path):
    """Git can take a new POT file for a renamed PO file that had few translations."""
    project = make_project(tmp_path, "en,de", {"door": MAY})
    file, untranslated = project / "locales/light.pot", f'msgid "{MAY}"\nmsgstr ""\n'
    file.write_text(file.read_text("utf-8").replace(untranslated, f'{untranslated}"{GERMAN}"\n'), "utf-8")

    assert "has a translation, but a POT file keeps none" in run(project, "update", code=3)
    assert GERMAN in file.read_text("utf-8")


def read_stored_text(project, english):
    return polib.pofile(str(po_file(project, "de"))).find(english).msgstr


@pytest.mark.parametrize("command", ["merge --squash translator", "cherry-pick translator"])
@pytest.mark.parametrize("releases", [[NEVER], [NEVER, "Something else."]], ids=["reworded", "reworded twice"])
@pytest.mark.ci_each_value
def test_a_rewording_conflicts_with_a_wrapped_translation_of_the_old_english(tmp_path, command, releases):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY, "lid": f"Like the door: {MAY}"} | LAST)
    translate_on_a_branch(project, tmp_path)
    for english in releases:
        fields = {"door": english, "lid": f"Like the door: {MAY}"}
        run(project, "import", write_crd(project, FIRST | fields | LAST), "--update")
        save_with_gettext(project)
        commit(project)

    assert git(project, *command.split()) == 1

    run(project, "sync")
    assert not any(entry.translated for entry in read_entries(project, "de").values())
    assert read_entries(project, "de", "archive")[MAY].msgstr == GERMAN


def test_the_dots_count_as_no_translation_and_stay_until_they_are_replaced(tmp_path):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    save_with_gettext(project)
    run(project, "import", write_crd(project, FIRST | {"door": "The door."} | LAST), "--update")
    content = po_file(project, "de").read_bytes()

    run(project, "update")

    assert (read_stored_text(project, "The door."), po_file(project, "de").read_bytes()) == ("...", content)
    assert read_entries(project, "de")["The door."].state == "untranslated"
    translate(project, "The door.", "Die Tür.")
    run(project, "update")
    assert read_entries(project, "de")["The door."].translated


@pytest.mark.parametrize("change", ["reworded, unwrapped", "added, wrapped"])
def test_no_other_entry_gets_dots(tmp_path, change):
    project = make_project(tmp_path, "en,de", FIRST | {"door": MAY} | LAST)
    fields = {"door": NEVER}
    if change == "added, wrapped":
        save_with_gettext(project)
        fields = {"door": MAY, "lid": NEVER}

    run(project, "import", write_crd(project, FIRST | fields | LAST), "--update")

    assert read_stored_text(project, NEVER) == ""
