"""Compare how clients reach a REST operation: its servers and its authentication."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice, product

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.models import ModelPair
from apiglot.model.api import Credential, Operation, Source

_MAX_EXPANSIONS = 1_000
_NO_SOURCE = Source(name="", format="openapi-v3")


def compare_access(base: Operation, revision: Operation, location: Location, models: ModelPair) -> Iterator[Change]:
    """Yield the changes to servers and security. Renaming a scheme or a server variable is not a change."""
    if not (base.servers or revision.servers or base.security or revision.security):
        return
    sides = (
        (base, models.base.sources.get(base.source, _NO_SOURCE)),
        (revision, models.revision.sources.get(revision.source, _NO_SOURCE)),
    )
    old_urls, new_urls = (set(_iter_urls(*side)) for side in sides)
    for url in sorted(old_urls - new_urls):
        # A relative or missing server URL depends on where the document is hosted.
        is_known = new_urls and len({"://" in each for each in (url, *new_urls)}) == 1
        yield location.extend(" servers").compare_optional(
            "server", url, None, adjustment="" if is_known else "undecided"
        )
    yield from location.extend(" servers").compare_sets("server", (), new_urls - old_urls)

    old, new = (_list_requirements(*side) for side in sides)
    tighter = not all(any(needed <= held for needed in new) for held in old)
    looser = not all(any(needed <= held for needed in old) for held in new)
    if tighter or looser:
        verb = "changed" if tighter and looser else "tightened" if tighter else "loosened"
        operands = (
            " or ".join(sorted(" + ".join(sorted(each)) or "anonymous" for each in side)) for side in (old, new)
        )
        yield location.extend(" security").create_change(f"security-{verb}", *operands)


def _iter_urls(operation: Operation, source: Source) -> Iterator[str]:
    """Yield the server URLs, with each listed value of their variables."""
    for template in operation.servers:
        variables = next((each.variables for each in source.servers if each.url == template), ())
        for values in islice(product(*(sorted(each.enum) or [each.default] for each in variables)), _MAX_EXPANSIONS):
            url = template
            for variable, value in zip(variables, values, strict=True):
                url = url.replace(f"{{{variable.name}}}", value)
            yield url.rstrip("/") or "/"


def _list_requirements(operation: Operation, source: Source) -> set[frozenset[str]]:
    """Return the alternative sets of credentials and scopes that give access."""
    return {
        frozenset((*forms, *(f"scope {scope}" for each in credentials for scope in each.scopes)))
        for credentials in operation.security or ((),)
        for forms in islice(product(*(_describe_credential(each, source) for each in credentials)), _MAX_EXPANSIONS)
    }


def _describe_credential(credential: Credential, source: Source) -> list[str]:
    """Describe a credential by what a client has to do. Each OAuth flow is an alternative."""
    scheme = next((each for each in source.security_schemes if each.name == credential.scheme), None)
    if scheme is None:
        return [credential.scheme]
    parameter = scheme.parameter.lower() if scheme.location == "header" else scheme.parameter
    words = (scheme.type, scheme.scheme, scheme.location, parameter, scheme.discovery_url)
    flows = [
        (each.name, *dict.fromkeys((each.authorization_url, each.token_url, each.refresh_url))) for each in scheme.flows
    ]
    return [" ".join(filter(None, (*words, *flow))) for flow in flows or [("",)]]
