"""Find the subtypes that a discriminator selects, by one rule for samples, the fields of bodies and field trees.

If `Pet` has a discriminator, and `Cat` and `Dog` extend it with `allOf`, the subtypes of `Pet` are `Cat` and `Dog`.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import cached_property

from apiglot.model.api import Definition, Discriminator
from apiglot.model.inheritance import get_withheld_fields, list_ancestors, list_parents
from apiglot.model.types import Array, Map, OneOf


class Subtypes:
    """The inheritance among the types of one API."""

    def __init__(self, definitions: Mapping[str, Definition]) -> None:
        self._definitions = definitions

    def find(self, name: str, discriminator: Discriminator | None = None) -> tuple[str, ...]:
        """Return the types that a value of a parent type can have: those in the mapping, then its other children.

        The result has the parent itself if the mapping does. It is empty for a `oneOf`, which lists its alternatives.

        Args:
            name: The full name of the parent.
            discriminator: One that stands beside the reference to the parent. Default: its own or an inherited one.
        """
        parent = self._definitions.get(name)
        if parent is None or isinstance(parent.type, OneOf | Array | Map):
            return ()
        declared = discriminator or parent.discriminator
        _, *ancestors = self.list_lineage(name)
        inherited = next((ancestor.discriminator for ancestor in ancestors if ancestor.discriminator), None)
        selector = declared or inherited
        if selector is None:
            return ()

        names = [mapped for _, mapped in selector.mapping if mapped in self._definitions]
        if inherited:
            # A subtype cannot stand for its siblings.
            names = [mapped for mapped in names if self._is_or_extends(mapped, parent)]
        if declared:
            # In OpenAPI, a child that the mapping does not list is selected by its name.
            names += (child for child in self._children.get(name, ()) if self._definitions[child].fields)
        if set(names) == {name}:
            return ()  # The parent alone leaves nothing to choose.
        return tuple(dict.fromkeys(names))

    def find_shared_discriminator(self, names: Iterable[str]) -> Discriminator | None:
        """Return the discriminator that all the members of a union inherit. springdoc writes none on the union."""
        shared: list[Discriminator] | None = None
        for name in names:
            lineage = self.list_lineage(name) if name in self._definitions else []
            # Samples have the field of a discriminator, so one whose field is withheld does not count.
            fields = {field.name for owner in lineage for field in owner.fields}
            fields.difference_update(*map(get_withheld_fields, lineage))
            discriminators = (owner.discriminator for owner in lineage)
            inherited = [found for found in discriminators if found and found.field in fields]
            shared = [found for found in inherited if shared is None or found in shared]
            if not shared:
                break
        return shared[0] if shared else None

    def list_descendants(self, name: str) -> list[str]:
        """Return the named types that extend a type, at any depth."""
        names = [name]
        for current in names:  # The list grows during the loop.
            names += [child for child in self._children.get(current, ()) if child not in names]
        return names[1:]

    def _is_or_extends(self, name: str, parent: Definition) -> bool:
        return any(definition is parent for definition in self.list_lineage(name))

    def list_lineage(self, name: str) -> list[Definition]:
        """Return a type and then its ancestors, the nearest first."""
        definition = self._definitions[name]
        return [definition, *list_ancestors(definition, self._definitions)]

    @cached_property
    def _children(self) -> dict[str, list[str]]:
        """The named types that extend each type. A type with a `heading` is an inline one."""
        children = defaultdict(list)
        for child in self._definitions.values():
            if not child.heading:
                for parent in list_parents(child):
                    children[parent].append(child.name)
        return children
