"""Recognize a description that only gained an opening with the name of its field.

"Container image name." became "image is the container image name." in Kubernetes 1.38, and says the same.
The reverse is a real change: a translation may have that name, and other fields may share the shorter text.
"""

import re

_OPENING = re.compile(
    r"(?P<head>(?P<quote>`?)(?P<name>[\w$-]+)(?P=quote)\s+)"
    r"(?:(?P<verb>(?:is|are|specifies|indicates|defines|describes|represents|contains)\s+)(?P<article>(?:the|an?)\s+)?)?"
)
"""Matches `image is the ` and `hostPID `."""


def list_without_opening(text: str, field: str | None = None) -> list[str]:
    """Return what a text may have been before its field's name was put in front, the longest first.

    Without a `field`, any first word can be that name.

    >>> list_without_opening("path is the file.", "path")
    ['is the file.', 'the file.', 'file.']
    """
    opening = _OPENING.match(text)
    if not opening:
        return []
    field = opening["name"] if field is None else field
    if opening["name"].lower() != field.lower():
        return []
    is_camel_case = any(letter.isupper() for letter in field[1:])
    if not is_camel_case and not (opening["verb"] and opening["name"] == field):
        return []  # "Default is 10" and "minimum size" are prose, even in a field with that name.
    starts = [opening.end(part) for part in ("head", "verb", "article") if opening[part]]
    return [text[start:] for start in starts if text[start:]]


def drop_added_opening(old: str, new: str, field: str) -> str:
    """Return the new text without its opening, if that leaves as many words as the old text has.

    The caller compares the result with `old`, as strictly as it compares any other text.
    """
    for rest in list_without_opening(new, field):
        if len(rest.split()) == len(old.split()):
            # The first letter changed its case only because it no longer starts the sentence.
            return old[0] + rest[1:] if old[0].lower() == rest[0].lower() else rest
    return new
