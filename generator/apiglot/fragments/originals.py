"""Give a page the switch that shows originals, and the data that it loads.

The Markdown marks each translation with `data-original`: the id of its message, then `-first` or `-rest` if it shows
only a part. assets/originals.js puts the source text at these marks.

The build replaces each id with a position in the page's originals.json, which the browser loads on demand. In a host
site the marks keep their ids, and the Markdown extension embeds the data; the MkDocs plugin then moves it to a file.
"""

import re
from collections.abc import Callable
from hashlib import blake2b
from html import escape, unescape
from typing import Any
from urllib.parse import quote

import jinja2
import msgspec

from apiglot.config import ENGLISH, language_of
from apiglot.errors import RenderError
from apiglot.fragments import theme_strings
from apiglot.fragments.theme_strings import Translator
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.indexes.original_data import PageOriginals

FORMAT = 1
"""The number of the format of originals.json."""
ORIGINALS_FILE = "originals.json"
ORIGINALS_STYLES = "assets/originals.css"
ORIGINALS_SCRIPT = "assets/originals.js"
_TEMPLATE = "partials/originals.html"
_SECTION_TEMPLATE = "partials/english_section.html"
# Markdown escapes `<` and `>` in text, so this matches only inside tags.
_MARK = re.compile(r' data-original="(?P<id>[0-9a-f]+)(?P<part>-first|-rest)?"(?=[^<>]*>)')
"""The attribute in `<p data-original="3f2a9c0d-first">`."""
_EMPTY_MARK = " data-original"
"""Has no original, but still tells the style sheet that a text is in the page's language."""
_SECTION_HEADING = re.compile(r'<h[23] (?:[^<>]* )?id="(?P<id>[^"]+)".*?(?=</h[23]>)', re.DOTALL)
"""`<h2 id="PodSpec">PodSpec</h2>`, without its end tag."""
_EMBEDDED_DATA = re.compile(r"""(?<=<div class="original-data" hidden )data-json='([^']*)'""")
"""The attribute that `embed_originals` writes."""
_HEADER_OPTION = re.compile(r'<\w+ class="md-header__option"')


def encode_originals(originals: PageOriginals, translate: Translator) -> bytes:
    """Return the JSON of a page's originals, with the labels that only they need."""
    is_english = language_of(originals.locale) == ENGLISH
    labels = {
        "suggest": translate(theme_strings.SUGGEST_CORRECTION),
        "title": translate(theme_strings.ISSUE_TITLE),
        "source": translate(theme_strings.ENGLISH_ORIGINAL if is_english else theme_strings.ORIGINAL),
        "translation": translate(theme_strings.CURRENT_TRANSLATION),
        "suggestion": translate(theme_strings.SUGGESTED_TRANSLATION),
    }
    return msgspec.json.encode(
        {
            "format": FORMAT,
            "version": digest_order(originals),
            "labels": labels,
            "issueForm": originals.issue_form,
            "texts": originals.texts,
        }
    )


def digest_order(originals: PageOriginals) -> str:
    """Return a digest of the order of the messages. The results of `number_marks` need data with the same digest."""
    ids = " ".join(original.id for original in originals.texts)
    return blake2b(ids.encode(), digest_size=4).hexdigest()


def number_marks(html: str, originals: PageOriginals | None) -> str:
    """Replace each message id in a page's marks with its position in `originals`, which compresses to a third."""
    if originals is None:
        return _MARK.sub(_EMPTY_MARK, html)
    positions = {original.id: position for position, original in enumerate(originals.texts)}

    def number(mark: re.Match[str]) -> str:
        position = positions.get(mark["id"])
        if position is None:
            return _EMPTY_MARK
        part = mark["part"] or ""
        return f' data-original="{position}{part}"'

    return _MARK.sub(number, html)


def render_switch(
    env: jinja2.Environment, source: str = "", english_url: str = "", base_url: str = "", locale: str = ENGLISH
) -> str:
    """Return the HTML of the switch.

    Args:
        env: Provides the theme's templates and `_`.
        source: The URL of the page's data. Empty if each fragment names its own.
        english_url: The same page in the language of the originals, if the site has it.
        base_url: The URL of the locale. Empty if the site loads the script and the styles on every page.
        locale: The language of the originals.
    """
    template = env.get_template(_TEMPLATE)
    return template.render(
        source=source, english_url=english_url, base_url=base_url, language=language_tag(locale)
    ).strip()


def insert_switch(html: str, switch: str, *, may_use_header: bool) -> str:
    """Return a page with the switch in the theme's header, which stays in view, or else at the start of its article."""
    article = html.find("<article")
    if article < 0:
        return html
    option = _HEADER_OPTION.search(html, 0, article) if may_use_header else None
    position = option.start() if option else html.index(">", article) + 1
    return f"{html[:position]}{switch}{html[position:]}"


def link_sections(html: str, english_url: str, env: jinja2.Environment, locale: str = ENGLISH) -> str:
    """Add a link to the original page's section after each heading, for readers without JavaScript.

    Raises:
        RenderError: An override of the template lacks the macro `link`.
    """
    macros: Any = env.get_template(_SECTION_TEMPLATE).make_module({"language": language_tag(locale)})
    if not hasattr(macros, "link"):
        raise RenderError("must define the macro link(url), as the built-in file does", where=_SECTION_TEMPLATE)

    def link(heading: re.Match[str]) -> str:
        anchor = quote(unescape(heading["id"]))
        return heading[0] + str(macros.link(f"{english_url}#{anchor}")).strip()

    before, start, article = html.partition("<article")
    return before + start + _SECTION_HEADING.sub(link, article)


def embed_originals(originals: PageOriginals, translate: Translator) -> str:
    """Return an element that carries the data, because a Markdown extension cannot add files to a site."""
    # Single quotes keep the JSON short.
    data = escape(encode_originals(originals, translate).decode(), quote=False).replace("'", "&#39;")
    return f"<div class=\"original-data\" hidden data-json='{data}'></div>"


def move_originals_to_files(html: str, publish: Callable[[bytes], str]) -> str:
    """Replace the data that `embed_originals` put into a page with its URL, which `publish` returns."""

    def move(attribute: re.Match[str]) -> str:
        data = unescape(attribute[1]).encode()
        return f'data-url="{escape(publish(data))}"'

    return _EMBEDDED_DATA.sub(move, html)
