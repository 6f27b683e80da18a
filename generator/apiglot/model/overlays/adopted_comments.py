"""Add the comments on Go types, which `apiglot adopt` took from an old page, to the descriptions that lack them.

controller-gen writes the comment of the field `vent`, and drops that of its type `Vent`. The type's comment then
describes the section `Kiln.spec.vent`. That of a type without a section, such as a string, follows the field's own.
"""

import re
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.model.api import Api, Definition, Field, Keywords
from apiglot.model.field_paths import FieldPathResolver, PathTarget, parse_field_path
from apiglot.model.overlays.adoption import AdoptedType, Adoption
from apiglot.model.views.retargeting import rewrite_definitions
from apiglot.text.lines import mark_fenced_lines

_NOT_PROSE = re.compile(r"<[^<>\s]*>|\]\([^()\s]*\)|[\W\d_]")  # `<br>`, a link's `](target)`, or a non-letter
_NOTES_RULE = "\n---\n"


class Subject(NamedTuple):
    """A type, or one of its fields."""

    definition: str
    field: str = ""


def add_comments(api: Api, adoption: Adoption, reworded: Container[Subject] = ()) -> Api:
    """Return the model with the paragraphs of adopted comments that it lacks.

    Args:
        api: The model.
        adoption: The adopted types.
        reworded: The subjects whose description an overlay sets, which takes precedence.
    """
    commented = [adopted for adopted in adoption.types.values() if adopted.description]
    resolver = FieldPathResolver(api)
    added: defaultdict[Subject, list[str]] = defaultdict(list)
    # The comment on a type comes before those on the structs that it embeds.
    for adopted in sorted(commented, key=lambda adopted: not adopted.paths):
        paragraphs = find_missing_paragraphs(adopted, resolver)
        for subject, _ in _iter_places(adopted, resolver):
            if subject not in reworded:
                added[subject] += paragraphs

    def describe(definition: Definition) -> Definition:
        fields = tuple(_append(field, added[Subject(definition.name, field.name)]) for field in definition.fields)
        return _append(replace(definition, fields=fields), added[Subject(definition.name)])

    return rewrite_definitions(api, (), describe)


def find_missing_paragraphs(adopted: AdoptedType, resolver: FieldPathResolver) -> list[str]:
    """Return the paragraphs of a Go type's comment that at least one field of that type lacks.

    They are then added at all places, so that the compact layout still finds the same shape there.
    """
    texts = {_read_place(place) for _, place in _iter_places(adopted, resolver)}
    paragraphs = split_paragraphs(adopted.description or "")
    return [paragraph for paragraph in paragraphs if not all(strip_formatting(paragraph) in text for text in texts)]


def split_paragraphs(comment: str) -> list[str]:
    """Split a comment at blank lines. Code and indented lines stay with the sentence that introduces them."""
    paragraphs: list[str] = []
    follows_blank = False
    for line, is_fenced in mark_fenced_lines(comment.strip("\n").splitlines()):
        is_continuation = is_fenced or not line[:1].strip()
        if not paragraphs or (follows_blank and not is_continuation and not paragraphs[-1].rstrip().endswith(":")):
            paragraphs.append(line)
        else:
            paragraphs[-1] += f"\n{line}"
        follows_blank = not line.strip()
    return [paragraph.rstrip() for paragraph in paragraphs]


def strip_formatting(text: str) -> str:
    """Keep only the letters, since Markdown changes the punctuation, links, list numbers and `<words>` of a comment."""
    return _NOT_PROSE.sub("", text)


def read_letters(keywords: Keywords) -> str:
    """Return the letters of a description, and of those of the items if it describes a list or a map."""
    letters = strip_formatting(keywords.description)
    return f"{letters} {read_letters(keywords.items)}" if keywords.items else letters


def list_descriptions(api: Api) -> dict[Subject, str]:
    """Return the description of every type and field."""
    descriptions = {}
    for definition in api.definitions():
        descriptions[Subject(definition.name)] = definition.description
        descriptions |= {Subject(definition.name, field.name): field.description for field in definition.fields}
    return descriptions


def _iter_places(adopted: AdoptedType, resolver: FieldPathResolver) -> Iterator[tuple[Subject, PathTarget]]:
    """Yield each place of a type that the model has, after the subject that shows its comment there."""
    for text in (*adopted.paths, *adopted.part_paths, *adopted.key_paths):
        path = parse_field_path(text)
        place = resolver.resolve(path) if path else None
        if place and place.target and text not in adopted.key_paths:
            yield Subject(place.target.name), place
        elif place and place.field:
            yield Subject(place.owner.name, place.field.name), place


def _read_place(place: PathTarget) -> str:
    """Return the letters of the descriptions of a field, its items and its type."""
    return " ".join(read_letters(part) for part in (place.field, place.target) if part)


def _append[DescribedT: (Definition, Field)](described: DescribedT, paragraphs: Iterable[str]) -> DescribedT:
    """Add the paragraphs that a description lacks, above the notes for developers that it may end with."""
    known = read_letters(described)
    added: list[str] = [text for text in dict.fromkeys(paragraphs) if strip_formatting(text) not in known]
    if not added:
        return described
    public, rule, notes = described.description.partition(_NOTES_RULE)
    return replace(described, description="\n\n".join(filter(None, (public.rstrip(), *added))) + rule + notes)
