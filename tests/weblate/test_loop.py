"""Weblate and the CI workflow take turns writing the same PO files."""

import re
import secrets
import subprocess
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

import pytest
from apiglot.i18n.po.entries import HAS_BUILT_IN
from apiglot.i18n.review.links import translation_url
from apiglot.i18n.translations import PoPosition
from playwright.sync_api import expect

from tests.browser.chromium import chromium, serving
from tests.i18n.guides import FEES, UKRAINIAN, read_blocks
from tests.i18n.projects import (
    DESCRIPTIONS,
    configure,
    edit_entry,
    make_project,
    read_entries,
    read_stats,
    run,
    write_crd,
)
from tests.support.git_commands import git
from tests.support.small_sources import write

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("project")]

SLUG = f"lamps-{secrets.token_hex(3)}"
COMPONENT = f"components/{SLUG}/light/"
TEXTS = {
    **DESCRIPTIONS,
    "shade": 'The "shade" (a:b) isn\'t C:\\new, AND costs 5% & more.',
    "cord": "A long cord. " * 500,
}


@pytest.fixture(scope="module")
def project(weblate, remote, tmp_path_factory):
    project = make_project(tmp_path_factory.mktemp("loop"), "en,uk,pt-br,zh-cn", TEXTS)
    edit_entry(project, "uk", TEXTS["shade"], msgstr="Чернетка.", flags=("fuzzy",))
    run(project, "update", "--export-glossary")
    git(project, "init", "-q", "-b", "main")
    git(project, "remote", "add", "origin", remote)
    run_workflow(project)
    weblate("POST", "projects/", name=SLUG, slug=SLUG, web="")
    component = weblate(
        "POST",
        f"projects/{SLUG}/components/",
        name="light",
        slug="light",
        repo=remote,
        push=remote,
        branch="main",
        file_format="po",
        file_format_params={"po_line_wrap": -1},  # "No line wrapping". With the default, `check` fails.
        filemask="locales/*/LC_MESSAGES/light.po",
        new_base="locales/light.pot",
        push_on_commit=False,
    )
    assert component["merge_style"] == "rebase"
    return project


def run_workflow(project):
    run(project, "update")
    run(project, "generate")
    git(project, "add", "--all")
    git(project, "commit", "-q", "--allow-empty", "-m", "Update the reference")
    git(project, "push", "-q", "-u", "origin", "main")


def list_changed_entry_lines(project):
    changes = git(project, "show", "--unified=0", "--format=", "--", "*.po").splitlines()
    return [line for line in changes if line.startswith(("-#", "+#", "-msg", "+msg", '-"', '+"'))]


def find_unit(weblate, language, source):
    units = weblate("GET", f"translations/{SLUG}/light/{language}/units/")["results"]
    return next(unit for unit in units if unit["source"] == [source])


def translate(weblate, language, source, target):
    weblate("PATCH", f"units/{find_unit(weblate, language, source)['id']}/", target=[target], state=20)


def synchronize(weblate, project):
    for operation in ("commit", "pull", "push"):
        assert weblate("POST", f"{COMPONENT}repository/", operation=operation)["result"], operation
    assert not weblate("GET", f"{COMPONENT}lock/")["locked"]
    git(project, "pull", "-q", "--ff-only")


def test_a_draft_needs_editing(weblate):
    assert find_unit(weblate, "uk", TEXTS["shade"])["fuzzy"]


@pytest.mark.parametrize(
    ("target", "fails"), [("Список {вид}.", True), ("Список {kind|이가}.", False), ("Список {kind:gen_pl}.", False)]
)
def test_weblate_checks_placeholders(weblate, target, fails):
    translate(weblate, "uk", "A list of {kind} objects.", target)

    assert weblate("GET", f"translations/{SLUG}/light/uk/units/?q=check:placeholders")["count"] == fails


@pytest.mark.parametrize("query", ["source:={text}", "source:{text}", "source:=%22{text}%22"])
def test_a_translate_link_finds_its_message(weblate, project, query):
    pattern = "/translate/lamps/{domain}/{locale}/?q=" + query
    for msgid in read_entries(project, "uk"):
        url = translation_url(pattern, PoPosition(where="light.po", lineno=1), "uk", msgid)

        found = weblate("GET", f"translations/{SLUG}/light/uk/units/?{urlsplit(url).query}")["results"]

        assert [unit["source"] for unit in found] == [[msgid]]


