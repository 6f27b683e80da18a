"""Mark the untranslated blocks and the drafts in the Markdown of a guide, and remove those marks again."""

import re

from apiglot.text.literals import CODE_SPAN
from apiglot.text.translated.emphasis import restore_touching_stars

LIST_MARKER = re.compile(r"((?:\A|\n[ \t>]*)(?:\d+|[A-Za-z#]|[ivxlcdm]+|[IVXLCDM]+)[.)][ \t]+)")
"""`a. ` or `1) ` at the start of a line. With pymdownx.fancylists it starts a list item, and otherwise it is text."""


def mark_language(text: str, language: str, direction: str, *, has_badge: bool, may_be_list: bool) -> str:
    """Return the Markdown of an untranslated block with its language. content.css shows the badge."""
    badge = ' class="english"' if has_badge else ""
    parts = LIST_MARKER.split(text) if may_be_list and LIST_MARKER.match(text) else [text]
    parts[::2] = [part and f'<span lang="{language}" dir="{direction}"{badge}>{part}</span>' for part in parts[::2]]
    return "".join(parts)


def mark_draft(text: str, label: str) -> str:
    """Return the Markdown of a draft with its badge. `label` is HTML."""
    return f'{text} <em class="draft">{label}</em>'


def remove_marks(markdown: str) -> str:
    """Return a translated page for its Markdown copy: without marks of language, and with drafts labelled as text."""
    # The text of a block can have several lines, and spans of its own.
    span = r"<span\b[^<>]*>(?:(?!</?span\b).)*</span>"
    mark = rf'<span lang="[\w-]+" dir="(?:ltr|rtl)"(?: class="english")?>(?P<text>(?>{CODE_SPAN}|{span}|.|\n)*?)</span>'
    markdown = re.sub(mark, r"\g<text>", markdown)
    return restore_touching_stars(re.sub(r'<em class="draft">([^<>]*)</em>', r"*(\1)*", markdown))
