"""PO files and pages translate all that surrounds a page, and an untranslated guide keeps its layout."""

import re

import pytest

from tests.browser.chromium import serving
from tests.i18n.projects import run
from tests.support.site_texts import NAV, TITLE, create_site, edit, list_msgids, translate
from tests.support.small_sources import write

pytestmark = pytest.mark.browser

GERMAN_NAV = """
  - Startseite: index.md
  - Anleitungen:
      - Geld:
          - Preise: fees.md
  - Fahrten: reference/operations/rides.md
"""
NAMES = re.compile(
    r"\b(?:API|GET|No Content|Markdown|OpenAPI|JSON|YAML|curl|Python|JavaScript|English|Deutsch|EN|DE)\b", re.ASCII
)
"""The names of formats, tools and languages, and the words of HTTP."""
READ_TEXT = """() => {
  for (const code of document.querySelectorAll("script, style, noscript, code, pre")) code.remove();
  return `${document.title} ${document.body.innerText} ${document.querySelector(".md-nav--primary").textContent}`;
}"""
GUIDE = """# Theft

1. Call us.
    - By day: the desk.

> Stay calm.

!!! note "Keys"
    Keep them.

??? tip "Locks"
    Use two.

Deposit
:   It is returned.

| Plan | Price of a day |
|---|---|
| Basic plan | 1 |
"""
MEASURE_INDENTS = """article => [...article.querySelectorAll("li, blockquote p, .admonition-title, summary, dd, td")]
  .map((element) => {
    const range = new Range();
    range.selectNode(element.firstChild);
    return Math.round(range.getBoundingClientRect().left - article.getBoundingClientRect().left);
  })"""


def find_latin_words(tabs, project):
    run(project, "build", "--strict", "--locale", "ja")
    with serving(project / "site") as address, tabs.lent(address) as tab:
        urls = ("", "fees/", "reference/", "reference/operations/rides/")
        text = " ".join(tab.open(f"ja/{url}").evaluate(READ_TEXT) for url in urls)
    return set(re.findall(r"[A-Za-z]{2,}", NAMES.sub("", text)))


@pytest.mark.parametrize(
    ("locales", "nav", "words"),
    [
        ("en,ja", NAV, (TITLE, "We close in May.", "Money", "Payment", "Theft")),
        ("de,en,ja", GERMAN_NAV, ("Fahrradverleih", "Im Mai ist Pause.", "Geld", "Zahlung", "Diebstahl")),
    ],
    ids=["English", "German"],
)
def test_a_translated_site_has_no_source_text(tabs, tmp_path, locales, nav, words):
    title, announcement, section, renamed, added = words
    source, *targets = locales.split(",")
    project = create_site(tmp_path, locales, nav, "{% trans %}" + announcement + "{% endtrans %}", title)
    for context, msgid in (("title in nav", section), ("theme override", announcement)):
        assert [code for code in (source, *targets) if msgid in list_msgids(project, code, context)] == targets
    write(project, {"docs/ja/fees.md": "# 料金\n"})
    translate(project, "ja")
    assert find_latin_words(tabs, project) == set()

    write(project, {f"docs/{source}/theft.md": "# 2\n", "docs/ja/theft.md": "# 盗難\n"})
    edit(project / "mkdocs.yml", f"- {section}:", f"- {added}: theft.md\n      - {renamed}:")
    assert find_latin_words(tabs, project) == {renamed, added}

    summary = run(project, "sync")
    assert re.search(r"^ja: [12] messages? to translate.* in locales/ja/LC_MESSAGES/ui.po$", summary, re.MULTILINE)
    translate(project, "ja")
    assert find_latin_words(tabs, project) == set()


def test_an_untranslated_guide_keeps_its_indents_on_a_right_to_left_page(tabs, tmp_path):
    project = write(create_site(tmp_path, "en,ar"), {"docs/en/fees.md": GUIDE})
    run(project, "build")

    with serving(project / "site") as address, tabs.lent(address) as tab:
        english = tab.open("en/fees/").locator("article").evaluate(MEASURE_INDENTS)
        arabic = tab.open("ar/fees/").locator("article").evaluate(MEASURE_INDENTS)

    assert english[1] > english[0] > 0
    assert arabic == english