@pytest.mark.parametrize(("locale", "language"), [("pt-br", "pt_BR"), ("zh-cn", "zh_Hans")])
def test_a_translate_link_is_redirected_to_weblates_language_code(port, locale, language):
    with closing(HTTPConnection("127.0.0.1", port)) as connection:
        connection.request("GET", f"/translate/{SLUG}/light/{locale}/?q=bulb")

        assert connection.getresponse().getheader("Location") == f"/translate/{SLUG}/light/{language}/?q=bulb"


def test_the_loop_ends_without_a_conflict(weblate, project):
    long = "Потужність лампочки, яку вкручено в цю лампу, щоб вона освітлювала всю кімнату ввечері та вночі."
    for language, text in (("uk", long), ("pt_BR", "A potência da lâmpada."), ("zh_Hans", "灯泡的功率。")):
        translate(weblate, language, TEXTS["watts"], text)
    synchronize(weblate, project)

    translate(weblate, "uk", TEXTS["colour"], "Колір лампочки.")
    run_workflow(project)
    assert set(list_changed_entry_lines(project)) <= {f"-#. {HAS_BUILT_IN}"}
    synchronize(weblate, project)

    # The API changes while Weblate has an edit of a long entry in the same file.
    translate(weblate, "uk", TEXTS["watts"], long.replace("всю", "цілу"))
    run(project, "import", write_crd(project, {**TEXTS, "colour": "The tint of the glass.", "plug": "The plug."}))
    run_workflow(project)
    synchronize(weblate, project)

    assert "цілу" in read_entries(project, "uk")[TEXTS["watts"]].msgstr
    assert find_unit(weblate, "uk", "The tint of the glass.")["previous_source"] == TEXTS["colour"]
    translate(weblate, "uk", "The tint of the glass.", "Відтінок скла.")
    synchronize(weblate, project)
    run_workflow(project)
    assert not list_changed_entry_lines(project)
    run(project, "check")


def test_the_provenance_of_an_entry_survives_weblate(weblate, project):
    delay, plug = TEXTS["delay"], "The plug of the cord."
    translate(weblate, "uk", delay, "Вузол чекає 30 секунд.")
    synchronize(weblate, project)
    run(project, "import", write_crd(project, {**TEXTS, "delay": "The node never waits.", "plug": plug}))
    run_workflow(project)
    synchronize(weblate, project)
    assert not find_unit(weblate, "uk", plug)["fuzzy"], "it is untranslated"

    revised = find_unit(weblate, "uk", "The node never waits.")["id"]
    weblate("PATCH", f"units/{revised}/", target=["Вузол ніколи не чекає."], state=10)
    translate(weblate, "uk", plug, "Вилка шнура.")
    synchronize(weblate, project)
    run(project, "import", write_crd(project, {**TEXTS, "plug": plug}))
    run_workflow(project)
    synchronize(weblate, project)

    entries, archive = read_entries(project, "uk"), read_entries(project, "uk", "archive")
    assert (entries[delay].msgstr, entries[delay].state) == ("Вузол чекає 30 секунд.", "translated")
    assert (entries[plug].state, entries[plug].notes) == ("translated", "")
    assert archive["The node never waits."].state == "outdated"


