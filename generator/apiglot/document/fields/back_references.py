"""The lines below a type's heading that list where it is used. The versions of a kind count as one user.

This is a reverse index of references, with up to three lines for a type:

    Appears in: Tree.leaf                         fields and operations that have the type
    Used in: Tree                                 kinds that contain it at any depth
    Referenced by: Claim spec.storageClassName    fields that hold the name of such an object
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain

from apiglot.document import phrases
from apiglot.document.fields.field_paths import referenced_types
from apiglot.document.fields.object_references import ObjectReferences
from apiglot.document.nodes import FieldPaths, Link, Phrase, Uses
from apiglot.document.structure.operation_titles import title_operations_by_path
from apiglot.document.structure.sitemap import OPERATIONS_ANCHOR, SiteMap, group_operations_by_page
from apiglot.model.api import Api, Operation
from apiglot.model.order import claim_reachable, is_list
from apiglot.model.types import iter_references

MAX_UNFOLDED_FIELDS = 12
_MAX_UNFOLDED_KINDS = 40
_NAMES_SHOWN = 3

_Use = tuple[str, object, Link]
"""The full name of a type, a key for its user that is the same in all versions, and a link to that user."""


def find_back_references(
    api: Api, sitemap: SiteMap, references: ObjectReferences, paths: Mapping[str, FieldPaths]
) -> dict[str, tuple[Uses, ...]]:
    """Return the lines of links that show where each type is used, by the full name of the type."""
    users = _direct_users(api, sitemap)
    kinds = _containing_kinds(api, sitemap)
    by_type = {}
    for definition in api.definitions():
        name = definition.name
        lines = (
            (users.get(name, ()), phrases.APPEARS_IN, phrases.APPEARS_IN_MORE, MAX_UNFOLDED_FIELDS),
            (kinds.get(name, ()), phrases.IN_KINDS, phrases.IN_KINDS_MORE, _MAX_UNFOLDED_KINDS),
            (references.referrers(name), phrases.NAMED_BY, phrases.NAMED_BY_MORE, MAX_UNFOLDED_FIELDS),
        )
        # The field paths already show the uses on the type's own page.
        own_page = paths[name].paths[0].src_uri if name in paths else None
        uses = []
        for links, label, folded_title, limit in lines:
            if any(link.src_uri != own_page for link in links):
                uses.append(fold_links(links, label, folded_title, limit))
        by_type[name] = tuple(uses)
    return by_type


def fold_links(links: tuple[Link, ...], label: Phrase, title: Phrase, limit: int) -> Uses:
    """Return a line of links. More than `limit` are folded under a title that names the first few."""
    names = tuple(link.text for link in links[:_NAMES_SHOWN])
    fold = title.filled(names=names, count=str(len(links) - _NAMES_SHOWN)) if len(links) > limit else None
    return Uses(label=label, links=links, fold=fold)


def _direct_users(api: Api, sitemap: SiteMap) -> Mapping[str, tuple[Link, ...]]:
    """Return the fields and operations that use each type. Of several versions of a user, the first is linked."""
    users: dict[str, dict[object, Link]] = {}
    for name, user_key, link in chain(_iter_uses_in_types(api, sitemap), _iter_uses_in_operations(api, sitemap)):
        users.setdefault(name, {}).setdefault(user_key, link)
    return {name: tuple(links.values()) for name, links in users.items()}


def _iter_uses_in_types(api: Api, sitemap: SiteMap) -> Iterator[_Use]:
    definitions = {definition.name: definition for definition in api.definitions()}
    for page in api.pages():
        for user in page.definitions:
            # Other versions of a type differ only in one segment of the name.
            versionless = tuple(word for word in user.name.split(".") if word != page.version)
            # An alias uses another type without a field.
            references = [(name, "") for name in iter_references(user.type)]
            references += [(name, field.name) for field, name in referenced_types(user)]
            for name, field_name in references:
                # A recursive type does not list itself, and Pod does not list PodList.
                if name == user.name or (name in definitions and is_list(user, definitions[name])):
                    continue
                if field_name:
                    link = sitemap.field_link(user.name, field_name, f"{user.display_name}.{field_name}")
                else:
                    link = sitemap.link(user.name)
                yield name, (versionless, field_name), link


def _iter_uses_in_operations(api: Api, sitemap: SiteMap) -> Iterator[_Use]:
    """Yield one use for all operations of a kind, and one for each operation that belongs to no kind."""
    for resource in api.resources:
        on_same_page = {definition.name for definition in resource.definitions}
        link = Link(text=resource.kind, src_uri=sitemap.page(resource), anchor=OPERATIONS_ANCHOR)
        for name in sorted(_payload_types(resource.operations) - on_same_page):
            yield name, (resource.group, resource.kind), link

    parameters = {parameter.key: parameter for parameter in api.parameters}
    for src_uri, operations in group_operations_by_page(api).items():
        for operation, _, anchor in title_operations_by_path(operations):
            link = Link(text=operation.request, src_uri=src_uri, anchor=anchor)
            names = set(operation.used_types())
            for key in operation.parameters:
                names.update(iter_references(parameters[key].type))
            for name in sorted(names):
                yield name, (src_uri, anchor), link


def _containing_kinds(api: Api, sitemap: SiteMap) -> Mapping[str, tuple[Link, ...]]:
    """Return the kinds that contain each type, unless only the kind of the type's own page does."""
    definitions = {definition.name: definition for definition in api.definitions()}
    kinds_by_type: dict[str, dict[tuple[str, str], Link]] = {}
    # A family is the versions of one kind.
    name_counts = Counter(family[0].kind for family in sitemap.families)
    for family in sorted(sitemap.families, key=lambda family: family[0].kind):
        group, kind = family[0].group, family[0].kind
        # Add the group to an ambiguous name, as kubectl does.
        text = f"{kind}.{group}" if name_counts[kind] > 1 and group else kind
        for resource in family:
            link = Link(text=text, src_uri=sitemap.page(resource))
            start = resource.definitions[0].name
            for name in claim_reachable([start], definitions, {start}):
                kinds_by_type.setdefault(name, {}).setdefault((group, kind), link)
    for resource in api.resources:
        for definition in resource.definitions:
            is_only_in_own_kind = kinds_by_type.get(definition.name, {}).keys() == {(resource.group, resource.kind)}
            if is_only_in_own_kind:
                del kinds_by_type[definition.name]
    return {name: tuple(links.values()) for name, links in kinds_by_type.items()}


def _payload_types(operations: Iterable[Operation]) -> set[str]:
    """Return the types in the requests and responses of some operations."""
    return {name for operation in operations for name in operation.used_types()}
