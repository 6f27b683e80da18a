"""The git merge driver for PO files that the translation workflow uses.

Git runs it as `python -m apiglot.commands.translating.merge_driver %O %A %B %P`, and expects the result in `%A`.
"""

import sys
from pathlib import Path

from apiglot.errors import CatalogError
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.stored_entries import interpret_entry
from apiglot.i18n.po.three_way import merge_versions
from apiglot.i18n.po.updating import update_po
from apiglot.output import sanitize_line


def merge_files(base: Path, ours: Path, theirs: Path, where: str) -> None:
    """Write the merge of three versions of a PO file to `ours`. `where` is its path, for errors.

    Raises:
        CatalogError: A version cannot be read.
    """
    domain, locale = Path(where).stem, Path(where).parent.parent.name
    versions = [read_po(file.read_bytes(), where, domain, locale) for file in (base, ours, theirs)]
    merged = merge_versions(*(version.mapped(interpret_entry) for version in versions))
    # Their layout is kept, so that the pull request shows only the changed entries.
    ours.write_bytes(update_po(theirs.read_bytes() or format_po(merged).encode(), merged))


if __name__ == "__main__":
    try:
        merge_files(Path(sys.argv[1]), Path(sys.argv[2]), Path(sys.argv[3]), sys.argv[4])
    except CatalogError as error:
        sys.exit(sanitize_line(f"error: {error}"))
