"""Show the URLs of a translation as its source shows them: under a title, or in full.

`parse_spans` decides that from the words before a URL, which works only in English. The Korean verb follows the URL.

If "See URL" shows a long URL as "API conventions: resources", so does "URL 문서를 참고한다", with that title
translated. "Posts to URL" shows it in full, and so does every translation.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import NamedTuple
from urllib.parse import urlsplit

from apiglot.text.inline import Span, iter_leaf_spans, locate_links, titled_url
from apiglot.text.urls import derive_link_title

_NEXT_SENTENCE = re.compile(r" [^\W\d_]")  # A space and a letter.
_BRACKETS = str.maketrans("[]", "()")


class LinkTitle(NamedTuple):
    """The title that is derived from a URL. One word can name different things on different sites."""

    host: str
    text: str


TitleTranslator = Callable[[LinkTitle], tuple[str, str]]
"""Returns the text to show for a title, and its language if that is not the page's."""


def iter_link_titles(msgid: str) -> Iterator[tuple[LinkTitle, str]]:
    """Yield each title that a source text shows in place of a URL, with that URL."""
    if "://" not in msgid:
        return
    for span in iter_leaf_spans(msgid):
        if span.is_bare_url and _has_title(span):
            yield _identify(span.href), span.href


def present_links(translation: str, msgid: str, translate: TitleTranslator) -> str:
    """Return a translation in which each URL has a title if, and only if, it has one in the source."""
    if "://" not in translation:
        return translation
    titled, untitled = _classify_urls(msgid)
    parts: list[str] = []
    done = 0
    for start, span in locate_links(translation):
        if not span.is_bare_url:
            continue
        end = start + len(span.href)
        # A translation may link to the same page in its own language, which has the same title.
        title = _identify(span.href)
        if title in titled:
            shown = _format_title(span, *translate(title))
            source_lacks_stop = titled[title]
            if source_lacks_stop and _starts_sentence(translation, start, end):
                shown += "."
        elif title in untitled and _has_title(span):
            # The translation's words would give it a title. Angle brackets prevent that.
            shown = f"<{span.href}>"
        else:
            continue
        parts += (translation[done:start], shown)
        done = end
    return "".join((*parts, translation[done:]))


@lru_cache(maxsize=4096)
def _classify_urls(msgid: str) -> tuple[dict[LinkTitle, bool], set[LinkTitle]]:
    """Return the titled URLs, each with whether its sentence lacks a full stop, and the URLs that are shown in full."""
    titled, untitled = {}, set()
    for start, span in locate_links(msgid):
        if span.is_bare_url and not _has_title(span):
            untitled.add(_identify(span.href))
        elif span.is_bare_url:
            following = msgid[start + len(span.href) :]
            lacks_stop = following.startswith(" ") and following[1:2].isupper()
            titled[_identify(span.href)] = lacks_stop
    return titled, untitled


def _has_title(bare_url: Span) -> bool:
    """Return whether the parser has put a title in place of a URL."""
    return bare_url.text != bare_url.href


def _starts_sentence(text: str, start: int, end: int) -> bool:
    """Return whether a new sentence follows a URL without a full stop. A title would run into it."""
    following = _NEXT_SENTENCE.match(text, end)
    if following is None or following[0].islower():
        return False
    # In a script without capitals, only the colon of "More info: URL" shows that the sentence has ended.
    return following[0].isupper() or text.endswith(": ", 0, start)


def _format_title(span: Span, title: str, lang: str) -> str:
    label = " ".join(title.translate(_BRACKETS).split())
    return titled_url(label or span.href, span.href, lang)


def _identify(url: str) -> LinkTitle:
    return LinkTitle(urlsplit(url).netloc.lower().removeprefix("www."), derive_link_title(url))
