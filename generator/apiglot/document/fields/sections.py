"""Build the section of each type: its details, where it is used, and its fields."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Literal

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id, claim_anchor
from apiglot.document.fields.back_references import find_back_references
from apiglot.document.fields.badges import explain_missing_badges
from apiglot.document.fields.constraints import (
    fixed_values,
)
from apiglot.document.fields.details import build_details
from apiglot.document.fields.field_paths import find_field_paths
from apiglot.document.fields.object_references import ObjectReferences
from apiglot.document.nodes import Badge, Details, Entry, Link, PathFacts, Phrase, Section, Shape, TypeText, Uses
from apiglot.document.rest.bodies.value_examples import ValueExamples
from apiglot.document.structure.releases import find_changed_fields, find_removed_fields
from apiglot.document.structure.sitemap import SiteMap
from apiglot.kubernetes.badges.deciding import BadgeFact, BadgeResolver
from apiglot.kubernetes.crossplane import RequiredParameter, find_parameter_types
from apiglot.kubernetes.examples.requirements import FieldRequirements, find_requirements, is_required
from apiglot.model.api import Api, Definition, Field, Resource
from apiglot.model.order import group_by_branch, is_list
from apiglot.model.rest import find_rest_pages
from apiglot.model.subtypes import Subtypes
from apiglot.model.types import Array, Json, Map, Object, OneOf, Ref, Scalar, Type, iter_references
from apiglot.model.views.boilerplate import trim_field_description
from apiglot.model.views.repeats import Subset, title_shared_shape
from apiglot.text.description import parse_description

_WRITE_ONLY = Json({"writeOnly": True})
_STRING = Scalar("string")
_SHAPES: dict[type[Type], Shape] = {Array: "list", Map: "map"}


class TypeSections:
    """Builds the type sections of one API."""

    def __init__(
        self,
        api: Api,
        sitemap: SiteMap,
        references: ObjectReferences,
        badges: BadgeResolver,
        *,
        subsets: Mapping[str, Subset],
    ) -> None:
        self._subsets = subsets
        self._badges = badges
        self._definitions = {each.name: each for each in api.definitions()}
        self._rest_types = {each.name for page in find_rest_pages(api) for each in page.definitions}
        self._parameter_types = find_parameter_types(api.definitions())
        self._examples = ValueExamples(self._definitions)
        self._subtypes = Subtypes(self._definitions)
        self._sitemap = sitemap
        self._path_details: dict[tuple[str, str, tuple[BadgeFact, ...]], Details] = {}
        self._references = references
        self._paths = find_field_paths(api.resources, sitemap)
        self._uses = find_back_references(api, sitemap, references, self._paths)
        self._changed, self._removed = find_changed_fields(api), find_removed_fields(api)

    def build(self, definitions: Iterable[Definition], taken: Iterable[str] = ()) -> tuple[Section, ...]:
        """Return the sections of one page, avoiding the anchors in `taken`."""
        definitions = tuple(definitions)
        anchors = {definition.name: self._sitemap.link(definition.name).anchor for definition in definitions}
        used = {*taken, *anchors.values()}
        under = {name: anchors[head] for head, reached in group_by_branch(definitions).items() for name in reached}
        return tuple(
            Section(
                anchor=anchors[each.name],
                title=each.display_name,
                shared_title="" if each.name in self._rest_types else title_shared_shape(each),
                former_anchors=tuple(dict.fromkeys(map(anchor_id, each.former_headings))),
                definition=each.name,
                target=next(iter_references(each.type), ""),
                details=self._label_examples(self._type_details(each), each, each),
                paths=self._paths.get(each.name),
                under=under.get(each.name, ""),
                uses=tuple(map(_add_caveat, self._uses[each.name])),
                type=None if isinstance(each.type, Object) else self._describe_type(each.type, each),
                fields=tuple(self._build_entries(each, anchors[each.name], used)),
                subtypes=self._describe_subtypes(each),
                qualifiers=self._find_qualifiers(each),
                is_list=is_list(each, definitions[0]),
            )
            for each in definitions
        )

    def _describe_subtypes(self, parent: Definition) -> tuple[TypeText, ...]:
        if parent.name not in self._rest_types:
            return ()
        names = [name for name in self._subtypes.find(parent.name) if name != parent.name]
        options = self._describe_type(OneOf(tuple(map(Ref, names))), parent).options if names else ()
        subtypes = []
        for name, option in zip(names, options, strict=True):
            child = self._definitions[name]
            # A subtype that adds nothing is an alias of its parent, and would open on its own siblings.
            is_alias = not child.fields and child.type == Ref(parent.name)
            subtypes.append(replace(option, targets=()) if is_alias else option)
        return tuple(subtypes)

    def _find_qualifiers(self, of: Definition) -> tuple[str, ...]:
        if of.name not in self._rest_types:
            return ()
        users = (link for uses in self._uses[of.name] for link in uses.links)
        return self._sitemap.find_titles((self._sitemap.link(of.name), *users))

    def _describe_type(self, type_: Type, owner: Definition) -> TypeText:
        return self._sitemap.type_text(type_, is_rest=owner.name in self._rest_types)

    def path_facts(self, resource: Resource) -> Iterator[PathFacts]:
        """Yield the facts of a kind's fields that depend on their path."""
        for path, badges in self._badges.path_overrides(resource).items():
            field, owner = next(self._find_fields([resource.definitions[0].name], path))
            key = (owner.name, field.name, badges)
            if (details := self._path_details.get(key)) is None:
                details = self._path_details[key] = self._field_details(field, owner, badges)
            yield PathFacts(
                path=path,
                definition=owner.name,
                badges=details.badges,
                constraints=details.constraints,
                default_json=details.default_json,
                notes=tuple(explain_missing_badges(self._badges.stated_in_description(field, owner), badges)),
            )

    def _find_fields(self, names: list[str], path: tuple[str, ...]) -> Iterator[tuple[Field, Definition]]:
        """Yield each field at a path below the named types, with its owner. Aliases are followed."""
        for owner in filter(None, map(self._definitions.get, names)):
            names.extend(name for name in iter_references(owner.type) if name not in names)
            for field in owner.fields:
                if field.name == path[0]:
                    yield from (
                        self._find_fields(list(iter_references(field.type)), path[1:]) if path[1:] else [(field, owner)]
                    )

    def _type_details(self, of: Definition) -> Details:
        if of.since and self._badges.overrides_since(of):
            of = replace(of, since="")
        if of.pattern_fields:
            rules = (rule for rule in of.other_rules if not rule.text.startswith('{"patternProperties":'))
            of = replace(of, other_rules=tuple(rules))
        if any(base.startswith(f"{of.name}.choice") for base in of.bases):
            rules = (rule for rule in of.other_rules if not rule.text.startswith(('{"oneOf":', '{"anyOf":')))
            of = replace(of, other_rules=tuple(rules))
        details = build_details(of, self._badges.for_definition(of))
        bases = (
            replace(phrases.EXTENDS.filled(type=link.text), link=link) for link in map(self._sitemap.link, of.bases)
        )
        return replace(
            details,
            constraints=(*bases, *self._refer_to_fields(of), *details.constraints, *self._removed.get(of.name, ())),
        )

    def _refer_to_fields(self, of: Definition) -> Iterator[Phrase]:
        """Yield the sentence that takes the place of a type's fields, if another type describes them."""
        if subset := self._subsets.get(of.name):
            link = self._sitemap.link(subset.of)
            if subset.without:
                yield replace(phrases.SAME_FIELDS_EXCEPT.filled(type=link.text, fields=subset.without), link=link)
            else:
                yield replace(phrases.SAME_FIELDS.filled(type=link.text), link=link)

    def _label_examples(self, details: Details, of: Definition | Field, owner: Definition) -> Details:
        """Add a note for each example of a REST type or field that its schema refuses."""
        return self._examples.label(details, of) if owner.name in self._rest_types else details

    def _field_details(self, field: Field, owner: Definition, badges: tuple[BadgeFact, ...]) -> Details:
        if field.since and self._badges.overrides_since(owner, field.name):
            field = replace(field, since="")
        details = build_details(replace(field, description=trim_field_description(field, owner)), badges)
        details = self._label_examples(details, field, owner)
        if not field.description and isinstance(field.type, Ref) and field.type.name in self._rest_types:
            # Before OpenAPI 3.1 a reference cannot have a description, so authors rely on that of the type.
            described = parse_description(self._definitions[field.type.name].description).blocks
            details = replace(details, blocks=described + details.blocks)
        for label in self._changed.get((owner.name, field.name), ()):
            details = replace(details, badges=(*details.badges, Badge(id="changed", label=label)))
        if kind := self._references.kind(owner, field):
            details = replace(details, constraints=(phrases.names_kind(kind), *details.constraints))
        if parameter := self._find_required_parameter(field, owner):
            exception = phrases.UNLESS_INITIALIZED if parameter.may_be_initialized else phrases.UNLESS_OBSERVED
            details = replace(details, constraints=(exception, *details.constraints))
        return details

    def _find_required_parameter(self, field: Field, owner: Definition) -> RequiredParameter | None:
        """Return the Crossplane CEL requirement of a field, or None. The schema and overlays take precedence."""
        if field.required or (field.badges and field.badges.required is not None):
            return None
        return self._parameter_types.get(owner.name, {}).get(field.name)

    def _build_entries(self, owner: Definition, type_anchor: str, used: set[str]) -> Iterator[Entry]:
        requirements = find_requirements(owner, self._definitions)
        for field in owner.fields:
            anchor = claim_anchor(used, f"{type_anchor}-{anchor_id(field.name)}")
            yield self._build_entry(field, owner, anchor, requirements.get(field.name))
        for field in owner.pattern_fields:
            entry = self._build_entry(field, owner, claim_anchor(used, f"{type_anchor}-{anchor_id(field.name)}"), None)
            constraints = (phrases.PATTERN_FIELD, *entry.details.constraints)
            yield replace(entry, details=replace(entry.details, constraints=constraints))

    def _build_entry(
        self, field: Field, owner: Definition, anchor: str, requirements: FieldRequirements | None
    ) -> Entry:
        details = self._field_details(field, owner, self._badges.for_field(field, owner))
        fixed = fixed_values(owner).get(field.name, "") if field.type == _STRING else ""
        type_ = TypeText(parts=(Link(text=fixed),), is_value=True) if fixed else self._describe_type(field.type, owner)
        is_needed = is_required(field, owner) or self._find_required_parameter(field, owner)
        return Entry(
            anchor=anchor,
            name=field.name,
            target=next(iter_references(field.type), ""),
            shape=_SHAPES.get(type(field.type), ""),
            type=type_,
            required=phrases.REQUIRED_FIELD if is_needed else None,
            details=details,
            only_in=self._find_side(field),
            requirements=requirements,
            unusable_in=self._badges.list_unusable_releases(field, owner),
        )

    def _find_side(self, field: Field) -> Literal["", "request", "response"]:
        """Return the only side of an operation that has a field, going by the field and by its named type."""
        named = self._definitions.get(field.type.name) if isinstance(field.type, Ref) else None
        layers = (field, named) if named else (field,)
        if any(each.read_only for each in layers):
            return "response"
        return "request" if any(_WRITE_ONLY in each.other_rules for each in layers) else ""


def _add_caveat(line: Uses) -> Uses:
    """No schema declares references by name, so a list of them is never known to be complete."""
    return replace(line, note=phrases.INCOMPLETE) if line.label == phrases.NAMED_BY else line
