"""What the live preview takes from the inside of MkDocs is there."""

from __future__ import annotations

import inspect

from mkdocs.commands.build import _build_page, _populate_page


def test_private_names_of_mkdocs_take_what_the_preview_hands_them():
    """Where another MkDocs has them otherwise, the preview cannot build a single page; every other command works."""
    assert ["page", "config", "files", "dirty"] == list(inspect.signature(_populate_page).parameters)
    assert ["page", "config", "doc_files", "nav", "env", "dirty", "excluded"] == list(
        inspect.signature(_build_page).parameters
    )
