"""A translator gets from a guide to its entries: through the site, `update --review` and `stats --next`."""

import shutil

import pytest
from apiglot.i18n.built_in.admonitions import load_admonition_titles
from apiglot.i18n.built_in.labels import list_label_files
from apiglot.i18n.review.text_search import Fit, TextSearch

from tests.i18n.catalog_guides import create_guides, edit_guides, read_built_page, translate, write_guides
from tests.i18n.projects import configure, po_file, read_stats, run
from tests.site.projects import write_files

RETRY, TERMS, WAITS = "You can safely retry a payment.", "Read the [terms](maps.md) first.", "A parcel waits here."
GUIDES = {
    "fees.md": f"# Fees\n\n{RETRY}\n\n{TERMS}\n\n!!! note\n    {WAITS}\n",
    "maps.md": "# Maps\n\n!!! warning\n    Lockers are green.\n",
}
UKRAINIAN = {"Fees": "Тарифи", RETRY: "Платіж можна безпечно повторити.", TERMS: "Спершу прочитайте [умови](maps.md)."}
CATALOG_URL = "https://github.com/example/parcels/blob/HEAD/locales/uk/LC_MESSAGES/own_pages.po?plain=1"


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    project = create_guides(tmp_path_factory.mktemp("entries"), GUIDES)
    translate(project, UKRAINIAN)
    return project


@pytest.fixture
def project(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "project")


def find_line(project, msgid):
    return po_file(project, "uk", "own_pages").read_text("utf-8").splitlines().index(f'msgid "{msgid}"') + 1


def review(project, value):
    return run(project, "update", "--locale", "uk", "--review", value)


def read_status_rows(project):
    rows = read_built_page(project, "uk/coverage").xpath("//h2[@id='guides']/following::tr[td/a]")
    return {row[0][0].text_content(): (row[1].text_content().split()[0], row.xpath(".//a/@href")[1:]) for row in rows}


@pytest.mark.slow
def test_the_site_links_to_the_first_open_entry_and_counts_the_pages_as_they_are_built(project):
    configure(project, repo_url="https://github.com/example/parcels")
    run(project, "build", "--locale", "uk", "--strict")

    fees, maps = read_built_page(project, "uk/guides/fees"), read_built_page(project, "uk/guides/maps")
    fees_url, maps_url = (f"{CATALOG_URL}#L{find_line(project, msgid)}" for msgid in (WAITS, "Maps"))
    assert [[fees_url], [maps_url]] == [page.xpath("//p[@class='notice']/a/@href") for page in (fees, maps)]
    assert {"guides/fees.md": ("73", [fees_url]), "guides/maps.md": ("0", [maps_url])} == read_status_rows(project)
    assert "Перекладено 73" in fees.xpath("string(//p[@class='notice'])")
    # A built-in title is a label. It gets no notice about models, and is no reason to mix the languages of a page.
    assert ["Примітка", "Warning"] == [page.xpath("string(//p[@class='admonition-title'])") for page in (fees, maps)]
    assert "модел" not in fees.xpath("string(//p[@class='notice'])")

    write_guides(project, {"fees.md": GUIDES["fees.md"].replace("first", "later"), "zones.md": "# Zones\n"})
    run(project, "build", "--locale", "uk", "--strict")

    rows = read_status_rows(project)
    assert ("46", ("0", [])) == (rows["guides/fees.md"][0], rows["guides/zones.md"])


@pytest.mark.slow
def test_no_link_to_an_entry_quotes_a_text_inside_a_condition(project):
    configure(project, translate_uri="https://weblate.example.org/search/?q={text}")
    # The entry is older than its condition, so the PO file does not tell.
    write_guides(
        project, {"fees.md": GUIDES["fees.md"].replace(WAITS, f"{{% if beta %}}\n\n    {WAITS}\n\n{{% endif %}}")}
    )
    run(project, "build", "--locale", "uk")

    notice_urls = read_built_page(project, "uk/guides/fees").xpath("//p[@class='notice']/a/@href")
    _, status_urls = read_status_rows(project)["guides/fees.md"]
    assert ["https://weblate.example.org/search/?q=Fees"] == notice_urls == status_urls


@pytest.mark.slow
def test_the_review_of_a_page_lists_its_open_entries_or_else_its_translations(project):
    translate(project, {RETRY: "<b>Платіж можна повторити."})
    unfinished = review(project, "uk/guides/fees/")
    lines = [find_line(project, msgid) for msgid in (RETRY, WAITS)]
    translate(project, {**UKRAINIAN, WAITS: "Посилка чекає тут.", "Note": "Зауваження"})

    finished = review(project, "uk/guides/fees/")

    assert "1 translation that the page does not show" in unfinished
    assert "1 untranslated message on the page" in unfinished
    assert f"own_pages.po:{lines[0]}: {RETRY}" in unfinished
    assert f"own_pages.po:{lines[1]}: {WAITS}" in unfinished
    assert "Fees" not in unfinished
    assert "5 reviewed translations on the page" in finished


@pytest.mark.slow
def test_the_review_of_a_sentence_ignores_the_archived_block_with_its_old_link(project):
    edit_guides(project, {"fees.md": GUIDES["fees.md"].replace("maps.md", "maps.md#maps")})

    output = review(project, "Спершу прочитайте умови.")

    assert "own_pages.po" in output
    assert "archive.po" not in output


@pytest.mark.parametrize(
    ("copied", "text", "fit"),
    [
        ("The gateway starts last.1", "The gateway starts last.[^order]", Fit.WHOLE),
        ("The gateway starts last.", "The gateway starts last.[^order]", Fit.WHOLE),
        ("The gateway starts last.[^order]", "The gateway starts last.[^order]", Fit.WHOLE),
        ("Lamps12 need 5 watts.3", "Lamps[^a][^b] need 5 watts.[^7]", Fit.WHOLE),
        ("It has version 21 40 times.", "It has version 2[^old] 40 times.", Fit.WHOLE),
        ("It starts last.14", "It starts last.[^order] Wait for it.", Fit.SENTENCES),
        ("Lamps1 need 6 watts.", "Lamps[^a] need 5 watts.", Fit.NONE),
    ],
)
def test_a_copy_matches_with_the_numbers_of_its_footnotes(copied, text, fit):
    assert fit == TextSearch(copied).measure(text)


@pytest.mark.slow
def test_the_navigation_and_the_home_page_come_before_the_other_guides(project):
    configure(project, translations={"pages": ["*.md"]})
    (project / "docs/uk/index.md").unlink(missing_ok=True)
    with (project / "mkdocs.yml").open("a") as settings:
        settings.write("nav:\n- Start here: index.md\n")
    write_files(project, {"docs/en/index.md": "# Parcels by post\n"})
    edit_guides(project, {"zones/index.md": "---\nnav_sections:\n  Far away: []\n---\n"})

    lines = run(project, "stats", "--locale", "uk", "--next", "50").splitlines()

    msgids = [line.rpartition(": ")[2] for line in lines]
    start = msgids.index("Start here")
    assert ["Start here", "Far away", "Parcels by post", WAITS] == msgids[start : start + 4]
    assert "Note" not in msgids
    assert "navigation" in [step["name"] for step in read_stats(project, "uk")["steps"]]


def test_every_language_with_labels_has_the_titles_of_admonitions():
    titles = [load_admonition_titles(locale) for locale in ("uk", "ko", "zh-CN", *list_label_files())]

    assert {17} == set(map(len, titles))
    assert {} == load_admonition_titles("it") == load_admonition_titles("zh-TW")
