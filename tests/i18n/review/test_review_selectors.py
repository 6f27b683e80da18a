"""`update --review` and `--accept` select the same messages, in the languages of one team."""

import shutil
import subprocess

import pytest
from apiglot import Project
from apiglot.errors import ConfigError
from apiglot.i18n.po.entries import HAS_BUILT_IN, HAS_SHARED, UNUSED_LABEL

from tests.i18n.projects import configure, edit_entry, make_project, po_file, read_entries, read_stats, run, write_crd

KEY = "The label key that the selector applies to."
TERMS = "Required. A list of node selector terms. The terms are ORed."
OWN = "The nodes that the lamp lights."
DESCRIPTIONS = {"key": KEY, "terms": TERMS, "own": OWN}


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    return make_project(tmp_path_factory.mktemp("teams"), "en,uk,ko", DESCRIPTIONS)


@pytest.fixture
def project(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "project")


def read_states(project, locale):
    entries = read_entries(project, locale)
    return [entries[msgid].state for msgid in (KEY, TERMS)]


def read_files(project, locale):
    return {file: file.read_bytes() for file in project.glob(f"locales/{locale}/**/*.po")}


@pytest.mark.parametrize("selector", ["Lamp", "light", "li*", "*", "locales/*/LC_MESSAGES/light.po", "term:selector"])
def test_a_team_reviews_and_accepts_only_its_own_language(project, selector):
    run(project, "update", "--locale", "ko", "--review", selector)
    assert read_states(project, "uk") == ["untranslated"] * 2
    korean = read_files(project, "ko")

    run(project, "update", "--locale", "uk", "--review", selector)
    output = run(project, "update", "--locale", "uk", "--accept", selector)

    assert read_states(project, "uk") == ["translated"] * 2
    assert read_states(project, "ko") == ["draft"] * 2
    assert read_files(project, "ko") == korean
    assert "warning:" not in output


def test_approving_several_languages_works_with_a_warning_even_when_quiet(project):
    run(project, "update", "--review", "term:key")

    output = run(project, "--quiet", "update", "--accept", "light")

    assert output.startswith("warning: --accept light marked drafts as reviewed in 2 languages (ko: 1, uk: 1)")
    assert read_states(project, "ko")[0] == read_states(project, "uk")[0] == "translated"


@pytest.mark.parametrize("options", ["--accept uk --accept ko", "--locale uk --locale ko --accept light"])
def test_languages_that_were_named_need_no_warning(project, options):
    run(project, "update", "--review", "light")

    assert "warning" not in run(project, "update", *options.split())
    assert read_states(project, "ko") == read_states(project, "uk") == ["translated"] * 2


@pytest.mark.parametrize(
    ("options", "code", "message"),
    [
        ("--locale de --review Lamp", 3, "choose one of uk, ko"),
        ("--locale uk --accept ko", 3, "only catalogs of ko"),
        ("--locale uk --review locales/ko/LC_MESSAGES/light.po", 3, "only catalogs of ko"),
        ("--locale uk --accept Lamps", 3, "Did you mean 'Lamp'?"),
        ("--review term:", 3, "followed by a word"),
        ("--review term:kettle(", 3, "no message has the term"),
        ("--locale uk", 2, "--locale needs"),
    ],
)
def test_a_mistake_is_refused_and_changes_nothing(project, options, code, message):
    before = read_files(project, "*")

    assert message in run(project, "update", *options.split(), code=code)
    assert read_files(project, "*") == before


def test_one_run_can_copy_and_accept(project):
    run(project, "update", "--locale", "uk", "--review", "Lamp", "--accept", "Lamp")

    assert read_states(project, "uk") == ["translated"] * 2
    assert read_states(project, "ko") == ["untranslated"] * 2


def test_another_projects_reviewed_text_is_proposed_and_accepted_in_one_run(project, tmp_path):
    other = shutil.copytree(project, tmp_path / "other")
    edit_entry(other, "uk", OWN, msgstr="Вузли, які освітлює лампа.")
    edit_entry(other, "ko", OWN, msgstr="램프가 비추는 노드.")

    run(project, "update", "--locale", "uk", "--proposals", other, "--accept", "*")

    assert read_entries(project, "uk")[OWN].translated
    assert not read_entries(project, "ko")[OWN].has_text


def test_only_an_entry_that_the_command_approves_loses_its_hint(project, tmp_path):
    other = shutil.copytree(project, tmp_path / "other")
    edit_entry(other, "uk", OWN, msgstr="Вузли, які освітлює лампа.")
    configure(project, translations={"shared": [str(other)]})
    run(project, "update", "--locale", "uk", "--review", "Lamp")
    assert HAS_SHARED in read_entries(project, "uk")[OWN].comment
    edit_entry(project, "uk", OWN, msgstr="Освітлені вузли.")

    run(project, "update", "--locale", "uk", "--accept", "Lamp")

    entries = read_entries(project, "uk")
    assert [(entries[msgid].notes, "Fill this in" in entries[msgid].comment) for msgid in (KEY, OWN)] == [
        ("", False),
        ("", True),
    ]


