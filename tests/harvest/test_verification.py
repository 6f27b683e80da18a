"""Harvest publishes no misplaced or outdated text, counts what it could not read, and records its source."""

import json
import shlex
import shutil
from pathlib import Path

import polib
import pytest
import yaml
from apiglot.cli import main
from apiglot.harvest.markup import match_markup
from apiglot.harvest.matching import match_description
from apiglot.i18n.catalogs.attribution import read_attributions
from apiglot.i18n.checks.pair import Names
from click.testing import CliRunner

from tests.harvest.lanterns import Harvested
from tests.sources.build import SPECS
from tests.support.command_line import run_apiglot

OVEN = Path(__file__).with_name("oven")
TRAYS = "The trays that wait for their turn in the oven."
ENGLISH = """## Oven

- **timer** (Timer)

  The timer of the oven.

  - **timer.start** (string)

    The moment at which heating begins.
"""


def read_po(project, locale="uk"):
    return polib.pofile(str(project / f"locales/{locale}/LC_MESSAGES/kitchen.po"))


def accept_all(project, locale="uk", *options):
    run_apiglot("--project", project, "update", "--accept", "kitchen", *options)
    return {entry.msgid: entry.msgstr for entry in read_po(project, locale).translated_entries()}


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    folder = tmp_path_factory.mktemp("oven") / "project"
    assert 0 == CliRunner().invoke(main, ["init", str(folder), "--locales", "en,uk,zh-cn"]).exit_code
    run_apiglot("--project", folder, "import", OVEN / "oven.json")
    return folder


@pytest.fixture
def oven(imported, tmp_path):
    return shutil.copytree(imported, tmp_path / "project")


def test_comments_verify_each_paragraph_and_hints_are_dropped(oven):
    run_apiglot("--project", oven, "harvest", "--locale", "zh-cn", OVEN / "oven-zh-cn.md")

    assert {"The label on the tray.": "烤盘上的标签。", TRAYS: "等待进入烤箱的烤盘。"} == accept_all(oven, "zh-cn")
    outdated = read_po(oven, "zh-cn").find("It holds 64 bytes at the most.")
    assert "It holds 64 characters at the most." == outdated.previous_msgid


def test_unknown_english_is_accepted_only_after_source_pages_confirm_it(oven, tmp_path):
    assert "--source-pages" in run_apiglot("--project", oven, "harvest", "--locale", "uk", OVEN / "oven-uk.md").stderr
    assert {} == accept_all(oven)

    (tmp_path / "en.md").write_text(ENGLISH)
    run_apiglot(
        "--project", oven, "harvest", "--locale", "uk", OVEN / "oven-uk.md", "--source-pages", tmp_path / "en.md"
    )

    assert {"The timer of the oven.": "Таймер печі."} == accept_all(oven)
    assert "The moment at which baking begins." not in accept_all(oven, "uk", "--unverified")


def write_release(path, *replacements):
    """Write the oven's document as another release had it."""
    text = (OVEN / "oven.json").read_text("utf-8")
    for old, new in replacements:
        assert old in text
        text = text.replace(old, new)
    path.parent.mkdir(exist_ok=True)
    path.write_text(yaml.safe_dump(json.loads(text)) if path.suffix == ".yaml" else text, encoding="utf-8")
    return path


def harvest_oven(project, *options):
    return run_apiglot("--project", project, "harvest", "--locale", "uk", OVEN / "oven-uk.md", "--accept", *options)


@pytest.mark.parametrize(("file", "argument"), [("a.json", "a.json"), ("a.yaml", "a.yaml"), ("v3/a.json", "v3")])
def test_the_document_of_the_translated_release_verifies_pages(oven, tmp_path, file, argument):
    write_release(tmp_path / file, ("baking begins", "heating begins"))

    harvest_oven(oven, "--source-pages", tmp_path / argument)

    outdated = read_po(oven).find("The moment at which baking begins.")
    assert read_po(oven).find("The timer of the oven.").translated()
    assert (True, "The moment at which heating begins.") == (outdated.fuzzy, outdated.previous_msgid)


