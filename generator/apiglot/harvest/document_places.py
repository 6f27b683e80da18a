"""Follow the places of a translated document to its original, and on to the project's current source."""

from collections.abc import Container, Iterator
from itertools import chain

from apiglot.harvest.results import Drift
from apiglot.sources.prose.files import Pointer, SourceFile
from apiglot.sources.prose.pairing import Pairing
from apiglot.sources.prose.places import ProseDocument, ProsePlace, find_heading_scope, is_localized_path, localize_path
from apiglot.text.commonmark import CommonMark
from apiglot.text.translated.heading_links import HeadingCounterparts, list_headings

Position = tuple[SourceFile, Pointer]


def get_position(place: ProsePlace) -> Position:
    """Return the identity of a place, by which its current source text is looked up."""
    return place.file, place.pointer


class DocumentPlaces:
    """The corresponding places of a translation, its original and the current source.

    Attributes:
        pairing: Pairs the translation with its original or, if that is unknown, with the current source.
    """

    def __init__(
        self,
        translated: ProseDocument,
        original: ProseDocument | None,
        current: ProseDocument,
        described: Container[Position],
        source_locale: str,
    ) -> None:
        """`described` has the positions at which the current source has a text."""
        self.current = current
        self.has_original = original is not None
        self.pairing = Pairing(original or current, translated)
        self._translation = translated
        self._source_locale = source_locale
        self._successors = self._find_successors(original, described) if original else {}

    def find_current(self, source: ProsePlace) -> list[ProsePlace]:
        """Return the current places of a source place of `pairing`. A removed text has none."""
        return self._successors.get(get_position(source), []) if self.has_original else [source]

    def list_orphans(self) -> list[ProsePlace]:
        """Return the places that only the translation has."""
        paired = {get_position(translation) for _, translation in self.pairing.places}
        return [place for place in self._iter_prose(self._translation) if get_position(place) not in paired]

    def list_missing(self) -> list[ProsePlace]:
        """Return the places of the current source that the translation lacks."""
        covered: set[Position] = set()
        for source, _ in self.pairing.places:
            covered.update(map(get_position, self.find_current(source)))
        return [place for place in self._iter_prose(self.current) if get_position(place) not in covered]

    def iter_known_to_translator(self) -> Iterator[ProsePlace]:
        """Yield the current places that the original has too. Any other is new, so it was not left untranslated."""
        if self.has_original:
            return chain.from_iterable(self._successors.values())
        return self._iter_prose(self.current)

    def iter_path_drift(self, locale: str) -> Iterator[Drift]:
        """Yield the wrong paths of pages. Where the source has `/en/api`, a German one should have `/de/api`."""
        for source, translation in self.pairing.places:
            if not is_localized_path(source, self._source_locale):
                continue
            expected = localize_path(source.text, self._source_locale, locale)
            if translation.text != expected:
                yield Drift(label=source.label, why=f"{translation.text} instead of {expected}")

    def pair_headings(self) -> HeadingCounterparts:
        """Return the headings and tags of the translation, with those of its original as their counterparts."""
        headings = HeadingCounterparts(self.pairing.tag_names)
        for source, translation in self.pairing.places:
            source_tag = find_heading_scope(source)
            if source_tag is None:
                continue
            source_headings = list_headings(CommonMark(source.text))
            translated_headings = list_headings(CommonMark(translation.text))
            if len(source_headings) == len(translated_headings):
                translated_tag = find_heading_scope(translation) or ""
                headings.add(zip(translated_headings, source_headings, strict=True), (translated_tag, source_tag))
        return headings

    def _iter_prose(self, document: ProseDocument) -> Iterator[ProsePlace]:
        for place in document.collect_places():
            if place.text.strip() and not is_localized_path(place, self._source_locale):
                yield place

    def _find_successors(
        self, original: ProseDocument, described: Container[Position]
    ) -> dict[Position, list[ProsePlace]]:
        """Return the current places of each place of the original."""
        successors: dict[Position, list[ProsePlace]] = {}
        pairs = Pairing(original, self.current).places
        for old, new in pairs:
            if get_position(new) in described:
                successors.setdefault(get_position(old), []).append(new)

        # A place that has moved is recognized by its text.
        paired = {get_position(new) for _, new in pairs}
        unpaired_by_text: dict[str, list[ProsePlace]] = {}
        for new in self._iter_prose(self.current):
            if get_position(new) not in paired:
                unpaired_by_text.setdefault(new.text, []).append(new)
        for old in self._iter_prose(original):
            with_same_text = unpaired_by_text.get(old.text)
            if with_same_text and get_position(old) not in successors:
                successors[get_position(old)] = [with_same_text.pop(0)]
        return successors
