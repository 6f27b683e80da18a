"""The pages that a build makes of the guides in `translations.pages`."""

import shutil

import pytest
from apiglot import Project
from apiglot.config import PSEUDO_LOCALE
from apiglot.listing.files import is_page

from tests.i18n.catalog_guides import create_guides, read_built_page, translate, write_guides
from tests.i18n.projects import LOWERED_CHECKS, configure, run
from tests.site.locale.respelled_guides import (
    EXTENSIONS,
    find_article,
    generate_page,
    list_latin_prose,
    list_structure,
    respell_catalog,
)
from tests.site.projects import contents
from tests.support.installed_commands import read_log, serving, wait_for_log, wait_for_text
from tests.support.paths import ROOT
from tests.support.site_texts import edit

pytestmark = pytest.mark.slow

RETRY, TERMS, REFUND = "You can safely retry.", "Read the [terms](delivery.md).", "We refund lost parcels."
LONG = "A request that fails before the courier has scanned the parcel costs nothing at all, whatever its plan."
GUIDES = {
    "retries.md": f"# Retries\n\n{RETRY}\n\n{LONG}\n\n## Limits\n\n{TERMS}\n\n## The `__refund__` hook\n\n{REFUND}\n",
    "delivery.md": '# Delivery\n\nWe deliver <span class="new">daily</span> to each town.\n\nCall us.\n',
    "lockers.md": "# Lockers\n\nSee the [refunds](retries.md#the-__refund__-hook).\n",
}
UKRAINIAN = {
    "Retries": "Повтори",
    "The `__refund__` hook": "Обробник `__refund__`",
    RETRY: "Можна безпечно повторити.",
    LONG: "Запит, який не вдався до того, як курʼєр просканував посилку, не коштує нічого за будь-якого плану.",
    TERMS: "Прочитайте [умови](umovy.md).",
    "Call us.": "Телефонуйте.",
}


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    project = create_guides(tmp_path_factory.mktemp("guides"), GUIDES, ("en", "uk", "ar"), publish_drafts=True)
    edit(project / "mkdocs.yml", "# site_url: ", "site_url: ")
    translate(project, UKRAINIAN)
    translate(project, {REFUND: "Ми повертаємо кошти за втрачені посилки."}, fuzzy=True)
    translate(project, {"Retries": "إعادة المحاولة"}, "ar")
    Project.load(project).build(strict=True)
    return project


def list_marked(root, language="en"):
    return [" ".join(element.text_content().split()) for element in root.xpath(f".//span[@lang='{language}']")]


def test_untranslated_and_refused_blocks_are_marked_below_the_notice(built):
    article = find_article(read_built_page(built, "uk/guides/retries"))

    assert ["retries", "limits", "the-__refund__-hook"] == article.xpath(".//*[self::h1 or self::h2]/@id")
    assert ["Limits", "Read the terms."] == list_marked(article)
    assert "Неперевірені чернетки" in article.xpath("string(h1/following-sibling::*[1][@class='notice'])")
    arabic = find_article(read_built_page(built, "ar/guides/retries"))
    assert {"ltr"} == set(arabic.xpath(".//span[@lang='en']/@dir"))


def test_the_sidebar_and_the_contents_mark_only_untranslated_titles(built):
    page = read_built_page(built, "uk/guides/retries")
    (sidebar,), (contents,) = page.find_class("md-sidebar--primary"), page.find_class("md-sidebar--secondary")

    assert {"Delivery", "Lockers", "Limits"} == set(list_marked(sidebar))
    assert ["Limits"] == list_marked(contents)


def test_a_draft_is_labelled_on_the_page_and_in_its_copy(built):
    page = read_built_page(built, "uk/guides/retries")
    copy = (built / "site/uk/guides/retries/index.md").read_text("utf-8")

    assert ["чернетка"] == page.xpath("//p[starts-with(., 'Ми повертаємо')]/em[@class='draft']/text()")
    assert "посилки. *(чернетка)*" in copy
    assert "Неперевірені чернетки" in copy
    assert "<span" not in copy
    delivery = (built / "site/uk/guides/delivery/index.md").read_text("utf-8")
    assert '\nWe deliver <span class="new">daily</span> to each town.\n' in delivery


def test_search_has_the_translation_and_the_sitemap_only_a_mostly_translated_page(built):
    sitemap = (built / "site/uk/sitemap.xml").read_text("utf-8")
    index = b"".join(contents(built / "site/uk/search").values()).decode()

    assert ["retries"] == [name for name in ("retries", "delivery", "lockers") if f"/uk/guides/{name}/" in sitemap]
    assert UKRAINIAN[RETRY] in index
    assert RETRY not in index


