"""Keep the translations in a copy of Apiglot's repository, up to 0.6.0, labelled as model-written.

Such a copy has `built-in/` in its locales folder. Its catalogs were the built-in ones, and recorded no author.
"""

from pathlib import Path

from apiglot.i18n.built_in.descriptions import read_built_in_catalogs
from apiglot.i18n.built_in.passage_files import TITLES_FILE
from apiglot.i18n.merging.provenance import record_model_written
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.formats import records_model_text

BUILT_IN_FOLDER = "built-in"


def is_repository_copy(folder: Path) -> bool:
    """Return whether a locales folder also has Apiglot's built-in translations."""
    return any((folder / BUILT_IN_FOLDER).glob(f"*/{TITLES_FILE}"))


def record_authors(catalog: Catalog) -> Catalog:
    """Return a catalog of such a copy, with provenance on each entry that still has Apiglot's text."""
    if records_model_text(catalog):
        return catalog
    built_in = read_built_in_catalogs((catalog.locale,)).catalogs
    texts = {entry.forms for file in built_in for entry in file.entries}

    def record(entry: PoEntry) -> PoEntry:
        return record_model_written(entry) if entry.translated and entry.forms in texts else entry

    return catalog.mapped(record)
