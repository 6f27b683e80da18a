"""Match the page of another generator with the model: its types, and the new place of each of its anchors.

Three layouts are tried in order:

1. A section for each field path, such as `Kiln.spec.door`, as crdoc writes.
2. A section for each Go type, such as `KilnSpec`, as crd-ref-docs writes.
3. Any other page, of which only the kinds in its headings or its path are recognized.

A type is "superseded" if the model lacks its version. Its anchor then leads to the preferred version.
"""

import re
from collections.abc import Iterator, Mapping
from itertools import chain, pairwise
from pathlib import Path
from string import punctuation

import msgspec

from apiglot.commands.importing.type_comments import drop_scaffolding, keep_comment
from apiglot.errors import SourceError
from apiglot.harvest.generators.go_matching import GoTypeMatch, match_go_types
from apiglot.harvest.generators.go_types import GoPage, GoType, read_go_page
from apiglot.harvest.generators.headings import iter_headings, parse_old_page
from apiglot.harvest.generators.path_sections import PathSection, match_path, read_path_sections
from apiglot.harvest.pages.files import read_text
from apiglot.kubernetes.schema import RESOURCE_FIELDS
from apiglot.model.api import Api, Field
from apiglot.model.field_paths import FieldPath, FieldPathResolver
from apiglot.model.overlays.adoption import ANCHOR, INDEX, AdoptedType
from apiglot.model.types import GroupVersionKind, version_priority
from apiglot.record import Record

_Matches = Mapping[str, list[GoTypeMatch]]
"""The places of each Go type in the model, by its full name. The type's anchor leads to the first."""
PAGE_SUFFIXES = frozenset({".md", ".markdown", ".mdx", ".rst", ".html", ".htm"})
_NOT_A_PAGE = "names no kind, and is not Markdown, reStructuredText or HTML; pass the old page first"
_WORD = re.compile(r"[A-Za-z0-9]+")
_NUMBER_OR_VERSION = re.compile(r"\d+|v\d\w*")  # `2` or `v1beta1`
_API_VERSION = re.compile(r"[a-z0-9.-]+/v\d\w*")  # `pottery.example.com/v1`


class Unmatched(Record, frozen=True, kw_only=True):
    """A type of the old page that the model lacks."""

    name: str
    reason: str
    descriptions: int
    """The number of its values' descriptions, which are not brought along."""


class Forward(Record, frozen=True, kw_only=True):
    """The new place of one heading."""

    anchors: tuple[str, ...]
    """Site generators spell the anchor of a repeated heading in two ways."""
    target: str | None
    """A path, `index`, or None if the reference has no counterpart."""
    is_exact: bool
    """False if the target is missing, or is only a type that contains the heading's subject."""


class MatchedPage(Record, frozen=True, kw_only=True):
    """What an old page has in common with the model."""

    types: dict[str, AdoptedType]
    forwards: tuple[Forward, ...]
    matched: int
    """The number of the page's types that the model has."""
    superseded: int
    """The number of the page's other types, which the model has only in another version."""
    unmatched: tuple[Unmatched, ...]
    comments: dict[str, str] = msgspec.field(default_factory=dict)
    """The whole comment on each matched Go type, by its full name."""
    redundant_anchors: frozenset[str] = frozenset()
    """The anchors that need no entry, because an unknown anchor leads to the same place."""
    described_fields: tuple[Field, ...] = ()
    """The model's field for each one that the page describes."""


def match_old_page(page: Path, api: Api) -> MatchedPage:
    """Read a page in any of the known layouts, and match it with a model.

    Raises:
        SourceError: The page is unreadable, or describes another API.
    """
    if not page.is_file():
        raise SourceError("no such file; pass the page that the other generator wrote", where=str(page))
    text, problem = read_text(page)
    if sections := read_path_sections(text):
        packages = [section.kind.api_version for section in sections if section.kind]
        result = _match_sections(sections, api)
    else:
        go_page = read_go_page(text)
        packages = [go_type.package for go_type in go_page.types]
        result = _match_go_page(go_page, api)
    has_known_layout = bool(packages)
    if has_known_layout:
        if result.matched or result.superseded:
            return result
        names = ", ".join(dict.fromkeys(packages))
        raise SourceError(f"the model has none of its kinds; import the CRDs of {names} first", where=str(page))

    if problem and not text:
        raise SourceError(problem, where=str(page))
    by_kind_names = _match_named_kinds(text, page, api)
    if not by_kind_names.matched and page.suffix.lower() not in PAGE_SUFFIXES:
        raise SourceError(_NOT_A_PAGE, where=str(page))
    return by_kind_names


