"""A Document whose translations are drafts."""

from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import Translations

from tests.writers.fixture import document_of, outline


def with_drafts(*, publish=True):
    """Return a Document in which every description has a draft."""
    english = document_of(outline())
    msgids = dict.fromkeys(text.text for text in english.iter_texts(english.pages))
    entries = tuple(
        PoEntry(msgid=msgid, msgstr=f"Переклад {number}.", flags=("fuzzy",)) for number, msgid in enumerate(msgids)
    )
    catalog = Catalog(domain="g", locale="uk", entries=entries)
    return document_of(outline(), Translations("uk", [catalog], drafts=catalog.by_key if publish else ()))
