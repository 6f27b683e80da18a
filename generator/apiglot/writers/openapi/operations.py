"""Write the operations of an API as `paths` and `webhooks`.

The model has a callback as a webhook whose name ends with its operation, as in `onPaid (POST /orders)`. It goes back
into the `callbacks` of that operation.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from apiglot.model.api import Operation, Parameter, Server, Source
from apiglot.writers.openapi.output import JsonObject, Limitations, drop_empty, name_components
from apiglot.writers.openapi.overview import write_server
from apiglot.writers.openapi.payloads import PayloadWriter
from apiglot.writers.openapi.schemas import SchemaWriter, apply_badges

_METHODS = ("GET", "PUT", "POST", "DELETE", "OPTIONS", "HEAD", "PATCH", "TRACE")
_PLACEHOLDER = re.compile(r"\{([^{}]+)\}")
_CALLBACK = re.compile(r"(?P<name>.+?) \((?P<caller>[A-Z]+ /.*)\)")
"""`onPaid (POST /orders)`."""


class OperationWriter:
    """Writes the operations of one document, and collects the parameters that they use."""

    def __init__(
        self,
        source: Source,
        parameters: Iterable[Parameter],
        schemes: Mapping[str, str],
        schemas: SchemaWriter,
        limitations: Limitations,
    ) -> None:
        """`schemes` has the component's name for each security scheme that the document has."""
        self._servers: dict[str, Server] = {}
        for server in source.servers:
            self._servers.setdefault(server.url, server)
        self._parameters = {parameter.key: parameter for parameter in parameters}
        self._components = name_components(self._parameters)
        self._schemes = schemes
        self._schemas = schemas
        self._payloads = PayloadWriter(schemas, limitations)
        self._limitations = limitations
        self._used_keys: set[str] = set()
        self._ids: set[str] = set()

    def write(self, operations: Sequence[Operation]) -> JsonObject:
        """Return the `servers`, `paths` and `webhooks` of the document."""
        operations = [operation for operation in operations if self._is_expressible(operation)]
        calls = [operation for operation in operations if not operation.webhook]
        shared_urls = self._choose_shared_servers(calls)
        paths: JsonObject = {}
        by_request = {}
        for operation in calls:
            written = self._write_operation(operation, shared_urls)
            paths.setdefault(operation.path, {})[operation.method.lower()] = by_request[operation.request] = written
        self._report_equal_paths(paths)

        webhooks: JsonObject = {}
        for operation in operations:
            if not operation.webhook:
                continue
            callback = _CALLBACK.fullmatch(operation.path)
            if callback and callback["caller"] in by_request and len(operation.servers) == 1:
                # The name of a callback's second URL has that URL too.
                (url,) = operation.servers
                callbacks = by_request[callback["caller"]].setdefault("callbacks", {})
                item = callbacks.setdefault(callback["name"].removesuffix(f" {url}"), {}).setdefault(url, {})
                item[operation.method.lower()] = self._write_operation(operation, operation.servers)
            else:
                item = webhooks.setdefault(operation.path, {})
                item[operation.method.lower()] = self._write_operation(operation, ())
        return drop_empty(servers=self._write_servers(shared_urls)) | {"paths": paths} | drop_empty(webhooks=webhooks)

    def write_components(self) -> JsonObject:
        """Return the parameters that the written operations use."""
        keys = sorted(self._used_keys)
        return {self._components[key]: self._payloads.write_parameter(self._parameters[key]) for key in keys}

    def _is_expressible(self, operation: Operation) -> bool:
        if operation.method not in _METHODS:
            self._limitations.add("omits an operation whose method OpenAPI 3.1 lacks", operation.request)
            return False
        if not operation.webhook and not operation.path.startswith("/"):
            self._limitations.add("omits an operation whose path does not start with a slash", operation.request)
            return False
        return True

    def _report_equal_paths(self, paths: Iterable[str]) -> None:
        first_paths: dict[str, str] = {}
        for path in paths:
            first = first_paths.setdefault(_PLACEHOLDER.sub("{}", path), path)
            if first != path:
                consequence = "has paths that differ only in the names of their parameters, which OpenAPI forbids"
                self._limitations.add(consequence, f"{first} and {path}")

    def _choose_shared_servers(self, calls: Sequence[Operation]) -> tuple[str, ...]:
        """Return the commonest list of servers. An operation cannot opt out of them, so each must have some."""
        counts = Counter(operation.servers for operation in calls)
        shared = () if () in counts else max(counts, key=counts.__getitem__, default=tuple(self._servers))
        used = {*shared, *(url for urls in counts for url in urls)}
        for url in self._servers:
            if url not in used:
                self._limitations.add("omits a server that no operation uses", url)
        return shared

    def _write_servers(self, urls: Iterable[str], defaults: tuple[tuple[str, str], ...] = ()) -> list[JsonObject]:
        """Return servers by their URLs. `defaults` is for the variables of the first."""
        servers = [self._servers.get(url) or Server(url=url) for url in urls]
        return [write_server(server, defaults if index == 0 else ()) for index, server in enumerate(servers)]

    def _write_operation(self, operation: Operation, inherited_urls: tuple[str, ...]) -> JsonObject:
        operation = apply_badges(operation)
        self._schemas.report_badges(operation, operation.request)
        for name in operation.unread_parameters:
            self._limitations.add("omits `unread_parameters`", f"{name} of {operation.request}")
        has_own_servers = operation.servers != inherited_urls or operation.server_defaults
        samples = [
            drop_empty(lang=sample.language, label=sample.label, source=sample.code)
            for sample in operation.code_samples
        ]
        written = drop_empty(
            tags=list(operation.tags),
            summary=operation.summary,
            description=operation.description,
            operationId=self._claim_id(operation),
            deprecated=operation.deprecated,
            servers=has_own_servers and self._write_servers(operation.servers, operation.server_defaults),
        )
        written |= self._write_security(operation)
        written |= drop_empty(
            parameters=self._refer_to_parameters(operation),
            requestBody=operation.body and self._payloads.write_body(operation.body, operation),
            responses=self._payloads.write_responses(operation),
        )
        has_content = any("content" in response for response in written.get("responses", {}).values())
        if (operation.produces and not has_content) or (operation.consumes and not operation.body):
            self._limitations.add("omits `consumes` or `produces` where no body has a `type`", operation.request)
        return written | drop_empty(**{"x-sunset": operation.sunset, "x-codeSamples": samples})

    def _claim_id(self, operation: Operation) -> str:
        """Reserve and return the author's `operationId`; "" for a duplicate, or a generated id such as `get/books`."""
        if operation.id == f"{operation.method.lower()}{operation.path}":
            return ""
        if operation.id in self._ids:
            self._limitations.add("omits an `id` that another operation has too", operation.request)
            return ""
        self._ids.add(operation.id)
        return operation.id

    def _write_security(self, operation: Operation) -> JsonObject:
        """An empty list says that no credentials are needed, so an operation whose schemes were omitted gets no key."""
        if not operation.security:
            return {"security": []}
        alternatives = []
        for credentials in operation.security:
            if all(credential.scheme in self._schemes for credential in credentials):
                alternatives.append({self._schemes[each.scheme]: list(each.scopes) for each in credentials})
            else:
                self._limitations.add("omits a `security` entry whose scheme it lacks", operation.request)
        return drop_empty(security=alternatives)

    def _refer_to_parameters(self, operation: Operation) -> list[JsonObject]:
        # The `path` of a webhook is its name.
        placeholders = dict.fromkeys(() if operation.webhook else _PLACEHOLDER.findall(operation.path))
        slots = set()
        references = []
        for key in operation.parameters:
            parameter = self._parameters[key]
            is_misplaced = parameter.location == "path" and parameter.name not in placeholders
            if is_misplaced or parameter.slot in slots:
                consequence = "omits a parameter that is repeated, or that the path does not have"
                self._limitations.add(consequence, f"{key} of {operation.request}")
                continue
            slots.add(parameter.slot)
            self._used_keys.add(key)
            references.append({"$ref": f"#/components/parameters/{self._components[key]}"})
        # OpenAPI requires a parameter for each placeholder, even if the model hides it. This tells only its name.
        unlisted = [name for name in placeholders if ("path", name) not in slots]
        return [*references, *({"name": name, "in": "path", "required": True, "schema": {}} for name in unlisted)]
