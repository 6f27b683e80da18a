"""Compose the body of a PATCH, which overwrites every field that it names, and so names as few as it can.

For a user with the optional fields `username`, `bio` and `is_active`, the body is `{"bio": "string"}`.
"""

import re
from collections.abc import Collection, Iterator

from apiglot.document.rest.bodies.composed import Composed, is_default_object
from apiglot.document.rest.bodies.references import is_identifier, says_nothing
from apiglot.document.rest.bodies.shapes import Shape
from apiglot.document.rest.bodies.values import ValueComposer
from apiglot.model.api import Field
from apiglot.model.types import Scalar

_PROSE = re.compile(r"(?:description|notes?|comments?|summary|remarks?|caption|bio)\Z", re.IGNORECASE)
"""`description`, `internalNotes`."""
_LABEL = re.compile(r"(?:name|title|label)\Z", re.IGNORECASE)
"""`title`, `display_name`. Other strings, such as `state` or `role`, often have fixed values without an enum."""
_CREDENTIAL = re.compile(r"user_?name|login|password|secret|token|key\Z", re.IGNORECASE)
"""`username`, `new_password`. A placeholder in one of these would overwrite a credential."""
_EMPTY_VALUES: tuple[object, ...] = ({}, [], [{}])
"""These show nothing, and a list replaces all stored items."""
_JSON_PATCH_FIELDS = frozenset({"op", "path"})


class PatchComposer(ValueComposer):
    """Gives each object its required fields, or else one field. There is no value if it needs an invented boolean."""

    def _iter_generated(self, shape: Shape, levels: int) -> Iterator[Composed]:
        for candidate in super()._iter_generated(shape, levels):
            # Neither looks like a placeholder, but `false` can deactivate an account, and `[]` clears a list.
            if not isinstance(candidate.value, bool) and candidate.value != []:
                yield candidate

    def _iter_field_sets(
        self, shape: Shape, optional: list[Field], levels: int, *, needed: Collection[str]
    ) -> Iterator[list[Field]]:
        if shape.fields.keys() >= _JSON_PATCH_FIELDS:
            # The fields of an operation of RFC 6902 describe one change together.
            yield from super()._iter_field_sets(shape, optional, levels, needed=needed)
            return
        if not says_nothing(shape, needed):
            yield []  # The required fields change something already.
        for field in sorted(optional, key=self._rank_field):
            if self._shows_change(shape, field, levels):
                yield [field]
        yield []

    def _rank_field(self, field: Field) -> tuple[bool, ...]:
        """Return a sort key that puts the most harmless field first. It lists drawbacks, the worst one first."""
        shapes = self._finder.list_shapes(field.type, field)
        names_something = is_identifier(field.name) or bool(_CREDENTIAL.search(field.name))
        is_scalar = all(isinstance(shape.type, Scalar) for shape in shapes)
        # An email address is not free text, even without `format: email`.
        is_text = all(map(_is_free_text, shapes)) and "email" not in field.name.lower()
        is_prose = bool(_PROSE.search(field.name))
        is_label = bool(_LABEL.search(field.name))
        has_example = self._has_example(field, levels=0)
        return names_something, not is_scalar, not is_text, not is_prose, not has_example, not is_label

    def _shows_change(self, shape: Shape, field: Field, levels: int) -> bool:
        """Return whether an optional field has a value that is worth sending alone."""
        is_constant = len(field.enum) == 1
        composed = self._compose_field(shape, field, levels)
        if is_constant or composed is None or composed.value in _EMPTY_VALUES or is_default_object(composed):
            return False
        if isinstance(composed.value, bool):
            # Without an example, it is a default. That is meant for new objects, and would reset the stored value.
            return self._has_example(field, levels=0)
        return True


def _is_free_text(shape: Shape) -> bool:
    return shape.type == Scalar("string") and not any(layer.enum or layer.pattern for layer in shape.layers)
