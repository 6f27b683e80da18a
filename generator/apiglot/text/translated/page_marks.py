"""Mark the untranslated blocks and the drafts in the Markdown of a hand-written page, and remove those marks again."""

import re


def mark_language(text: str, language: str, direction: str, *, has_badge: bool) -> str:
    """Return the Markdown of an untranslated block with its language. content.css shows the badge."""
    badge = ' class="english"' if has_badge else ""
    return f'<span lang="{language}" dir="{direction}"{badge}>{text}</span>'


def mark_draft(text: str, label: str) -> str:
    """Return the Markdown of a draft with its badge. `label` is HTML."""
    return f'{text} <em class="draft">{label}</em>'


def remove_marks(markdown: str) -> str:
    """Return a translated page for its Markdown copy: without marks of language, and with drafts labelled as text."""
    # The text of a block is on one line, and can have spans of its own.
    span = r"<span\b[^<>]*>(?:(?!</?span\b).)*</span>"
    mark = rf'<span lang="[\w-]+" dir="(?:ltr|rtl)"(?: class="english")?>((?:`[^`\n]*`|{span}|.)*?)</span>'
    return re.sub(r'<em class="draft">([^<>]*)</em>', r"*(\1)*", re.sub(mark, r"\1", markdown))
