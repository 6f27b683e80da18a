"""Tell for each anchor of a page whether a finding of the API diff is about it.

If the default of `Lamp.watts` changed, the anchor `Lamp-watts` is `explained`. So is the parameter `limit` in each
operation that a finding on `query limit` names.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Literal, NamedTuple

from apiglot.changes.change import Change, is_at_or_below
from apiglot.changes.labels import Label, parse_label
from apiglot.changes.reports.content import has_no_effect
from apiglot.changes.rules import TEXT_RULES
from apiglot.changes.shared_changes import get_part
from apiglot.document.anchors import anchor_id
from apiglot.document.nodes import Details, Entry, OperationPage, OperationSection, Page, ResourcePage, Sample, Section
from apiglot.model.api import Definition
from apiglot.model.inheritance import list_ancestors

Status = Literal["unexplained", "edited", "explained", "new", "derived"]
"""An `edited` entry has only findings on its texts or keywords. A finding calls a `new` one new, but does not describe
it. A `derived` one is generated or a copy."""
Description = Literal["", "own", "shared"]

_ADDITIONS = frozenset(
    f"{name}-added" for name in ("definition", "field", "operation", "parameter", "body", "response")
)
_EDITS = (
    *("description-", "title-", "example-", "deprecation-"),
    *("default-", "bound-", "enum-", "pattern-", "field-became-", "parameter-became-"),
)
"""The prefixes of the rules that never make an entry come or go."""
# These match what a part adds to the anchor of its operation.
_RESPONSE_ANCHOR = re.compile(r"-response-(?P<code>\w+)")
_BODY = re.compile(r"(?:-response-\w+)?-body")
"""Matches the start of `-response-200-body` and of `-body-name`, which is a field."""
_RESPONSE_BODIES = "-produces"
"""Stands for the bodies of all responses, as `-consumes` does for those of the request."""
_AUTHORS_EXAMPLE = re.compile(r"(?:-response-\w+|-body)-example-\d+")
"""Matches `-body-example-2`."""


class Subject(NamedTuple):
    """What a page shows at an anchor."""

    status: Status
    parent: str = ""
    """The anchor of the type or operation that it is a part of."""
    name: str = ""
    """The full name of a type, or the request of an operation. It stays the same on another page."""
    label: str = ""
    """The name of a part in a report: `watts`, `200 > ETag`."""
    description: Description = ""
    """Whether it has one, and whether that is in a partial."""


def is_listed(change: Change) -> bool:
    """Return whether a comment has a finding, unless the policy hides it or another finding implies it."""
    return change.variant != "restyled" and not has_no_effect(change)


class Findings:
    """The findings of a comparison, by the types, fields and parts of operations that they are about."""

    def __init__(self, changes: Iterable[Change], definitions: Mapping[str, Definition]) -> None:
        self._definitions = definitions
        self._in_types: dict[str, Status] = {}
        """By the full name of a type, or by that and the name of a field."""
        self._in_operations: defaultdict[str, dict[str, Status]] = defaultdict(dict)
        """By request, and then by what the anchor of the part adds to that of the operation, in lower case."""
        self._constrained_types: set[str] = set()
        self._kinds: set[tuple[str, str]] = set()
        self._parameters: set[str] = set()
        self._servers: set[str] = set()
        for change in filter(is_listed, changes):
            self._add(change)

    def _add(self, change: Change) -> None:
        status = _find_status(change)
        for request in change.operations:
            _set_status(self._in_operations[request], _find_suffix(change).lower(), status)
            if change.rule.startswith("response-"):  # Responses with the same body share its entry.
                self._in_operations[request][_RESPONSE_BODIES] = "explained"
        if change.operations and (label := parse_label(get_part(change))).is_parameter:
            self._parameters.add(_name_row(label))
        if change.rule.startswith("server-"):
            self._servers.add(change.base or change.revision)

        if change.inner_field:
            _set_status(self._in_types, _name_field(*change.inner_field), status)
        elif change.type:
            _set_status(self._in_types, _name_field(change.type, change.field), status)
        if change.field or change.operations or change.rule in (*TEXT_RULES, *_ADDITIONS):
            return
        if change.type:
            self._constrained_types.add(change.type)
        if change.gvk and change.type in ("", change.page):
            self._kinds.add((change.gvk.group, change.gvk.kind))

    def has_parameter(self, name: str) -> bool:
        """Return whether a finding is about a parameter of some operation."""
        return name in self._parameters

    def has_kind(self, page: Page) -> bool:
        """Return whether a finding is about the names, the columns or any version of a page's kind."""
        return isinstance(page, ResourcePage) and (page.gvk.group, page.gvk.kind) in self._kinds

    def map_subjects(self, page: Page) -> dict[str, Subject]:
        """Return the types, fields, operations and parts of operations on a page, by anchor."""
        subjects: dict[str, Subject] = {}
        for section in getattr(page, "sections", ()):
            subjects.update(self._iter_type(section))
        for operation in getattr(page, "operations", ()):
            subjects.update(self._iter_operation(operation))
        for topic in getattr(page, "topics", ()):
            for entry in topic.entries:
                if isinstance(page, OperationPage):  # The entries that did not fit on the operation's own page.
                    subjects[entry.anchor] = self._describe_part(entry, page.subject.operation)
                else:
                    status: Status = "explained" if entry.name in self._servers else "unexplained"
                    subjects[entry.anchor] = Subject(status, label=entry.name)
        return subjects

    def _iter_type(self, section: Section) -> Iterator[tuple[str, Subject]]:
        status = self._in_types.get(section.definition) or self._judge_by_type(section.definition)
        description: Description = "own" if _has_text(section.details) else ""
        yield section.anchor, Subject(status, name=section.definition, description=description)
        for field in section.fields:
            own_status = self._judge_field(section.definition, field.name)
            yield field.anchor, _describe_entry(field, own_status or self._judge_by_type(field.target), section.anchor)

    def _judge_field(self, type_name: str, field: str) -> Status | None:
        """A hand-written subtype shows the fields of its parent, but their findings name only the parent."""
        for owner in self._list_lineage(type_name):
            if status := self._in_types.get(_name_field(owner, field)):
                return status
        return None

    def _judge_by_type(self, type_name: str) -> Status:
        """An entry repeats the constraints of its named type, and a subtype those of its parents."""
        return "unexplained" if self._constrained_types.isdisjoint(self._list_lineage(type_name)) else "explained"

    def _list_lineage(self, type_name: str) -> list[str]:
        definition = self._definitions.get(type_name)
        ancestors = list_ancestors(definition, self._definitions) if definition else []
        return [type_name, *(ancestor.name for ancestor in ancestors)]

    def _iter_operation(self, operation: OperationSection) -> Iterator[tuple[str, Subject]]:
        findings = self._in_operations[_name_request(operation)]
        description: Description = "own" if operation.summary or operation.blocks else ""
        status = findings.get("", "unexplained")
        yield operation.anchor, Subject(status, name=_name_request(operation), description=description)
        for row in operation.responses:
            status = findings.get(row.anchor.removeprefix(operation.anchor).lower(), "unexplained")
            yield (
                row.anchor,
                Subject(status, operation.anchor, label=row.status, description="own" if row.blocks else ""),
            )
        for group in operation.groups:
            for entry in group.entries:
                yield entry.anchor, self._describe_part(entry, operation)
            for fields in group.fields:
                for entry in fields.rows:  # Each is also in the section of its type.
                    yield entry.anchor, Subject("derived", operation.anchor)

    def _describe_part(self, entry: Entry, operation: OperationSection) -> Subject:
        findings = self._in_operations[_name_request(operation)]
        suffix = entry.anchor.removeprefix(operation.anchor).lower()
        response = _RESPONSE_ANCHOR.match(suffix)
        body = _BODY.match(suffix)
        status: Status | None
        if _AUTHORS_EXAMPLE.fullmatch(suffix):
            status = "unexplained"  # Its finding has no word diff.
        elif isinstance(entry, Sample) or (body and entry.name != "body"):
            status = "derived"
        elif body and response:
            status = findings.get(response[0]) or findings.get(_RESPONSE_BODIES)
            if status == "edited":  # A shared entry also comes and goes with the other responses.
                status = "explained"
        elif body:
            status = findings.get("-body") or findings.get("-consumes")
        else:
            status = findings.get(suffix)
        subject = _describe_entry(entry, status or self._judge_by_type(entry.target), operation.anchor)
        return subject._replace(label=f"{response['code']} > {entry.name}") if response else subject


