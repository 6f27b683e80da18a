"""Merge a project's messages into its catalogs, and plan the files that result. Nothing is written here.

`update`, `harvest` and `translate` each call `merge_project`, change some entries, and then call `plan_catalogs`.

A "label" is a UI string. "Hints" are the generated comments, references and flags of an entry. The "archive" is the PO
file of a locale's obsolete entries.
"""

from collections.abc import Collection, Iterator, Sequence

from apiglot.commands.translating.lost_drafts import Losses, collect_lost_drafts
from apiglot.commands.translating.mixed_entries import repair_mixed_entries
from apiglot.config import FILE_NAME
from apiglot.errors import CatalogError
from apiglot.files.plan import Plan, plan_files, refuse_to_overwrite
from apiglot.i18n.catalogs.model_written import format_model_written, read_model_written
from apiglot.i18n.catalogs.round_trips import has_same_translations, is_rebuilt_by_tool
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.extraction.urls import offer_urls
from apiglot.i18n.merging.last_edits import drop_unneeded_texts
from apiglot.i18n.merging.merge import Merged, merge_catalogs
from apiglot.i18n.merging.sentence_drafts import annotate_known_sentences
from apiglot.i18n.merging.unused_labels import read_unused_labels, set_aside_labels
from apiglot.i18n.po.entries import Catalog, MessageKey
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.formats import FORMAT, read_format
from apiglot.i18n.po.updating import differ_only_in_hints, update_po
from apiglot.i18n.review.built_in_review import annotate_inherited
from apiglot.workspace.languages import ProjectLanguages
from apiglot.workspace.messages import Arriving
from apiglot.workspace.state import ProjectState


def merge_project(
    project: ProjectState,
    arriving: Arriving | None = None,
    unused_labels: set[MessageKey] | None = None,
    *,
    losses_to_restore: Losses | None = None,
) -> Merged:
    """Merge a project's messages into its catalogs, in memory. See `list_catalog_messages` and lost_drafts.py."""
    languages = project.languages
    languages.require_same_source_language()
    stored = languages.catalogs.readable()
    catalogs = repair_mixed_entries(project.root, stored)
    arriving = dict(arriving or {})
    for locale, losses in (losses_to_restore or {}).items():
        lost = collect_lost_drafts(losses, stored, locale)
        if lost.entries:
            # The stored archive comes later, so that its header stays.
            catalogs = (lost, *catalogs)
            arriving[locale] = {*arriving.get(locale, ()), *lost.by_key}
    messages = list_catalog_messages(languages, catalogs, arriving, unused_labels)
    return merge_catalogs(stored.pots, catalogs, messages, languages.layout, languages.find_earlier_text)


def list_catalog_messages(
    languages: ProjectLanguages,
    catalogs: Sequence[Catalog],
    arriving: Arriving | None = None,
    unused_labels: set[MessageKey] | None = None,
) -> list[Message]:
    """Return the messages to merge into some PO files, with the unused labels set aside.

    Args:
        languages: The project's messages and stored catalogs.
        catalogs: The PO files.
        arriving: The messages that are about to get a text, by locale. Optional titles and built-in labels among them
            get an entry.
        unused_labels: The UI strings that the site does not show. Default: those that the last update recorded.
    """
    unused = read_marked_labels_outside_api(languages) if unused_labels is None else unused_labels
    if arriving:
        messages = languages.list_messages(arriving)
        # An optional title can equal an unused label. It needs the entry for the text that it is about to get.
        arriving_keys = {key for keys in arriving.values() for key in keys}
        unused = unused - {title.key for title in languages.optional_messages if title.key in arriving_keys}
    else:
        messages = languages.messages
    return set_aside_labels(offer_urls(messages, languages.offered_urls), unused, catalogs, languages.own_labels)


def read_marked_labels(languages: ProjectLanguages) -> set[MessageKey]:
    """Return the labels that the catalogs mark as unused."""
    return read_unused_labels(languages.catalogs, languages.messages, languages.own_labels)


def read_marked_labels_outside_api(languages: ProjectLanguages) -> set[MessageKey]:
    """Return the labels that the last update found unused, unless a text of the API has the same message by now."""
    marked = read_marked_labels(languages)
    if not marked:
        return marked
    texts = (*languages.api_messages, *languages.titles, *languages.source_messages)
    return marked - {text.key for text in texts if not text.is_optional}


