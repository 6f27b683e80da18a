"""The short forms of discovery.yaml, in which a hand-written REST API states once what its operations share.

With `all: {security: [token], responses: [{code: 401}]}`, each operation needs the token and gets that response. An
operation opts out with `security: []` and `drop: [401]`.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from msgspec.structs import astuple, replace

from apiglot.model.api import (
    Credential,
    MediaType,
    Operation,
    Parameter,
    Response,
    SecurityScheme,
    Server,
    Source,
    Tag,
    TagGroup,
)
from apiglot.model.short_forms.operation_sets import OperationSets, quote_status_codes
from apiglot.model.short_forms.wordings import merge_wordings, require_parameters
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.suggestions import suggest_choice
from apiglot.record import Record

_SCHEME_KEYS = {
    "apiKey": ("in", "parameter"),
    "http": ("scheme",),
    "oauth2": (),
    "openIdConnect": (),
    "mutualTLS": (),
}
"""The keys that a request needs from each type of security scheme."""
_KEY_LOCATIONS = ("header", "query", "cookie")


class RestDefaults(Record, frozen=True, kw_only=True):
    """Keys for every hand-written operation but webhooks. An operation's own keys win."""

    tag: str = ""
    """The page of an operation that names none."""
    security: tuple[tuple[Credential, ...], ...] = ()
    """The alternative ways to authenticate, such as `[token]`. An operation with `security: []` needs none."""
    parameters: tuple[str, ...] = ()
    """Keys into parameters.yaml. They follow the operation's own parameters."""
    parameter_groups: tuple[str, ...] = ()
    """Groups of operations.yaml. They follow the operation's own groups."""
    responses: tuple[Response, ...] = ()
    """They are added to each operation that has no response with the same code."""
    consumes: tuple[str, ...] = ()
    """The media types of requests, for the operations that have a body."""
    produces: tuple[str, ...] = ()
    """The media types of responses, for the operations that return a body."""


class RestOperation(Operation, frozen=True, kw_only=True):
    """One method on one path."""

    id: str = ""
    """The operationId; unique in a document. Without one, the page shows none."""
    parameter_groups: tuple[str, ...] = ()
    """Groups of operations.yaml. Their members follow `parameters`, which can have another wording of one."""
    drop: tuple[str | int, ...] = ()
    """The shared responses and parameters to leave out, by code and by key: `[401, limit]`."""


class License(Record, frozen=True, kw_only=True):
    """The license of an API."""

    name: str
    identifier: str = ""
    """Its SPDX expression: `Apache-2.0`."""
    url: str = ""


class Contact(Record, frozen=True, kw_only=True):
    """Who answers questions about an API."""

    name: str = ""
    email: str = ""
    url: str = ""


class RestFile(Record, frozen=True, kw_only=True):
    """discovery.yaml: the operations that belong to no kind. The other keys are for a hand-written REST API."""

    title: str = ""
    """The title of the API's overview page."""
    version: str = ""
    """The version of the API, in quotes if it looks like a number: `'2.1'`."""
    description: str = ""
    """The introduction on the overview page."""
    license: License | str | tuple[str, ...] = ()
    """Its name, or `{name: MIT, url: ...}`."""
    contact: Contact | str | tuple[str, ...] = ()
    """A name, an email address or a URL, or `{name: Support, email: ..., url: ...}`."""
    terms_of_service: str = ""
    """Their URL."""
    servers: tuple[Server, ...] = ()
    """The base URLs of the operations that name none."""
    security_schemes: tuple[SecurityScheme, ...] = ()
    """The ways to authenticate, which `security` refers to by name."""
    tags: tuple[Tag | str, ...] = ()
    """The order of the pages, and their titles and introductions. Tags that are not listed follow."""
    tag_groups: tuple[TagGroup, ...] = ()
    """Headings above several tags in the navigation."""
    all: RestDefaults = RestDefaults()
    operations: tuple[RestOperation, ...]
    """Hand-written ones are in the order of their pages."""