def _match_named_kinds(text: str, page: Path, api: Api) -> MatchedPage:
    """Match a page of any layout. Each anchor leads to the kind that the last heading, or else the path, names."""
    kinds = _choose_versions(text, page, api)
    headings = list(iter_headings(parse_old_page(_mark_underlined_titles(text))))
    file_kind = _find_kind_in_name(page.stem, kinds)
    if file_kind and not any(file_kind.kind in _WORD.findall(title) for _, title, _ in headings):
        # A page is about the kind in its file name, even if a heading that was copied names another.
        kinds = {file_kind.kind: file_kind}
    page_kind = file_kind or _find_kind_in_name(page.parent.name, kinds)

    current_kind = page_kind
    forwards: list[Forward] = []
    named_kinds = {page_kind} if page_kind else set()
    for _, title, anchors in headings:
        words = _WORD.findall(title)
        heading_kind = next((kinds[word] for word in words if word in kinds), None)
        if heading_kind:
            current_kind = heading_kind
            named_kinds.add(heading_kind)
        if any(map(ANCHOR.fullmatch, anchors)):
            target = str(FieldPath(kind=current_kind)) if current_kind else INDEX
            # The heading "Kiln v1" is the kind itself, while "Firing a Kiln" only mentions it.
            starts_with_kind = heading_kind is not None and words[0] == heading_kind.kind
            forwards.append(Forward(anchors=anchors, target=target, is_exact=starts_with_kind))

    # The adoption file knows the subject of a page only from its anchors, so add one if no heading has supplied it.
    if current_kind and all(forward.target == INDEX for forward in forwards):
        forwards.append(
            Forward(anchors=(current_kind.kind.lower(),), target=str(FieldPath(kind=current_kind)), is_exact=True)
        )
    return MatchedPage(
        types={},
        forwards=tuple(forwards),
        matched=len(named_kinds),
        superseded=0,
        unmatched=(),
        redundant_anchors=_find_redundant_anchors(forwards),
    )


def _find_redundant_anchors(forwards: list[Forward]) -> frozenset[str]:
    """Return all anchors but the one that records the page's kind. A page with several kinds needs them all."""
    to_kinds = [forward for forward in forwards if forward.target != INDEX]
    if len({forward.target for forward in to_kinds}) > 1:
        return frozenset()
    anchors = frozenset(chain.from_iterable(forward.anchors for forward in forwards))
    return anchors.difference(to_kinds[0].anchors) if to_kinds else anchors


def _find_kind_in_name(name: str, kinds: Mapping[str, GroupVersionKind]) -> GroupVersionKind | None:
    """Return the kind that a file or folder is named after, with or without a position and a version: `2_kiln-v1`."""
    letters = "".join(word for word in _WORD.findall(name) if not _NUMBER_OR_VERSION.fullmatch(word)).lower()
    return next((kind for kind in kinds.values() if kind.kind.lower() == letters), None)


def _mark_underlined_titles(text: str) -> str:
    """Turn each title that is underlined in full, as in reStructuredText, into a Markdown heading."""
    lines = text.splitlines()
    for number, (title, below) in enumerate(pairwise(tuple(lines))):
        is_underline = len(set(below)) == 1 and below[0] in punctuation  # `=====` or `~~~~~`
        if is_underline and title[:1].isalnum() and len(below) >= len(title):
            lines[number] = f"\n## {title}"
            lines[number + 1] = ""
    return "\n".join(lines) + "\n"


def _choose_versions(text: str, page: Path, api: Api) -> dict[str, GroupVersionKind]:
    """Map the name of each kind to the group and version that a page mentions, or else to its preferred version."""
    file_name_words = set(_WORD.findall(page.stem))
    mentioned_versions = set(_API_VERSION.findall(text))

    def rank(kind: GroupVersionKind) -> tuple[object, ...]:
        return (
            kind.api_version in mentioned_versions,
            kind.group in text,
            kind.version in file_name_words,
            version_priority(kind.version),
        )

    best_last = sorted((resource.gvk for resource in api.resources), key=rank)
    return {kind.kind: kind for kind in best_last}


