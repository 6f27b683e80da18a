"""Two checks find what the manual says that they find, and miss what it says that they miss."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.po.entries import PoEntry

RECEIPT = "It is printed on every receipt that you order."


@pytest.mark.parametrize(
    ("locale", "msgid", "msgstr", "is_found"),
    [
        ("uk", f"The route of a ride. {RECEIPT}", f"Маршрут поїздки. {RECEIPT}", True),
        ("es", f"The route of a ride. {RECEIPT}", f"La ruta de un viaje. {RECEIPT}", False),
        ("es", "Required if endTime is set.", "Obligatorio si se define horaFinal.", True),
        ("es", "Ignored without `start_time`.", "Se ignora sin `hora_inicial`.", True),
        ("es", "Ignored without start_time.", "Se ignora sin hora_inicial.", False),
    ],
)
def test_english_sentences_and_translated_names(locale, msgid, msgstr, is_found):
    context = CheckContext(locale=locale, names=Names(fields=frozenset({"endTime", "start_time"})))

    assert bool(check_translation(PoEntry(msgid=msgid, msgstr=msgstr), context)) == is_found