def expand_rest_file(
    file: WrittenEntry, sets: OperationSets, parameters: Mapping[str, Parameter], resolve: Callable[[str], str]
) -> tuple[tuple[Operation, ...], Source | None]:
    """Return the operations of discovery.yaml, and the API that the other keys describe, if there are any.

    Raises:
        ModelError: The file has a mistake.
    """
    _refuse_openapi_forms(file)
    _spell_out_in_place(file.value)
    written = file.convert(RestFile, resolve)
    _check_schemes(file, written.security_schemes)
    expander = _OperationExpander(written, file.get("all"), sets, parameters)
    operations = tuple(map(expander.expand, written.operations, file.get("operations").as_items(), strict=False))
    tags = _read_tags(file.get("tags"), written.tags)
    operations = _mark_internal(operations, tags)
    api_entries = file.without("operations").as_mapping()  # Such as `title` and `all`.
    if not api_entries:
        return operations, None
    if not any(map(is_handwritten_rest, operations)):
        message = "applies only to hand-written operations with a `tag`, and there are none; add one, or remove the key"
        first_entry = next(iter(api_entries.values()))
        raise first_entry.error(message)
    schemes = (replace(scheme, scheme=scheme.scheme.lower()) for scheme in written.security_schemes)
    source = Source(
        name="",
        format="openapi-v3",
        title=written.title,
        version=written.version,
        description=written.description,
        license=_list_texts(written.license),
        contact=_list_texts(written.contact),
        terms_of_service=written.terms_of_service,
        servers=written.servers,
        security_schemes=tuple(schemes),
        tags=tags,
        tag_groups=written.tag_groups,
    )
    return operations, source


def _list_texts(written: License | Contact | str | tuple[str, ...]) -> tuple[str, ...]:
    """Return a license or a contact as an import stores it: a list of its distinct parts."""
    if isinstance(written, License | Contact):
        written = astuple(written)
    texts = (written,) if isinstance(written, str) else written
    return tuple(dict.fromkeys(filter(None, texts)))


def _read_tags(entry: WrittenEntry, written: Iterable[Tag | str]) -> tuple[Tag, ...]:
    tags: dict[str, Tag] = {}
    for stated, item in zip(written, entry.as_items(), strict=True):
        tag = Tag(name=stated) if isinstance(stated, str) else stated
        if tag.name in tags:
            raise item.error(f"{tag.name!r} appears twice; remove one")
        tags[tag.name] = tag
    return tuple(tags.values())


def _mark_internal(operations: Iterable[Operation], tags: Iterable[Tag]) -> tuple[Operation, ...]:
    """Mark the hand-written operations whose tags are all internal, as an import does."""
    internal_tags = {tag.name for tag in tags if tag.internal}
    marked = []
    for operation in operations:
        is_internal = is_handwritten_rest(operation) and internal_tags.issuperset(operation.tags)
        marked.append(replace(operation, internal=True) if is_internal else operation)
    return tuple(marked)


def is_handwritten_rest(operation: Operation) -> bool:
    """Return whether an operation is a REST operation without a source. Format 1 gave imported ones no source."""
    return operation.is_rest and not operation.source


def add_tags(source: Source | None, operations: Iterable[Operation], *, keeps_order: bool) -> Source:
    """Return a hand-written API with all its tags: those that it lists, then the others of its operations.

    Like those of an import, the tags can record the order of the operations. An order that a tag states comes first.
    """
    source = source or Source(name="", format="openapi-v3")
    listed = {tag.name: tag for tag in source.tags}
    requests = {tag.name: list(tag.operations) for tag in source.tags}
    for operation in operations:
        for name in operation.tags:
            ordered = requests.setdefault(name, [])
            if keeps_order:
                ordered.append(operation.request)
    tags = []
    for name, ordered in requests.items():
        tags.append(replace(listed.get(name) or Tag(name=name), operations=tuple(dict.fromkeys(ordered))))
    return replace(source, tags=tuple(tags))


