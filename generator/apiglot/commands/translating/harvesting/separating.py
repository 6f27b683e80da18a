"""Plan the message contexts that a harvest adds where one source text has different translations.

Equal source texts share one message. Suppose that four operations have the same description, and a German document
translates them differently. The message is then divided by gettext's msgctxt:

    Operation         German text      msgctxt
    GET /a            one wording      as in GET /a
    GET /b, GET /c    another          as in GET /b
    GET /d            still English    none

Pages of Kubernetes' own document word one text in several ways by accident, and every language would have to translate
each of them. So its messages stay whole, unless a wording names its field.

A `Spot` identifies one paragraph of one description, in the model or in a source. The `links` of a source's spot are
the spots of the model that it became. A "reading" is the translation that was found at a spot.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from copy import copy
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.translating.catalog_merge import list_catalog_messages
from apiglot.commands.translating.harvesting.translated_documents import TranslatedDocuments
from apiglot.files.plan import Plan, plan_files
from apiglot.harvest.dividing import (
    UNTRANSLATED,
    Division,
    Occurrence,
    divide_message,
    read_occurrences,
    reduce_text,
)
from apiglot.harvest.readings import Reading, sign_reading
from apiglot.harvest.results import Candidate, PageReport
from apiglot.harvest.storing import is_replaceable, rank_candidates, rank_candidates_of
from apiglot.i18n.extraction.contexts import Spot, format_harvested_contexts, list_spots
from apiglot.i18n.extraction.messages import iter_placed_descriptions, list_msgids
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.extraction.unsegmented import create_unsegmented_key
from apiglot.i18n.merging.merge import Merged, merge_catalogs
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry, is_unsegmented
from apiglot.kubernetes.stages.release import list_kubernetes_sources
from apiglot.model.api import Api, Resource
from apiglot.model.overlays.overlay import HARVESTED_CONTEXTS
from apiglot.text.contexts import read_contexts
from apiglot.workspace.languages import ProjectLanguages
from apiglot.workspace.state import ProjectState


class Separated(NamedTuple):
    """A harvest after its messages were divided."""

    project: ProjectState
    """The project with the new contexts, which are not written yet."""
    merged: Merged
    reports: tuple[PageReport, ...]
    plan: Plan
    divided: int = 0
    """The number of messages that were divided."""


class _Evidence(NamedTuple):
    """The readings by which messages are divided."""

    readings: Mapping[Spot, str]
    """The translation that this harvest found at each spot, without white space, or `UNTRANSLATED`."""
    edited: Collection[Spot]
    """The spots whose reading is a person's edit of a document that Apiglot generated."""
    earlier: set[Reading]
    """The digests of the readings of earlier harvests."""


