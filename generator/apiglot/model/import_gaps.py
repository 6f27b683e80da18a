"""Decide what the import of each part of a model could not know. There, a missing attribute proves nothing.

An import of model format 3 lists `xml` among the keywords that it left out, so its types may have XML names that the
model lacks. A hand-written part has no gaps: its author says all there is.
"""

from collections.abc import Collection, Iterator

from msgspec.structs import replace

from apiglot.model.api import Api, Definition, Keywords, Omission, Operation, Source, Xml
from apiglot.model.media_types import SERIALIZATION_KEYWORDS
from apiglot.model.zero_defaults import remove_zero_defaults

# The gaps are the `what` of a source's omissions, and these.
REQUEST_DETAILS = "servers, security, parameter encodings, response headers, body constraints"
"""What model format 1 did not store."""
REST_ATTRIBUTES = "servers, security and the formats of each body"
"""What an import drops from an operation that it takes for one of Kubernetes."""
STREAM_ITEMS = "itemSchema"
SUNSET = "x-sunset"
ZERO_DEFAULTS = "the defaults `false` and `0` of required fields and list items"
"""What the import of a REST API dropped before model format 10."""

_OF_FIRST_IMPORT = frozenset({REQUEST_DETAILS, SUNSET, *SERIALIZATION_KEYWORDS})
_NO_GAPS: frozenset[str] = frozenset()


class ImportGaps:
    """The gaps of the sources and operations of one model."""

    def __init__(self, api: Api) -> None:
        first_sources = api.list_first_sources()
        self._has_first_import = bool(first_sources)
        self._by_source = {source.name: _list_gaps(source, api) for source in api.sources if source.name}
        self._has_first_rest_import = api.may_have_first_import
        if self._has_first_rest_import:
            self._by_source |= dict.fromkeys(first_sources, _OF_FIRST_IMPORT)
        with_kinds = {resource.source for resource in api.resources}
        documents = (source for source in api.sources if source.name and source.format != "crd")
        unmarked = {source.name for source in documents if not source.keeps_zero_defaults}
        self.without_zero_defaults = unmarked - with_kinds
        """The names of the REST sources that have the gap `ZERO_DEFAULTS`."""
        self._of_requests = {operation.request: self._find_gaps(operation) for operation in api.standalone_operations}

    def of_source(self, name: str) -> frozenset[str]:
        """Return the gaps of the types of a source."""
        return self._by_source.get(name, _NO_GAPS)

    def of_operation(self, operation: Operation) -> frozenset[str]:
        """Return the gaps of an operation. That of a kind has no XML or forms, whichever way it came."""
        return self._of_requests.get(operation.request, SERIALIZATION_KEYWORDS)

    def is_handwritten(self, operation: Operation) -> bool:
        """Return whether an author wrote an operation without a kind."""
        return not operation.source and not self.of_operation(operation)

    def list_unrecorded(self, other: Api) -> Iterator[Omission]:
        """Yield the gaps that limit a comparison with another model, and that no source lists in `left_out`."""
        rest_requests = (operation.request for operation in other.standalone_operations if operation.is_rest)
        gaps = {gap for request in rest_requests for gap in self._of_requests.get(request, ())}
        # Release 0.1.0 stored no tags, so only the other side can show that its operations are REST.
        if self._has_first_rest_import or REQUEST_DETAILS in gaps:
            explanation = (
                "not stored by the Apiglot release that imported this model; run `apiglot sync` with its sources"
            )
            yield Omission(reason="old-import", what=REQUEST_DETAILS, explanation=explanation)
        if REST_ATTRIBUTES in gaps:
            explanation = "not stored for the operations that this import took for those of Kubernetes"
            yield Omission(reason="old-import", what=REST_ATTRIBUTES, explanation=explanation)
        if self.without_zero_defaults:
            knowing = {source.name for source in other.sources if source.keeps_zero_defaults}
            if blank_zero_defaults(other, knowing & self.without_zero_defaults) != other:
                explanation = "not stored by the Apiglot release that imported this model"
                yield Omission(reason="old-import", what=ZERO_DEFAULTS, explanation=explanation)

    def _find_gaps(self, operation: Operation) -> frozenset[str]:
        if operation.source:
            gaps = self.of_source(operation.source)
        elif self._has_first_import and not _has_request_details(operation):
            gaps = _OF_FIRST_IMPORT
        else:
            return _NO_GAPS
        # Imports before model format 5 took any path such as `/apis/x/v1` for Kubernetes, and a setting still can.
        is_taken_for_kubernetes = operation.tag and not operation.is_rest
        return gaps | {REST_ATTRIBUTES} if is_taken_for_kubernetes else gaps


def blank_zero_defaults(api: Api, sources: Collection[str]) -> Api:
    """Return a model whose parts from some sources lack the defaults of the gap `ZERO_DEFAULTS`."""
    if not sources:
        return api
    keys: set[str] = set()
    operations = []
    for operation in api.standalone_operations:
        if operation.source in sources:
            keys.update(operation.parameters)
        operations.append(remove_zero_defaults(operation) if operation.source in sources else operation)
    return replace(
        api,
        common=tuple(remove_zero_defaults(page) if page.source in sources else page for page in api.common),
        standalone_operations=tuple(operations),
        parameters=tuple(remove_zero_defaults(each) if each.key in keys else each for each in api.parameters),
    )


def _has_request_details(operation: Operation) -> bool:
    """An author has written these, since model format 1 had no place for them."""
    return bool(operation.servers or operation.security)


def _list_gaps(source: Source, api: Api) -> frozenset[str]:
    """Return what a source's import left out, without the serialization keywords that it read where they matter.

    Since format 5, an import records which of its omissions were only misplaced. For an import of format 4, a stored
    encoding or XML name proves that it read all of these keywords.
    """
    gaps = frozenset(omission.what for omission in source.left_out).difference(source.misplaced_keywords)
    if gaps & SERIALIZATION_KEYWORDS and _stores_serialization(source, api):
        return gaps - SERIALIZATION_KEYWORDS
    return gaps


def _stores_serialization(source: Source, api: Api) -> bool:
    bodies = (operation.body for operation in api.standalone_operations if operation.source == source.name)
    if any(body and body.encoding for body in bodies):
        return True
    definitions = (definition for page in api.pages() if page.source == source.name for definition in page.definitions)
    return any(any(iter_xml_hints(definition)) for definition in definitions)


def iter_xml_hints(definition: Definition) -> Iterator[Xml]:
    """Yield each `xml` that a definition states for itself, its fields and their items."""
    pending: list[Keywords | None] = [definition, *definition.fields]
    while pending:
        if keywords := pending.pop():
            pending.append(keywords.items)
            if keywords.xml:
                yield keywords.xml