def _match_sections(sections: tuple[PathSection, ...], api: Api) -> MatchedPage:
    """Match a page with a section for each field path."""
    resolver = FieldPathResolver(api)
    forwards, unmatched = [], []
    described: list[Field] = []
    matched = superseded = 0
    for section in sections:
        if section.kind is None:
            forwards.append(Forward(anchors=section.anchors, target=INDEX, is_exact=True))
            continue
        # If the model lacks the last fields of the section's path, `path` ends before them.
        path, has_all_fields = match_path(section, resolver)
        target = str(path) if path else None
        forwards.append(Forward(anchors=section.anchors, target=target, is_exact=has_all_fields and section.is_type))
        if not section.is_type:
            continue
        if path is None or not has_all_fields:
            reason = "the model has no such field" if path else "the model has no such kind"
            name = f"{section.kind.api_version}.{section.title}"
            unmatched.append(Unmatched(name=name, reason=reason, descriptions=0))
        elif path.kind == section.kind:
            matched += 1
            described += _find_fields(path, section.described, resolver)
        else:
            superseded += 1
    return MatchedPage(
        types={},
        forwards=tuple(forwards),
        matched=matched,
        superseded=superseded,
        unmatched=tuple(unmatched),
        described_fields=tuple(described),
    )


def _match_go_page(old: GoPage, api: Api) -> MatchedPage:
    """Match a page with a section for each Go type."""
    matches = match_go_types(old.types, api)
    current = {name for name, places in matches.items() if places[0].role != "successor"}
    resolver = FieldPathResolver(api)
    described: list[Field] = []
    for go_type in old.types:
        if places := matches.get(go_type.full_name):
            described += _find_fields(places[0].path, go_type.described, resolver)
    return MatchedPage(
        types=dict(_iter_adopted_types(old, matches, resolver)),
        forwards=tuple(_iter_forwards(old, matches)),
        matched=len(current),
        superseded=len(matches) - len(current),
        unmatched=tuple(_explain_unmatched(go_type) for go_type in old.types if go_type.full_name not in matches),
        comments={each.full_name: drop_scaffolding(each.comment) for each in old.types if each.full_name in current},
        described_fields=tuple(described),
    )


def _find_fields(path: FieldPath, names: tuple[str, ...], resolver: FieldPathResolver) -> Iterator[Field]:
    """Yield some fields of the type at a path. The generator, not the author, describes those that every kind has."""
    for name in names:
        is_generic = name == "metadata" or (name in RESOURCE_FIELDS and not path.fields)
        place = resolver.resolve(path.child(name))
        if place and place.field and not is_generic:
            yield place.field


def _iter_adopted_types(
    old: GoPage, matches: _Matches, resolver: FieldPathResolver
) -> Iterator[tuple[str, AdoptedType]]:
    """Yield the fields that have each Go type, with its comment and the descriptions of its enum values."""
    for go_type in old.types:
        places = matches.get(go_type.full_name, [])
        in_fields = [match for match in places if match.path.fields]
        paths = sorted(str(match.path) for match in in_fields if match.role == "own")
        # The type of a map's keys has no name to add, so it is recorded only for its texts.
        values = {}
        key_paths = []
        if any(description for _, description in go_type.values):
            values = dict(go_type.values)
            key_paths = sorted(str(match.path) for match in in_fields if match.role == "key")
        adopted = AdoptedType(paths=tuple(paths), key_paths=tuple(key_paths), values=values)
        roles = [(match.role, str(match.path)) for match in places]
        adopted = keep_comment(adopted, drop_scaffolding(go_type.comment), roles, resolver)
        if adopted.paths or adopted.key_paths or adopted.part_paths:
            yield go_type.full_name, adopted


def _iter_forwards(old: GoPage, matches: _Matches) -> Iterator[Forward]:
    targets = {name: str(places[0].path) for name, places in matches.items()}
    for anchors, owner in old.other_headings:
        if owner:  # A heading inside the section of a type.
            yield Forward(anchors=anchors, target=targets.get(owner), is_exact=False)
        else:
            yield Forward(anchors=anchors, target=INDEX, is_exact=True)
    for go_type in old.types:
        target = targets.get(go_type.full_name)
        yield Forward(anchors=go_type.anchors, target=target, is_exact=target is not None)


def _explain_unmatched(go_type: GoType) -> Unmatched:
    reason = "the model has no field of this type" if go_type.appears_in else "no kind of the model uses it"
    descriptions = sum(bool(text) for _, text in go_type.values)
    return Unmatched(name=go_type.full_name, reason=reason, descriptions=descriptions)