class Separation:
    """Compares the translations that the places of each message were given.

    Attributes:
        partial_readings: The readings of messages that also have unread spots, to be stored for later harvests.
    """

    def __init__(self, project: ProjectState, locale: str, merged: Merged, documents: TranslatedDocuments) -> None:
        self.partial_readings: set[Reading] = set()
        self._project = project
        self._locale = locale
        self._context = project.languages.check_context(locale)
        self._merged = merged
        self._documents = documents
        self._entries = _index_entries(merged.catalogs, locale)
        self._occurrences: dict[MessageKey, list[Occurrence]] = {}
        for key, occurrence in (*documents.iter_occurrences(), *_iter_model_occurrences(project)):
            self._occurrences.setdefault(key, []).append(occurrence)
        self._keys_by_spot: dict[Spot, MessageKey] = {}
        for key, occurrences in self._occurrences.items():
            self._keys_by_spot |= {occurrence.spot: key for occurrence in occurrences}
        self._kubernetes_owners = set() if documents.paths else _collect_kubernetes_owners(project.visible.api)
        self._used_keys = set(self._occurrences) | {key for catalog in merged.catalogs for key in catalog.by_key}

    def separate(
        self, reports: tuple[PageReport, ...], seen: Iterable[Spot], absent: Iterable[Spot], earlier: set[Reading]
    ) -> Separated:
        """Divide the messages that need it.

        Args:
            reports: The pages of the harvest.
            seen: The blocks that the pages have.
            absent: The blocks that they should have had.
            earlier: The `partial_readings` of earlier harvests.
        """
        # A CRD is read through the model, which can have one message for places that the source tells apart.
        reports = _move_candidates(reports, self._keys_by_spot)
        # A field can be newer than the pages, so its absence does not count against an approved translation.
        approved = {key for key, entry in self._entries.items() if entry.translated}
        left_out = (spot for spot in absent if self._keys_by_spot.get(spot) not in approved)
        evidence = self._collect_evidence(reports, (*seen, *left_out), earlier)
        divisions = {}
        for key, occurrences in self._occurrences.items():
            context, _ = key
            # The places that share a context of the settings do so on purpose.
            if context in self._project.contexts.splits.values():
                continue
            if division := self._divide(key, occurrences, evidence):
                divisions[key] = division

        new_keys: dict[Spot, MessageKey] = {}
        for (_, msgid), division in divisions.items():
            new_keys |= {spot: (context, msgid) for spot, context in division.contexts.items()}
        reports = _move_candidates(reports, new_keys)
        project = self._add_contexts(divisions) if divisions else self._project
        plan = self._plan_file(project) if divisions else Plan()
        return Separated(project, self._merge(project.languages, divisions, reports), reports, plan, len(divisions))

    def _merge(
        self, languages: ProjectLanguages, divisions: Mapping[MessageKey, Division], reports: Sequence[PageReport]
    ) -> Merged:
        """Return the catalogs with an entry for each new context, and for each optional message that gets a text."""
        pots = [_divide_entries(pot, divisions) for pot in self._merged.pots]
        catalogs = [
            _divide_entries(catalog, divisions, is_harvested_locale=catalog.locale == self._locale)
            for catalog in self._merged.catalogs
        ]
        with_text = {self._locale: set(rank_candidates(reports))}
        for catalog in catalogs:
            keys = (key for key, entry in catalog.by_key.items() if has_own_text(entry))
            with_text.setdefault(catalog.locale, set()).update(keys)

        messages = list_catalog_messages(languages, catalogs, with_text)
        if messages == list_catalog_messages(self._project.languages, catalogs):
            return self._merged  # The harvest adds no message.
        return merge_catalogs(pots, catalogs, messages, languages.layout, languages.find_earlier_text)

    def _collect_evidence(
        self, reports: Sequence[PageReport], seen: Iterable[Spot], earlier: set[Reading]
    ) -> _Evidence:
        candidates: dict[Spot, list[Candidate]] = {}
        edited = set()
        for page in reports:
            for text in page.texts:
                for candidate in text.found:
                    candidates.setdefault(candidate.spot, []).append(candidate)
                    if page.page in self._documents.edited_names:
                        edited.add(candidate.spot)

        readings = dict.fromkeys(seen, UNTRANSLATED)
        for spot, alternatives in candidates.items():
            ranking = next(iter(rank_candidates_of(alternatives).values()))
            best = ranking[0]
            translates_earlier_text = (best.previous or best.is_stale) and spot not in edited
            if translates_earlier_text:
                readings.pop(spot, None)  # It says nothing about the current source text.
            else:
                _, msgid = best.key
                translation = reduce_text(best.msgstr)
                readings[spot] = UNTRANSLATED if translation == reduce_text(msgid) else translation
        return _Evidence(readings, edited, earlier)

    def _divide(self, key: MessageKey, occurrences: Sequence[Occurrence], evidence: _Evidence) -> Division | None:
        """Return the new contexts of one message, or None if it needs none. This also adds to `partial_readings`."""
        read_now = read_occurrences(occurrences, evidence.readings)
        if not read_now:
            return None
        _, msgid = key
        stored = self._get_stored_translation(key)
        unread = [spot for spot in _list_expected_spots(occurrences, evidence) if spot not in read_now]
        edits = [spot for spot in read_now if spot in evidence.edited]

        # Pages can be harvested one at a time, so a later run needs to know what this one read.
        if unread and not edits:
            for spot in read_now:
                if spot in evidence.readings:  # The others were read through their links.
                    self.partial_readings.add(sign_reading(spot.place, msgid, evidence.readings[spot]))
        readings = _recall_readings(occurrences, msgid, stored, evidence.earlier) | read_now
        is_kubernetes = all(spot.path.owner in self._kubernetes_owners for spot in readings)
        if is_kubernetes and not _has_wording_of_one_field(msgid, occurrences, readings):
            return None

        if edits:
            # The other places of a generated document have the translation of the catalog.
            readings |= dict.fromkeys(unread, stored)
            if stored not in readings.values():
                # No place has `stored` now. `divide_message` would take it for a translator's choice, and keep it.
                stored = UNTRANSLATED

        entry = self._entries.get(key)
        if entry and stored not in readings.values() and is_replaceable(entry, self._context):
            stored = UNTRANSLATED  # It gives way to the pages, so it is no translator's choice.

        division = divide_message(key, occurrences, readings, stored, self._used_keys)
        if division:
            # Only `--accept` lets an edit replace the text that it corrects.
            division.inheriting.update(division.contexts[spot] for spot in edits)
        return division

    def _get_stored_translation(self, key: MessageKey) -> str:
        """Return the translator's text in the catalog, in the form of a reading."""
        entry = self._entries.get(key)
        if entry and has_own_text(entry) and not entry.is_source_copy:
            return reduce_text(entry.msgstr)
        return UNTRANSLATED

    def _add_contexts(self, divisions: Mapping[MessageKey, Division]) -> ProjectState:
        """Return a copy of the project that has the new contexts, but still the stored catalogs."""
        ambiguous = self._find_ambiguous_links()
        changes: dict[Spot, MessageKey] = {}
        for key, division in divisions.items():
            _, msgid = key
            contexts = division.contexts
            changes |= {spot: (context, msgid) for spot, context in contexts.items() if spot not in ambiguous}
            for occurrence in self._occurrences[key]:
                # A spot of a source inherits the context of its links, so the same context need not be recorded for it.
                inherited = [contexts.get(link) for link in occurrence.links or () if link not in ambiguous]
                if contexts[occurrence.spot] in inherited:
                    changes[occurrence.spot] = ("", msgid)
        project = copy(self._project)
        project.contexts = self._project.contexts.reassign(changes)
        project.languages = ProjectLanguages(project)
        project.languages.catalogs = self._project.languages.catalogs
        return project

    def _find_ambiguous_links(self) -> set[Spot]:
        """Return the blocks of the model that stand for places with different messages. They keep their context."""
        keys_by_link: dict[Spot, set[MessageKey]] = {}
        for key, occurrences in self._occurrences.items():
            for occurrence in occurrences:
                for link in occurrence.links or ():
                    keys_by_link.setdefault(link, set()).add(key)
        return {link for link, keys in keys_by_link.items() if len(keys) > 1}

    def _plan_file(self, project: ProjectState) -> Plan:
        path = f"{project.config.paths.model}/{HARVESTED_CONTEXTS}"
        content = project.model_files.get(HARVESTED_CONTEXTS)
        existing = {} if content is None else {path: content}
        text = format_harvested_contexts(project.contexts, project.model_texts.get(HARVESTED_CONTEXTS, ""))
        return plan_files({path: text}, existing, taken_in=existing)


