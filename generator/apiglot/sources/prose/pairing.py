"""Match the places of two versions of a document by meaning, and list where they differ in more than prose.

Both are walked together through their references, so they need not be split into the same files. What has no certain
counterpart stays unmatched: a translation at the wrong place is worse than none.

This is tree alignment, usually of an original and its translated copy. Siblings are matched by a key that translation
leaves alone, so the descriptions of `query limit` are paired even if the parameters have another order:

    path          its template without variable names, `/pets/{}`, or else its operation ids
    operation     its method, or else its `operationId`
    parameter     its location and name, or else its position in the path
    alternative   its field names and constants
    tag           its name, or else the operations that have it

`left` belongs to the first document, and `right` to the second. places.py explains places and trails.
"""

import json
import re
from collections import Counter, deque
from collections.abc import Callable, Hashable, Iterator, Sequence
from typing import Any, NamedTuple

from apiglot.sources.prose.examples import has_words, list_example_strings
from apiglot.sources.prose.files import Pointer, SourceFile
from apiglot.sources.prose.places import (
    LIST,
    METHODS,
    REF,
    TEXTS,
    ProseDocument,
    ProsePlace,
    SourceNode,
    Trail,
    format_trail,
    list_operation_tags,
    split_request,
)

_VARIABLE = re.compile(r"\{[^{}]*\}")
"""Matches `{id}` in `/pets/{id}`."""
_UNORDERED = frozenset({"required", "enum", "type", "consumes", "produces", "schemes"})
_SHOWN_CHARACTERS = 60
_ABSENT: Any = object()


_Pair = tuple[SourceNode, SourceNode]


class Difference(NamedTuple):
    """A place where the second document differs from the first in more than prose."""

    label: str
    first: Any
    second: Any

    def describe(self) -> str:
        """Say how a translation, the second document, differs from its original."""
        if self.second is _ABSENT:
            return "missing from the translation"
        if self.first is _ABSENT:
            return "only in the translation"
        return f"{_abbreviate(self.second)} instead of {_abbreviate(self.first)}"


