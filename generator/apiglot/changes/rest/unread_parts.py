"""Keep the parts of OpenAPI documents that an earlier release left out of its model from counting as changes."""

from __future__ import annotations

from typing import TypeVar

from msgspec.structs import replace

from apiglot.changes.models import ModelPair
from apiglot.model.api import Api, Body, Operation, Response

_Payload = TypeVar("_Payload", Body, Response)


def may_lack_sunset_dates(api: Api) -> bool:
    """Return whether an import may have skipped sunset dates. Those before model format 6 skipped them all."""
    if api.may_have_first_import:
        return True  # Format 1 has no list of omissions.
    return any(omission.what == "x-sunset" for source in api.sources for omission in source.left_out)


def drop_unread_parts(base: Operation, revision: Operation, models: ModelPair) -> Operation:
    """Return the revision without the parts that the base's import skipped. The report lists them as not compared."""
    source = models.base.sources.get(base.source)
    skipped = {omission.what for omission in source.left_out} if source else set()
    if not skipped:
        return revision

    parameters = (models.revision.parameters[key] for key in revision.parameters)
    keys = tuple(parameter.key for parameter in parameters if f"querystring {parameter.name}" not in skipped)
    revision = replace(revision, parameters=keys)
    if "itemSchema" not in skipped:
        return revision

    old_responses = {response.code: response for response in base.responses}
    responses = tuple(_drop_items(old_responses.get(response.code), response) for response in revision.responses)
    body = _drop_items(base.body, revision.body) if revision.body else None
    return replace(revision, body=body, responses=responses)


def _drop_items(base: _Payload | None, revision: _Payload) -> _Payload:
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