def test_a_reader_corrects_a_built_in_translation_through_its_link(weblate, project, port, token):
    english, corrected = "A list of {kind} objects.", "Перелік обʼєктів {kind}."
    weblate("PATCH", f"units/{find_unit(weblate, 'uk', english)['id']}/", target=[""], state=0)
    synchronize(weblate, project)
    address = f"http://127.0.0.1:{port}"
    configure(project, translate_uri=f"{address}/translate/{SLUG}/{{domain}}/{{locale}}/?q=source:={{text}}")
    run_workflow(project)
    run(project, "build", "--locale", "uk")
    before = read_stats(project, "uk")["total"]

    with chromium() as browser, serving(project / "site") as site:
        page = browser.new_page()
        page.route(lambda url: not url.startswith((address, site)), lambda route: route.abort())
        page.goto(f"{address}/accounts/login/")
        page.locator("[name=username]").fill("olena")
        page.locator("[name=password]").fill(token)
        with page.expect_navigation():
            page.locator("[name=password]").press("Enter")

        page.goto(f"{site}uk/reference/light/lamp-v1/#LampList")
        page.get_by_role("button", name="Англійський оригінал").click()
        fold = page.locator("details", has_text="A list of Lamp objects.")
        fold.locator("summary").first.click()
        fold.get_by_role("link", name="Запропонувати виправлення").first.click()
        page.locator("textarea[name=target_0]").fill(corrected)
        with page.expect_navigation():
            page.locator("button[name=save]").click()

        synchronize(weblate, project)
        run_workflow(project)
        run(project, "build", "--locale", "uk")
        page.goto(f"{site}uk/reference/light/lamp-v1/")
        expect(page.locator("summary", has_text="A list of Lamp objects.")).to_contain_text("Перелік обʼєктів Lamp.")

    # Built-in text counts as translated, but not as reviewed.
    after = read_stats(project, "uk")["total"]
    assert (after["translated"], after["built_in"]) == (before["translated"], before["built_in"] - 1)
    assert (after["reviewed"], after["unreviewed"]) == (before["reviewed"] + 1, before["unreviewed"] - 1)


def test_the_exported_glossary_has_usable_entries(weblate):
    weblate(
        "POST",
        f"projects/{SLUG}/components/",
        name="terms",
        slug="terms",
        repo=f"weblate://{SLUG}/light",
        file_format="tbx",
        filemask="locales/*/glossary.tbx",
        is_glossary=True,
        new_lang="none",
    )

    units = weblate("GET", f"translations/{SLUG}/terms/uk/units/?q=source:=node")["results"]

    assert ["вузол"] in [unit["target"] for unit in units]


def test_the_default_wrapping_fails_check_until_its_advice_is_followed(weblate, project):
    weblate("PATCH", COMPONENT, file_format_params={"po_line_wrap": 77})
    translate(weblate, "uk", TEXTS["watts"], "Потужність.")
    synchronize(weblate, project)
    run_workflow(project)

    report = run(project, "check", code=1)

    assert "error catalog-wrapped (1)" in report
    weblate("PATCH", COMPONENT, file_format_params={"po_line_wrap": -1})
    subprocess.run(re.search("`(msgcat .*)`", report)[1].split(), cwd=project, check=True)
    run_workflow(project)
    synchronize(weblate, project)
    translate(weblate, "uk", TEXTS["watts"], "Потужність лампочки, " * 5 + "\nу ватах.")
    synchronize(weblate, project)
    run_workflow(project)
    assert "catalog-wrapped" not in run(project, "check")


def test_the_guides_keep_every_entry(weblate, project):
    configure(project, translations={"pages": ["guides/"]})
    write(project, {"docs/en/guides/fees.md": FEES, "docs/en/guides/a b.md": "# Fees\n\n!!! note\n    Ask.\n"})
    run_workflow(project)
    synchronize(weblate, project)
    weblate(
        "POST",
        f"projects/{SLUG}/components/",
        name="own_pages",
        slug="own_pages",
        repo=f"weblate://{SLUG}/light",
        file_format="po",
        file_format_params={"po_line_wrap": -1},
        filemask="locales/*/LC_MESSAGES/own_pages.po",
        new_base="locales/own_pages.pot",
    )

    def list_units():
        return weblate("GET", f"translations/{SLUG}/own_pages/uk/units/")["results"]

    units = list_units()
    assert len(units) == 9
    for unit in units:
        if unit["context"].startswith("page: guides/fees.md"):
            weblate("PATCH", f"units/{unit['id']}/", target=[UKRAINIAN[unit["source"][0]]], state=20)
    synchronize(weblate, project)
    assert {msgid: entry.msgstr for msgid, entry in read_blocks(project).items() if entry.translated} == UKRAINIAN
    assert read_blocks(project, "guides/a b.md").keys() == {"Fees", "Ask."}

    write(project, {"docs/en/guides/fees.md": FEES.replace("safely", "never")})
    run_workflow(project)
    synchronize(weblate, project)

    units = list_units()
    reworded = next(unit for unit in units if unit["source"] == ["You can never retry a payment."])
    assert (reworded["fuzzy"], reworded["previous_source"]) == (True, "You can safely retry a payment.")
    assert (len(units), sum(unit["translated"] for unit in units)) == (9, 5)
    run(project, "check")