def test_documents_that_disagree_verify_nothing(oven, tmp_path):
    older = write_release(tmp_path / "older.json", ("baking begins", "heating begins"))

    harvest_oven(oven, "--source-pages", older, "--source-pages", OVEN / "oven.json")

    assert read_po(oven).find("The timer of the oven.").translated()
    assert read_po(oven).find("The moment at which baking begins.").fuzzy


def test_a_document_in_a_folder_of_pages_verifies_nothing(oven, tmp_path):
    write_release(tmp_path / "en/example.json")
    (tmp_path / "en/oven.md").write_text(ENGLISH)

    harvest_oven(oven, "--source-pages", tmp_path / "en")

    assert ["The timer of the oven."] == [entry.msgid for entry in read_po(oven).translated_entries()]


def test_the_advice_for_unverified_texts_is_given_once_and_works(oven):
    output = harvest_oven(oven).output

    (advice,) = (line for line in output.splitlines() if "--unverified" in line or "is unknown" in line)
    _, *words = shlex.split(advice.split("`")[1].replace("PAGE", "oven-uk.md"))
    run_apiglot("--project", oven, *words)

    assert read_po(oven).find("The timer of the oven.").translated()


def test_the_report_counts_the_texts_that_another_translation_kept_out(oven, tmp_path):
    (tmp_path / "older.md").write_text("## Oven\n\n- **timer** (Timer)\n\n  Годинник печі.\n", encoding="utf-8")
    run_apiglot("--project", oven, "harvest", "--locale", "uk", tmp_path / "older.md")

    output = harvest_oven(oven, "--source-pages", OVEN / "oven.json").stdout

    assert "not taken: the catalogs already have other translations of 1 message;" in output
    assert "Годинник печі." == read_po(oven).find("The timer of the oven.").msgstr
    assert read_po(oven).translated_entries()


def test_a_missing_paragraph_stays_empty_and_fields_after_bullets_are_read(oven):
    report = run_apiglot("--project", oven, "harvest", "--locale", "uk", OVEN / "oven-uk.md").stdout
    accepted = accept_all(oven, "uk", "--unverified")

    assert "" == read_po(oven).find("Without a value, the Free policy applies.").msgstr
    assert accepted["Free: the lock is ignored. Anybody may open it."].endswith("Відчинити може будь-хто.")
    assert "Коли воно закінчується?" == accepted["When does it end?"]
    assert "Мить, коли закінчується випікання." == accepted["The moment at which baking ends."]
    assert "the API has 8 descriptions here, the page gave 5" in report


def test_the_share_counts_fields_that_a_print_view_lacks(oven):
    result = run_apiglot(
        "--project",
        oven,
        "harvest",
        "--locale",
        "uk",
        "--format",
        "json",
        "--fail-under",
        61,
        OVEN / "oven-print-uk.txt",
        exit_code=1,
    )

    assert {"taken": 3, "missing": 2, "percent": 60}.items() <= json.loads(result.stdout)["summary"].items()
    assert "Дека, що чекають своєї черги." == read_po(oven).find(TRAYS).msgstr


def test_each_source_is_credited_once(oven):
    for credit in ("Bakers", "Bakers", "Cooks"):
        run_apiglot(
            "--project",
            oven,
            "harvest",
            "--locale",
            "uk",
            OVEN / "oven-uk.md",
            "--credit",
            credit,
            "--license",
            "CC BY 4.0",
        )
    bakers, cooks = read_attributions(oven, "locales", "uk")

    assert ("Bakers", "https://creativecommons.org/licenses/by/4.0/") == (bakers.credit, cooks.license_url)


@pytest.mark.parametrize(
    ("options", "code", "message"),
    [
        (("--license", "MIT"), 2, "need --credit"),
        (("--credit", "Bakers", "--source-url", "example.com"), 2, "not an http or https URL"),
        (("--source-pages", SPECS / "one-kind.json"), 3, "needs the originals"),
    ],
)
def test_bad_options_write_nothing(oven, options, code, message):
    assert (
        message
        in run_apiglot(
            "--project", oven, "harvest", "--locale", "uk", OVEN / "oven-uk.md", *options, exit_code=code
        ).stderr
    )
    assert not list(oven.rglob("kitchen.po"))


