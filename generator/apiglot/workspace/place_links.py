"""Link each place of a source to all texts of the model that it became, so that both get the same message context.

The relation is many to many: the model repeats a response for each operation that refers to it, a field for each type
that inherits it and the texts of a named scalar for each use, and it can store equal types once.
"""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from apiglot.i18n.extraction.messages import list_msgids
from apiglot.i18n.extraction.texts import Path, iter_descriptions, iter_parameter_uses
from apiglot.model.api import Api, Operation
from apiglot.model.types import iter_references
from apiglot.sources.prose.files import Pointer, SourceFile
from apiglot.sources.prose.places import REF, TEXTS, Node, Place, ProseDocument, Trail, split_request
from apiglot.workspace.model_places import ModelPlaces

Position = tuple[SourceFile, Pointer]
_Scope = tuple[Path, ...]
"""The paths below which the texts of a node can be."""
_PARTS = {TEXTS: "value", "tag group": "tag-group"}
"""The word in a path for the kinds of nodes that have another one there."""


class _Use(NamedTuple):
    """A place, as one of the references to it leads there."""

    place: Place
    scopes: tuple[_Scope, ...]
    """Those of its owner and of the nodes around that, the nearest first."""
    is_copy: bool = False
    """Whether the model may repeat its text here. Any text that is written at this place takes precedence."""