class _OperationExpander:
    """Gives the operations of one file what they share."""

    def __init__(
        self, file: RestFile, defaults: WrittenEntry, sets: OperationSets, parameters: Mapping[str, Parameter]
    ) -> None:
        self._file = file
        self._sets = sets
        self._parameters = parameters
        self._default_parameter_keys = self._list_parameter_keys(defaults)

    def expand(self, written: RestOperation, entry: WrittenEntry) -> Operation:
        """Return an operation in the long form, given its record and its place in the file."""
        operation = Operation(**{name: getattr(written, name) for name in Operation.__struct_fields__})
        # An import gives the same id to an operation without one.
        operation = replace(operation, id=written.id or f"{written.method.lower()}{written.path}")
        is_handwritten = not written.source  # `all` does not apply to the file's imported operations.
        has_tag = bool(written.tag or self._file.all.tag)
        gets_defaults = has_tag and is_handwritten and not written.webhook
        if not (gets_defaults or written.parameter_groups or written.drop):
            return operation

        shared_keys = self._list_group_members(entry)
        shared_responses: dict[str, Response] = {}
        if gets_defaults:
            shared_keys += self._default_parameter_keys
            shared_responses = {response.code: response for response in self._file.all.responses}
        dropped = _read_dropped(entry.get("drop"), [*shared_responses, *shared_keys])
        require_parameters(entry.get("parameters").as_names(), self._parameters)
        operation = self._add_parameters(operation, [key for key in shared_keys if key not in dropped])

        omitted_codes = dropped | {response.code for response in written.responses}
        added = [response for code, response in shared_responses.items() if code not in omitted_codes]
        if "produces" in entry.value:
            added = [self._keep_media_types(response, written) for response in added]
        if added:
            responses = sorted((*written.responses, *added), key=lambda response: response.code)
            operation = replace(operation, responses=tuple(responses))
        return self._fill_in_defaults(operation, entry) if gets_defaults else operation

    def _add_parameters(self, operation: Operation, shared_keys: list[str]) -> Operation:
        """Append shared parameters. An operation's own parameter overrides one with the same name and location."""
        keys = list(operation.parameters)
        for shared_key in shared_keys:
            taken_slots = {self._parameters[key].slot for key in keys}
            if self._parameters[shared_key].slot not in taken_slots:
                keys.append(shared_key)
        return replace(operation, parameters=tuple(keys))

    def _keep_media_types(self, response: Response, operation: Operation) -> Response:
        """Return a shared error with the media types of `all`: the 401 of a PNG download is still JSON."""
        default_names = sorted(self._file.all.produces)
        is_error = not response.code.startswith("2")
        inherits_media_types = bool(response.type) and not response.content
        produces_other_types = sorted(operation.produces) != default_names
        if is_error and inherits_media_types and produces_other_types:
            return replace(response, content=tuple(MediaType(name=name) for name in default_names))
        return response

    def _fill_in_defaults(self, operation: Operation, entry: WrittenEntry) -> Operation:
        defaults = self._file.all
        returns_body = any(response.type for response in operation.responses)
        shared = {
            "tag": defaults.tag,
            "servers": tuple(server.url for server in self._file.servers),
            "security": defaults.security,
            "consumes": defaults.consumes if operation.body else (),
            "produces": defaults.produces if returns_body else (),
        }
        # Only the YAML tells an explicit `security: []` from a missing key.
        return replace(operation, **{key: value for key, value in shared.items() if key not in entry.value})

    def _list_parameter_keys(self, owner: WrittenEntry) -> list[str]:
        listed = owner.get("parameters").as_names()
        require_parameters(listed, self._parameters)
        return [key.value for key in listed] + self._list_group_members(owner)

    def _list_group_members(self, owner: WrittenEntry) -> list[str]:
        keys: list[str] = []
        for group in owner.get("parameter_groups").as_names():
            members = self._sets.find_group(group)
            # The members of a built-in group are in a file that the author cannot edit.
            require_parameters((group._replace(value=member.value) for member in members), self._parameters)
            keys += (member.value for member in members)
        return merge_wordings(keys, self._parameters)


