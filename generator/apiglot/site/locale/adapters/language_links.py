"""Lead the language links of a project's own templates to the same page.

Material's switcher, and so a copy of it in an override, prints the `link` of each entry of `extra.alternate`:

    {% for alt in config.extra.alternate %}<a href="{{ alt.link | url }}">{{ alt.name }}</a>{% endfor %}

That is `/uk/`: a home page, and outside a site that is published at a subpath. On `en/howto/wiring/`, this module makes
it `../../../uk/howto/wiring/`.

The entries cannot hold those addresses, because Apiglot's partials/alternate.html and its copies read the locale from
`link`. So the output of each such loop is corrected. A link to `/uk/` anywhere else stays as its author wrote it.
"""

import re
from collections.abc import Iterator, Sequence
from html import escape

import jinja2
from jinja2.ext import Extension
from jinja2.lexer import Token, TokenStream
from jinja2.runtime import Context

from apiglot.config import is_locale_code

_FILTER = "link_to_same_page"
_LINK = re.compile(r"""(?P<start><(?:a|option)\s[^<>]*?(?<=\s)(?:href|value)=["'])(?P<url>/[^"']*)""")
"""Matches `<a class="own" href="/uk/`. A `<link>` must keep its address, below which Material asks for a sitemap."""


def correct_language_links(env: jinja2.Environment) -> None:
    """Make each loop over the languages link to the current page, in the templates that are compiled from now on."""
    env.filters[_FILTER] = _link_to_same_page
    env.add_extension(_LanguageLoops)


class _LanguageLoops(Extension):
    """Puts a `{% filter %}` block around each loop whose opening tag names `alternate`."""

    def filter_stream(self, stream: TokenStream) -> Iterator[Token]:
        are_filtered: list[bool] = []  # For each loop that is open.
        for token in stream:
            if token.type != "block_begin":
                yield token
                continue
            tag = [token, *_read_rest_of_tag(stream)]
            words = [each.value for each in tag[1:]]
            if words[:1] == ["for"]:
                are_filtered.append("alternate" in words)
                if are_filtered[-1]:
                    yield from _create_tag(token.lineno, ("filter", _FILTER))
            yield from tag
            if words[:1] == ["endfor"] and are_filtered and are_filtered.pop():
                yield from _create_tag(token.lineno, ("endfilter",))


def _read_rest_of_tag(stream: TokenStream) -> Iterator[Token]:
    for token in stream:
        yield token
        if token.type == "block_end":
            return


def _create_tag(line: int, names: Sequence[str]) -> Iterator[Token]:
    yield Token(line, "block_begin", "{%")
    for name in names:
        yield Token(line, "name", name)
    yield Token(line, "block_end", "%}")


@jinja2.pass_context
def _link_to_same_page(context: Context, html: str) -> str:
    if "base_url" not in context:  # A macro that is imported without the context does not know its page.
        return html
    page = context.get("page")

    def correct(match: re.Match[str]) -> str:
        locale, slash, path = match["url"].removeprefix("/").partition("/")
        # An override may append `page.url` itself, which keeps the page but not the subpath.
        is_language_link = slash and is_locale_code(locale) and path in ("", page.url if page else "")
        return match["start"] + escape(_find_url(context, locale)) if is_language_link else match[0]

    # In an `{% autoescape %}` block, the text is `Markup` and must stay so.
    return type(html)(_LINK.sub(correct, html))


def _find_url(context: Context, locale: str) -> str:
    """Return the page's address in a locale, or else that of its home page, as partials/alternate.html does."""
    page = context.get("page")
    if page and locale not in context.get("locales_without", ()):
        path = context.get("locale_urls", {}).get(locale, page.url)
    else:
        path = "" if context["config"].use_directory_urls else "index.html"
    return f"{context['base_url'].rstrip('/')}/../{locale}/{path}"
