"""The translated share of one page."""

from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import Translations
from apiglot.indexes.coverage import measure_page
from apiglot.indexes.records import MessageLink

from tests.document.builders import api, definition, field, kind_page, resource


def test_the_coverage_of_a_page_counts_words_and_not_messages():
    translated = PoEntry(msgid="The colour.", msgstr="Die Farbe.")
    draft = PoEntry(msgid="The lamp's shade.", msgstr="Der Lampenschirm.").as_fuzzy()
    texts = {"colour": translated.msgid, "shade": draft.msgid, "watts": "The power of the bulb."}
    lamp = resource("Lamp", definition("g.v1.Lamp", *(field(name, description=text) for name, text in texts.items())))
    catalog = Catalog(domain="g", locale="de", entries=(translated, draft))
    document = localize(
        build_outline(api(lamp)), LocaleTranslations(Translations("de", [catalog], drafts=[draft.key]), "de")
    )

    coverage = measure_page(document.page(kind_page(lamp).src_uri), document, lambda *_: MessageLink())

    assert (coverage.percent, coverage.draft_percent) == (20, 30)