def test_a_list_of_values_in_the_prose_is_not_taken_for_the_enum():
    english = (
        "When to heat:\n- Always: all day.\n- Never: stays cold.\n\n"
        'Possible enum values:\n - `"Always"` is hot.\n - `"Never"` is cold.'
    )
    page = (
        "Коли гріти:\n\n* Never: холодна.\n* Always: весь день.\n\n"
        'Значення:\n\n* `"Always"` гаряче.\n* `"Never"` холодно.'
    )

    assert ["Коли гріти:", "Always: весь день.", "Never: холодна.", "гаряче.", "холодно."] == [
        match.translation for match in match_description(page, "", english, english)
    ]


@pytest.mark.parametrize("old", ["Must be > 1.5.", "Must be >= -1.5.", "Must be >= 15.", "Must be >= 1.5. Alpha."])
def test_a_small_change_of_the_english_is_a_change(old):
    assert [old] == [match.source for match in match_description("Текст.", old, *["Must be >= 1.5."] * 2)]


@pytest.mark.parametrize(
    "page",
    [
        "## LanternSpec\n\n- **keeper** (string)\n\n  Keeper наповнює ліхтар.\n\n  - **ґніт** (string)\n\n    Ґніт.\n",
        (
            'import "k8s.io/api/harbour/v1"\nLanternSpec\nПоле\tОпис\n'
            "`keeper` string\tKeeper наповнює ліхтар.\n`wick` string\tҐніт.\n"
        ),
    ],
)
def test_an_unknown_field_is_not_glued_to_the_one_above(page):
    assert {"Keeper fills the lantern.": "Keeper наповнює ліхтар."} == Harvested(page).taken


@pytest.mark.parametrize("text", ["LanternKeeper — це людина.", "**Доглядач — це людина.**"])
def test_a_type_description_without_its_anchor_is_not_glued_to_the_field(text):
    taken = Harvested(f"## LanternSpec\n\n- **keeper** (LanternKeeper)\n\n  Наповнює ліхтар.\n\n  {text}\n").taken

    assert {"Keeper fills the lantern.": "Наповнює ліхтар.", "LanternKeeper is a person.": text.strip("*")} == taken


def test_an_extra_paragraph_is_doubtful():
    (match,) = match_description("Дека, що чекають своєї черги в гарячій печі.\n\nЩе одна примітка.", "", TRAYS, TRAYS)

    assert "a paragraph that the original lacks" in match.doubt


def test_the_spelling_of_a_name_is_not_applied_to_a_url():
    text = "Див. https://example.com/grpc/doc"

    assert text == match_markup("See gRPC at https://example.com/grpc/doc", text, Names())


def test_a_relative_link_of_the_english_is_kept():
    english, text = "The request ([ref](/pkg/types.go#Request)).", "Запит ([опис](/pkg/types.go#Request))."

    assert text == match_markup(english, text, Names())


def test_a_paragraph_that_continues_the_last_list_item_does_not_shift_the_list():
    items = ["At most 20 rules are allowed.", "Rules can have the same action.", "Identical rules are not forbidden."]
    last = "When rules are specified, the lamp must also have an explicit default."
    english = "Constraints on the rules:\n- " + "\n- ".join(items) + f"\n\n{last}"
    wanted = [
        "Обмеження щодо правил:",
        "Допускається не більше 20 правил.",
        "Правила можуть мати однакову дію.",
        "Ідентичні правила не заборонені.",
        "Коли правила вказані, лампа також повинна мати явне стандартне значення.",
    ]
    page = "\n- ".join(wanted[:-1]) + f" {wanted[-1]}"

    assert wanted == [match.translation for match in match_description(page, "", english, english)]


@pytest.mark.parametrize("page", ["Індекси будуть у діапазоні: [0, .spec.lamps].", "索引范围为：[0, .spec.lamps)。"])
def test_a_code_block_is_not_glued_to_the_paragraph_above(page):
    english = "Indices will be in the range:\n\n    [0, .spec.lamps)."

    assert [page.partition("[")[0].strip()] == [
        match.translation for match in match_description(page, "", english, english)
    ]


@pytest.mark.parametrize("name", ["readOnly", "ReadOnly"])
def test_either_spelling_of_a_name_in_the_english_is_kept(name):
    text, names = f"{name} забороняє запис.", Names(fields=frozenset({"readOnly", "ReadOnly"}))

    assert text == match_markup("readOnly forbids writing. ReadOnly is optional.", text, names)
