"""Type sections: a definition as a heading, its text, its facts and its fields.

In: the definitions of one page. Out: Sections, whose anchors stand once on the page, and the Statement of each type,
field and parameter: what its description and its schema say together.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id, claim_anchor
from apiglot.document.constraints import (
    fixed_values,
)
from apiglot.document.details import apply_contexts, build_details
from apiglot.document.nodes import Badge, Details, Entry, Link, Section, Shape, TypeText
from apiglot.document.releases import find_changed_fields, find_removed_fields
from apiglot.document.sitemap import SiteMap
from apiglot.model.api import Api, Definition, Field
from apiglot.model.hiding import own_description
from apiglot.model.order import branches, is_list
from apiglot.model.types import Array, Map, Object, Scalar, Type, refs
from apiglot.pages.uses import Naming, field_paths, uses

_SHAPES: dict[type[Type], Shape] = {Array: "list", Map: "map"}

Contexts = Mapping[tuple[str, str], Mapping[str, str]]
"""(full name of a type, its field) or (`parameters/<key>`, ``) -> text -> context."""


class TypeSections:
    """Builds the type sections of a page; `contexts` are those of texts that are translated in several ways."""

    def __init__(self, api: Api, sitemap: SiteMap, naming: Naming, contexts: Contexts) -> None:
        self._sitemap = sitemap
        self._naming = naming
        self._contexts = contexts
        self._paths = field_paths(api.resources, sitemap)
        self._uses = uses(api, sitemap, naming, self._paths)
        self._touched, self._removed = find_changed_fields(api), find_removed_fields(api)

    def of(self, definitions: Iterable[Definition], taken: Iterable[str] = ()) -> tuple[Section, ...]:
        """The sections of one page, in the order of the definitions; `taken` anchors are in use elsewhere on it."""
        definitions = tuple(definitions)
        anchors = {definition.name: self._sitemap.link(definition.name).anchor for definition in definitions}
        used = {*taken, *anchors.values()}
        under = {name: anchors[head] for head, reached in branches(definitions).items() for name in reached}
        return tuple(
            Section(
                anchor=anchors[each.name],
                title=each.short_name,
                definition=each.name,
                target=next(refs(each.type), ""),
                details=self._statement(each),
                paths=self._paths.get(each.name),
                under=under.get(each.name, ""),
                uses=self._uses[each.name],
                type=None if isinstance(each.type, Object) else self._sitemap.type_text(each.type),
                fields=tuple(
                    self._field(field, each, claim_anchor(used, f"{anchors[each.name]}-{anchor_id(field.name)}"))
                    for field in each.fields
                ),
                is_list=is_list(each, definitions[0]),
            )
            for each in definitions
        )

    def _statement(self, of: Definition) -> Details:
        details = build_details(of)
        return replace(details, constraints=(*details.constraints, *self._removed.get(of.name, ())))

    def _field(self, field: Field, owner: Definition, anchor: str) -> Entry:
        details = build_details(replace(field, description=own_description(field, owner)))
        for label in self._touched.get((owner.name, field.name), ()):
            details = replace(details, badges=(*details.badges, Badge(id="changed", label=label)))
        if kind := self._naming.kind(owner, field):
            details = replace(details, constraints=(phrases.names_kind(kind), *details.constraints))
        fixed = fixed_values(owner).get(field.name, "") if field.type == Scalar("string") else ""
        return Entry(
            anchor=anchor,
            name=field.name,
            target=next(refs(field.type), ""),
            shape=_SHAPES.get(type(field.type), ""),
            type=TypeText(parts=(Link(text=fixed),)) if fixed else self._sitemap.type_text(field.type),
            required=phrases.REQUIRED_FIELD if field.required else None,
            details=apply_contexts(details, self._contexts.get((owner.name, field.name), {})),
        )
