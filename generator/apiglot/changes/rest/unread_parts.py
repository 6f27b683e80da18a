"""Keep what an import could not know from counting as a change.

Model format 1 stored no servers. If the document is imported again, its servers are not new: they are blanked on both
sides, and the report lists them as not compared. `model/import_gaps.py` decides what each source lacks.
"""

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.models import Index, ModelPair
from apiglot.model.api import Api, Body, Operation, Parameter, Response
from apiglot.model.import_gaps import (
    REQUEST_DETAILS,
    REST_ATTRIBUTES,
    STREAM_ITEMS,
    SUNSET,
    ImportGaps,
    blank_zero_defaults,
)
from apiglot.model.media_types import SERIALIZATION_KEYWORDS

_ENCODING_KEYWORDS = {"style", "explode", "collectionFormat"}


class UnreadParts:
    """What one side or the other does not know about a pair of operations."""

    def __init__(self, base: Operation, revision: Operation, models: ModelPair) -> None:
        self._base, self._revision = base, revision
        self._parameters = models.revision.parameters
        self._old_gaps = models.base.gaps.of_operation(base)
        new_gaps = models.revision.gaps.of_operation(revision)
        # Two models with the same gap have nothing there that could differ.
        self._lacks_details = (REQUEST_DETAILS in self._old_gaps) != (REQUEST_DETAILS in new_gaps)
        only_revision_is_rest = REST_ATTRIBUTES in self._old_gaps and revision.is_rest
        only_base_is_rest = REST_ATTRIBUTES in new_gaps and base.is_rest
        self._lacks_rest_attributes = only_revision_is_rest or only_base_is_rest
        # A keyword that one import found misplaced also explains the other's omission.
        misplaced = models.find_misplaced_keywords({base.source, revision.source})
        self.keywords = SERIALIZATION_KEYWORDS.intersection(self._old_gaps | new_gaps) - misplaced
        """The unknown ones of `xml`, `encoding` and `collectionFormat`."""

    def blank_operations(self) -> tuple[Operation, Operation]:
        """Return the base and the revision without the unknown parts."""
        base = self._base
        revision = self._drop_skipped_parts(self._revision) if self._old_gaps else self._revision
        if self._lacks_details:
            base, revision = _blank_details(base), _blank_details(revision)
        if self._lacks_rest_attributes:
            base, revision = _blank_rest_attributes(base), _blank_rest_attributes(revision)
        return base, revision

    def blank_parameter(self, parameter: Parameter) -> Parameter:
        """Remove an unknown encoding, which model format 1 stored as raw keywords and without its defaults."""
        if not (self._lacks_details and self._revision.is_rest):
            return parameter
        kept_rules = []
        for rule in parameter.other_rules:
            is_encoding = isinstance(rule.value, dict) and _ENCODING_KEYWORDS & rule.value.keys()
            if not is_encoding:
                kept_rules.append(rule)
        return replace(parameter, style="", explode=None, other_rules=tuple(kept_rules))

    def _drop_skipped_parts(self, revision: Operation) -> Operation:
        """Remove the parts of OpenAPI 3.2 that the base's import skipped."""
        parameters = (self._parameters[key] for key in revision.parameters)
        keys = tuple(parameter.key for parameter in parameters if f"querystring {parameter.name}" not in self._old_gaps)
        revision = replace(revision, parameters=keys)
        if STREAM_ITEMS not in self._old_gaps:
            return revision

        old_responses = {response.code: response for response in self._base.responses}
        responses = tuple(_drop_items(old_responses.get(response.code), response) for response in revision.responses)
        body = _drop_items(self._base.body, revision.body) if revision.body else None
        return replace(revision, body=body, responses=responses)


def blank_unread_defaults(base: Api, revision: Api) -> tuple[Api, Api]:
    """Return two models without the defaults that only one of their imports could keep."""
    sources = ImportGaps(base).without_zero_defaults ^ ImportGaps(revision).without_zero_defaults
    if sources:
        # The other side may have such a source under another name, or as a hand-written API.
        sources |= {source.name for source in base.sources} ^ {source.name for source in revision.sources}
    return blank_zero_defaults(base, sources), blank_zero_defaults(revision, sources)


def may_lack_sunset(change: Change, base: Index) -> bool:
    """Return whether the subject of a change may have had a sunset date that the base's import skipped."""
    if page := base.pages.get(change.type or change.page):
        return SUNSET in base.gaps.of_source(page.source)
    # A change names an operation by its request in the revision, so a renamed one could be any.
    known = [base.operations[request][0] for request in change.operations if request in base.operations]
    return any(SUNSET in base.gaps.of_operation(operation) for operation in known or base.standalone_operations)


def _blank_details(operation: Operation) -> Operation:
    body = replace(operation.body, facts=None, examples=()) if operation.body else None
    responses = tuple(replace(response, facts=None, headers=(), examples=()) for response in operation.responses)
    return replace(operation, servers=(), security=(), body=body, responses=responses)


def _blank_rest_attributes(operation: Operation) -> Operation:
    body = replace(operation.body, content=()) if operation.body else None
    responses = tuple(replace(response, content=()) for response in operation.responses)
    return replace(operation, servers=(), server_defaults=(), security=(), body=body, responses=responses)


def _drop_items[PayloadT: (Body, Response)](base: PayloadT | None, revision: PayloadT) -> PayloadT:
    """Give the streams of a payload the schemas that they have in the base."""
    if base is None or not any(media.stream for media in revision.content):
        return revision
    old_formats = {media.name: media for media in base.content}
    content = []
    for media in revision.content:
        if media.stream and media.name in old_formats:
            content.append(old_formats[media.name])
        elif media.type:
            content.append(media)
        else:  # It shares the payload's schema, which is replaced below.
            content.append(replace(media, type=revision.type, facts=revision.facts))
    return replace(revision, type=base.type, facts=base.facts, content=tuple(content))
