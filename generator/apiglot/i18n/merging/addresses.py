"""Keep a translation when only an address in its source text changes.

An address is a URL or the target of a link. If "See [A](/a)." becomes "See [A](/b).", the translation "Siehe [A](/a)."
becomes "Siehe [A](/b)." and needs no review.
"""

import re

from apiglot.text.literals import LiteralText, find_literals, replace_literals

_TARGET = re.compile(
    r"(?<=\]\()(?:[^\s()<>\"`]|\([^\s()<>\"`]*\))+(?=[\s)])"  # `/a` in `[A](/a)`; it can have a pair of parentheses
    r"|(?:(?<=href=[\"'])|(?<=src=[\"']))[^\s<>\"'`]+"  # `/a` in `href="/a"` or `src="/a"`
)
_MASK = "\0"


def _find_addresses(text: str) -> list[LiteralText]:
    """Return the URLs and the link targets of a source text. One in a code span is a value, and no address."""
    if "://" not in text and "](" not in text and "<" not in text:
        return []
    return [literal for literal in _find_mentions(text) if literal.kind != "code"]


def _find_mentions(text: str) -> list[LiteralText]:
    """Return the addresses and the code spans of a text. A translator may have put an address in backticks."""
    return find_literals(text, also=_TARGET)


def mask_addresses(text: str) -> str:
    """Return a text in which all addresses are the same."""
    return replace_literals(text, _find_addresses(text), _MASK)


def pair_addresses(old: str, new: str) -> dict[str, str] | None:
    """Map each address that changed to its successor. Return None if they cannot be paired by their order."""
    before = [address.text for address in _find_addresses(old)]
    after = [address.text for address in _find_addresses(new)]
    if len(before) != len(after):
        return None
    pairs = set(zip(before, after, strict=True))
    if len(pairs) != len(set(before)):
        # One address became two, and the translation may have them in another order.
        return None
    changes = {address: successor for address, successor in pairs if address != successor}
    code_values = (literal.content for literal in _find_mentions(old) if literal.kind == "code")
    # The translation does not show whether it quotes the address or the value.
    return changes if changes.keys().isdisjoint(code_values) else None


def replace_addresses(text: str, changes: dict[str, str]) -> str:
    """Return a text with the successor of each address that has one."""
    changed = (mention for mention in _find_mentions(text) if mention.content in changes)
    return replace_literals(text, changed, lambda old: old.text.replace(old.content, changes[old.content]))


def has_own_address(translation: str, old: str, new: str) -> bool:
    """Return whether the translation of `old` lacks one of the addresses that changed in `new`."""
    used = {mention.content for mention in _find_mentions(translation)}
    changes = pair_addresses(old, new) or {}
    return any(address not in used for address in changes)
