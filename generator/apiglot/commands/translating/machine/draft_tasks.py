"""Select the entries that `apiglot translate` sends."""

from collections.abc import Collection, Iterator, Sequence

from apiglot.commands.translating.catalog_merge import merge_project
from apiglot.commands.translating.selecting.selectors import Selectors
from apiglot.config import FILE_NAME
from apiglot.errors import ConfigError, QueryError
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.extraction.urls import URL
from apiglot.i18n.machine.batches import Task
from apiglot.i18n.merging.provenance import is_unedited_machine_draft, needs_draft
from apiglot.i18n.po.entries import MessageKey, PoEntry
from apiglot.i18n.review.coverage import kind_messages
from apiglot.model.suggestions import find_similar_name
from apiglot.workspace.state import ProjectState


def select_tasks(
    project: ProjectState,
    locales: Sequence[str] = (),
    domains: Sequence[str] = (),
    kinds: Sequence[str] = (),
    redo: Sequence[str] = (),
) -> dict[str, list[Task]]:
    """Return the entries that need a draft, by locale. Those with a shared or built-in translation need none.

    Args:
        project: The project.
        locales: Default: all that have catalogs.
        domains: If given, only these catalogs.
        kinds: If given, only the pages of these kinds.
        redo: Selects unedited machine drafts and deleted drafts to replace, like the values of `update --accept`.

    Raises:
        ConfigError: A locale has no catalogs in this project, or a value of `redo` matches nothing.
        QueryError: A domain or kind is unknown.
    """
    languages = project.languages
    for locale in locales:
        languages.require_target(locale)
    if not languages.targets:
        raise ConfigError("there is no language to translate into; add one to `locales`", where=FILE_NAME)

    tasks: dict[str, list[Task]] = {locale: [] for locale in locales or languages.targets}
    languages.reread_site_texts()
    merged = merge_project(project).catalogs
    catalogs = [catalog for catalog in merged if catalog.locale in tasks and catalog.domain != ARCHIVE]
    for domain in domains:
        _require_known("domain", domain, {catalog.domain for catalog in catalogs})
    keys_of_kinds = set(_keys_of_kinds(project, kinds)) if kinds else None
    to_redo = Selectors(project, merged, list(tasks)).select_all(redo, "--redo")

    # A model could only guess an address, or whether a word is a value. Only a build knows what a condition hides.
    only_for_people = {text.key for text in languages.guide_messages if text.is_optional or text.is_conditional}
    for catalog in catalogs:
        if domains and catalog.domain not in domains:
            continue
        inherited = languages.inherited(catalog.locale)
        for entry in catalog.entries:
            if entry.msgctxt == URL or entry.key in only_for_people:
                continue
            if keys_of_kinds is not None and entry.key not in keys_of_kinds:
                continue
            if _should_send(entry, redo=(catalog.locale, entry.key) in to_redo, is_inherited=entry.key in inherited):
                tasks[catalog.locale].append(Task(catalog, entry))
    return tasks


def _should_send(entry: PoEntry, *, redo: bool, is_inherited: bool) -> bool:
    if redo and is_unedited_machine_draft(entry) and not entry.is_published:
        return True
    if is_inherited:
        return False
    return needs_draft(entry) or (redo and entry.is_deleted_draft)


def count_deleted_drafts(project: ProjectState, locale: str) -> int:
    """Return the number of entries that get no draft because someone deleted theirs."""
    catalogs = project.languages.catalogs.of(locale)
    return sum(entry.is_deleted_draft for catalog in catalogs for entry in catalog.by_key.values())


def count_conditional_texts(project: ProjectState, locale: str) -> int:
    """Return the number of untranslated texts that get no draft because they are inside a condition."""
    translations = project.languages.translations(locale)
    count = 0
    for text in project.languages.guide_messages:
        is_needed = text.concerns(locale) and not text.is_optional
        if is_needed and text.is_conditional and not translations.origin(text.key):
            count += 1
    return count


def _keys_of_kinds(project: ProjectState, kinds: Sequence[str]) -> Iterator[MessageKey]:
    api = project.visible.api
    by_kind = kind_messages(api, project.languages.messages)
    for kind in kinds:
        resources = [resource for resource in api.resources if resource.kind.lower() == kind.lower()]
        if not resources:
            _require_known("kind", kind, {resource.kind for resource in api.resources})
        yield from (message.key for resource in resources for message in by_kind[str(resource.gvk)])


def _require_known(noun: str, name: str, known: Collection[str]) -> None:
    if name not in known:
        similar = find_similar_name(name, known)
        advice = f"Did you mean {similar!r}?" if similar else "`apiglot stats --verbose` lists them."
        raise QueryError(f"Unknown {noun} {name!r}. {advice}")