class Pairing:
    """The result of comparing two OpenAPI documents.

    Attributes:
        places: The corresponding places. One that is referenced several times can have several counterparts.
        differences: Everything else that differs. A translated tag name is not among them.
        examples: Those of the differences that are translated strings in examples, each with its first place.
        tag_names: The name in the first document of each tag in the second.
    """

    def __init__(self, first: ProseDocument, second: ProseDocument) -> None:
        self.places: list[tuple[ProsePlace, ProsePlace]] = []
        self.differences: list[Difference] = []
        self.examples: list[tuple[ProsePlace, Difference]] = []
        self._first = first
        self._second = second
        self._operations: list[_Pair] = []
        self.tag_names: dict[str, str] = {}
        self._shared_ids = _list_unique_ids(first) & _list_unique_ids(second)
        self._unmatched_in_first: list[SourceNode] = []
        self._unmatched_in_second: list[SourceNode] = []
        """The operations of each document that the other lacks at that path and method."""
        self._operations_are_settled = False
        """Whether `_match_moved_operations` has run. After that, an unmatched operation is reported at once."""
        self._seen: set[tuple[SourceFile, Pointer, SourceFile, Pointer]] = set()

        # Tags are known only by their operations, so they wait for those.
        tag_lists = self._walk([(first.root, second.root)], postpone_tags=True)
        tag_lists += self._walk(self._match_moved_operations(), postpone_tags=True)
        self._match_tags()
        self._walk(tag_lists, postpone_tags=False)
        # A tag's display name is found both as a key and as its title.
        distinct = {(left.file, left.pointer, right.file, right.pointer): (left, right) for left, right in self.places}
        self.places = list(distinct.values())
        self.differences.sort(key=lambda difference: difference.label)

    def _walk(self, pairs: Sequence[_Pair], *, postpone_tags: bool) -> list[_Pair]:
        """Compare pairs of nodes breadth-first. Return the lists of tags and tag groups that were postponed."""
        postponed: list[_Pair] = []
        waiting = deque(pairs)
        while waiting:
            left, right = waiting.popleft()
            identity = (left.file, left.pointer, right.file, right.pointer)
            if postpone_tags and left.kind in (LIST + "tag", LIST + "tag group"):
                postponed.append((left, right))
            elif self._have_conflicting_ids(left, right):
                self._note_unmatched(left, self._first)
                self._note_unmatched(right, self._second)
            elif identity not in self._seen:
                self._seen.add(identity)
                waiting += self._compare(left, right)
        return postponed

    def _have_conflicting_ids(self, left: SourceNode, right: SourceNode) -> bool:
        """Return whether two operations have different ids, one of which has its match elsewhere."""
        if left.kind != "operation":
            return False
        ids = {_find_operation_id(left), _find_operation_id(right)}
        return len(ids) > 1 and not ids.isdisjoint(self._shared_ids)

    def _compare(self, left: SourceNode, right: SourceNode) -> Iterator[_Pair]:
        """Record the places and differences of two nodes, and yield the pairs below them."""
        left_places = self._first.list_places(left)
        right_places = self._second.list_places(right)
        self._match_places(left_places, right_places)
        left_target = self._first.follow(left)
        right_target = self._second.follow(right)
        if left_target and right_target and self._refers_elsewhere(left, right, right_target):
            self._note(left.trail, left.value[REF], right.value[REF])
            return
        if left_target and right_target:
            yield left_target, right_target  # The keys beside `$ref` are compared below.
        elif left_target or right_target:
            # One document inlines what the other refers to.
            yield left_target or left, right_target or right
            return
        if type(left.value) is not type(right.value):
            self._note(left.trail, left.value, right.value)
            return

        left_children = self._first.list_children(left)
        right_children = self._second.list_children(right)
        if isinstance(left.value, dict):
            left_data = _without_prose_and_children(left, left_places, left_children, is_followed=bool(left_target))
            right_data = _without_prose_and_children(
                right, right_places, right_children, is_followed=bool(right_target)
            )
            self._compare_values(left, left_data, right_data)
        if left.kind == "operation" and not left_target:
            self._operations.append((left, right))
        for left_child, right_child in self._match_children(left, left_children, right_children):
            if left_child.kind != TEXTS or _has_same_order(left, right, left_child):
                yield left_child, right_child
            elif isinstance(right_child.value, list):  # An export lacks the values that a patch removes.
                originals = _index_meanings(left, self._first.list_places(left_child))
                copies = _index_meanings(right, self._second.list_places(right_child))
                self.places += [(place, copies[value]) for value, place in originals.items() if value in copies]

    def _refers_elsewhere(self, left: SourceNode, right: SourceNode, target: SourceNode) -> bool:
        """Return whether the second document has the target of the first one's reference, but uses another."""
        expected = self._second.follow(right._replace(value=left.value))
        if expected is None:
            return False
        expected_end = self._second.resolve(expected)
        actual_end = self._second.resolve(target)
        return (expected_end.file, expected_end.pointer) != (actual_end.file, actual_end.pointer)

    def _match_places(self, left_places: list[ProsePlace], right_places: list[ProsePlace]) -> None:
        by_key = {place.key: place for place in right_places if place.text}
        for place in left_places:
            if not place.text or place.key not in by_key:
                continue
            # The items of a list in an extension are matched by position, so both lists need the same length.
            if _count_siblings(place, left_places) == _count_siblings(place, right_places):
                self.places.append((place, by_key[place.key]))

    def _compare_values(self, node: SourceNode, left: dict[str, Any], right: dict[str, Any]) -> None:
        """Record the differences outside prose.

        Tag names may be translated, so they are first removed from `left` and `right`, or mapped back.
        """
        if node.kind in ("operation", "tag"):
            key = "tags" if node.kind == "operation" else "name"
            left.pop(key, None)
            right.pop(key, None)
            if isinstance(parent := right.get("parent"), str):
                right["parent"] = self.tag_names.get(parent, parent)
        elif node.kind == "tag group" and isinstance(right.get("tags"), list):
            right["tags"] = [self.tag_names.get(str(name), name) for name in right["tags"]]
        earlier_count = len(self.differences)
        self._compare_data(node.trail, left, right)
        self._record_translated_examples(node, self.differences[earlier_count:])

    def _record_translated_examples(self, node: SourceNode, differences: Sequence[Difference]) -> None:
        if not differences:
            return
        places = {place.label: place for place in list_example_strings(node)}
        for difference in differences:
            place = places.get(difference.label)
            translation = difference.second
            if place is None or place.text != difference.first or not isinstance(translation, str):
                continue
            if translation.strip() and (has_words(place.text) or has_words(translation)):
                self.examples.append((place, difference))

    def _compare_data(self, trail: Trail, left: Any, right: Any) -> None:
        if left == right:
            return
        if isinstance(left, dict) and isinstance(right, dict):
            for key in left | right:
                self._compare_data((*trail, key), left.get(key, _ABSENT), right.get(key, _ABSENT))
        elif not (isinstance(left, list) and isinstance(right, list)):
            self._note(trail, left, right)
        elif trail[-1] in _UNORDERED:
            if sorted(map(repr, left)) != sorted(map(repr, right)):
                self._note(trail, left, right)
        elif len(left) == len(right):
            for index, items in enumerate(zip(left, right, strict=True)):
                self._compare_data((*trail, str(index)), *items)
        else:
            self._note(trail, left, right)

    def _note(self, trail: Trail, left: Any, right: Any) -> None:
        self.differences.append(Difference(format_trail(trail), left, right))

    def _match_children(
        self, parent: SourceNode, left_children: list[SourceNode], right_children: list[SourceNode]
    ) -> Iterator[_Pair]:
        """Pair children by their keys, then the remaining ones by weaker evidence, and report those left over."""
        left_keys = _number_repeats([self._identify(child, self._first) for child in left_children])
        right_keys = _number_repeats([self._identify(child, self._second) for child in right_children])
        unmatched = dict(zip(right_keys, right_children, strict=True))
        missing = []
        for key, child in zip(left_keys, left_children, strict=True):
            if key in unmatched:
                yield child, unmatched.pop(key)
            else:
                missing.append(child)

        extra = list(unmatched.values())
        if parent.trail == ("paths",):
            for identify in (_identify_without_slash, _list_operation_ids):
                for left, right in _pop_unique_pairs(missing, extra, identify):
                    self._note(left.trail, left.trail[-1], right.trail[-1])
                    yield left, right

        if parent.kind == LIST + "parameter":
            yield from _pop_unique_pairs(missing, extra, _locate_variable)

        # One item that differs in an otherwise equal list is the same item with drift, such as a translated enum.
        is_only_item = isinstance(parent.value, list) and len(missing) == len(extra) == 1
        if is_only_item and self._is_variant(missing[0], extra[0]):
            yield missing[0], extra[0]
            return
        for child in missing:
            self._note_unmatched(child, self._first)
        for child in extra:
            self._note_unmatched(child, self._second)

    def _note_unmatched(self, node: SourceNode, document: ProseDocument) -> None:
        """Report a node that the other document lacks. An operation with an id waits, since it may have moved."""
        # Tags need no declaration, and a document in several files may need no `components`.
        if node.trail[0] == "tags" or _is_shared_section(node.trail):
            return
        is_reported_by_member = node.kind in (LIST + "parameter", "path")
        members = document.list_children(node) if is_reported_by_member else [node]
        for member in members:
            if member.kind == "operation" and _find_operation_id(member) and not self._operations_are_settled:
                unmatched = self._unmatched_in_second if document is self._second else self._unmatched_in_first
                unmatched.append(member)
            else:
                self._note_absence(member, document)

    def _note_absence(self, node: SourceNode, document: ProseDocument) -> None:
        if document is self._first:
            self._note(node.trail, node.value, _ABSENT)
        else:
            self._note(node.trail, _ABSENT, node.value)

    def _match_moved_operations(self) -> list[_Pair]:
        """Return the operations that have the same `operationId` at another path or method."""
        self._operations_are_settled = True
        pairs = _pop_unique_pairs(self._unmatched_in_first, self._unmatched_in_second, _find_operation_id)
        for left, right in pairs:
            self._note(left.trail, format_trail(left.trail), format_trail(right.trail))
        for node in self._unmatched_in_first:
            self._note_absence(node, self._first)
        for node in self._unmatched_in_second:
            self._note_absence(node, self._second)
        return pairs

    def _identify(self, node: SourceNode, document: ProseDocument) -> Hashable:
        """Return what tells a node from its siblings, in any language."""
        name = node.trail[-1]
        if node.kind == "path":
            return _VARIABLE.sub("{}", name) if name.startswith("/") else name
        # The key identifies a member of a mapping. Only list items need their content examined.
        if not isinstance(node.pointer[-1], int):
            return name
        value = _as_mapping(document.resolve(node).value)
        rename = self.tag_names if document is self._second else {}
        if node.kind == "schema":
            return _identify_schema(node, value)
        if node.kind == "code sample":
            return str(value.get("lang"))
        if node.kind == "tag group":
            return frozenset(rename.get(str(tag), str(tag)) for tag in value.get("tags") or ())
        return rename.get(name, name) if node.kind == "tag" else name

    def _is_variant(self, left: SourceNode, right: SourceNode) -> bool:
        """Return whether two schemas or servers have the same index and type, and share at least half their fields."""
        if left.pointer[-1] != right.pointer[-1] or left.kind not in ("schema", "server"):
            return False
        left_value = _as_mapping(self._first.resolve(left).value)
        right_value = _as_mapping(self._second.resolve(right).value)
        left_names = _as_mapping(left_value.get("properties")).keys()
        right_names = _as_mapping(right_value.get("properties")).keys()
        shares_half = len(left_names & right_names) >= len(left_names | right_names) / 2
        return left_value.get("type") == right_value.get("type") and shares_half

    def _match_tags(self) -> None:
        """Pair the tags that have the same name, or else mostly the same operations."""
        left_tags = self._first.list_tags(list(self._first.iter_nodes()))
        right_tags = self._second.list_tags(list(self._second.iter_nodes()))
        self.tag_names = {name: name for name in right_tags if name in left_tags}
        self._match_tags_by_operations()
        self._match_parent_tags(left_tags, right_tags)

        for right_name, left_name in self.tag_names.items():
            self.places.append((left_tags[left_name], right_tags[right_name]))
        for left, right in self._operations:
            left_names = list_operation_tags(left)
            right_names = list_operation_tags(right)
            if set(left_names) != {self.tag_names.get(name, name) for name in right_names}:
                self._note((*left.trail, "tags"), left_names, right_names)

    def _match_tags_by_operations(self) -> None:
        """Let each pair of operations vote for the tags at the same position. The most votes win."""
        votes: Counter[tuple[str, str]] = Counter()
        for left, right in self._operations:
            left_names = list_operation_tags(left)
            right_names = list_operation_tags(right)
            if len(left_names) == len(right_names):
                votes.update(zip(left_names, right_names, strict=True))

        for (left_name, right_name), _ in votes.most_common():
            if right_name not in self.tag_names and left_name not in self.tag_names.values():
                self.tag_names[right_name] = left_name

    def _match_parent_tags(self, left_tags: dict[str, ProsePlace], right_tags: dict[str, ProsePlace]) -> None:
        """Pair the parents of paired tags. A parent may have no operations, and is then known only by its children."""
        matched = list(self.tag_names.items())
        for right_name, left_name in matched:  # The list grows during the loop.
            left_parent = _find_parent(left_tags, left_name)
            right_parent = _find_parent(right_tags, right_name)
            is_new = right_parent not in self.tag_names and left_parent not in self.tag_names.values()
            if left_parent and right_parent and is_new:
                self.tag_names[right_parent] = left_parent
                matched.append((right_parent, left_parent))