def _describe_entry(entry: Entry, status: Status, parent: str) -> Subject:
    subject = Subject(status, parent, label=entry.name)
    if entry.partial or entry.whole:
        return subject._replace(description="shared")
    return subject._replace(description="own") if _has_text(entry.details) else subject


def _has_text(details: Details) -> bool:
    return bool(details.title or details.blocks or details.item_blocks or details.values)


def list_subject_names(pages: Iterable[Page]) -> set[str]:
    """Return the `name` of each type and operation on some pages."""
    names: set[str] = set()
    for page in pages:
        names.update(section.definition for section in getattr(page, "sections", ()))
        names.update(map(_name_request, getattr(page, "operations", ())))
    return names


def _name_request(operation: OperationSection) -> str:
    return f"{operation.method} {operation.path}"


def _name_field(type_name: str, field: str) -> str:
    """An inline object is named after its field, so the two have one key."""
    return f"{type_name}.{field}" if field else type_name


def _find_status(change: Change) -> Status:
    # An update of an embedded Kubernetes type is one finding, however many fields it brings.
    is_unwanted = change.embedded or (change.level == "hidden" and not change.cause)
    if is_unwanted:
        return "explained"
    if change.rule in _ADDITIONS:
        return "new"
    return "edited" if change.rule.startswith(_EDITS) else "explained"


def _set_status(statuses: dict[str, Status], key: str, status: Status) -> None:
    if key not in statuses or statuses[key] == "edited" or status == "new":
        statuses[key] = status


def _name_row(label: Label) -> str:
    """Return the parameter or header that has a change: `ids` for `query ids[] maximum`."""
    name, _, _ = label.name.partition(" ")
    return name.removesuffix("[]")


def _find_suffix(change: Change) -> str:
    """Return what the anchor of a change adds to that of its operation: `-query-limit`, or nothing."""
    part = get_part(change)
    if change.rule in ("response-added", "response-removed"):
        return f"-response-{anchor_id(change.base or change.revision)}"
    label = parse_label(part)
    name = anchor_id(_name_row(label))
    if label.is_parameter:
        return f"-{label.location}-{name}"
    if label.code:
        header = f"-header-{name}" if label.location == "header" else ""
        return f"-response-{anchor_id(label.code)}{header}"
    if change.rule.startswith("body-") or is_at_or_below(part, "body"):
        return "-body"
    return f"-{part}" if part in ("consumes", "produces") else ""
