"""Harvest translated OpenAPI documents, which teams keep beside the original.

A text of the translation is matched to its place in the original, and that place to the project's current source.

Three documents are involved:

    translated  the translation                   `GET /lamps` has the summary "Lampen auflisten"
    original    what it was translated from       there, the summary is "List lamps"
    current     the project's source today        there, it is "List all lamps"

The result is a candidate for "List all lamps", which is outdated and has "List lamps" as its previous msgid. Without an
original, a candidate is unverified. A difference in anything but prose, such as a missing parameter, is drift.

A team's own copy is adopted: it is already published, so its texts are taken as written. Blocks are paired by position,
and if that fails, the description is one message. Of a copy that Apiglot generated, only the manual `Edits` are
taken.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from enum import Enum, auto
from typing import NamedTuple, Protocol

from msgspec.structs import replace

from apiglot.harvest.api_index import PageText
from apiglot.harvest.blocks import Block, split_blocks
from apiglot.harvest.corrections import match_corrections
from apiglot.harvest.document_places import DocumentPlaces, Position, get_position
from apiglot.harvest.matching import BlockMatch, fingerprint
from apiglot.harvest.outcomes import Harvester
from apiglot.harvest.pages.files import HarvestedPage
from apiglot.harvest.pairing import has_same_blocks, match_by_position, suggests_shift
from apiglot.harvest.results import Candidate, Drift, Outcome
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.extraction.contexts import Spot, format_place, list_spots
from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG, Message, list_msgids, match_pattern
from apiglot.i18n.extraction.texts import TextPath
from apiglot.i18n.extraction.unsegmented import create_unsegmented_key, trim_description
from apiglot.i18n.merging.cosmetic import is_cosmetic_change
from apiglot.i18n.po.entries import EXAMPLE, MessageKey, is_unsegmented
from apiglot.i18n.po.headers import primary_language
from apiglot.i18n.review.drafts import find_errors
from apiglot.model.api import Api
from apiglot.sources.prose.pairing import Pairing
from apiglot.sources.prose.places import ProseDocument, ProsePlace, is_localized_path
from apiglot.text.commonmark import CommonMark, copy_syntax
from apiglot.text.openings import drop_added_opening
from apiglot.text.translated.escaping import unescape_markup
from apiglot.text.translated.heading_links import HeadingCounterparts
from apiglot.text.translated.inserting import Syntax, insert_translations, insert_unsegmented

_NOT_EXPORTED = "it has no message, because pages do not show it and the project has no `source` output"
_WITHHELD = "its markup cannot be escaped, so the translated document keeps the source text"


class _Mode(Enum):
    """The kind of text that is being read. `Harvester` calls the overridden methods for all kinds."""

    PAGE = auto()
    """A rendered page or a generated CRD, which `Harvester` aligns with the model."""
    CRD = auto()
    """A team's own CRD. Each description switches to one of the next modes, or else is read like that of a page."""
    CRD_AS_WRITTEN = auto()
    """A description of a CRD that is not exported. Its blocks are paired with the model's by position."""
    DOCUMENT = auto()
    """An OpenAPI document, or a description of an exported CRD. It is matched to the source instead of the model."""


class CurrentText(NamedTuple):
    """The current source text at a place, which an overlay may have corrected."""

    text: str
    blocks: Sequence[tuple[str, str]]
    """The msgctxt and the text of each block."""
    path: TextPath
    """The path of the place that does not depend on the model."""

    def list_spots(self) -> list[Spot]:
        """Return the spot of each block."""
        return list_spots(self.path, list_msgids(self.text))


class Edits(Protocol):
    """What a person has changed in a generated document."""

    def read(self, place: ProsePlace) -> str:
        """Return the text of a place of that document if it was edited, and otherwise ""."""

    def is_generated(self, block: str) -> bool:
        """Return whether Apiglot wrote a block of that document, perhaps from an earlier translation."""

    def list_published(self, current: CurrentText) -> list[str]:
        """Return the text that Apiglot would now write for each block."""

    def knows_source(self, current: CurrentText) -> bool:
        """Return whether the document may have been generated from a text of the current source."""

    def is_new(self, candidate: Candidate) -> bool:
        """Return whether a block of an edited text is the person's. The others are as Apiglot wrote them."""