def count_shared_parts(first: ProseDocument, second: ProseDocument) -> int:
    """Count the operations and named schemas that two documents have in common."""
    return len(_list_parts(first) & _list_parts(second))


def _list_parts(document: ProseDocument) -> set[str]:
    parts = set()
    for node in document.iter_nodes():
        request, rest = split_request(node.trail)
        if request and not rest:
            parts.add(_VARIABLE.sub("{}", request).rstrip("/"))
            if operation_id := _find_operation_id(node):
                parts.add(f"operationId {operation_id}")
        match [step for step in node.trail if step != REF]:
            case ["components", "schemas", name] | ["definitions", name]:
                parts.add(name)
    return parts


def _pop_unique_pairs(
    left_nodes: list[SourceNode], right_nodes: list[SourceNode], identify: Callable[[SourceNode], Hashable]
) -> list[_Pair]:
    """Remove the nodes that have an identity which occurs once in each list, and return them in pairs."""
    right_by_identity = _index_unique(right_nodes, identify)
    pairs = []
    for identity, node in _index_unique(left_nodes, identify).items():
        if identity in right_by_identity:
            pairs.append((node, right_by_identity[identity]))

    taken = {id(node) for pair in pairs for node in pair}
    for nodes in (left_nodes, right_nodes):
        nodes[:] = [node for node in nodes if id(node) not in taken]
    return pairs


