"""The steps of `sync` and `import --update`: import any sources, update the catalogs and generate the pages."""
# ruff: noqa: PLC0415 - a project without catalogs needs neither the update nor the labels

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, NamedTuple, Protocol

from msgspec.structs import replace

from apiglot.commands.importing.tracking import can_import
from apiglot.commands.translating.backlog import Backlog, collect_backlogs
from apiglot.errors import ApiglotError
from apiglot.files.plan import Plan, summarize_steps
from apiglot.files.writing import apply_plan
from apiglot.i18n.migrations.msgid_quotes import has_joined_quotes
from apiglot.record import Record
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:
    from apiglot.commands.importing.planning import Import
    from apiglot.commands.translating.updating import Update, UpdateOptions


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
    rejected: tuple[str, ...] = ()
    """The errors in translations. The exports of their languages were not written."""

    @property
    def has_changes(self) -> bool:
        """Whether the import, the update or the generation changed a file."""
        plans = [step.plan for step in (self.imported, self.update) if step]
        return any((*plans, *self.generated.values()))


class CatalogWriter(Protocol):
    """The method of a project that writes its catalogs."""

    def __call__(self, options: UpdateOptions, *, migrates_model: bool) -> Update:
        """Update the catalogs. `migrates_model` also rewrites the model in the current format."""


class Writers(NamedTuple):
    """The methods of `Project` that `run_intake` calls. They are passed in, because project/ is a higher layer."""

    import_sources: Callable[[], Import]
    write_catalogs: CatalogWriter
    generate: Callable[[], dict[str, Plan]]
    forget_model: Callable[[], None]
    """Drops the project's cached state, so that the next step reads the files again."""


def run_intake(project: ProjectState, writers: Writers, *, is_import_required: bool) -> Intake:
    """Import the sources, update the catalogs and generate the pages.

    The caller holds the lock, and undoes the writes of all steps if one raises. Unless `is_import_required`, the import
    is skipped if no source is known or one in the settings is missing.
    """
    early_update = _update_before_import(writers) if _needs_update_first(project) else None
    imported = writers.import_sources() if is_import_required or can_import(project) else None
    is_model_written = imported is not None and imported.writes_model
    try:
        update = update_after_import(project, writers.write_catalogs, migrates_model=not is_model_written)
        generated = _generate_after_update(project, writers)
    except ApiglotError as error:
        # If the error advises a command, that may need the imported model, but the caller now undoes the import.
        if imported and imported.plan and "`apiglot " in error.message:
            error.message = (
                f"{error.message.rstrip('.')}. The import was undone, so first run `apiglot import` without --update"
            )
        raise
    if update and early_update:
        update = replace(update, plan=summarize_steps(early_update.plan, update.plan))
    return Intake(imported=imported, update=update, generated=generated, backlogs=collect_backlogs(project))


def _update_before_import(writers: Writers) -> Update:
    """Update the catalogs, but keep the model's format number: it decides what `--discard-edits` replaces."""
    from apiglot.commands.translating.updating import UpdateOptions

    options = UpdateOptions(counts_proposals=True, draft=True, mark_labels=True)
    update = writers.write_catalogs(options, migrates_model=False)
    writers.forget_model()
    return update


def update_after_import(project: ProjectState, write_catalogs: CatalogWriter, *, migrates_model: bool) -> Update | None:
    """Update the catalogs, if there are any. `migrates_model` also rewrites the model in the current format."""
    if not project.languages.uses_catalogs:
        if migrates_model:
            from apiglot.workspace.model_writing import plan_model

            apply_plan(plan_model(project, project.imported), project.root, project.config.paths.model)
        return None
    from apiglot.commands.publishing.cache.generated import GeneratedFiles
    from apiglot.commands.translating.updating import UpdateOptions

    GeneratedFiles(project).load_page_labels()
    options = UpdateOptions(draft=True, only_new_drafts=True, mark_labels=True, start_archives=True)
    update = write_catalogs(options, migrates_model=migrates_model)
    project.languages.reload_catalogs()
    return update


def _generate_after_update(project: ProjectState, writers: Writers) -> dict[str, Plan]:
    """Generate the pages, and restore the cached set of labels in use, which `generate` clears."""
    from apiglot.commands.publishing.labels import get_found_labels

    page_labels = get_found_labels(project).on_pages
    plans = writers.generate()
    if page_labels is not None:
        get_found_labels(project).on_pages = page_labels
    return plans


def _needs_update_first(project: ProjectState) -> bool:
    """Return whether the catalogs have to catch up with the present model before an import replaces it.

    Older msgids can only be migrated with the descriptions that they came from, and only POT files tell which msgid
    a changed message had.

    Raises:
        CatalogError: A catalog cannot be read, so the update after an import would fail.
    """
    pots = project.languages.catalogs.readable().pots
    if not project.languages.targets or not project.imported.sources:
        return False
    # True without POT files, or with those of catalog formats 1 and 2, whose block quotes had other msgids.
    has_pot_since_format_3 = any(map(has_joined_quotes, pots))
    return not has_pot_since_format_3
