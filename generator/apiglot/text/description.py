"""Parse a description into paragraphs, lists, tables, code and enum tables. No sentence is dropped or changed."""

import re
from functools import lru_cache

from msgspec.structs import replace

from apiglot.record import Record
from apiglot.text.blocks import Block, with_contexts
from apiglot.text.commonmark import CommonMark
from apiglot.text.contexts import drop_contexts, read_contexts
from apiglot.text.go.comments import parse_go_comment
from apiglot.text.lines import normalize_text, split_internal_lines

# An opening sign or list number, such as `#`, `-` or `1.`; or else a tag or a line break before the end.
_STRUCTURE = re.compile(r"\A(?:[\W_]|\d+[.)])|[<\n\r\v\f\x85\u2028\u2029](?!\Z)")
# A line `---`, `+kubebuilder:validation:Required` or `TODO: rename`.
_INTERNAL = re.compile(r"^[ \t]*(?:---|\+[a-z]|TODO\b)", re.MULTILINE)


class Description(Record, frozen=True, kw_only=True):
    """A parsed description."""

    blocks: tuple[Block, ...] = ()
    consumed: tuple[str, ...] = ()
    """The syntax that the parser consumed, in reading order: list markers, fences, the quotes of enum values."""
    positions: tuple[tuple[int, int], ...] | None = None
    """The range in the description of each text that `iter_texts` yields, if the parser knows them."""


def strip_internal_notes(description: str) -> str:
    """Remove notes for the API's own developers: text after `---`, generator markers and TODO lines."""
    text = normalize_text(description).strip(" \n")
    if not _INTERNAL.search(text):
        return description
    public_lines, _ = split_internal_lines(text.split("\n"))
    return "\n".join(public_lines)


@lru_cache(maxsize=32_768, typed=True)
def parse_description(description: str) -> Description:
    """Return the blocks of a description. The text of each block is a msgid.

    A `CommonMark` string is parsed as CommonMark, and any other string as a Go comment. The two can be equal as
    strings, which is why the cache is `typed`.
    """
    if contexts := read_contexts(description):
        # The description carries a msgctxt for each block; see contexts.py.
        parsed = parse_description(drop_contexts(description))
        return replace(parsed, blocks=with_contexts(parsed.blocks, contexts))

    text = normalize_text(description).strip(" \n")
    if not text:
        return Description()

    if isinstance(description, CommonMark) and has_structure(description):
        from apiglot.text.commonmark.structure import parse_commonmark  # noqa: PLC0415 - Kubernetes does not need it

        blocks, positions = parse_commonmark(str(description))
        return Description(blocks=blocks, positions=positions)

    blocks, consumed = parse_go_comment(text)
    return Description(blocks=blocks, consumed=consumed)


def has_structure(description: str) -> bool:
    """Return whether a description may be more than one plain line. Both parsers read a plain line alike."""
    return bool(_STRUCTURE.search(description))