def _index_unique(nodes: list[SourceNode], identify: Callable[[SourceNode], Hashable]) -> dict[Hashable, SourceNode]:
    """Return the nodes by identity, without those whose identity is empty or repeated."""
    groups: dict[Hashable, list[SourceNode]] = {}
    for node in nodes:
        if identity := identify(node):
            groups.setdefault(identity, []).append(node)
    return {identity: group[0] for identity, group in groups.items() if len(group) == 1}


def _identify_without_slash(path: SourceNode) -> str:
    return _VARIABLE.sub("{}", path.trail[-1]).rstrip("/")


def _locate_variable(parameter: SourceNode) -> tuple[int, int] | None:
    """Return the position of a path parameter among the variables of its path, and their number."""
    location, _, name = parameter.trail[-1].partition(" ")
    if parameter.trail[0] != "paths" or location != "path":
        return None
    path_template = parameter.trail[1]
    variables = _VARIABLE.findall(path_template)
    variable = "{" + name + "}"
    return (variables.index(variable), len(variables)) if variable in variables else None


def _list_unique_ids(document: ProseDocument) -> set[str]:
    counts = Counter(_find_operation_id(node) for node in document.iter_nodes() if node.kind == "operation")
    return {operation_id for operation_id, count in counts.items() if operation_id and count == 1}