def _read_dropped(drop: WrittenEntry, shared: list[str]) -> set[str]:
    dropped = {str(item.value): item for item in drop.as_items()}
    for name, item in dropped.items():
        if name not in shared:
            advice = suggest_choice(name, shared) if shared else "; remove it"
            raise item.error(f"the operation gets no shared response or parameter {name!r}{advice}")
    return set(dropped)


def _check_schemes(file: WrittenEntry, schemes: Iterable[SecurityScheme]) -> None:
    """Refuse a scheme for which the samples would send nothing, or the wrong credential."""
    names = set()
    for scheme, entry in zip(schemes, file.get("security_schemes").as_items(), strict=True):
        if scheme.name in names:
            raise entry.get("name").error(f"{scheme.name!r} appears twice; remove one")
        names.add(scheme.name)
        if scheme.type not in _SCHEME_KEYS:
            advice = suggest_choice(scheme.type, _SCHEME_KEYS)
            if scheme.type.lower() in ("basic", "bearer"):
                advice = f"; write `type: http` and `scheme: {scheme.type.lower()}`"
            raise entry.get("type").error(f"unknown type of security scheme {scheme.type!r}{advice}")
        for key in _SCHEME_KEYS[scheme.type]:
            if not entry.get(key).value:
                raise entry.error(f"a scheme of the type {scheme.type} needs the key {key!r}; add it")
        if scheme.location and scheme.location not in _KEY_LOCATIONS:
            advice = suggest_choice(scheme.location, _KEY_LOCATIONS)
            raise entry.get("in").error(f"unknown location {scheme.location!r}{advice}")


def _refuse_openapi_forms(file: WrittenEntry) -> None:
    """Explain the two forms that authors bring from OpenAPI. The conversion would only name the expected type."""
    operations = file.get("operations")
    for owner in (file.get("all"), *(operations.as_items() if isinstance(operations.value, list) else ())):
        responses, parameters = owner.get("responses"), owner.get("parameters")
        if isinstance(responses.value, dict):
            raise responses.error("expected a list, found a mapping; write `[{code: 200, description: ...}]`")
        for parameter in parameters.as_items() if isinstance(parameters.value, list) else ():
            if isinstance(parameter.value, dict):
                advice = "define the parameter in parameters.yaml, and list its `key` here"
                raise parameter.error(f"expected text, found a mapping; {advice}")


def _spell_out_in_place(data: Any) -> None:
    """Write out the short servers, status codes and security requirements in a file's data, which may be malformed."""
    if not isinstance(data, dict):
        return
    if isinstance(servers := data.get("servers"), list):
        data["servers"] = [{"url": server} if isinstance(server, str) else server for server in servers]
    owners = [data.get("all")]
    if isinstance(data.get("operations"), list):
        owners += data["operations"]
    for owner in owners:
        quote_status_codes(owner)
        if isinstance(owner, dict) and isinstance(owner.get("security"), list):
            owner["security"] = [_spell_out_alternative(alternative) for alternative in owner["security"]]


def _spell_out_alternative(alternative: Any) -> Any:
    """Return `[{scheme: token}]` for `token`, for `[token]`, and for OpenAPI's `{token: []}`."""
    has_openapi_form = isinstance(alternative, dict) and not isinstance(alternative.get("scheme"), str)
    if has_openapi_form:
        return [{"scheme": name, "scopes": scopes or []} for name, scopes in alternative.items()]
    credentials = alternative if isinstance(alternative, list) else [alternative]
    return [{"scheme": credential} if isinstance(credential, str) else credential for credential in credentials]
