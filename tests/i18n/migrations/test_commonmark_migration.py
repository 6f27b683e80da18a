"""Catalog format 6 reads REST descriptions as CommonMark, and their translations stay published."""

import pytest
from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.migrations.carrying import ENGLISH_NOTE
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.po.entries import Catalog
from apiglot.model.views.syntax import list_rest_sources, mark_commonmark
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description

from tests.i18n.migrations.old_catalogs import po, pot, published
from tests.rest.pages import OK, describe_api
from tests.sources import build

BROKEN = "Lists hot kilns,<br/>but not cold ones."
HALVES = {"Lists hot kilns,": "Listet heiße Öfen,", "but not cold ones.": "aber keine kalten."}


def describe(description):
    api = build.api(build.document(describe_api({"/kilns": {"get": {"description": description, "responses": OK}}})))
    return mark_commonmark(api, list_rest_sources(api))


def migrate(file, *pots):
    return migrate_catalogs(Catalogs(pots=pots, catalogs=(file,)), lambda: describe(BROKEN), {}).catalogs[0].by_key


@pytest.mark.parametrize(
    "description",
    [
        BROKEN,
        "> Before you start:\n>\n> 1. Renew the key.\n> 2. Drop the page.",
        "<table><tr><th>Field</th><th>Scope</th></tr><tr><td>The owner</td><td>People</td></tr></table>",
        "> 1. Renew the key.\n>    ```sh\n>    renew --all\n>    ```\n> 2. Drop the page.",
        "<details><summary>More</summary>The hidden part.</details>",
        "The first.<!-- private -->\n\n<hr />\n\n<h2>The title</h2>\n\nThe last.",
    ],
)
def test_every_translated_sentence_is_published_after_the_upgrade(description):
    old = list(iter_texts(parse_description(description).blocks))
    new = list(iter_texts(parse_description(CommonMark(description)).blocks))
    file = po({text: text.upper() for text in old}, domain="common")

    texts = published(CommonMark(description), file, pots=(pot("5", *old),), api=describe(description))

    assert old != new
    assert [text.replace("<br/>", "<BR/>") for text in texts] == [text.upper() for text in new]


def test_an_untranslated_half_stays_english_and_the_translator_is_told():
    entry = migrate(po({**HALVES, "but not cold ones.": ""}))["", BROKEN]

    assert entry.msgstr == "Listet heiße Öfen,<br/>but not cold ones."
    assert entry.notes == f"{ENGLISH_NOTE}but not cold ones."


def test_a_half_that_needs_review_makes_the_whole_need_it():
    first, second = po(HALVES).entries

    assert migrate(Catalog(domain="example", locale="de", entries=(first, second.as_fuzzy())))["", BROKEN].fuzzy


def test_a_file_from_a_translators_branch_is_migrated_after_the_upgrade():
    assert migrate(po(HALVES), pot("6", BROKEN))["", BROKEN].translated


def test_a_translation_of_the_whole_message_wins():
    assert migrate(po({**HALVES, BROKEN: "Nur heiße."}))["", BROKEN].msgstr == "Nur heiße."
