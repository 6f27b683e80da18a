r"""Put translations into a description of an API document as text: they bring no markup of their own.

Each translation is escaped, and the result is rendered to verify that. One that still adds markup is withheld, which
means that its block keeps the source text.

>>> insert_translations("- One\n- Two", ("<Eins>", None), "commonmark", ("en", "de"))
Insertion(text='- &lt;Eins>\n- Two', withheld=())
"""

import re
from functools import lru_cache, partial
from typing import Literal, NamedTuple

from apiglot.text.lines import normalize_text
from apiglot.text.translated.escaping import escape_description, escape_markup, has_certain_code
from apiglot.text.translated.rendered_markup import SourceMarkup
from apiglot.text.translated.replacing import list_spellings, replace_texts

Syntax = Literal["plain", "commonmark", "either"]
"""How renderers read a value. With `either`, some would show an escape, and others would obey markup."""

_TAG_OR_LINK = re.compile(r"<|!\[|\][(:]")


class Insertion(NamedTuple):
    """A translated description."""

    text: str
    withheld: tuple[int, ...] = ()
    """The indexes of the translations that were left out, because their markup cannot be escaped."""


@lru_cache(maxsize=32_768, typed=True)
def insert_translations(
    description: str, texts: tuple[str | None, ...], syntax: Syntax, languages: tuple[str, str]
) -> Insertion:
    """Return a description with its texts translated.

    Args:
        description: As the source has it.
        texts: One for each text that `iter_texts` yields for its blocks; None if it has no translation.
        syntax: That of the place which has the description.
        languages: The codes of the source language and of the translation, without regions.
    """
    if syntax == "plain":
        return Insertion(replace_texts(description, texts))
    source = SourceMarkup(list_spellings(description), languages)
    insert = _insert_escaped if syntax == "commonmark" else _insert_as_typed
    if (whole := insert(source, texts)) is not None:
        return Insertion(whole)

    # Some translation is unsafe. Add them one by one, to withhold only those.
    accepted: list[str | None] = [None] * len(texts)
    result, withheld = description, []
    for index, text in enumerate(texts):
        accepted[index] = text
        if (longer := insert(source, tuple(accepted))) is not None:
            result = longer
        else:
            accepted[index] = None
            withheld.append(index)
    return Insertion(result, tuple(withheld))


def insert_unsegmented(description: str, translation: str, syntax: Syntax, languages: tuple[str, str]) -> Insertion:
    """Return the translation of an unsegmented description, which has its own blocks. See `insert_translations`."""
    text = normalize_text(translation).rstrip()
    if description.endswith("\n"):
        text += "\n"
    if syntax == "plain":
        return Insertion(text)
    source = SourceMarkup(list_spellings(description), languages)
    # Try the version with fewer escapes first.
    for trusts_code in (True, False):
        escaped = escape_description(text, source, trusts_code=trusts_code)
        is_safe = source.covers_unsegmented(escaped) and (not trusts_code or has_certain_code(escaped))
        could_show_escapes = syntax != "commonmark" and escaped != text
        if is_safe and not could_show_escapes:
            return Insertion(escaped)
    return Insertion(description, withheld=(0,))


def _insert_escaped(source: SourceMarkup, texts: tuple[str | None, ...]) -> str | None:
    """Return the description, or None if a parser still finds markup that the source lacks."""

    def insert(*, trusts_code: bool) -> str:
        return replace_texts(source.text, texts, partial(escape_markup, source=source, trusts_code=trusts_code))

    cautious = insert(trusts_code=False)
    # Trusting code only saves escapes, and every escape is a character reference.
    trusting = insert(trusts_code=True) if "&" in cautious else cautious
    if trusting != cautious and has_certain_code(trusting) and source.covers(trusting):
        return trusting
    return cautious if source.covers(cautious) else None


def _insert_as_typed(source: SourceMarkup, texts: tuple[str | None, ...]) -> str | None:
    """Return the description with its texts replaced by the translations, exactly as the translator typed them.

    Return None if that is unsafe, because a translation has an HTML tag, an image or a link that must be escaped.
    """
    typed = replace_texts(source.text, texts)
    escaped = _insert_escaped(source, texts)
    is_harmless = escaped is not None and _TAG_OR_LINK.findall(escaped) == _TAG_OR_LINK.findall(typed)
    return typed if is_harmless else None