class DocumentHarvester(Harvester):
    """A harvester that also reads OpenAPI documents. Their places get their own paths, as the model lacks some."""

    def __init__(
        self,
        api: Api,
        messages: Sequence[Message],
        context: CheckContext,
        kinds: Mapping[tuple[str, ...], CurrentText],
        reviewed: Container[MessageKey] = (),
    ) -> None:
        """`kinds` has the descriptions in the project's CRDs by their `PageText.trail`, if those are exported.

        `reviewed` has the messages that the locale's catalogs already translate.
        """
        super().__init__(api, messages, context)
        self._crd_texts = kinds
        self._reviewed = reviewed
        self._messages_by_key = {message.key: message for message in messages}
        self._languages = (primary_language(context.source.locale), primary_language(context.locale))

        # `_register` fills these two.
        self._registered: dict[TextPath | None, CurrentText] = {}
        self._syntaxes: dict[TextPath, Syntax] = {}

        # The state of the file that is being read.
        self._mode = _Mode.PAGE
        self._edits: Edits | None = None
        self._headings = HeadingCounterparts()
        self._generated_blocks: dict[TextPath | None, list[Block]] = {}
        """The blocks that Apiglot wrote at each edited place of the current document."""

    def add_document(
        self,
        translated: ProseDocument,
        original: ProseDocument | None,
        current: ProseDocument,
        current_texts: Mapping[Position, CurrentText],
        edits: Edits | None = None,
    ) -> None:
        """Match the texts of a translated document to messages, and record its drift.

        Args:
            translated: The translated document.
            original: The document that it was translated from, if that is known.
            current: The project's source.
            current_texts: The texts of that source, by their position.
            edits: For a document that Apiglot generated, the only texts to take.
        """
        name = translated.root.file.document.name
        places = DocumentPlaces(translated, original, current, current_texts, self._context.source.locale)
        self._edits = edits
        self._headings = places.pair_headings()

        texts: list[PageText] = []
        for source, translation in places.pairing.places:
            texts += self._register_translation(source, translation, places, current_texts)
        for orphan in places.list_orphans():
            if not edits or edits.read(orphan):
                texts.append(PageText(label=orphan.label, path=None, text=orphan.text))

        examples: dict[str, Outcome] = {}
        missing: list[str] = []
        is_hand_kept = not edits
        if is_hand_kept:
            examples = self._take_examples(places.pairing, name)
            missing = [place.label for place in places.list_missing()]
            # Without an original, nothing shows whether a place is newer than the translation.
            spots = self.seen if places.has_original else self.absent
            for position in map(get_position, places.iter_known_to_translator()):
                if position in current_texts:
                    spots.update(current_texts[position].list_spots())

        drift = []
        for difference in places.pairing.differences:
            if difference.label not in examples:
                drift.append(Drift(label=difference.label, why=difference.describe()))
        drift += places.iter_path_drift(self._context.locale)

        self._mode = _Mode.DOCUMENT
        self.add_page(name, texts)
        self._mode = _Mode.PAGE
        self._generated_blocks = {}

        # Complete the report that `add_page` has just appended.
        report = self._pages[-1]
        outcomes = (*report.texts, *examples.values())
        self._pages[-1] = replace(report, texts=outcomes, missing=tuple(missing), drift=tuple(drift), is_document=True)

    def _register_translation(
        self,
        source: ProsePlace,
        translation: ProsePlace,
        places: DocumentPlaces,
        source_texts: Mapping[Position, CurrentText],
    ) -> list[PageText]:
        """Register the current places of one translated text, and return a description to match for each."""
        # A page's path, such as `/en/api`, is not prose.
        if is_localized_path(source, self._context.source.locale):
            return []
        edits = self._edits
        text = edits.read(translation) if edits else translation.text
        if edits and not text.strip():
            return []

        paths: list[TextPath | None] = []
        current_texts = []
        for place in places.find_current(source):
            path = TextPath(owner=place.file.document.name, part=place.label)
            current = source_texts.get(get_position(place))
            if current is None:
                continue  # The place is hidden or internal.
            self._register(path, current, places.current.find_syntax(place))
            paths.append(path)
            current_texts.append(current)
        if edits and current_texts:
            self._generated_blocks |= dict.fromkeys(paths, _list_generated_blocks(edits, current_texts[0]))

        if places.has_original:
            original = source.text
        elif edits and current_texts and edits.knows_source(current_texts[0]):
            original = current_texts[0].text
        else:
            original = ""  # Unknown.

        # CommonMark keeps its white space, because the first line of a docstring is part of its indentation.
        if not any(isinstance(current.text, CommonMark) for current in current_texts):
            text = text.strip()
        if not paths:
            return [PageText(label=source.label, path=None, text=text, original=original)]
        return [PageText(label=source.label, path=path, text=text, original=original) for path in paths]

    def _take_examples(self, pairing: Pairing, page: str) -> dict[str, Outcome]:
        """Return an outcome for each translated example string that has a message, by its label."""
        outcomes = {}
        for place, difference in pairing.examples:
            key = (EXAMPLE + place.label, place.text)
            if key in self._messages_by_key:
                candidate = Candidate(key=key, msgstr=difference.second, page=page, verified=True, is_published=True)
                outcomes[place.label] = Outcome(
                    label=place.label, path=place.label, state="taken", found=(candidate,), needed=False
                )
        return outcomes

    def add_file(self, page: HarvestedPage) -> None:
        """Match the texts of a page or a CRD. Those of a team's own CRD, or of a part of one, are taken as written."""
        is_hand_kept_crd = page.generated_file is None and any(text.trail for text in page.texts)
        self._mode = _Mode.CRD if is_hand_kept_crd else _Mode.PAGE
        self.add_page(page.name, page.texts, page.problem)
        self._mode = _Mode.PAGE

    def _register(self, path: TextPath, current: CurrentText, syntax: Syntax) -> None:
        """Let the base class find the source text and the messages of a place under a path."""
        self._registered[path] = current
        self._shown_texts[path] = self._full_texts[path] = current.text
        self._syntaxes[path] = syntax
        for number, (context, text) in enumerate(current.blocks, 1):
            # Texts such as "name of the Lamp" share a message with a placeholder.
            pattern, _ = match_pattern(text) or (text, {})
            if message := self._messages_by_key.get((context, pattern)):
                self._messages[path.at(number)] = message

    def _mark_as_seen(self, texts: Sequence[PageText], missing: Iterable[TextPath]) -> None:
        """Also count the descriptions that a CRD's kinds lack as `absent`. `add_document` does that for a document."""
        if self._mode is _Mode.DOCUMENT and self._edits:
            return  # The other blocks of an edited text were generated, not left untranslated.
        super()._mark_as_seen(texts, missing)
        root_types = {text.trail[0] for text in texts if text.trail}
        if not root_types:
            return
        for trail, current in self._crd_texts.items():
            if trail[0] in root_types:
                self.absent.update(current.list_spots())

    def _list_spots(self, description: PageText) -> list[Spot]:
        """Return the spot of each block: in the source if that has the block, and otherwise in the model."""
        if current := self._registered.get(description.path):
            return current.list_spots()
        spots = super()._list_spots(description)
        current = self._crd_texts.get(description.trail)
        if current is None or description.path is None:
            return spots
        # The CRD can have boilerplate that the message omits.
        msgids = list_msgids(self._shown_texts.get(description.path, ""))
        crd_spots = set(current.list_spots())
        pairs = zip(list_spots(current.path, msgids), spots, strict=True)
        return [in_crd if in_crd in crd_spots else in_model for in_crd, in_model in pairs]

    def _match(self, description: PageText, paths_with_same_text: set[TextPath]) -> Outcome:
        if self._mode is _Mode.DOCUMENT:
            return self._match_in_document(description, paths_with_same_text)
        if self._mode is _Mode.CRD and description.trail in self._crd_texts:
            return self._match_in_exported_crd(description)
        if self._mode is _Mode.CRD and self._has_blocks_of_model(description):
            return self._match_as_written(description)
        return super()._match(description, paths_with_same_text)

    def _match_in_document(self, description: PageText, paths_with_same_text: set[TextPath]) -> Outcome:
        """Match a description at a registered path, with an exact comparison of the source texts."""
        outcome = super()._match(description, paths_with_same_text)
        if description.path is None:
            return outcome
        outcome = replace(outcome, path=description.path.part)
        if not outcome.needed:
            if outcome.is_native:
                return outcome
            return replace(outcome, why=_NOT_EXPORTED, needs_source_output=True)

        source_text = self._full_texts[description.path]
        candidates = list(_verify_exactly(outcome.found, copy_syntax(source_text, description.original)))
        if self._syntaxes[description.path] == "commonmark":
            candidates = [self._undo_export_markup(candidate, source_text) for candidate in candidates]
        if self._edits:
            candidates = list(filter(self._edits.is_new, candidates))
        outcome = replace(outcome, found=tuple(candidates))
        if self._is_adopting and not outcome.why and self._is_withheld(description.path, candidates):
            return replace(outcome, why=_WITHHELD)
        return outcome

    def _is_withheld(self, path: TextPath, candidates: Sequence[Candidate]) -> bool:
        """Return whether an export would leave out one of the translations of a place."""
        current = self._registered[path]
        syntax = self._syntaxes[path]
        if any(is_unsegmented(candidate.key) for candidate in candidates):
            insertion = insert_unsegmented(current.text, candidates[0].msgstr, syntax, self._languages)
        else:
            msgstrs = {candidate.key: candidate.msgstr for candidate in candidates}
            translations = tuple(msgstrs.get(key) for key in current.blocks)
            insertion = insert_translations(current.text, translations, syntax, self._languages)
        return bool(insertion.withheld)

    def _has_blocks_of_model(self, description: PageText) -> bool:
        """Return whether a description of a CRD has the blocks of the model's, and pages show all of those."""
        if description.path is None:
            return False
        current = self._full_texts.get(description.path)
        if not current or current != self._shown_texts.get(description.path):
            return False
        return self._has_blocks_of_original(description, current, "plain")

    def _has_blocks_of_original(self, description: PageText, current: str, syntax: Syntax) -> bool:
        original = copy_syntax(current, description.original or current)
        translation = copy_syntax(current, description.text)
        return has_same_blocks(original, translation, syntax, self._languages)

    def _match_as_written(self, description: PageText) -> Outcome:
        """Match a description of a CRD that is not exported, through the model."""
        self._mode = _Mode.CRD_AS_WRITTEN
        outcome = super()._match(description, set())
        self._mode = _Mode.CRD
        return outcome

    def _match_in_exported_crd(self, description: PageText) -> Outcome:
        """Match a description of a CRD like one of an OpenAPI document."""
        current = self._crd_texts[description.trail]
        self._register(current.path, current, "plain")
        self._mode = _Mode.DOCUMENT
        outcome = self._match_in_document(replace(description, path=current.path, trail=()), set())
        self._mode = _Mode.CRD
        return replace(outcome, path=format_place(description.path) if description.path else description.label)

    def _undo_export_markup(self, candidate: Candidate, source_text: str) -> Candidate:
        """Undo what an export does to a translation: its escapes, and its links to translated headings."""
        text = candidate.msgstr if is_unsegmented(candidate.key) else unescape_markup(candidate.msgstr, source_text)
        _, msgid = candidate.key
        return replace(candidate, msgstr=self._headings.restore(text, msgid))

    @property
    def _is_adopting(self) -> bool:
        """Whether the current texts are those of a team's own document, which are taken as written."""
        return self._mode is _Mode.CRD_AS_WRITTEN or (self._mode is _Mode.DOCUMENT and not self._edits)

    def _match_unsegmented(self, description: PageText, path: TextPath, /) -> Candidate | None:
        """Return a description as one message if its blocks cannot be paired, or if the catalog already has it so."""
        if self._mode is not _Mode.DOCUMENT:
            return None
        current = self._registered[path]
        first_context, _ = current.blocks[0]
        key = create_unsegmented_key(current.text, first_context)
        doubt = ""
        is_in_catalog = key in self._reviewed
        if not is_in_catalog:
            if self._edits or self._can_pair(description, path):
                return None
            if all(block in self._reviewed for block in current.blocks):
                doubt = "the catalog already translates each of its paragraphs"

        # The first block stands for the whole description. The others must not count as left untranslated.
        first_spot, *other_spots = current.list_spots()
        self.seen.difference_update(other_spots)
        self.absent.difference_update(other_spots)
        _, msgid = key
        original = trim_description(description.original)
        return Candidate(
            key=key,
            msgstr=trim_description(description.text),
            spot=first_spot,
            verified=original == msgid,
            previous="" if original == msgid else original,
            doubt=doubt,
            is_published=self._is_adopting,
        )

    def _can_pair(self, description: PageText, path: TextPath) -> bool:
        """Return whether the blocks of a description can have their own messages, without one being held back."""
        if not self._has_blocks_of_original(description, self._full_texts[path], self._syntaxes[path]):
            return False
        matches = self._match_blocks(description, path)
        for number, match in enumerate(matches, 1):
            message = self._messages.get(path.at(number))
            is_outdated = match.source not in {"", match.msgid}
            if not message or not match.translation or is_outdated:
                continue
            candidate = self._create_candidate(message, match)
            if candidate.doubt:
                return False
            if len(matches) > 1 and find_errors(self._create_entry(candidate), self._context):
                return False
        return True

    def _is_untranslated(self, description: PageText, source_text: str) -> bool:
        if self._is_adopting:
            # Unlike on a page, a text with mostly source words counts as a translation. Only a copy does not.
            return description.text.split() in (source_text.split(), description.original.split())
        return super()._is_untranslated(description, source_text)

    def _is_untranslated_block(self, match: BlockMatch) -> bool:
        is_exact_copy = match.translation in {match.source, match.msgid}
        if self._is_adopting and not is_exact_copy:
            return False
        return super()._is_untranslated_block(match)

    def _select_new_text(self, description: PageText) -> str:
        if not self._edits or description.path not in self._generated_blocks:
            return description.text
        new = [block.text for block in split_blocks(description.text) if not self._edits.is_generated(block.text)]
        return "\n\n".join(new) or description.text

    def _match_blocks(self, description: PageText, path: TextPath) -> list[BlockMatch]:
        """Pair the blocks of a document by position, or compare an edited text with the one that Apiglot wrote."""
        current = self._full_texts[path]
        translation = copy_syntax(current, description.text)
        original = copy_syntax(current, description.original)
        if self._is_adopting:
            return match_by_position(translation, original, current)
        written = self._generated_blocks.get(path)
        if not written or not self._edits:
            return super()._match_blocks(description, path)

        written_kinds = [block.kind for block in written]
        is_source_unchanged = description.original == current and written_kinds == _list_kinds(current)
        if is_source_unchanged and _list_kinds(description.text) != written_kinds:
            matches = _match_regrouped_edit(current, written, description.text)
        elif _keeps_blocks(original or current, translation):
            matches = match_by_position(translation, original, current)
        else:
            matches = super()._match_blocks(description, path)
        return [match._replace(is_unedited=self._edits.is_generated(match.translation)) for match in matches]

    def _create_candidate(self, message: Message, match: BlockMatch) -> Candidate:
        """Keep the markup and links of a document. Unlike a rendered page, it has them as its translator wrote them."""
        candidate = super()._create_candidate(message, match)
        if self._is_adopting:
            candidate = replace(candidate, is_published=True)
        # The base class has put the placeholders into the translation.
        has_placeholders = PLACEHOLDER_FLAG in message.flags
        if has_placeholders:
            return candidate
        if self._is_adopting:
            return replace(candidate, msgstr=match.translation, doubt="")
        if self._mode is _Mode.DOCUMENT:
            return replace(candidate, msgstr=match.translation)
        return candidate