def plan_catalogs(
    project: ProjectState, result: Merged, *, locales: Sequence[str] = (), start_archives: bool = False
) -> Plan:
    """Plan writing the result of a merge. A PO file whose messages did not change is left alone.

    Args:
        project: The project.
        result: Its catalogs after the merge.
        locales: If given, the files of other locales are not rewritten just to refresh their hints.
        start_archives: Give each locale an archive, even an empty one.

    Raises:
        CatalogError: A POT file has a translation, which writing it would delete.
        OutputError: A catalog would replace one of another program.
    """
    languages = project.languages
    _refuse_translated_pots(languages.catalogs.pots)
    # The bytes that the merge saw, so that a later save is noticed and not overwritten.
    existing = dict(languages.catalogs.contents)
    desired = {pot.where: format_po(pot).encode() for pot in result.pots}
    _refuse_collisions(project, {catalog.where for catalog in (*result.pots, *result.catalogs)})
    has_same_messages = all(existing.get(path) == content for path, content in desired.items())
    # Only now, after a review or a harvest, is it known which translations stay outdated.
    for pot in drop_unneeded_texts(result.pots, result.catalogs):
        if pot not in result.pots:
            desired[pot.where] = format_po(pot).encode()
    settled = {path: existing[path] for path in find_settled_files(languages, result)}
    desired |= settled

    for locale in languages.targets:
        built_in = languages.built_in(locale)
        shared = languages.shared(locale).texts
        catalogs = [catalog for catalog in result.catalogs if catalog.locale == locale]
        memory = languages.collect_sentences(locale, catalogs)
        catalogs += _list_empty_archive(languages, locale, catalogs, start=start_archives)
        is_selected = not locales or locale in locales
        keeps_hints = has_same_messages and not is_selected
        for catalog in catalogs:
            if catalog.where in desired:
                continue  # A settled file keeps its bytes.
            annotated = annotate_known_sentences(annotate_inherited(catalog, built_in, shared), memory, built_in)
            before = existing.get(catalog.where)
            after = update_po(before, annotated)
            if keeps_hints and before and before != after and differ_only_in_hints(before, after):
                after = before
            desired[catalog.where] = after

        path = languages.layout.model_written_path(locale)
        old_listing = read_model_written(project.root, path)
        new_listing = format_model_written(catalogs, old_listing)
        if old_listing:
            existing[path] = old_listing
        if new_listing:
            desired[path] = new_listing

    return plan_files(desired, existing, remove=existing, taken_in=existing)


def _list_empty_archive(
    languages: ProjectLanguages, locale: str, catalogs: Sequence[Catalog], *, start: bool
) -> list[Catalog]:
    """Return the archive of a locale that has nothing to put in it, if the file exists or is to be started."""
    if any(catalog.domain == ARCHIVE for catalog in catalogs):
        return []
    existing = next((catalog for catalog in languages.catalogs.of(locale) if catalog.domain == ARCHIVE), None)
    archive = languages.layout.po(locale, ARCHIVE, (), existing)
    is_free = archive.where not in languages.catalogs.foreign
    return [archive] if existing or (start and is_free) else []


def find_settled_files(languages: ProjectLanguages, result: Merged) -> Iterator[str]:
    """Yield the PO files that another tool wrote and that need no change. Its next export would undo a rewrite."""
    stored = languages.catalogs
    contents = dict(stored.contents)
    stored_keys = {pot.domain: pot.by_key.keys() for pot in stored.pots if read_format(pot) == FORMAT}
    unchanged_domains = {pot.domain for pot in result.pots if stored_keys.get(pot.domain) == pot.by_key.keys()}
    for old in stored.catalogs:
        if old.domain in unchanged_domains:
            file = read_po(contents[old.where], old.where, old.domain, old.locale)
            # `old` is the file after its conversion to the current format, which can change its keys.
            is_migrated = file.by_key.keys() != old.by_key.keys()
            if not is_migrated and is_rebuilt_by_tool(file) and has_same_translations(old, result.catalogs):
                yield old.where


def _refuse_translated_pots(pots: Sequence[Catalog]) -> None:
    for pot in pots:
        for entry in pot.entries:
            if entry.has_text and not entry.is_source_copy:
                raise CatalogError(
                    "has a translation, but a POT file keeps none; move the text to the PO file of its language. "
                    "If a Git merge put it here, it may translate an earlier msgid",
                    where=f"{pot.where}:{entry.lineno}",
                )


def _refuse_collisions(project: ProjectState, paths: Collection[str]) -> None:
    refuse_to_overwrite(
        [path for path in project.languages.catalogs.foreign if path in paths],
        f"is not Apiglot's, but Apiglot needs its name; set `paths: {{locales: api-locales}}` in {FILE_NAME}, "
        "and move Apiglot's own catalogs there",
    )
