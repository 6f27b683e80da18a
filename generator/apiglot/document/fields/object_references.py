"""Links between a kind and the fields and words that refer to its objects.

`storageClassName` is a plain string in the schema. Here it gets a link to StorageClass, and that kind's page gets a
link back, such as `PersistentVolumeClaim spec.storageClassName`.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from heapq import heappop, heappush
from itertools import count
from typing import NamedTuple

from apiglot.document.fields.field_paths import path_suffix
from apiglot.document.nodes import KindWord, Link
from apiglot.document.structure.sitemap import Family, SiteMap
from apiglot.kubernetes.references import core_kind_selected_by, kind_named_by
from apiglot.model.api import Api, Definition, Field
from apiglot.model.types import iter_references

_CAMEL_CASE = re.compile(r"(?:[A-Z]+[a-z0-9]+){2,}")
"""A name that cannot be an ordinary English word: `StorageClass`, but not `Service`."""


class ObjectReferences:
    """Finds the fields that refer to a kind, such as `storageClassName` and `secretKeyRef`."""

    def __init__(self, api: Api, sitemap: SiteMap, rules: Mapping[str, str]) -> None:
        """`rules` are the project's additions and removals: a word, or a pattern of full field names, to a kind."""
        self._sitemap = sitemap
        self._field_rules = {pattern: kind for pattern, kind in rules.items() if "." in pattern}
        self._word_rules = {word: kind for word, kind in rules.items() if "." not in word}
        self._definitions = {definition.name: definition for definition in api.definitions()}
        by_name: dict[str, list[Family]] = {}
        for family in sitemap.families:
            by_name.setdefault(family[0].kind, []).append(family)
        # A name that several groups use is ambiguous.
        self._kinds = {kind: families[0] for kind, families in by_name.items() if len(families) == 1}
        self._kind_of_type: dict[str, str] = {}
        for kind, family in self._kinds.items():
            for resource in family:
                self._kind_of_type[resource.definitions[0].name] = kind
        self._referrers = self._find_referrers()

    def _find_referrers(self) -> dict[str, dict[str, Link]]:
        """Return the links to the fields that refer to each kind, by the kind and then by the link's text."""
        routes = list(_find_routes(self._definitions, self._sitemap.families).values())
        # A long list shows only its first entries, so the uses in a Pod come first, and deprecated ones last.
        routes.sort(key=lambda route: (route.deprecated, route.kind != "Pod"))
        referrers: dict[str, dict[str, Link]] = {}
        for route in routes:
            owner = self._definitions[route.target]
            for field in owner.fields:
                if kind := self._referenced_kind(owner, field):
                    text = f"{route.kind} {route.prefix}{field.name}"
                    link = self._sitemap.field_link(owner.name, field.name, text)
                    referrers.setdefault(kind, {}).setdefault(text, link)
        return referrers

    def kind(self, definition: Definition, field: Field) -> Link | None:
        """Return a link to the kind that a field refers to."""
        kind = self._referenced_kind(definition, field)
        if not kind:
            return None
        preferred = self._kinds[kind][0]
        return self._sitemap.link(preferred.definitions[0].name)

    def referrers(self, name: str) -> tuple[Link, ...]:
        """Return links to the fields that refer to a kind, given the full name of its type."""
        kind = self._kind_of_type.get(name, "")
        return tuple(self._referrers.get(kind, {}).values())

    def words(self) -> Iterator[KindWord]:
        """Yield the words that link to a kind when a description contains them, sorted."""
        kinds = {kind: kind for kind in self._kinds if _CAMEL_CASE.fullmatch(kind)}
        kinds |= self._word_rules
        for word, kind in sorted(kinds.items()):
            if kind in self._kinds:
                links = [self._sitemap.link(resource.definitions[0].name) for resource in self._kinds[kind]]
                yield KindWord(word=word, link=links[0], own=tuple(link.src_uri for link in links))

    def _referenced_kind(self, definition: Definition, field: Field) -> str:
        """Return the name of the kind that a field refers to, or "". The project's first matching rule decides."""
        for pattern, kind in self._field_rules.items():
            if fnmatchcase(f"{definition.name}.{field.name}", pattern):
                return kind if kind in self._kinds else ""
        kind = core_kind_selected_by(field, self._definitions)
        # A selector such as `secretKeyRef` means the core kind, and not a custom kind of the same name.
        is_core_kind = kind in self._kinds and not self._kinds[kind][0].group
        return kind if is_core_kind else kind_named_by(field, self._kinds)


class _Route(NamedTuple):
    """A path from a kind to a type. The best route sorts first."""

    deprecated: bool
    depth: int
    order: int
    target: str
    """The full name of the type."""
    kind: str
    prefix: str
    """The field path with a final dot: `spec.volumes[].`"""


def _find_routes(definitions: Mapping[str, Definition], families: Iterable[Family]) -> dict[str, _Route]:
    """Return the shortest route to each type from a preferred version, avoiding deprecated fields where possible.

    This is Dijkstra's algorithm, started from all kinds at once. `order` breaks ties in favour of the earlier route.
    """
    order = count()
    queue = []
    for preferred, *_ in families:
        root = preferred.definitions[0].name
        queue.append(_Route(deprecated=False, depth=0, order=next(order), target=root, kind=preferred.kind, prefix=""))
    routes: dict[str, _Route] = {}
    while queue:
        route = heappop(queue)
        if route.target in routes or route.target not in definitions:
            continue
        routes[route.target] = route
        for field in definitions[route.target].fields:
            for target in iter_references(field.type):
                deprecated = route.deprecated or field.deprecated or "deprecated:" in field.description.lower()
                prefix = f"{route.prefix}{field.name}{path_suffix(field.type)}."
                heappush(queue, _Route(deprecated, route.depth + 1, next(order), target, route.kind, prefix))
    return routes