def _list_operation_ids(path: SourceNode) -> frozenset[tuple[str, str]]:
    """Return the method and the `operationId` of each operation of a path, or nothing unless all have one."""
    operations = {method: value for method, value in _as_mapping(path.value).items() if method in METHODS}
    ids = {method: str(_as_mapping(value).get("operationId", "")) for method, value in operations.items()}
    return frozenset(ids.items() if all(ids.values()) else ())


def _find_operation_id(operation: SourceNode) -> str:
    return str(_as_mapping(operation.value).get("operationId") or "")


def _find_parent(tags: dict[str, ProsePlace], name: str) -> str:
    """Return the declared tag that a tag is nested under, or ""."""
    parent = tags[name].owner.value.get("parent")
    return parent if isinstance(parent, str) and parent in tags else ""


def _is_shared_section(trail: Trail) -> bool:
    """Return whether a trail names a collection of components, such as `components.schemas`."""
    match trail:
        case ["components"] | ["components", _] | ["definitions" | "parameters" | "responses"]:
            return True
    return False


def _identify_schema(node: SourceNode, schema: dict[str, Any]) -> Hashable:
    """Tell the alternatives of `oneOf` and the like apart by their fields and constants."""
    properties = _as_mapping(schema.get("properties"))
    ref = _as_mapping(node.value).get(REF)
    if not properties and isinstance(ref, str):
        # `#/components/schemas/Cat` and `schemas/Cat.yaml` both give `Cat`.
        return re.sub(r"\.(?:json|ya?ml)\Z", "", ref.rpartition("/")[2])
    constants = []
    for name, field in sorted(properties.items()):
        values = _as_mapping(field).get("enum") or [_as_mapping(field).get("const")]
        is_constant = isinstance(values, list) and len(values) == 1
        constants.append((name, values if is_constant else None))
    keywords = [schema.get(key) for key in ("type", "format", "const", "enum")]
    return repr([constants, *keywords])


