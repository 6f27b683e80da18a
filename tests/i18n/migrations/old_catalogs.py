"""Catalogs in the formats of earlier releases, and what they publish today."""

from apiglot.i18n.catalogs.folder import Catalogs, Layout
from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.formats import FORMAT_HEADER
from apiglot.i18n.translations import Translations
from apiglot.text.blocks import iter_texts
from apiglot.text.description import parse_description

from tests.sources.build import crd, result


def api_with(description):
    return result(crd({"a": {"type": "string", "description": description}})).api


def po(pairs, locale="de", domain="example", **attributes):
    entries = tuple(PoEntry(msgid=msgid, msgstr=msgstr, **attributes) for msgid, msgstr in pairs.items())
    return Catalog(domain=domain, locale=locale, entries=entries)


def published(description, *files, pots=(), api=None):
    """Return what a page shows of a description. It must be the same before an update and after one or two."""
    api, locale = api or api_with(description), files[0].locale
    results = []
    for _ in range(3):
        files = migrate_catalogs(Catalogs(pots=pots, catalogs=files), lambda: api, {}).catalogs
        translations = Translations(locale, files)
        results.append([translations.text(text)[0] for text in iter_texts(parse_description(description).blocks)])
        updated = merge_catalogs(pots, files, extract_api_messages(api), Layout(locales=(locale,)))
        pots, files = updated.pots, updated.catalogs
    assert results[0] == results[1] == results[2]
    return results[0]


def pot(number, *msgids):
    entries = tuple(PoEntry(msgid=msgid) for msgid in msgids)
    return Catalog(domain="example", header=((FORMAT_HEADER[0], number),), entries=entries)
