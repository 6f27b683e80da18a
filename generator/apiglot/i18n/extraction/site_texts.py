"""The messages for a site's own texts: the titles in `nav`, and the strings in the theme's `custom_dir`.

`- Fees: fees.md` gives the msgid "Fees" with the msgctxt "title in nav". The context keeps it apart from an equal label
or text of the API, and identifies it in a catalog. Unlike labels, these texts are in the project's source language.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import date
from html import unescape
from urllib.parse import quote

from apiglot.i18n.extraction.guides.places import is_optional, number_guide_texts
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN, UI, TextPath, parse_reference
from apiglot.i18n.po.entries import (
    ALL_GUIDES,
    NAV_TITLE,
    OVERRIDE,
    Catalog,
    MessageKey,
    is_guide_text,
    is_site_text,
    read_guide_uri,
)

_TAG = re.compile(r"<[A-Za-z/!][^<>]*>")
"""`<code>` and `</b>`, but not `a < b`."""
_TITLE_FOR = "The sidebar's title for "
_SECTION = "a section"


def find_title_msgid(title: object) -> str:
    """Return the msgid of a title in `nav`, or "" if it has none. The theme prints titles as HTML.

    >>> [find_title_msgid(title) for title in ("Q&amp;A", 2024, "<code>curl</code>", None)]
    ['Q&A', '2024', '', '']
    """
    # YAML reads some titles as numbers or dates. Any other type stands for a tag, such as `!ENV`.
    if not isinstance(title, str | int | float | date) or _TAG.search(str(title)):
        return ""
    return " ".join(unescape(str(title)).split())


def iter_nav_titles(nav: object) -> Iterator[tuple[str, str]]:
    """Yield the msgid of each title in a `nav` setting, with its page or URL. That is empty for a section."""
    if isinstance(nav, list):
        for entry in nav:
            yield from iter_nav_titles(entry)
    elif isinstance(nav, dict):
        for title, target in nav.items():
            if msgid := find_title_msgid(title):
                yield msgid, target if isinstance(target, str) else ""
            yield from iter_nav_titles(target)


def extract_nav_titles(nav: object, file: str) -> Iterator[Message]:
    """Yield a message for each distinct title in a `nav` setting, in its order."""
    targets: dict[str, list[str]] = {}
    for msgid, target in iter_nav_titles(nav):
        targets.setdefault(msgid, []).append(" ".join(target.split()) or _SECTION)
    for msgid, names in targets.items():
        yield Message(
            msgid=msgid,
            msgctxt=NAV_TITLE,
            domain=UI,
            comment=_TITLE_FOR + ", ".join(dict.fromkeys(names)),
            paths=(TextPath(owner=file),),
            file=file,
            is_counted=False,
        )


def read_targets(comment: str) -> list[str]:
    """Return the pages and URLs that the comment of a title names. A section, or any other text, has an empty one.

    >>> read_targets("The sidebar's title for fees.md, a section"), read_targets("Keep it short.")
    (['fees.md', ''], [''])
    """
    _, _, names = " ".join(comment.split()).partition(_TITLE_FOR)
    return ["" if name == _SECTION else name for name in names.split(", ")]


def create_override_key(text: str, context: str = "") -> MessageKey:
    """Return the message of a string in `custom_dir`. The lines and indents of a `trans` block do not matter in HTML.

    >>> create_override_key("  We close in   May.", "month")
    ('theme override: month', 'We close in May.')
    """
    return f"{OVERRIDE}: {context}" if context else OVERRIDE, " ".join(text.split())


def map_guide_uris(messages: Iterable[Message]) -> dict[str, str]:
    """Return the `src_uri` of each file that has messages of its own, such as `fees.md` for `../docs/fees.en.md`."""
    own = (message for message in messages if message.msgctxt != ALL_GUIDES)
    return {message.paths[0].owner: read_guide_uri(message.msgctxt) for message in own}


def iter_recorded_site_texts(
    pots: Iterable[Catalog], catalogs: Iterable[Catalog], domain: str = UI
) -> Iterator[Message]:
    """Yield the messages that the last update found in a domain, each for the locales whose PO file lists it."""
    files = [catalog for catalog in catalogs if catalog.domain == domain]
    recorded = next((pot.by_key for pot in pots if pot.domain == domain), {})
    if not recorded and domain == GUIDES_DOMAIN:
        # A repository can ignore `*.pot`. A build publishes the PO files anyway, so it must check and count them too.
        recorded = {key: entry for file in files for key, entry in file.by_key.items()}
    for entry in number_guide_texts(recorded.values()):
        key = entry.key
        if (is_site_text(key) or is_guide_text(key)) and entry.references:
            paths = tuple(map(parse_reference, entry.references))
            yield Message(
                msgid=entry.msgid,
                msgctxt=entry.msgctxt,
                msgid_plural=entry.msgid_plural,
                domain=domain,
                comment=entry.comment,
                paths=paths,
                file=quote(paths[0].owner) if paths[0].block else entry.references[0],
                flags=entry.flags,
                locales=tuple(file.locale for file in files if key in file.by_key),
                is_optional=is_optional(key),
                is_conditional=entry.is_conditional,
                is_counted=False,
            )
