"""Rewrite CommonMark into the unambiguous subset that `parse_spans` reads."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any
from urllib.parse import quote

import pyromark

from apiglot.text.emphasis import protect_quoted_marks
from apiglot.text.html_tags import convert_local_links
from apiglot.text.inline import page_target, parse_spans
from apiglot.text.stand_ins import restore_signs

QUOTE = re.compile(r"\A(?:> )+(?=\D)")
"""The markers of a block quote. "> 0" is a comparison, whatever CommonMark says."""
_LOCAL_TARGET = re.compile(r"mailto:|[^:]*\Z")
_TAGS = {"Strong": "b", "Emphasis": "i"}

_Edit = tuple[int, int, str]
LinkResolver = Callable[[str], str]
"""Maps a relative link target to the result of `page_target`, or to "" if the reference has no such page."""


def keep_target(target: str) -> str:
    """Resolve a relative link to a page named after its target, for comparing texts without the reference."""
    path, _, anchor = target.partition("#")
    return page_target(quote(path), quote(anchor)) if _LOCAL_TARGET.match(target) else ""


def simplify_markup(text: str, resolve: LinkResolver = lambda _: "") -> str:
    """Rewrite one paragraph of CommonMark so that `parse_spans` reads it correctly, and resolve its links."""
    text = protect_quoted_marks(convert_local_links(QUOTE.sub("", text)))
    if (heading := re.fullmatch(r"#{2,6} +([^<>#]+)#*", text)) and parse_spans(text)[0].kind != "strong":
        text = f"<b>{heading[1]}</b>"
    data = text.encode()
    parts: list[str] = []
    done = 0
    for start, end, new in _find_edits(text, data, resolve):
        if start >= done:
            parts += (data[done:start].decode(), new)
            done = end
    return "".join((*parts, data[done:].decode())).strip() or text


def _find_edits(text: str, data: bytes, resolve: LinkResolver) -> Iterator[_Edit]:
    """Yield replacements for byte ranges, in order."""
    spans = parse_spans(text)
    understood = {span.typed for span in spans}
    urls = " ".join(span.href for span in spans)
    events: Any = pyromark.events_with_range(text)
    previous_end = 0
    for event, span in events:
        start, end = span["start"], span["end"]
        typed = data[start:end].decode()
        match event:
            case {"Text": shown}:
                if typed.startswith("&") and shown != typed and shown.replace("\xa0", " ").isprintable():
                    yield start, end, shown
                elif start > previous_end and data[start - 1 : start] == b"\\" and typed[:1] not in "*_<>#|`[]~":
                    yield start - 1, start, ""
                previous_end = end
            case {"Start": "Strong" | "Emphasis" as kind} if not re.search("[<>]", typed):
                if typed not in urls and not any(restore_signs(typed) in each for each in understood):
                    width, tag = 2 if kind == "Strong" else 1, _TAGS[kind]
                    yield start, end, f"<{tag}>{typed[width:-width]}</{tag}>"
            case {"Start": {"Link": link} | {"Image": link}} if link["link_type"] == "Inline":
                label = typed.removeprefix("!")[1 : typed.removeprefix("!").rindex("](")]
                yield start, end, _rewrite_link(label, link["dest_url"], resolve) or typed


def _rewrite_link(label: str, target: str, resolve: LinkResolver) -> str:
    """Return a link without its title. An unknown relative target would break on this site, so it is only shown."""
    label = re.sub(r"!\[([^\[\]]*)\]\([^()]*\)", r"\1", label)
    if target.startswith(("http://", "https://")):
        return f"[{label or target}]({quote(target, safe=':/?#@!$&()*+,;=%')})"
    if label.strip() and not re.search(r"[\[\]]", label) and (page := resolve(target)):
        return f"[{label}]({page})"
    if not _LOCAL_TARGET.match(target) or "`" in target:
        return ""
    target = target.removeprefix("mailto:")
    return label if target in (label, "") else f"{label} (`{target}`)"
