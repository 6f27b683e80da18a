"""Resolve the inline markup of a translation, once for pages, indexes, exports and the checks.

The `*name*` of a translation is emphasis if the msgid is "The *name*.", and a pattern with two wildcards if it is "It
matches *name*.".
"""

import re
from functools import lru_cache

from apiglot.text.commonmark.inline import LinkResolver, keep_target, list_images, read_inline
from apiglot.text.inline import ESCAPED, list_urls, mask_code_and_urls, resolves_escapes, show_prose
from apiglot.text.sentinels import make_literal
from apiglot.text.translated.emphasis import settle_marks, settle_unspaced_bold
from apiglot.text.translated.images import SourceImages
from apiglot.text.urls import end_known_urls
from apiglot.text.wrapping import unwrap_cjk

# A quick test: a translation without any of these leaves nothing to decide.
_HINT = re.compile(r"[*_\\]|://|^[#>]")


def read_translation(
    translation: str,
    msgid: str,
    *,
    is_markdown: bool = False,
    resolve: LinkResolver = keep_target,
    shows_images: bool = True,
) -> str:
    """Return a translation in a form from which `parse_spans` gives the spans that its reader gets.

    The msgid decides what the translation alone leaves open: whether a sign is literal, and where a URL ends. The
    result records these decisions, so a part of it, such as its summary, reads as it does in the whole.

    Args:
        translation: The msgstr.
        msgid: The msgid.
        is_markdown: Whether the msgid is known to be CommonMark.
        resolve: Finds the pages that the relative links of a CommonMark text lead to.
        shows_images: Whether the images from the hosts of the msgid's images are shown. Any other is a link.
    """
    translation = unwrap_cjk(translation)
    if not is_markdown and not _HINT.search(translation):
        return translation
    images = SourceImages(list_images(msgid) if is_markdown and shows_images else ())
    source_text = read_source_text(msgid, is_markdown=is_markdown)
    text = end_known_urls(translation, list_urls(source_text)) if "://" in translation else translation
    text = settle_marks(text, source_text, is_markdown=is_markdown)
    # `# of nodes` is no heading, and `> 0` no quotation.
    if text.startswith(("#", ">")) and show_prose(source_text).startswith(text[0]):
        text = make_literal(text[0]) + text[1:]
    if is_markdown:
        text = read_inline(text, resolve, images)
    if "\\" in text:
        deciding_text = source_text if "\\" in source_text else translation
        text = _settle_escapes(text, is_escaped=resolves_escapes(deciding_text))
    return text


@lru_cache(maxsize=4096)
def read_source_text(msgid: str, *, is_markdown: bool = False) -> str:
    """Return a msgid in the form that `read_translation` gives to its translation."""
    msgid = settle_unspaced_bold(msgid)
    return read_inline(msgid, keep_target) if is_markdown else msgid


def _settle_escapes(text: str, *, is_escaped: bool) -> str:
    """Make the sign after each backslash literal. The backslash stays unless `is_escaped`."""
    characters = list(text)
    for match in ESCAPED.finditer(mask_code_and_urls(text)):
        characters[match.start()] = "" if is_escaped else make_literal("\\")
        characters[match.start(1)] = make_literal(match[1])
    return "".join(characters)
