"""Translators only save PO files, pull requests run the generated workflow, and nobody runs a command after a merge."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import polib
import pytest
import yaml
from apiglot import Project
from apiglot.changes.reports.markdown import NO_NEWS
from apiglot.i18n.merging.provenance import record_model_written
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.po.updating import is_wrapped

from tests.commands.starting.jobs import PROJECT, run_job
from tests.i18n.projects import edit_entry, invoke, po_file, read_entries, run, write_crd
from tests.support.forwarded_command import forwarding_apiglot
from tests.support.git_commands import git
from tests.support.small_sources import snapshot

pytestmark = [
    pytest.mark.slow,
    pytest.mark.gettext,
    pytest.mark.skipif(not shutil.which("msgcat"), reason="needs GNU gettext"),
]

ARM, BULB, CORD, DIAL = "The arm is long.", "The bulb is warm.", "The cord is thin.", "The dial is round."
FUSE, NO_FUSE = "The fuse is replaced for free.", "The fuse is never replaced for free."
GLASS, HOOK = "The glass is clear.", "The hook is strong. The glass is clear."
DRAFTS = {ARM: "Der Arm ist lang.", BULB: "Die Birne ist warm.", CORD: "Das Kabel ist dünn.", DIAL: "Das Rad ist rund."}
FREE = "Die Sicherung dieser Leuchte wird auf Wunsch jederzeit und ganz kostenlos ersetzt."
REWRITE = "Der Arm ist recht lang."
REGENERATE, CHECK, REPORT = "Regenerate catalogs and pages", "Check", "Report API changes"


class Team:
    def __init__(self, top):
        self.top, self.project = top, top / PROJECT
        self.file = po_file(self.project, "de")

    def git(self, command):
        return git(self.top, *command.split())

    def commit(self):
        self.git("add -A")
        self.git("commit -q --allow-empty -m Change")

    def branch(self, name):
        self.git(f"checkout -qb {name} main")

    def save(self, texts, *, fuzzy=False, wrap=False):
        """Change some entries as an editor does. A text of None only approves."""
        catalog = polib.pofile(str(self.file), wrapwidth=0)
        for english, text in texts.items():
            entry = catalog.find(english)
            entry.msgstr, entry.flags = text or entry.msgstr, ["fuzzy"] if fuzzy else []
        catalog.save()
        subprocess.run(["msgcat", *([] if wrap else ["--no-wrap"]), "-o", self.file, self.file], check=True)
        self.commit()

    def reword(self, old, new):
        source = self.project / "lamp.yaml"
        source.write_text(source.read_text().replace(old, new))
        run(self.project, "sync")
        self.commit()

    def run_workflow(self, branch, *steps):
        """Run steps on the merge commit of a pull request, in a fresh clone."""
        runner = self.top.with_name("runner")
        shutil.rmtree(runner, ignore_errors=True)
        git(self.top, "clone", "-qb", "main", ".", str(runner))
        git(runner, "merge", "--no-ff", "--no-edit", f"origin/{branch}")
        return run_job("scaffold", runner, only=(REGENERATE, CHECK, *steps))

    def land(self, branch, method, *steps):
        result = self.run_workflow(branch, *steps)
        assert result.returncode == 0, result.stdout + result.stderr
        assert "do not have the latest messages" not in result.stdout
        # The POT file drops a replaced text once its translations are corrected. That can wait for the next `sync`.
        runner = self.top.with_name("runner")
        assert not git(runner, "diff", "-I", "^#[|] ", "--", "*.pot")
        assert not git(runner, "status", "--porcelain", "--", ":!*.pot")
        if method == "rebase":
            self.git(f"rebase -q main {branch}")
        self.git("checkout -q main")
        option = {"merge": "--no-ff", "squash": "--squash", "rebase": "--ff-only"}[method]
        self.git(f"merge --no-edit {option} {branch}")
        if method == "squash":
            # With the usual message, and within the same second, it could be the very commit that the branch has.
            self.git("commit -q -m Squash")

    def read_published(self):
        lookup = Project.load(self.project).languages.translations("de").lookup
        shown = {english: lookup(english) for english in read_entries(self.project, "de")}
        return {english: (each.text, each.origin) for english, each in shown.items() if each.origin}

    def check(self, code=0):
        return run(self.project, "check", "--only", "catalogs", code=code)


@pytest.fixture(scope="module")
def start(tmp_path_factory):
    team = Team(tmp_path_factory.mktemp("team"))
    team.project.mkdir(parents=True)
    team.git("init -qb main")
    source = write_crd(team.project, {text.split()[1]: text for text in (*DRAFTS, FUSE, GLASS, HOOK)})
    invoke("init", team.project, source, "--locales", "en,de")
    for english, text in DRAFTS.items():
        draft = record_model_written(PoEntry(msgid=english, msgstr=text))
        edit_entry(team.project, "de", english, msgstr=text, flags=draft.flags, notes=draft.notes)
    run(team.project, "sync")
    team.commit()
    return team.top


@pytest.fixture
def team(start, tmp_path):
    with forwarding_apiglot(tmp_path / "bin"):
        yield Team(shutil.copytree(start, tmp_path / "clone"))


def test_a_month_of_unrelated_work_merges_cleanly_and_needs_no_tidying(team, tmp_path):
    team.branch("review")
    team.save({ARM: None, BULB: None, CORD: "Die Schnur ist dünn."})
    team.branch("release")
    team.reword(FUSE, NO_FUSE)
    team.land("release", "squash")
    for name, texts in {
        "fuse": {NO_FUSE: "Die Sicherung ist nie gratis."},
        "glass": {GLASS: "Das Glas ist klar."},
    }.items():
        team.branch(name)
        team.save(texts)
    team.land("fuse", "rebase")
    team.land("glass", "squash")
    team.land("review", "merge", REPORT)
    comment = (tmp_path / "summary.md").read_text("utf-8")
    assert "1 translation corrected, 2 approved" in comment
    assert comment.index("Schnur") < comment.index("**approved**")

    for name, old, new in (("bulb", "is warm", "is cold"), ("dial", "is round", "is flat")):
        team.branch(name)
        team.reword(old, new)
    team.land("bulb", "rebase")
    team.branch("revision")
    team.save({"The bulb is cold.": "Die Birne ist kalt."})
    team.land("dial", "merge")
    team.land("revision", "squash")

    assert team.read_published() == {
        ARM: (DRAFTS[ARM], "project"),
        "The bulb is cold.": ("Die Birne ist kalt.", "project"),
        CORD: ("Die Schnur ist dünn.", "project"),
        NO_FUSE: ("Die Sicherung ist nie gratis.", "project"),
        GLASS: ("Das Glas ist klar.", "project"),
    }
    assert {BULB, DIAL} == read_entries(team.project, "de", "archive").keys()


def test_a_review_needs_no_sync_and_can_be_reverted_after_one(team):
    published = team.read_published()
    labels = po_file(team.project, "de", "ui")
    edit_entry(team.project, "de", "Operations", "ui", msgstr="Vorgänge")
    subprocess.run(["msgcat", "--no-wrap", "-o", labels, labels], check=True)
    team.save({ARM: REWRITE}, fuzzy=True)
    team.save(dict.fromkeys((BULB, CORD, DIAL)))
    saved = snapshot(team.project / "locales")

    assert "warning" not in run(team.project, "sync")
    assert saved == snapshot(team.project / "locales")

    team.reword(FUSE, NO_FUSE)
    team.git("revert --no-edit HEAD~1 HEAD~2")
    assert published == team.read_published()


def race(team, mistake):
    """Leave main and the branch `late` so that git combines an entry wrongly. Return its English."""
    team.branch("late")
    if mistake == "misplaced":
        team.save({FUSE: FREE}, wrap=True)
        team.git("checkout -q main")
        team.reword(FUSE, NO_FUSE)
        return NO_FUSE
    team.save({ARM: REWRITE}, fuzzy=True)
    team.git("checkout -q main")
    team.save({ARM: None})
    return ARM


@pytest.mark.parametrize("mistake", ["misplaced", "approved"])
def test_a_pull_request_fails_until_sync_has_repaired_a_mixed_entry(team, mistake):
    english = race(team, mistake)
    first = team.run_workflow("late")
    # The button "Update branch" moves the mistake into a parent of the pull request's merge.
    team.git("checkout -q late")
    team.git("merge --no-edit main")
    team.commit()
    second = team.run_workflow("late")

    line = read_entries(team.project, "de")[english].lineno
    for result in (first, second):
        assert result.returncode == 1
        assert re.search(rf"::error title=catalog-mixed.*light.po,line={line}::.*`apiglot sync`", result.stdout)

    run(team.project, "sync")
    assert read_entries(team.project, "de")[english].fuzzy
    team.save({english: None})
    team.land("late", "merge")


def test_the_review_of_a_repaired_rebase_outlasts_a_squash(team):
    race(team, "approved")
    team.git("rebase -q main late")
    approved = team.file.read_bytes()
    run(team.project, "sync")
    team.commit()
    # The reviewer deletes the flag and the comment with the other text.
    team.file.write_bytes(approved)
    team.commit()
    team.land("late", "squash")

    run(team.project, "sync")

    assert team.read_published()[ARM] == (REWRITE, "project")


def test_a_translation_on_one_line_conflicts_with_new_english_and_a_person_may_keep_it(team):
    team.branch("late")
    team.save({FUSE: FREE})
    team.git("checkout -q main")
    team.reword("for free", "at no cost")
    team.git("checkout -q late")
    with pytest.raises(subprocess.CalledProcessError):
        team.git("merge main")
    team.git("checkout --theirs .")

    team.save({"The fuse is replaced at no cost.": FREE})

    team.land("late", "merge")


def test_taking_one_side_warns_after_it_is_staged(team):
    team.branch("late")
    team.save({FUSE: FREE, ARM: REWRITE})
    team.git("checkout -q main")
    team.reword(FUSE, NO_FUSE)
    with pytest.raises(subprocess.CalledProcessError):
        team.git("merge late")
    team.git("checkout --ours .")
    team.git("add -A")

    assert "without 2 translations of the other" in run(team.project, "sync")

    git(team.top, "checkout", "--merge", str(team.file))
    assert "warning" not in run(team.project, "sync")
    assert team.read_published()[ARM] == (REWRITE, "project")


def test_a_wrapped_file_gets_one_warning_even_if_it_is_fully_translated(team):
    team.save({FUSE: FREE}, wrap=True)
    assert "warning catalog-wrapped (1)" in team.check()
    team.save({})
    assert "catalog-wrapped" not in team.check()
    team.save({GLASS: "Das Glas ist klar.", HOOK: "Der Haken hält. Das Glas ist klar."}, wrap=True)
    assert "warning catalog-wrapped (1)" in team.check()


def test_a_wrapped_archive_gets_no_warning(team):
    team.save({FUSE: FREE})
    team.reword(FUSE, "It has none.")
    archive = team.file.with_name("archive.po")
    subprocess.run(["msgcat", "-o", archive, archive], check=True)

    assert is_wrapped(archive.read_bytes())
    assert "catalog-wrapped" not in team.check()


def test_sync_does_not_warn_about_its_own_resolution(team):
    team.save({GLASS: "Das Glas ist klar."})
    team.branch("fix")
    team.save({GLASS: "Das Glas ist durchsichtig."})
    team.git("checkout -q main")
    team.reword(f": {GLASS}", f": {GLASS.removesuffix('.')}")
    team.git("checkout -q fix")
    with pytest.raises(subprocess.CalledProcessError):
        team.git("merge main")

    assert "one side" not in run(team.project, "sync") + run(team.project, "sync")
    assert "durchsichtig" in team.read_published()[GLASS.removesuffix(".")][0]


def save_in_weblate(team, texts, width):
    """Save as Weblate does: with its name in the header, which it wraps like any other string."""
    catalog = polib.pofile(str(team.file), wrapwidth=0)
    team_url = "German <https://weblate.example.org/projects/lamps/light/de/> and its many reviewers"
    catalog.metadata |= {"X-Generator": "Weblate 2026.10.1", "Language-Team": team_url}
    catalog.save()
    team.save(texts)
    if width == 77:
        header, _, entries = subprocess.check_output(["msgcat", team.file], text=True).partition("\n\n")
        unwrapped = team.file.read_text().partition("\n\n")[2]
        team.file.write_text(f"{header}\n\n{entries if FUSE in texts else unwrapped}")
    elif width == -1:
        team.file.write_text(team.file.read_text().replace('\\n"\n"', "\\n").replace('msgstr ""\n"', 'msgstr "'))
    team.commit()


@pytest.mark.parametrize(
    "texts",
    [
        {GLASS: "Das Glas ist klar."},
        {FUSE: FREE, GLASS: "Das Glas ist klar.", HOOK: "Der Haken hält. Das Glas ist klar."},
    ],
    ids=["only the header", "fully translated"],
)
def test_a_file_that_weblate_wrapped_fails_until_it_is_unwrapped(team, texts):
    save_in_weblate(team, texts, width=77)
    run(team.project, "sync")

    report = team.check(code=1)

    assert "error catalog-wrapped (1)" in report
    assert "`po_line_wrap`" in report
    subprocess.run(re.search("`(msgcat .*)`", report)[1].split(), cwd=team.project, check=True)
    assert "catalog-wrapped" not in team.check()


@pytest.mark.parametrize("width", [65535, -1])
def test_the_other_wrapping_settings_of_weblate_pass(team, width):
    save_in_weblate(team, {FUSE: FREE}, width)

    assert "catalog-wrapped" not in team.check()


def test_the_error_about_weblates_wrapping_can_be_dismissed(team):
    save_in_weblate(team, {FUSE: FREE}, width=77)
    with (team.project / "apiglot.yml").open("a") as settings:
        settings.write("checks:\n  ignore:\n  - {id: catalog-wrapped, reason: Weblate is not ours to configure.}\n")

    team.check()


def test_a_correction_that_stays_fuzzy_gets_a_comment(team):
    team.save({FUSE: FREE})
    team.reword(FUSE, NO_FUSE)
    team.file.write_text(team.file.read_text().replace("jederzeit und ganz", "niemals"))

    comment = run(team.project, "diff", "main", "--format", "markdown")

    line = team.file.read_text().splitlines().index(f'msgid "{NO_FUSE}"') + 1
    assert f"light.po:{line}" in comment
    assert "remove the fuzzy flag" in comment
    assert NO_NEWS not in comment


@pytest.mark.parametrize("was_outdated", [False, True])
def test_a_correction_of_the_earlier_english_is_not_offered_for_approval(team, was_outdated):
    english = "The fuse is often replaced for free." if was_outdated else FUSE
    team.save({FUSE: FREE})
    team.reword(FUSE, english)
    team.branch("correction")
    team.save({english: "Die Sicherung wird oft kostenlos ersetzt."}, fuzzy=was_outdated)
    team.git("checkout -q main")
    team.reword(english, NO_FUSE)
    team.branch("unlock")
    with pytest.raises(subprocess.CalledProcessError):
        team.git("merge correction")
    run(team.project, "sync")
    team.commit()

    assert "wird oft kostenlos" in read_entries(team.project, "de")[NO_FUSE].msgstr
    assert "remove the fuzzy flag" not in run(team.project, "diff", "main")


def test_the_recipes_for_github_pages_and_gitlab_check_a_merge(team, tmp_path, monkeypatch):
    guides = Path(__file__).parents[3] / "docs/en/guides"
    recipes = re.findall(
        r"```yaml.*\n([^`]*)```", "".join(path.read_text() for path in sorted(guides.glob("[cp]*.md")))
    )
    (pages,) = (yaml.safe_load(text)["jobs"]["deploy"] for text in recipes if "deploy-pages" in text)
    (gitlab,) = (yaml.safe_load(text)["apiglot-check"] for text in recipes if text.startswith("apiglot-check:"))
    team.save({}, wrap=True)
    team.branch("late")
    team.save({FUSE: FREE}, wrap=True)
    team.git("checkout -q main")
    team.reword(FUSE, NO_FUSE)
    team.git("merge --no-edit late")

    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=os.pathsep)
    _install, *script = gitlab["script"]
    result = subprocess.run(
        ["sh", "-ec", "\n".join(script)], cwd=team.project, capture_output=True, text=True, check=False
    )

    assert "catalog-mixed" in result.stdout
    assert result.returncode == 1
    assert (gitlab["variables"]["GIT_DEPTH"], pages["steps"][0]["with"]["fetch-depth"]) == ("0", 0)


def export(team, texts):
    """Build the file from its POT file, as a platform does."""
    catalog = polib.pofile(str(team.project / "locales/light.pot"), wrapwidth=0)
    catalog.metadata = polib.pofile(str(team.file)).metadata
    for entry in catalog:
        entry.msgstr = texts.get(entry.msgid, "")
    catalog.save(str(team.file))


def test_an_export_without_flags_warns_but_an_approval_of_all_drafts_does_not(team):
    team.branch("editor")
    team.save(dict.fromkeys(DRAFTS))
    assert "flags-lost" not in team.check()

    team.branch("platform")
    export(team, DRAFTS)
    assert "4 drafts or outdated translations lost their fuzzy flag" in run(team.project, "sync")
    team.commit()
    team.commit()
    assert "title=flags-lost" in team.run_workflow("platform").stdout


def test_an_export_without_drafts_warns_and_sync_restores_them(team):
    published = team.read_published()
    team.branch("platform")
    export(team, {FUSE: FREE})
    team.commit()
    team.commit()

    assert "title=drafts-lost" in team.run_workflow("platform").stdout
    assert "4 drafts lost their text" in run(team.project, "sync")

    team.commit()
    assert team.read_published() == published | {FUSE: (FREE, "project")}
    assert "drafts-lost" not in team.check()
