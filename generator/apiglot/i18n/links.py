"""Fill in `translate_uri`, the URL at which a message can be edited."""

from __future__ import annotations

import re
from urllib.parse import quote

from apiglot.i18n.translations import PoPosition

_PLACEHOLDER = re.compile(r"\{(path|line|locale|domain|text)\}")
# Weblate's editor and search pages. Their `q` is a query language, in which a bare sentence is not a phrase.
_WEBLATE_QUERY = re.compile(r'(/(?:translate|search|zen|browse)/[^?]+/\?(?:[^#]*&)?q=[^&{]*?)(%22|"|)\{text\}\2')
_MAX_PHRASE = 200


def translation_url(pattern: str, location: PoPosition, locale: str, msgid: str) -> str:
    """Return the URL of one message. In a Weblate query, `{text}` becomes a quoted phrase."""

    def quote_phrase(query: re.Match[str]) -> str:
        # Web servers limit the length of a URL, and the start of a text is enough unless the match must be exact.
        exact = query[1].lower().endswith((":=", "%3d"))
        phrase = re.sub(r'["\\]', r"\\\g<0>", msgid if exact else msgid[:_MAX_PHRASE]).replace("\n", r"\n")
        return query[1] + quote(f'"{phrase}"', safe="")

    values = {
        "path": location.where,
        "line": str(location.lineno),
        "locale": locale,
        "domain": location.where.rpartition("/")[2].removesuffix(".po"),
        "text": msgid,
    }
    pattern = _WEBLATE_QUERY.sub(quote_phrase, pattern)
    return _PLACEHOLDER.sub(lambda match: quote(values[match[1]], safe="/" if match[1] == "path" else ""), pattern)