def test_a_reworded_paragraph_is_english_before_sync_and_a_warm_build_equals_a_cold_one(tmp_path):
    project = create_guides(tmp_path, GUIDES)
    translate(project, UKRAINIAN)
    run(project, "build", "--strict")
    write_guides(project, {"retries.md": GUIDES["retries.md"].replace(RETRY, "Never retry.")})
    translate(project, {"Call us.": "Дзвоніть нам."})
    run(project, "build", "--strict")
    warm = contents(project / "site")

    assert "Never retry." in list_marked(read_built_page(project, "uk/guides/retries"))
    assert "Дзвоніть нам." in read_built_page(project, "uk/guides/delivery").text_content()
    shutil.rmtree(project / ".apiglot")
    run(project, "build", "--strict")
    assert warm == contents(project / "site")


def test_the_pseudo_locale_keeps_footnotes_and_attributes(tmp_path):
    guide = "# Fees\n\nSee [the list](#fees){ .wide }[^fees].\n\n[^fees]: In euros.\n"
    project = create_guides(tmp_path, {"fees.md": guide}, ("en", PSEUDO_LOCALE))
    edit(project / "mkdocs.yml", "markdown_extensions:\n", "markdown_extensions:\n  footnotes: {}\n")
    run(project, "build", "--strict", "--locale", PSEUDO_LOCALE)

    article = find_article(read_built_page(project, f"{PSEUDO_LOCALE}/guides/fees"))
    assert ["#fees", "#fn:fees"] == article.xpath("p//a/@href")
    assert ["ţĥé ļíšţ"] == article.xpath("p/a[@class='wide']/text()")


def test_the_preview_follows_the_catalog_and_asks_for_sync_after_a_rename(tmp_path):
    project = create_guides(tmp_path, GUIDES)
    log = tmp_path / "stderr.txt"
    with serving("apiglot", "serve", "--locale", "uk", "--port", "{port}", cwd=project, log=log) as url:
        wait_for_text(f"{url}uk/guides/retries/", RETRY)
        translate(project, {RETRY: UKRAINIAN[RETRY]})
        wait_for_text(f"{url}uk/guides/retries/", UKRAINIAN[RETRY])
        translate(project, {RETRY: "Повторюйте сміливо."})
        wait_for_text(f"{url}uk/guides/retries/", "Повторюйте сміливо.")
        translate(project, {"Retries": "Повтори"})
        wait_for_text(f"{url}uk/guides/lockers/", "Повтори")
        assert "is not in own_pages.po yet" not in read_log(log)

        write_guides(project, {"lockers.md": None, "boxes.md": GUIDES["lockers.md"]})
        wait_for_text(f"{url}uk/guides/boxes/", "Lockers")
        wait_for_log(log, "guides/boxes.md: is not in own_pages.po yet; run `apiglot sync`")
        wait_for_text(f"{url}uk/coverage/", "guides/boxes.md")


def compare_respelled(project, guides):
    create_guides(project, guides)
    edit(project / "mkdocs.yml", "markdown_extensions:\n", f"markdown_extensions:\n{EXTENSIONS}")
    # A respelled word is no translation, which the checks of meaning and numbers notice.
    configure(project, checks=LOWERED_CHECKS)
    respell_catalog(project)
    run(project, "build")
    for name in filter(is_page, guides):
        url = f"guides/{name}".removesuffix(".md").removesuffix("index")
        english, translated = (find_article(read_built_page(project, f"{code}/{url}")) for code in ("en", "uk"))
        assert list_structure(english) == list_structure(translated), name
        assert [] == list_latin_prose(translated), name


@pytest.mark.ci_cases(first_seed=[0])
@pytest.mark.parametrize("first_seed", [0, 100, 200])
def test_generated_pages_keep_their_structure_and_have_no_english(tmp_path, first_seed):
    compare_respelled(tmp_path, {f"page{number}.md": generate_page(first_seed + number) for number in range(20)})


def test_the_manual_keeps_its_structure_and_has_no_english(tmp_path):
    manual = ROOT / "docs/en/guides"
    pages = {page.name: page.read_text("utf-8") for page in manual.glob("*.md")}
    compare_respelled(tmp_path, {**pages, "greenhouse.yaml": (manual / "greenhouse.yaml").read_text("utf-8")})