def _collect_kubernetes_owners(api: Api) -> set[str]:
    """Return the `owner` of each path whose text comes from an imported OpenAPI document of Kubernetes."""
    documents = {source.name for source in api.sources if source.format != "crd"}
    sources = documents & list_kubernetes_sources(api)
    pages = [page for page in api.pages() if page.source in sources]
    owners = {definition.name for page in pages for definition in page.definitions}
    operations = [operation for operation in api.standalone_operations if operation.source in sources]
    for page in pages:
        operations += page.operations if isinstance(page, Resource) else ()
    for operation in operations:
        owners.add(f"operations/{operation.id}")
        owners.update(f"parameters/{key}" for key in operation.parameters)
    return owners


def _has_wording_of_one_field(msgid: str, occurrences: Sequence[Occurrence], readings: Mapping[Spot, str]) -> bool:
    """Return whether a translation names its field, as in "bowDoor ist die Tür", while other fields have the text."""
    if len({occurrence.spot.path.field for occurrence in occurrences}) == 1:
        return False
    for spot, translation in readings.items():
        name = spot.path.field.lower()
        if name in translation.lower() and name not in msgid.lower():
            return True
    return False


def _list_expected_spots(occurrences: Sequence[Occurrence], evidence: _Evidence) -> list[Spot]:
    """Return the spots that a complete harvest reads: those of the sources if it read any, else those of the model."""
    in_sources = [occurrence.spot for occurrence in occurrences if _is_in_source(occurrence)]
    if any(spot in evidence.readings for spot in in_sources):
        return in_sources
    return [occurrence.spot for occurrence in occurrences if not _is_in_source(occurrence)]


