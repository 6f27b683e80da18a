"""Correct a false statement in the copies that projects have of a built-in parameter.

Up to 0.9.0, `fieldManager` named the media type `application/apply-patch`, which a server refuses with 415. The import
of a CRD stored that paragraph in the project's parameters.yaml, and later imports keep what that file says.
"""

import re

from msgspec.structs import replace

from apiglot.model.api import Api

FALSE_MEDIA_TYPE = "application/apply-patch"
_RELEASED_PARAGRAPH = (
    f"Apply requests (`{FALSE_MEDIA_TYPE}`) require it. "
    "For patches of other types (`JsonPatch`, `MergePatch`, `StrategicMergePatch`), it is optional."
)
# A formatter may have wrapped the paragraph, which leaves its message the same.
_PARAGRAPH = re.compile(r"\s+".join(map(re.escape, _RELEASED_PARAGRAPH.split())))
_WITHOUT_SUFFIX = re.compile(rf"{FALSE_MEDIA_TYPE}(?!\+)")


def correct_parameters(api: Api) -> Api:
    """Return a model whose parameters name the right media type."""
    parameters = []
    for parameter in api.parameters:
        corrected = correct_paragraph(parameter.description)
        is_changed = corrected != parameter.description
        parameters.append(replace(parameter, description=corrected) if is_changed else parameter)
    return replace(api, parameters=tuple(parameters))


def correct_paragraph(text: str) -> str:
    """Correct Apiglot's own paragraph in a text. Any other mention of the media type is an author's, and stays."""
    if FALSE_MEDIA_TYPE not in text:
        return text
    return _PARAGRAPH.sub(lambda paragraph: complete_media_type(paragraph[0]), text)


def complete_media_type(text: str) -> str:
    """Add `+yaml` to the media type in a text of any language, unless it has a suffix already."""
    return _WITHOUT_SUFFIX.sub(f"{FALSE_MEDIA_TYPE}+yaml", text)