def _number_repeats(keys: Sequence[Hashable]) -> list[Hashable]:
    """Make keys unique. Equal ones match by position, and only if both documents have equally many."""
    totals = Counter(keys)
    seen: Counter[Hashable] = Counter()
    numbered: list[Hashable] = []
    for key in keys:
        seen[key] += 1
        numbered.append((key, seen[key], totals[key]))
    return numbered


def _has_same_order(left: SourceNode, right: SourceNode, texts: SourceNode) -> bool:
    """Return whether the meanings of enum values can be matched. In a list, they follow the order of the values."""
    return isinstance(texts.value, dict) or left.value.get("enum") == right.value.get("enum")


def _index_meanings(schema: SourceNode, places: Sequence[ProsePlace]) -> dict[str, ProsePlace]:
    """Return the texts of a list by their enum values, if it has one for each."""
    enum = schema.value.get("enum")
    if not isinstance(enum, list) or len(enum) != len(places):
        return {}
    return {repr(value): place for value, place in zip(enum, places, strict=True) if place.text}


def _count_siblings(place: ProsePlace, places: Sequence[ProsePlace]) -> int:
    """Count the places whose keys differ from this one's only in list indexes, like `x-faq.0.q` and `x-faq.1.q`."""
    pattern = re.sub(r"\.\d+", "", place.key)
    if pattern == place.key:
        return 1
    return sum(1 for sibling in places if re.sub(r"\.\d+", "", sibling.key) == pattern)


def _without_prose_and_children(
    node: SourceNode, places: Sequence[ProsePlace], children: Sequence[SourceNode], *, is_followed: bool
) -> dict[str, Any]:
    """Return the value of a node without its prose, and without the parts that are compared as nodes."""
    skipped = {child.pointer[-1] for child in children}
    if is_followed:
        skipped.add(REF)
    keys = {place.key for place in places}

    def strip(value: Any, key: str) -> Any:
        if key in keys:
            return None
        contains_prose = any(prose_key.startswith(f"{key}.") for prose_key in keys)
        if not contains_prose:
            return value
        if isinstance(value, list):
            return [strip(item, f"{key}.{index}") for index, item in enumerate(value)]
        if isinstance(value, dict):
            return {name: strip(item, f"{key}.{name}") for name, item in value.items() if f"{key}.{name}" not in keys}
        return value

    return {key: strip(value, key) for key, value in node.value.items() if key not in skipped and key not in keys}


def _as_mapping(value: Any) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}


def _abbreviate(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) <= _SHOWN_CHARACTERS else f"{text[:_SHOWN_CHARACTERS]}..."