def _match_regrouped_edit(source_text: str, written: Sequence[Block], edited: str) -> list[BlockMatch]:
    """Match an edit that has changed the number or the kinds of the blocks that Apiglot wrote."""
    corrections = match_corrections(written, split_blocks(edited))
    matches = []
    for block, correction in zip(split_blocks(source_text), corrections, strict=True):
        matches.append(BlockMatch(block.text, correction.text, source=block.text, doubt=correction.doubt))
    return matches


def _keeps_blocks(original: str, translation: str) -> bool:
    return _list_kinds(translation) == _list_kinds(original) and not suggests_shift(original, translation)


def _list_generated_blocks(edits: Edits, current: CurrentText) -> list[Block]:
    """Return the blocks that Apiglot would now write for a text."""
    return list(map(Block, _list_kinds(current.text), edits.list_published(current), strict=False))


def _list_kinds(description: str) -> list[str]:
    return [block.kind for block in split_blocks(description)]


def _has_gained_opening(blocks: Sequence[str], candidate: Candidate) -> bool:
    """Return whether the source text is the first of the original's blocks, with the name of its field in front."""
    _, msgid = candidate.key
    field = candidate.spot.path.field_name
    return any(
        drop_added_opening(first, msgid, field) != msgid and is_cosmetic_change(first, msgid, field)
        for first in blocks[:1]
    )


def _verify_exactly(candidates: Iterable[Candidate], original: str) -> Iterator[Candidate]:
    """Mark a candidate as outdated if its source text changed at all, even in case or punctuation.

    The base class compares more loosely, because rendered pages lose punctuation.
    """
    blocks = [block.text for block in split_blocks(original)]
    msgids = {*blocks, *list_msgids(original)}
    by_fingerprint = {fingerprint(text): text for text in reversed(blocks)}
    for candidate in candidates:
        _, msgid = candidate.key
        is_loose_match = candidate.verified and msgid not in msgids and not is_unsegmented(candidate.key)
        if is_loose_match and not _has_gained_opening(blocks, candidate):
            previous = by_fingerprint.get(fingerprint(msgid)) or " ".join(blocks)
            yield replace(candidate, verified=False, previous=previous)
        else:
            yield candidate
