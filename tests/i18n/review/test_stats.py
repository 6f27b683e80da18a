"""Coverage by locale, domain and kind."""

from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.review.coverage import Coverage, measure_locales
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api, Definition, Resource


def test_words_are_counted_by_domain_and_kind():
    def kind(group: str, name: str, text: str) -> Resource:
        return Resource(
            group=group,
            version="v1",
            kind=name,
            plural="x",
            scope="Cluster",
            definitions=(Definition(name=f"x.{name}", description=text),),
        )

    api = Api(resources=(kind("a.b", "Disk", "A disk."), kind("c.d", "Tape", "A very long tape.")))
    catalog = Catalog(domain="a", locale="uk", entries=(PoEntry(msgid="A disk.", msgstr="Диск."),))

    (found,) = measure_locales(api, extract_api_messages(api), [Translations("uk", [catalog])])

    assert (
        Coverage(messages=2, translated=1, words=6, translated_words=2, reviewed=1, reviewed_words=2, covered_words=2)
        == found.total
    )
    assert [("a", 100), ("c", 0)] == [(part.name, part.coverage.percent) for part in found.domains]
    assert [("a.b/v1 Disk", 100), ("c.d/v1 Tape", 0)] == [(part.name, part.coverage.percent) for part in found.kinds]


def test_where_there_is_nothing_to_translate_all_is_translated():
    assert 100 == Coverage().percent
