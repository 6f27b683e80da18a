"""Keep `mkdocs serve` from rebuilding because of the pages that its last build wrote to `docs_dir`."""

import threading
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING

from apiglot.errors import OutputError
from apiglot.files.journal import TEMPORARY_SUFFIX
from apiglot.files.ownership import file_list_name, read_file_list
from apiglot.site.locale.adapters.private_api import filter_watch

if TYPE_CHECKING:
    from mkdocs.livereload import LiveReloadServer


def ignore_generated_files(server: LiveReloadServer, docs: Path) -> None:
    """Make a server ignore the generated files in `docs`. Hand-written pages can be in the same folders."""
    build = server.builder
    building = threading.Lock()
    generated = _list_generated_files(docs)

    def build_and_list() -> None:
        nonlocal generated
        with building:
            # The earlier list has the files that this build removes.
            generated = _list_generated_files(docs)
            try:
                build()
            finally:
                generated |= _list_generated_files(docs)

    def is_input(file: Path) -> bool:
        # A new page is not listed until its build has ended.
        with building:
            return file not in generated and TEMPORARY_SUFFIX not in str(file)

    server.builder = build_and_list
    filter_watch(server, docs, is_input)


def _list_generated_files(docs: Path) -> set[Path]:
    files = set()
    for file_list in docs.rglob(file_list_name("pages")):
        files.add(file_list)
        # The build reports an unreadable record.
        with suppress(OutputError):
            files.update(file_list.parent / path for path in read_file_list(file_list.parent, "pages") or ())
    return files
