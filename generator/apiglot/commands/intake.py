"""The steps and the result of `apiglot import --update`, which takes in a new release of an API."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from apiglot.commands.translating.backlog import Backlog
from apiglot.files.plan import Plan
from apiglot.i18n.migrations.msgid_quotes import has_joined_quotes
from apiglot.record import Record
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:
    from apiglot.commands.importing.planning import Import
    from apiglot.commands.translating.updating import Update


class Intake(Record, frozen=True, kw_only=True):
    """The results of an import, and of the update and the generation that followed it."""

    imported: Import | None
    """None if there was no source to import."""
    update: Update | None
    """None in a project with one language and no catalogs."""
    generated: Mapping[str, Plan]
    """The changed pages, by output directory."""
    backlogs: tuple[Backlog, ...]
    """What each language has left to translate or review."""

    @property
    def has_changes(self) -> bool:
        """Whether the import, the update or the generation changed a file."""
        plans = [step.plan for step in (self.imported, self.update) if step]
        return any((*plans, *self.generated.values()))


def needs_update_first(project: ProjectState) -> bool:
    """Return whether the catalogs have to catch up with the present model before an import replaces it.

    Older msgids can only be migrated with the descriptions that they came from, and only POT files tell which msgid
    a changed message had.

    Raises:
        CatalogError: A catalog cannot be read, so the update after an import would fail.
    """
    pots = project.languages.catalogs.readable().pots
    if not project.languages.targets or not project.imported.sources:
        return False
    # Format 3 changed the msgids of quoted text.
    has_pot_since_format_3 = any(map(has_joined_quotes, pots))
    return not has_pot_since_format_3
