"""Keep the built-in translations of UI strings that overrides of released templates still use."""

from __future__ import annotations

from functools import cache

from apiglot.i18n.migrations.ui_strings import Rewording, load_rewordings, migrate_ui_strings
from apiglot.i18n.po.entries import Catalog


def add_released_wordings(catalog: Catalog) -> Catalog:
    """Return a built-in `ui` catalog that also has each translation under its former msgid."""
    return migrate_ui_strings(catalog, _reverse_rewordings())


@cache
def _reverse_rewordings() -> tuple[Rewording, ...]:
    return tuple(
        Rewording(
            old=rewording.new, new=rewording.old, old_context=rewording.new_context, new_context=rewording.old_context
        )
        for rewording in load_rewordings()
        if not (rewording.plural or rewording.suffix or rewording.placeholders)
    )
