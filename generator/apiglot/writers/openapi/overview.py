"""Write the parts of a document that describe the whole API: `info`, tags, servers and security schemes."""

import re
from collections.abc import Iterable

from apiglot.model.api import OAuthFlow, Operation, SecurityScheme, Server, Source
from apiglot.writers.openapi.output import JsonObject, Limitations, drop_empty

_NO_VERSION = "unversioned"
"""OpenAPI requires a version. Kubernetes writes this word for none, and an import reads it so."""
_URL = re.compile(r"(?:[a-z][a-z0-9+.-]*:/)?/\S*|www\.\S+")
"""`https://example.com/help`, `/help` or `www.example.com`."""
_EMAIL = re.compile(r"[^@\s/]+@[^@\s/]+")
_FLOW_URLS = {
    "implicit": ("authorizationUrl",),
    "password": ("tokenUrl",),
    "clientCredentials": ("tokenUrl",),
    "authorizationCode": ("authorizationUrl", "tokenUrl"),
}
"""The OAuth flows of OpenAPI 3.1, each with the URLs that it has."""
_SCHEME_KEYS = {
    "apiKey": ("name", "in"),
    "http": ("scheme",),
    "oauth2": (),
    "openIdConnect": ("openIdConnectUrl",),
    "mutualTLS": (),
}
"""The keys that each type of security scheme requires."""


def write_info(source: Source, title: str, limitations: Limitations) -> JsonObject:
    """Return `info`. The model stores a license and a contact as lists of texts, whose form tells what each is."""
    info = drop_empty(
        title=title,
        version=source.version or _NO_VERSION,
        description=source.description,
        termsOfService=source.terms_of_service,
    )
    contact: JsonObject = {}
    for text in source.contact:
        key = "email" if _EMAIL.fullmatch(text) else "url" if _URL.fullmatch(text) else "name"
        if contact.setdefault(key, text) != text:
            limitations.add("has room for one name, email address and URL under `contact`, and omits", text)
    return info | drop_empty(contact=contact, license=_write_license(source.license, limitations))


def _write_license(texts: tuple[str, ...], limitations: Limitations) -> JsonObject:
    if not texts:
        return {}
    # OpenAPI requires a name, so a lone URL is that too.
    name, *others = sorted(texts, key=lambda text: bool(_URL.fullmatch(text)))
    url = next(filter(_URL.fullmatch, texts), "")
    identifier = "" if url else next(iter(others), "")
    for text in others:
        if text not in (url, identifier):
            limitations.add("has room for either a URL or an identifier under `license`, and omits", text)
    return drop_empty(name=name, identifier=identifier, url=url)


def write_tags(source: Source, operations: Iterable[Operation]) -> JsonObject:
    """Return `tags` in the order of the pages, and Redoc's `x-tagGroups`."""
    tags = {
        tag.name: {"name": tag.name} | drop_empty(**{"x-displayName": tag.title, "description": tag.description})
        for tag in source.tags
    }
    for operation in operations:
        for name in operation.tags:
            tags.setdefault(name, {"name": name})
    groups = []
    for group in source.tag_groups:
        if members := [name for name in group.tags if name in tags]:
            groups.append({"name": group.name, "tags": members})
    return drop_empty(**{"tags": list(tags.values()), "x-tagGroups": groups})


def write_server(server: Server, defaults: Iterable[tuple[str, str]] = ()) -> JsonObject:
    """Return a server. `defaults` has an operation's own values for its variables."""
    own_defaults = dict(defaults)
    variables = {}
    for variable in server.variables:
        # OpenAPI requires a default, and that an enum has it.
        default = own_defaults.get(variable.name, variable.default) or next(iter(variable.enum), "")
        stated = drop_empty(enum=list(variable.enum), description=variable.description)
        variables[variable.name] = {"default": default} | stated
    return {"url": server.url} | drop_empty(description=server.description, variables=variables)


def write_scheme(scheme: SecurityScheme, limitations: Limitations) -> JsonObject | None:
    """Return a security scheme, or None if it lacks what OpenAPI requires of its type."""
    stated = {
        "name": scheme.parameter,
        "in": scheme.location,
        "scheme": scheme.scheme,
        "openIdConnectUrl": scheme.discovery_url,
    }
    keys = _SCHEME_KEYS.get(scheme.type)
    if keys is None or not all(stated[key] for key in keys):
        limitations.add("omits a security scheme that lacks a key of its type, such as `discovery_url`", scheme.name)
        return None
    written = drop_empty(type=scheme.type, description=scheme.description)
    written.update((key, stated[key]) for key in keys)
    if scheme.scheme == "bearer" and scheme.bearer_format:
        written["bearerFormat"] = scheme.bearer_format
    if scheme.type == "oauth2":
        written["flows"] = {}
        for flow in scheme.flows:
            if converted := _write_flow(flow):
                written["flows"][flow.name] = converted
            else:
                place = f"{flow.name} of {scheme.name}"
                limitations.add("omits an OAuth flow that lacks a URL, or that OpenAPI 3.1 does not have", place)
    return written


def _write_flow(flow: OAuthFlow) -> JsonObject | None:
    urls = {"authorizationUrl": flow.authorization_url, "tokenUrl": flow.token_url}
    keys = _FLOW_URLS.get(flow.name)
    if not keys or not all(urls[key] for key in keys):
        return None
    scopes = {scope.name: scope.description for scope in flow.scopes}
    return {key: urls[key] for key in keys} | drop_empty(refreshUrl=flow.refresh_url) | {"scopes": scopes}