@pytest.mark.parametrize("term", ["node", "вузол"])
def test_a_term_is_changed_everywhere_in_one_language(project, term):
    edit_entry(project, "uk", OWN, msgstr="Вузли, які освітлює лампа.")

    output = run(project, "update", "--locale", "uk", "--review", f"term:{term}")

    file, line, _ = next(line for line in output.splitlines() if line.endswith(OWN)).strip().split(":")
    assert (project / file).read_text(encoding="utf-8").split("\n")[int(line) - 1] == f'msgid "{OWN}"'
    assert read_entries(project, "uk")[OWN].translated
    assert read_states(project, "uk") == ["untranslated", "draft"]

    text = read_entries(project, "uk")[TERMS].msgstr.replace("вузл", "хост")
    edit_entry(project, "uk", TERMS, msgstr=text)
    run(project, "update", "--locale", "uk", "--review", "term:key")
    run(project, "update", "--locale", "uk", "--accept", f"term:{term}")

    assert "хост" in read_entries(project, "uk")[TERMS].msgstr
    assert read_states(project, "uk") == ["draft", "translated"]


def test_a_term_that_is_gone_is_only_a_warning_beside_one_that_selects(project):
    edit_entry(project, "uk", OWN, msgstr="Хости, які освітлює лампа.", flags=("fuzzy",))
    api = Project.load(project)
    for others in ([], ["Lamp"], ["term:kettle"]):
        with pytest.raises(ConfigError, match="no message has the term 'нода'"):
            api.update_catalogs(accept=["term:нода", *others], locales=["uk"])

    [warning] = api.update_catalogs(accept=["term:нода", "term:node"], locales=["uk"]).warnings

    assert "no message has the term 'нода'" in warning
    assert read_entries(project, "uk")[OWN].translated


def test_the_python_api_has_the_same_options(project):
    api = Project.load(project)
    api.update_catalogs(review=["term:selector"])

    assert api.update_catalogs(accept=["term:key"], locales=["uk"]).warnings == ()
    assert read_states(project, "ko") == ["draft"] * 2
    assert "(ko: 2, uk: 1)" in api.update_catalogs(accept=["Lamp"]).warnings[0]
    with pytest.raises(ConfigError, match="is the source language"):
        api.update_catalogs(accept=["Lamp"], locales=["en"])


def test_accepted_text_needs_review_again_when_its_english_changes(project):
    run(project, "update", "--locale", "uk", "--review", "Lamp")
    run(project, "update", "--locale", "uk", "--accept", "Lamp")
    before = read_stats(project, "uk")["total"]
    changed = "The label key that the selector never applies to."

    run(project, "import", write_crd(project, DESCRIPTIONS | {"key": changed}))
    run(project, "update", "--locale", "uk", "--accept", "Lamp", "--doubtful", "--unverified")

    after = read_stats(project, "uk")["total"]
    assert read_entries(project, "uk")[changed].state == "outdated"
    assert (after["reviewed"], after["unreviewed"]) == (before["reviewed"] - 1, before["unreviewed"] + 1)


@pytest.mark.slow
def test_two_teams_merge_their_branches_of_a_project_with_outdated_hints(project):
    def git(*words):
        identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org")
        return subprocess.run(
            ["git", *identity, *words], cwd=project, check=True, capture_output=True, text=True
        ).stdout

    for locale, text in (("uk", "Ключ мітки."), ("ko", "레이블 키.")):
        edit_entry(project, locale, KEY, msgstr=text)
        assert HAS_BUILT_IN in read_entries(project, locale)[KEY].comment
    git("init", "--initial-branch", "main")
    git("add", ".")
    git("commit", "--message", "Start")

    for locale in ("uk", "ko"):
        git("switch", "--create", locale, "main")
        run(project, "update", "--locale", locale, "--review", "Lamp")
        run(project, "update", "--locale", locale, "--accept", "Lamp")
        assert git("diff", "--name-only").split() == [po_file(project, locale).relative_to(project).as_posix()]
        git("commit", "--all", "--message", "Review")
    git("merge", "--no-edit", "uk")

    assert read_states(project, "ko") == read_states(project, "uk") == ["translated"] * 2
    assert ": up to date" in run(project, "update")


def test_inherited_labels_are_copied_with_their_plural_forms_unless_they_are_unused(tmp_path):
    project = make_project(tmp_path, "en,uk-UA")
    (project / "templates").mkdir(exist_ok=True)
    (project / "templates/reference.md.j2").write_text("# {{ ngettext('{count} type', '{count} types', 2) }}")

    run(project, "update", "--review", "ui")

    entries = read_entries(project, "uk-UA", "ui").values()
    assert not any(entry.has_text for entry in entries if UNUSED_LABEL in entry.comment)
    plural = next(entry for entry in entries if entry.msgid_plural and entry.has_text and not entry.msgctxt)
    assert (plural.state, len(set(plural.forms)) > 1) == ("draft", True)

    corrected = (*plural.plurals[:-1], f"Усього {plural.plurals[-1]}")
    edit_entry(project, "uk-UA", plural.msgid, "ui", plurals=corrected)
    run(project, "update", "--review", "ui")

    assert read_entries(project, "uk-UA", "ui")[plural.msgid].plurals == corrected


def test_copied_labels_are_not_offered_as_proposals(tmp_path):
    project = make_project(tmp_path, "en,ja")

    output = run(project, "update", "--review", "ui")

    assert "proposed for review" in output
    assert "can propose" not in output


def test_a_term_is_listed_if_no_space_separates_it_from_a_url(tmp_path):
    translations = {
        "See https://example.org/labels. The label identifies the shelf.": (
            "参见 https://example.org/labels。标签用于标识货架。"
        ),
        "The weight on the shelf.": "货架上的重量。",
    }
    project = make_project(tmp_path, "en,zh-Hans", dict(zip(("code", "weight"), translations, strict=True)))
    for msgid, msgstr in translations.items():
        edit_entry(project, "zh-Hans", msgid, msgstr=msgstr)

    output = run(project, "update", "--review", "term:货架")

    assert [msgid for msgid in translations if msgid[:24] not in output] == []
