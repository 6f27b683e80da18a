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
        Rewording(old=each.new, new=each.old, old_context=each.new_context, new_context=each.old_context)
        for each in load_rewordings()
        if not (each.plural or each.suffix or each.placeholders)
    )
