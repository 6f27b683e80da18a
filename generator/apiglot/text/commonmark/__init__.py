"""The parser for the descriptions of REST APIs, which are CommonMark with tables and HTML.

    repairs.py    the few rewrites that come before the library's parser; slips.py finds markup that loses words
    events.py     the events of that parser
    structure.py  reads the events and HTML tags
    builder.py    makes blocks of them; boxes.py holds the open containers, and folded_lists.py joins list items
    tags.py       finds HTML tags, and tells them from placeholders
    inline.py     one text, in any language, to the markup that `parse_spans` reads

The library is pyromark, because it gives the position of every event.
"""


class CommonMark(str):
    """A description that is known to be CommonMark. Any other string is read as a Go comment."""

    __slots__ = ()


def copy_syntax(original: str, text: str) -> str:
    """Return a text, such as a translation, with the syntax of another."""
    return CommonMark(text) if isinstance(original, CommonMark) else text
