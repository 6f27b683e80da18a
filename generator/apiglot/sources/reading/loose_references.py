"""Replace each `$ref` that stands where OpenAPI allows none, such as a description or the whole of `properties`.

Bundlers resolve a `$ref` anywhere, so documents that were written for one rely on that. The readers then see only
references to schemas and other objects, whose names they keep.

For example, `description: {$ref: intro.md}` becomes the text of that file, while `schema: {$ref: pet.yaml}` stays.
"""

from collections.abc import Callable
from typing import Any

from apiglot.sources.reading.position import Position

Fetch = Callable[[str], Any]
"""Returns the value that a reference points to, or None."""

_TEXTS = ("description", "summary", "title", "termsOfService", "pattern")
_LISTS = ("allOf", "anyOf", "enum", "oneOf", "parameters", "required", "security", "servers", "tags", "x-tagGroups")
_NAME_MAPS = (
    "$defs", "content", "definitions", "examples", "headers", "parameters", "patternProperties", "properties",
    "requestBodies", "responses", "schemas", "securityDefinitions", "securitySchemes", "variables", "mediaTypes",
)  # fmt: skip
"""Mappings whose keys are the author's names. A field called `description` is a schema, not a text."""
_OBJECTS = ("components", "contact", "externalDocs", "info", "license", "x-enumDescriptions")
_LISTED_OBJECTS = ("servers", "tags")
"""The lists in which a reference in place of an item is inlined too."""
_EXAMPLES = ("example", "value", "dataValue")
_DATA = frozenset({*_EXAMPLES, "const", "default", "enum", "x-examples"})
"""The keys whose values are the author's data. A `$ref` further inside them is an ordinary key."""
_KEYS = frozenset({*_TEXTS, *_LISTS, *_NAME_MAPS, *_OBJECTS, *_EXAMPLES})
_MAX_HOPS = 16


class LooseReferences:
    """Rewrites the data of files in place."""

    def __init__(self, fetch: Fetch, report: Callable[[str, Position], None], count_copy: Callable[[], None]) -> None:
        """Create a rewriter.

        Args:
            fetch: Resolves a reference.
            report: Notes a reference that leads nowhere, which is then left out.
            count_copy: Is called for each value that a reference repeats. It raises an error above the import's limit.
        """
        self._fetch = fetch
        self._report = report
        self._count_copy = count_copy

    def inline(self, data: Any, at: Position, *, has_names: bool = False) -> None:
        """Rewrite a value and everything in it. With `has_names`, its own keys are names and not keywords."""
        for key, value in list_members(data):
            if not isinstance(value, dict | list):
                continue
            is_keyword = isinstance(key, str) and not has_names
            if not is_keyword:
                self.inline(value, at.child(key))
            elif key in _KEYS and _is_reference(value):
                self._replace(data, key, at.child(key))
            elif not _is_data(key, value):
                if key in _LISTED_OBJECTS and isinstance(value, list):
                    value[:] = [self._follow_item(item, value) for item in value]
                self.inline(value, at.child(key), has_names=key in _NAME_MAPS)

    def _replace(self, holder: dict[str, Any], key: str, at: Position) -> None:
        """Replace the reference at a key. An unresolved one is reported and dropped, but stays in an example."""
        ref = holder[key]["$ref"]
        siblings = {name: value for name, value in holder[key].items() if name != "$ref"}
        refers_to_schema = ref.startswith("#") and "/examples/" not in ref
        if key in _EXAMPLES and (siblings or refers_to_schema):
            return  # The example is itself a schema.
        target = self._follow(ref, holder)
        if target is None and key not in _EXAMPLES:
            self._report(ref, at)
            if key in _NAME_MAPS and siblings:
                holder[key] = siblings
            else:
                del holder[key]
        elif target is not None and _fits(key, target):
            if isinstance(target, dict) and siblings:
                target = target | siblings
            holder[key] = target

    def _follow_item(self, item: Any, holder: list[Any]) -> Any:
        target = self._follow(item["$ref"], holder) if _is_reference(item) else None
        return target if isinstance(target, dict) else item

    def _follow(self, ref: str, holder: object) -> Any:
        """Return the end of a chain of references, or None if there is none or it contains the reference itself."""
        for _ in range(_MAX_HOPS):
            target = self._fetch(ref)
            is_only_a_reference = _is_reference(target) and len(target) == 1
            if not is_only_a_reference:
                return None if self._contains(target, holder) else target
            ref = target["$ref"]
        return None

    def _contains(self, value: Any, holder: object) -> bool:
        """Return whether inlining a value into `holder` would make a cycle. Each part counts against the limit."""
        waiting = [value]
        while waiting:
            self._count_copy()
            part = waiting.pop()
            if part is holder:
                return True
            if isinstance(part, dict):
                waiting += part.values()
            elif isinstance(part, list):
                waiting += part
        return False


def list_members(value: Any) -> list[tuple[Any, Any]]:
    """Return the keys and values of a mapping, or the indexes and items of a list. A scalar has none."""
    if isinstance(value, dict):
        return list(value.items())
    return list(enumerate(value)) if isinstance(value, list) else []


def _is_data(key: str, value: Any) -> bool:
    # As a list, `examples` has the values of a schema. As a mapping, it has Example objects.
    return key in _DATA or (key == "examples" and isinstance(value, list))


def _is_reference(value: Any) -> bool:
    return isinstance(value, dict) and isinstance(value.get("$ref"), str)


def _fits(key: str, value: Any) -> bool:
    """Return whether a value can be that of a keyword. In a file of named schemas, the key may be a name instead."""
    if isinstance(value, dict) and key in _NAME_MAPS:
        return key == "examples" or all(isinstance(member, dict | bool) for member in value.values())
    if key in _TEXTS:
        return isinstance(value, str)
    if key in _LISTS:
        return isinstance(value, list)
    if key in _OBJECTS:
        return isinstance(value, dict)
    return key in _EXAMPLES
