"""Recognize changes to the English that need no new translation."""

from __future__ import annotations

import re

_FINAL = re.compile(r"[\s.,;:!?]+\Z")
_WORD = re.compile(r"[A-Za-z0-9_]+")


def is_cosmetic_change(old: str, new: str, field: str = "") -> bool:
    """Return whether two texts differ only in case, spacing, final punctuation or the quoting of the field's name."""
    return _normalize(old, field) == _normalize(new, field)


def _normalize(text: str, field: str) -> str:
    return " ".join(_FINAL.sub("", _unquote_field(text, field)).casefold().split())


def _unquote_field(text: str, field: str) -> str:
    """Return the text without the backticks around its leading field name."""
    name = _leading_field(text, field)
    return name + text[len(name) + 2 :] if name and text.startswith("`") else text


def _leading_field(text: str, field: str) -> str:
    """Return the field name that starts a text, in the text's letter case, or an empty string."""
    if not field:
        return ""
    match = re.match(rf"(`?)({re.escape(field)})\1(?![\w`])", text, re.IGNORECASE)
    return match[2] if match else ""


def carry_translation(msgstr: str, old: str, new: str, field: str = "") -> str | None:
    """Adapt a translation to a cosmetic change of its English. Return None for other changes, or if in doubt."""
    if not is_cosmetic_change(old, new, field):
        return None
    result = _respell_identifiers(msgstr, old, new)
    before, after = _leading_field(old, field), _leading_field(new, field)
    if before and after and old.startswith("`") != new.startswith("`"):
        return _add_backticks(result, after) if new.startswith("`") else result.replace(f"`{after}`", after, 1)
    return result


def _respell_identifiers(msgstr: str, old: str, new: str) -> str:
    """Spell identifiers as in the new text: `allowedTopologies` for `AllowedTopologies`."""
    before, after = _WORD.findall(old), _WORD.findall(new)
    if len(before) != len(after):
        return msgstr
    spelled = {a: b for a, b in zip(before, after, strict=True) if a != b and (_is_identifier(a) or _is_identifier(b))}
    if not spelled:
        return msgstr
    return _WORD.sub(lambda match: spelled.get(match[0], match[0]), msgstr)


def _is_identifier(word: str) -> bool:
    return any(letter.isupper() for letter in word[1:])


def _add_backticks(msgstr: str, name: str) -> str | None:
    if f"`{name}`" in msgstr:
        return msgstr
    marked, count = re.subn(rf"(?<![\w`]){re.escape(name)}(?![A-Za-z0-9_`])", f"`{name}`", msgstr, count=1)
    return marked if count else None
