"""Find the place of a recorded change on today's finished pages.

A change to a schema records its type and field. A change to an operation records only a label, such as
`GET /pets query limit maximum`, whose place is the row of `limit` under that operation.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import NamedTuple

from apiglot.changes.labels import Label, parse_label
from apiglot.changes.shared_changes import WHOLE_OPERATION
from apiglot.document.nodes import (
    Badge,
    DefinitionPage,
    Details,
    Entry,
    Link,
    OperationSection,
    Page,
    ParametersPage,
    ResourcePage,
    Section,
    SplitPage,
    TagPage,
)
from apiglot.document.structure.release_labels import mask_variables
from apiglot.document.structure.sitemap import SiteMap
from apiglot.model.api import Api, ReleaseChange
from apiglot.text.blocks import Block, EnumTable, EnumValue, Item, ListBlock, Paragraph, iter_texts, iter_translatable
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description


class PagePlace(NamedTuple):
    """A type, field, operation, parameter, body or response, as its page has it."""

    link: Link
    """Without a target if nothing is left of the place."""
    blocks: tuple[Block, ...] = ()
    badges: tuple[Badge, ...] = ()


NOWHERE = PagePlace(Link(text=""))


class PagePlaces:
    """An index of the finished pages.

    Args:
        api: The model.
        sitemap: The links to its types.
        pages: All pages but that of the changes.
        partials: The descriptions of the shared parameters, by the names of their partials.
    """

    def __init__(self, api: Api, sitemap: SiteMap, pages: Iterable[Page], partials: Mapping[str, Details]) -> None:
        self._sitemap = sitemap
        self._partials = partials
        self._definitions = {definition.name: definition for definition in api.definitions()}
        self._has_commonmark = any(operation.is_rest for operation in api.standalone_operations)
        self._sections: dict[tuple[str, str], tuple[Page, Section]] = {}
        self._operations: dict[str, tuple[Page, OperationSection]] = {}
        self._common_parameters: dict[str, list[PagePlace]] = {}
        for page in pages:
            self._add_page(page)

    def _add_page(self, page: Page) -> None:
        if isinstance(page, ResourcePage | DefinitionPage | SplitPage):
            for section in page.sections:
                self._sections[page.src_uri, section.anchor] = page, section
        if isinstance(page, ResourcePage | TagPage):
            for operation in page.operations:
                self._operations[f"{operation.method} {operation.path}"] = page, operation
        if isinstance(page, ParametersPage):
            for parameter in page.entries:
                entries = [wording.entry for wording in parameter.shared_wordings]
                self._common_parameters[f"query {entries[0].name}"] = [self._place(page, entry) for entry in entries]

    def find(self, change: ReleaseChange) -> PagePlace:
        """Return the place of a change. For a part that is gone, that is the type or operation that had it."""
        if change.type:
            return self._find_schema(change)
        request, part, *_ = parse_label(change.label)
        if change.rule == "response-added":
            part = f"response {change.revision}"
        elif change.rule.startswith("body-"):
            part = "body"
        elif change.rule == "parameter-removed":
            part = ""  # Otherwise, a removed `filter[name]` would lead to a remaining `filter`.
        if not request:
            return self._find_shared(change, part)
        found = self._find_operation(request)
        if not found:
            return NOWHERE
        return self._find_part(*found, part) or _place_operation(*found)

    def link_in_operation(self, change: ReleaseChange, label: Label) -> Link | None:
        """Return the row under an operation for a change to its inline type, which `label` names.

        An operation lists only the first level of fields, so `PUT /pets body.owner.name` leads to the row of `owner`.
        A removed field leads to its body or response. None means that no page has the operation.
        """
        found = self._find_operation(label.request)
        if not found:
            return None
        page, operation = found
        rows = self._iter_body_fields(operation, change.page)
        fields = [entry for entry in rows if _is_within(label.name, entry.name)]
        if fields:
            return _link(page, max(fields, key=lambda entry: len(entry.name)).anchor)
        place = self._find_part(page, operation, label.part) or _place_operation(page, operation)
        return place.link

    def _iter_body_fields(self, operation: OperationSection, type_name: str) -> Iterator[Entry]:
        """Yield the rows of the body that has a type. Another media type's body may have fields of the same names."""
        target = self._sitemap.link(type_name)
        for group in operation.groups:
            links = {(part.src_uri, part.anchor) for entry in group.entries for part in entry.type.parts}
            if group.role == "body" and (target.src_uri, target.anchor) in links:
                for fields in group.fields:
                    if not fields.option:
                        yield from fields.entries

    def select_new_blocks(self, place: PagePlace, change: ReleaseChange) -> tuple[Block, ...]:
        """Return the texts that a change brought to a place, and that still equal its record.

        Each text is a block of its own, because the rest of its list or table may have been edited later.
        """
        if not place.blocks:
            return ()
        added = self._parse_texts(change.revision) - self._parse_texts(change.base)
        # The diff records a meaning from `x-enum-descriptions` after its value: `"brief": One line.`
        meanings = {text.partition(": ")[2] for text in added}
        blocks: list[Block] = []
        for _, text in iter_translatable(place.blocks):
            match text:
                case Paragraph() if text.text in added:
                    blocks.append(Paragraph(text=text.text, context=text.context))
                case Item() if text.text in added:
                    blocks.append(ListBlock(items=(Item(text=text.text, context=text.context),)))
                case EnumValue() if text.text in added or text.text in meanings:
                    value = EnumValue(value=text.value, name=text.name, text=text.text, context=text.context)
                    blocks.append(EnumTable(values=(value,)))
        return tuple(dict.fromkeys(blocks))

    def _parse_texts(self, description: str) -> set[str]:
        """Return the messages of a recorded description. A record does not say which parser reads it."""
        texts = set(iter_texts(parse_description(str(description)).blocks))
        if self._has_commonmark:
            texts.update(iter_texts(parse_description(CommonMark(description)).blocks))
        return texts

    def _find_schema(self, change: ReleaseChange) -> PagePlace:
        link = self._sitemap.link(change.type)
        page, section = self._sections.get((link.src_uri, link.anchor), (None, None))
        if not change.field:
            if not section:
                return PagePlace(link)
            warning = page.deprecation_warning if isinstance(page, ResourcePage) else ()
            return PagePlace(link, _list_blocks(section.details) + warning)

        if page and section:
            for entry in section.fields:
                if entry.name == change.field:
                    return self._place(page, entry)
        # A page can give a field its anchor without a row in the section, as it does for `apiVersion`.
        definition = self._definitions.get(change.type)
        if definition and any(field.name == change.field for field in definition.fields):
            return PagePlace(self._sitemap.field_link(change.type, change.field, ""))
        return PagePlace(link)

    def _find_operation(self, request: str) -> tuple[Page, OperationSection] | None:
        if request in self._operations:
            return self._operations[request]
        if "{" in request:
            pattern = mask_variables(request)
            for other, found in self._operations.items():
                if mask_variables(other) == pattern:
                    return found
        return None

    def _find_part(self, page: Page, operation: OperationSection, part: str) -> PagePlace | None:
        """Return the innermost row that a part names or lies in: that of `ids` for `query ids[] maximum`."""
        if part == "consumes":
            part = "body"
        rows = [(name, row) for name, row in self._iter_parts(page, operation) if _is_within(part, name)]
        if not rows:
            return None
        _, place = max(rows, key=lambda row: len(row[0]))
        return place

    def _iter_parts(self, page: Page, operation: OperationSection) -> Iterator[tuple[str, PagePlace]]:
        """Yield the rows of an operation, each with the diff's name for it, such as `response 200 header etag`."""
        for response in operation.responses:
            yield f"response {response.code}", PagePlace(_link(page, response.anchor), response.blocks)
        for group in operation.groups:
            has_response_headers = group.of_response and group.role == "parameters"
            for entry in group.entries:
                if entry.location == "body":
                    yield "body", self._place(page, entry)
                elif entry.location:
                    yield f"{entry.location} {entry.name}", self._place(page, entry)
                elif has_response_headers:
                    for position in group.statuses:
                        code = operation.responses[position - 1].code  # `statuses` counts from 1.
                        yield f"response {code} header {entry.name.lower()}", self._place(page, entry)

    def _find_shared(self, change: ReleaseChange, part: str) -> PagePlace:
        """Return a place for a change to several operations, which its record does not name.

        That is a place that has the new text, or else the parameter on the common page, or else any use of the part,
        provided that all of them changed.
        """
        if not part:
            return NOWHERE
        common = []
        for name, wordings in self._common_parameters.items():
            if _is_within(part, name):
                common = wordings
        if change.rule == "description-changed":
            for place in chain(common, self._iter_uses(part)):
                if self.select_new_blocks(place, change):
                    return place
        if common:
            return PagePlace(common[0].link)
        uses = list(self._iter_uses(part))
        if 0 < len(uses) <= change.used_by:
            return PagePlace(uses[0].link)
        return NOWHERE

    def _iter_uses(self, part: str) -> Iterator[PagePlace]:
        for page, operation in self._operations.values():
            if part == WHOLE_OPERATION:
                yield _place_operation(page, operation)
            elif place := self._find_part(page, operation, part):
                yield place

    def _place(self, page: Page, entry: Entry) -> PagePlace:
        is_in_partial = entry.partial and not entry.is_open
        details = self._partials[entry.partial] if is_in_partial else entry.details
        return PagePlace(_link(page, entry.anchor), _list_blocks(details), details.badges)


def _is_within(part: str, name: str) -> bool:
    return part == name or part.startswith((f"{name} ", f"{name}[", f"{name}{{", f"{name}."))


def _place_operation(page: Page, operation: OperationSection) -> PagePlace:
    return PagePlace(_link(page, operation.anchor), operation.summary + operation.blocks, operation.badges)


def _link(page: Page, anchor: str) -> Link:
    return Link(text="", src_uri=page.src_uri, anchor=anchor)


def _list_blocks(details: Details) -> tuple[Block, ...]:
    values = (details.values,) if details.values else ()
    return (*details.title, *details.blocks, *values, *details.item_blocks)