def _is_in_source(occurrence: Occurrence) -> bool:
    """Return whether a block is in a source document, and not in the model."""
    return occurrence.links is not None


def _recall_readings(
    occurrences: Sequence[Occurrence], msgid: str, stored: str, earlier: set[Reading]
) -> dict[Spot, str]:
    """Return the readings of earlier runs. Their digests can only confirm the `stored` text, or that there was none."""
    confirmed: dict[Spot, str] = {}
    for occurrence in occurrences:
        for text in (stored, UNTRANSLATED):
            if sign_reading(occurrence.spot.place, msgid, text) in earlier:
                confirmed.setdefault(occurrence.spot, text)
    return read_occurrences(occurrences, confirmed)


def _index_entries(catalogs: Iterable[Catalog], locale: str) -> dict[MessageKey, PoEntry]:
    entries: dict[MessageKey, PoEntry] = {}
    for catalog in catalogs:
        if catalog.locale == locale and catalog.domain != ARCHIVE:
            entries |= catalog.by_key
    return entries


def _iter_model_occurrences(project: ProjectState) -> Iterator[tuple[MessageKey, Occurrence]]:
    for described in iter_placed_descriptions(project.visible.api, project.contexts, every_use=True):
        msgids = list_msgids(described.text)
        contexts = read_contexts(described.text) or [""] * len(msgids)
        for context, msgid, spot in zip(contexts, msgids, list_spots(described.path, msgids), strict=True):
            yield (context, msgid), Occurrence(spot, described.label)


def _divide_entries(
    catalog: Catalog, divisions: Mapping[MessageKey, Division], *, is_harvested_locale: bool = False
) -> Catalog:
    """Replace the entry of each divided message with one for each context. Other languages keep their translation."""
    if catalog.domain == ARCHIVE:
        return catalog
    entries = []
    for entry in catalog.entries:
        if entry.obsolete or entry.key not in divisions:
            entries.append(entry)
            continue
        division = divisions[entry.key]
        new_contexts = [context for context in division.contexts.values() if context]
        for context in dict.fromkeys((entry.msgctxt, *new_contexts)):
            is_untranslated_original = context == entry.msgctxt and not has_own_text(entry)
            # A doubt holds for every place of its message.
            keeps_translation = not is_harvested_locale or context in division.inheriting or entry.is_withdrawn
            if keeps_translation or is_untranslated_original:
                entries.append(replace(entry, msgctxt=context))
            else:
                entries.append(PoEntry(msgctxt=context, msgid=entry.msgid))
    return replace(catalog, entries=tuple(entries))


def _move_candidates(reports: Iterable[PageReport], keys: Mapping[Spot, MessageKey]) -> tuple[PageReport, ...]:
    """Give each candidate the context of its block."""

    def move(candidate: Candidate) -> Candidate:
        if candidate.spot not in keys:
            return candidate
        context, _ = keys[candidate.spot]
        _, msgid = candidate.key
        key = create_unsegmented_key(msgid, context) if is_unsegmented(candidate.key) else (context, msgid)
        return replace(candidate, key=key)

    def move_all(page: PageReport) -> PageReport:
        texts = [replace(text, found=tuple(map(move, text.found))) for text in page.texts]
        return replace(page, texts=tuple(texts))

    return tuple(map(move_all, reports))
