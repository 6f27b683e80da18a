"""Make the links to the headings of an API document follow those headings into another language.

Renderers derive the address of a heading from its text: `#section/Rate-limits` in Redoc, `#description/rate-limits` in
Scalar. Catalogs have the address of the source text, from which pages find their own anchor.

>>> headings = HeadingCounterparts()
>>> headings.add([("# Rate limits", "# Grenzen")])
>>> headings.translate("[hier](#section/Rate-limits)")
'[hier](#section/Grenzen)'
"""

import re
from collections.abc import Callable, Iterable, Mapping
from types import MappingProxyType
from typing import NamedTuple
from urllib.parse import quote, unquote

from apiglot.text.blocks import iter_texts
from apiglot.text.description import parse_description
from apiglot.text.inline import plain_text
from apiglot.text.literals import find_page_code
from apiglot.text.translated.heading_slugs import create_markdown_slug, create_redoc_slug

_HEADING = re.compile(r"(?P<marker>#{1,6}) +(?P<title>\S.*?)(?: +#+)?")
# The fragment in `[a](#limits)`, `href="#limits"` or `[a]: #limits`.
_LINK = re.compile(r"""(?<=\]\()#(?:[^\s()]|\([^\s()]*\))+|(?<=href=["'])#[^\s"']+|(?<=\]: )#\S+""")
# The parts of `#section/Limits/Bursts`, `#tag/Kilns/Limits` or `#limits`.
_FRAGMENT = re.compile(r"(?P<start>#(?:tag/(?P<tag>[^/]+)/)?(?P<word>section/|description/)?)(?P<titles>.+)")
_TAG_LINK = re.compile(r"#tag/(?P<tag>[^/]+)(?P<rest>.*)")

_Key = tuple[str, ...]
"""The tag whose description has a heading, or "", then the heading's parent, if a link names it, and the heading."""


class _Heading(NamedTuple):
    """A heading as a link names it. Without titles, it is the tag itself."""

    tag: str
    titles: tuple[str, ...]


class HeadingCounterparts:
    """The headings of one version of a document, each with its counterpart in another version."""

    def __init__(self, tags: Mapping[str, str] = MappingProxyType({})) -> None:
        """`tags` has the name of each tag's counterpart. A hand-kept copy may translate those; an export does not."""
        self._targets: dict[_Key, _Heading] = {}
        self._tags: dict[_Key, str] = {}
        for name, counterpart in tags.items():
            self._tags |= dict.fromkeys(_list_keys(_Heading(name, titles=())), counterpart)

    def add(self, blocks: Iterable[tuple[str, str]], tags: tuple[str, str] = ("", "")) -> None:
        """Record the headings of a description.

        Args:
            blocks: Each block of the description, with its counterpart in the other version.
            tags: The name of the described tag in both versions. Empty for the description of the API.
        """
        old_tag, new_tag = tags
        parents: tuple[str, str] | None = None
        for pair in blocks:
            old, new = map(_HEADING.fullmatch, pair)
            if not (old and new):
                continue
            old_title, new_title = plain_text(old["title"]), plain_text(new["title"])
            self._record(_Heading(old_tag, (old_title,)), _Heading(new_tag, (new_title,)))
            if old["marker"] == "#":
                parents = (old_title, new_title)
            elif old["marker"] == "##" and parents:
                # Redoc puts the parent into the address of a second-level heading: `#section/Limits/Bursts`.
                old_parent, new_parent = parents
                self._record(_Heading(old_tag, (old_parent, old_title)), _Heading(new_tag, (new_parent, new_title)))

    def _record(self, heading: _Heading, counterpart: _Heading) -> None:
        for key in _list_keys(heading):
            self._targets.setdefault(key, counterpart)

    def translate(self, description: str) -> str:
        """Return a description whose links to headings lead to their counterparts, in each link's style of slug."""

        def rewrite(url: str) -> str:
            fragment = _FRAGMENT.fullmatch(url)
            key = _read_key(url)
            target = self._targets.get(key)
            if fragment is None or target is None:
                return url
            if key in _list_keys(target):  # The heading has the same address in both versions.
                return url
            follows_tag_directly = fragment["tag"] and not fragment["word"]  # `#tag/Kilns/Limits`
            is_redoc = fragment["word"] == "section/" or follows_tag_directly
            slugs = map(create_redoc_slug if is_redoc else create_markdown_slug, target.titles)
            # Parentheses and quotes could end the link or its attribute.
            path = re.sub(r"""[()"']""", lambda sign: quote(sign[0]), "/".join(slugs))
            return fragment["start"] + path

        return _rewrite_links(description, rewrite) if self._targets else description

    def restore(self, translation: str, original: str) -> str:
        """Undo `translate`: replace the links to translated headings with the matching links of `original`."""
        source_links = {_read_key(url): url for url in _LINK.findall(original)}

        def rewrite(url: str) -> str:
            target = self._targets.get(_read_key(url))
            if target is None:
                candidates = (link for link in source_links.values() if self._is_same_in_tag(url, link))
            else:
                candidates = (source_links[key] for key in _list_keys(target) if key in source_links)
            return next(candidates, url)

        return _rewrite_links(translation, rewrite) if source_links else translation

    def _is_same_in_tag(self, url: str, original: str) -> bool:
        """Return whether two links differ only in the name of a tag, as two links to one of its operations do."""
        link, source_link = _TAG_LINK.fullmatch(url), _TAG_LINK.fullmatch(original)
        if not (link and source_link and link["rest"] == source_link["rest"]):
            return False
        counterpart = self._tags.get(_create_key(unquote(link["tag"]), titles=()))
        if counterpart is None:
            return False
        source_key = _create_key(unquote(source_link["tag"]), titles=())
        return source_key in _list_keys(_Heading(counterpart, titles=()))


def list_headings(description: str) -> list[str]:
    """Return the blocks of a description that are headings."""
    return list(filter(_HEADING.fullmatch, iter_texts(parse_description(description).blocks)))


def _create_key(tag: str, titles: Iterable[str]) -> _Key:
    """Keep only letters and digits, because each renderer has its own rules for the rest."""
    return tuple("".join(filter(str.isalnum, text.casefold())) for text in (tag, *titles))


def _list_keys(heading: _Heading) -> list[_Key]:
    """Return the keys of both spellings. Redoc transliterates, so a link can have `Größe` or `Grosse`."""
    as_written = _create_key(heading.tag, heading.titles)
    transliterated = _create_key(create_redoc_slug(heading.tag), map(create_redoc_slug, heading.titles))
    return [as_written, transliterated]


def _read_key(url: str) -> _Key:
    fragment = _FRAGMENT.fullmatch(url)
    if fragment is None:
        return ()
    return _create_key(unquote(fragment["tag"] or ""), map(unquote, fragment["titles"].split("/")))


def _rewrite_links(text: str, rewrite: Callable[[str], str]) -> str:
    if not _LINK.search(text):
        return text
    code = find_page_code(text)

    def replace(link: re.Match[str]) -> str:
        is_code = any(literal.start <= link.start() < literal.end for literal in code)
        return link[0] if is_code else rewrite(link[0])

    return _LINK.sub(replace, text)