class PlaceLinks:
    """Finds the texts of a model for the places of its sources."""

    def __init__(self, model_places: ModelPlaces, versions: Sequence[Api]) -> None:
        """`versions` has the whole model, then the part that pages show, in which some texts have other paths."""
        self._model_places = model_places
        self._operations = {operation.request: operation for operation in versions[0].operations()}
        self._texts: dict[tuple[str, str], dict[Path, set[str]]] = {}
        self._identities: dict[Path, tuple[str, ...]] = {}
        for api in versions:
            texts = [(each, each.path) for each in iter_descriptions(api)]
            for described, path in (*texts, *iter_parameter_uses(api)):
                owned = self._texts.setdefault((path.owner, path.field), {})
                owned.setdefault(path, set()).update(list_msgids(described.text))
                self._identities[path] = described.identity

    def link(self, document: ProseDocument, msgids: Mapping[Position, Sequence[str]]) -> dict[Position, list[Path]]:
        """Return the paths of those places of a document whose msgids are given."""
        uses, copies = [], []
        for use in self._iter_uses(document):
            if wanted := msgids.get((use.place.file, use.place.pointer)):
                exact = [path for path in self._find_exact(use, document) if self._has_any(path, wanted)]
                if use.is_copy:
                    copies.append((use, exact, wanted))
                else:
                    uses.append((use, exact, wanted))

        # A field can repeat the description of its type or of its parent, which then belongs to another place.
        claimed = {exact[0] for _, exact, _ in uses if exact}
        links: dict[Position, list[Path]] = {}
        for use, exact, wanted in uses:
            paths = [*exact[:1], *(path for path in exact[1:] if path not in claimed)]
            paths = paths or self._search_nearest(use, wanted, claimed)
            links.setdefault((use.place.file, use.place.pointer), []).extend(paths)

        linked = {path for paths in links.values() for path in paths}
        for use, exact, wanted in copies:
            paths = [path for path in exact or self._search_nearest(use, wanted, ()) if path not in linked]
            links.setdefault((use.place.file, use.place.pointer), []).extend(paths)
            linked.update(paths)
        return links

    def _find_exact(self, use: _Use, document: ProseDocument) -> Iterable[Path]:
        if use.place.owner.kind == "parameter" and use.place.key == "description":
            return use.scopes[0]
        return (*self._model_places.find_paths(use.place, document), *_iter_value_paths(use))

    def _search_nearest(self, use: _Use, msgids: Sequence[str], claimed: Container[Path]) -> list[Path]:
        """Return the equal texts in the nearest scope that has any."""
        nearby = (self._search(scope, use.place, msgids, claimed) for scope in use.scopes)
        return next(filter(None, nearby), [])

    def _has_any(self, path: Path, msgids: Sequence[str]) -> bool:
        return not self._texts.get((path.owner, path.field), {}).get(path, set()).isdisjoint(msgids)

    def _search(self, scope: _Scope, place: Place, msgids: Sequence[str], claimed: Container[Path]) -> list[Path]:
        """Return the equal texts below each path of a scope whose own paths have most of the names of a place."""
        names = {*place.owner.trail, *place.key.split("."), _PARTS.get(place.owner.kind, place.owner.kind)}
        found = []
        for top in scope:
            scores = {}
            for path in self._texts.get((top.owner, top.field), ()):
                is_below = not top.part or f"{path.part}.".startswith(f"{top.part}.")
                if is_below and path not in claimed and self._has_any(path, msgids):
                    scores[path] = self._count_shared_names(path, names)
            found += [path for path, score in scores.items() if score == max(scores.values())]
        return found

    def _count_shared_names(self, path: Path, names: set[str]) -> int:
        identity = self._identities[path]
        # The media type of an example counts only together with its name.
        is_named = bool(identity) and identity[-1] in names
        return len(names.intersection((*path.part.split("."), *(identity if is_named else ()))))

    def _iter_uses(self, document: ProseDocument) -> Iterator[_Use]:
        """Yield the places of a schema once, and the others once for each operation that refers to them."""
        source = Path(owner=f"sources/{document.root.file.document.source}")
        waiting: list[tuple[Node, tuple[_Scope, ...], frozenset[Position]]] = [(document.root, (), frozenset())]
        overridden: set[tuple[Trail, str]] = set()  # A text beside a reference replaces that of its target.
        schemas: set[Position] = set()
        while waiting:
            node, scopes, followed = waiting.pop()
            if len(node.trail) == 1:
                is_overview = node.trail[0] in ("servers", "securityDefinitions", "x-tagGroups")
                scopes = ((source,),) if is_overview else ()
            elif node.trail == ("components", "securitySchemes"):
                scopes = ((source,),)
            scopes = (self._find_scope(node, document), *scopes)
            places = document.list_places(node)
            yield from (_Use(place, scopes, is_copy=(node.trail, place.key) in overridden) for place in places)
            waiting += ((child, scopes, followed) for child in document.list_children(node))

            target = document.follow(node)
            if target is None or (position := (target.file, target.pointer)) in followed:
                continue
            if node.kind != "schema":
                overridden.update((node.trail, place.key) for place in places if place.text)
                waiting.append((target._replace(trail=node.trail), scopes, followed | {position}))
                continue
            yield from self._iter_copies(target._replace(trail=node.trail), scopes[1:], document)
            if position not in schemas and target.trail[-1:] == (REF,):
                schemas.add(position)
                waiting.append((target, scopes, followed))

        for name, place in document.list_tags(list(document.iter_nodes())).items():
            yield _Use(place, ((Path(owner=source.owner, part=f"tag.{name}.title"),),))

    def _iter_copies(self, schema: Node, scopes: tuple[_Scope, ...], document: ProseDocument) -> Iterator[_Use]:
        """Yield the places of a schema as if it were written at a reference to it, the nearest ones first.

        Only a type that extends it repeats its fields, and none repeats the fields of those.
        """
        is_base = schema.trail[-2:-1] == ("allOf",)
        waiting = deque([(schema, scopes, is_base, frozenset({(schema.file, schema.pointer)}))])
        while waiting:
            node, scopes, has_fields, followed = waiting.popleft()
            inner = (self._find_scope(node, document), *scopes)
            yield from (_Use(place, inner, is_copy=True) for place in document.list_places(node))
            for child in document.list_children(node):
                is_fields = node.kind == "schema" and child.trail[-1] == "properties"
                if has_fields or not is_fields:
                    waiting.append((child, inner, has_fields and not is_fields, followed))

            is_alternative = node.trail[-2:-1] in (("oneOf",), ("anyOf",))
            target = None if is_alternative else document.follow(node)
            if target and (position := (target.file, target.pointer)) not in followed:
                waiting.append((target._replace(trail=node.trail), scopes, has_fields, followed | {position}))

    def _find_scope(self, node: Node, document: ProseDocument) -> _Scope:
        if node.kind == "schema":
            return tuple(
                self._model_places.find_paths(Place(node, "description", "", node.file, node.pointer), document)
            )
        if node.kind == "column":
            return tuple(self._model_places.find_column(node, document))

        request, rest = split_request(node.trail)
        operations = [self._operations[request]] if request in self._operations else []
        if not request and node.kind == "parameter" and node.trail[0] == "paths":
            operations = [each for each in self._operations.values() if each.path == node.trail[1]]
            rest = list(node.trail[2:])
        paths: list[Path] = []
        for operation in operations:
            paths += self._iter_parts(operation, rest, node, document)
        return tuple(paths)

    def _iter_parts(
        self, operation: Operation, steps: list[str], node: Node, document: ProseDocument
    ) -> Iterator[Path]:
        owner = f"operations/{operation.id}"
        match steps:
            case ["requestBody"]:
                yield Path(owner=owner, part="body")
            case ["responses", code]:
                yield Path(owner=owner, part=f"response.{code}")
            case ["responses", code, "headers", name]:
                yield Path(owner=owner, part=f"response.{code}.header.{name}")
            case ["parameters", key]:
                location, _, name = key.partition(" ")
                if location == "formData" and operation.body:
                    yield from (Path(owner=each, field=name) for each in iter_references(operation.body.type))
                elif location == "body":
                    yield Path(owner=owner, part="body")
                elif operation.is_rest:
                    yield Path(owner=owner, part=f"parameter.{location}.{name}")
                else:
                    place = Place(node, "description", "", node.file, node.pointer)
                    yield from self._model_places.find_paths(place, document)


def _iter_value_paths(use: _Use) -> Iterator[Path]:
    """Yield the paths that a text of an alternative with one value has where pages show it as a value of an enum."""
    schema = use.place.owner
    if schema.kind != "schema" or schema.trail[-2:-1] not in (("oneOf",), ("anyOf",)):
        return
    match schema.value:
        case {"const": value} | {"enum": [value]}:
            name = value if isinstance(value, str) else json.dumps(value, default=str)
            steps = ("value", name, "title" if use.place.key == "title" else "")
            for top in next(filter(None, use.scopes[1:]), ()):
                yield Path(owner=top.owner, field=top.field, part=".".join(filter(None, (top.part, *steps))))
