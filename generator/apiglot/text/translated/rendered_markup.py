"""Find the markup of a CommonMark description by rendering it, and tell whether another text has more.

The elements of the source are the allowlist for its translation:

>>> source = SourceMarkup(["Press <kbd>q</kbd>."], ("en", "de"))
>>> source.covers("Drücke <kbd>q</kbd>."), source.covers("Drücke <img src=q.png>.")
(True, False)
"""

import re
from collections import Counter
from collections.abc import Sequence
from functools import lru_cache
from html.parser import HTMLParser
from typing import NamedTuple
from urllib.parse import unquote

import pyromark

from apiglot.text.translated.images import SourceImages

OPTIONS = pyromark.Options.ENABLE_TABLES | pyromark.Options.ENABLE_STRIKETHROUGH
_HARMLESS = frozenset({"a", "p", "code", "strong", "br"})
"""The elements that a translation may add. They show their text, and nobody types them by accident."""
_BLOCKS = frozenset({"blockquote", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "li", "pre", "table", "tr"})
_LAYOUT = _BLOCKS | {"del", "em", "ol", "tbody", "td", "th", "thead", "ul"}
_LAYOUT_ATTRIBUTE = re.compile(r"start=\d+|class=language-[\w+#.-]+|style=text-align: \w+")
"""These elements and attributes are what Markdown's own syntax gives an unsegmented translation."""
_SAFE_LINK = re.compile(r"https?://|mailto:|[\w.~-]*[/#?]|[\w-]+\.\w+\Z", re.IGNORECASE)
"""As on the site: a web or mail address, or a relative path. The word in `items[0](optional)` is none."""
_WORDED_ATTRIBUTES = frozenset({"alt", "title"})
"""These hold prose, so a translation may change them."""
_RAW_TEXT_TAGS = ("script", "style")
# An http or https URL, or one without a scheme, such as `/en/guide`.
_WEB_ADDRESS = re.compile(r"https?://|[^:]*(?:[/#?]|\Z)", re.IGNORECASE)
# A URL anywhere in the source, without final punctuation. A translation may make a link of it.
_NAMED_URL = re.compile(r"""https?://[^\s<>`"\]]*[^\s<>`"\]).,:;!?*']""")


class Element(NamedTuple):
    """A start tag. A comment, and the content of a script or style, is a name without attributes."""

    name: str
    attributes: tuple[tuple[str, str], ...] = ()


class _Reader(HTMLParser):
    def __init__(self, html: str) -> None:
        super().__init__()
        self.elements: list[Element] = []
        self._open_raw_text_tag = ""
        # The end tags make the parser report the content of an unclosed script or style.
        self.feed(html + "".join(f"</{name}>" for name in _RAW_TEXT_TAGS))
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.elements.append(Element(tag, tuple((name, value or "") for name, value in attrs)))
        self._open_raw_text_tag = tag if tag in _RAW_TEXT_TAGS else ""

    def handle_endtag(self, _tag: str) -> None:
        self._open_raw_text_tag = ""

    def handle_data(self, data: str) -> None:
        if self._open_raw_text_tag:
            self.elements.append(Element(f"{self._open_raw_text_tag}: {' '.join(data.split())}"))

    def handle_comment(self, _data: str) -> None:
        self.elements.append(Element("comment"))


@lru_cache(maxsize=4096)
def _render_elements(text: str) -> tuple[Element, ...]:
    return tuple(_Reader(pyromark.html(text, options=OPTIONS)).elements)


def renders_alike(one: str, other: str) -> bool:
    """Return whether a reader gets the same text and markup from two descriptions, apart from white space."""
    return one == other or _render_without_spaces(one) == _render_without_spaces(other)


def _render_without_spaces(text: str) -> str:
    return "".join(pyromark.html(text, options=OPTIONS).split())


class SourceMarkup:
    """The markup of a source text, which is all that its translation may have.

    A link may have any safe target, and an image may be another one on the same host.

    Attributes:
        text: The source text.
    """

    def __init__(self, versions: Sequence[str], languages: Sequence[str], *, allows_links: bool = True) -> None:
        """Read a description.

        Args:
            versions: The description, then other spellings of it.
            languages: The codes of the source language and of the translation, without regions.
            allows_links: Whether a link may have a target that the source lacks.
        """
        self.text = versions[0]
        self._allows_links = allows_links
        self._languages = languages
        self._counts: Counter[str] = Counter()
        elements = [Element("a", (("href", url),)) for url in _NAMED_URL.findall(self.text)]
        for version in versions:
            rendered = _render_elements(version)
            self._counts |= Counter(element.name for element in rendered)
            elements += rendered
        images = [element for element in elements if element.name == "img"]
        self._images = SourceImages(dict(image.attributes).get("src", "") for image in images)
        self._normalized_elements = set(map(self._normalize, elements))

    def has_any(self, name: str) -> bool:
        """Return whether the source has an element of some name."""
        return name in self._counts

    def has_tag(self, tag: str) -> bool:
        """Return whether the source has a start tag, or a comment."""
        elements = _Reader(tag).elements
        if len(elements) != 1:
            return False
        # Markdown links and bare URLs count as `a` elements too, but do not allow the HTML tag.
        if elements[0].name == "a" and "</a>" not in self.text.lower():
            return False
        return self._normalize(elements[0]) in self._normalized_elements

    def allows_link(self, url: str) -> bool:
        """Return whether a translation may link to an address, whatever its source has."""
        return self._allows_links and bool(_SAFE_LINK.match(url))

    def has_target(self, url: str) -> bool:
        """Return whether the source has a link or an image with some address, or if a link to it is allowed."""
        link = self._normalize(Element("a", (("href", url),)))
        return self.allows_link(url) or link in self._normalized_elements or self.has_image(url)

    def has_image(self, url: str) -> bool:
        """Return whether the source shows an image, or another one from its host."""
        return self._normalize(Element("img", (("src", url),))) in self._normalized_elements

    def covers_unsegmented(self, translation: str) -> bool:
        """Return whether a translation with its own blocks adds only Markdown's layout and safe links."""
        added = set(map(self._normalize, _render_elements(translation))) - self._normalized_elements
        for name, attributes in added:
            is_plain = all(_LAYOUT_ATTRIBUTE.fullmatch("=".join(attribute)) for attribute in attributes)
            if name not in _HARMLESS | _LAYOUT or not is_plain:
                return False
        return True

    def covers(self, translation: str) -> bool:
        """Return whether a description that was translated block by block has no markup of its own."""
        elements = _render_elements(translation)
        blocks = Counter(element.name for element in elements if element.name in _BLOCKS)
        added = {self._normalize(element) for element in elements} - self._normalized_elements
        adds_no_blocks = blocks <= self._counts
        return adds_no_blocks and all(name in _HARMLESS and not attributes for name, attributes in added)

    def _normalize(self, element: Element) -> Element:
        """Return an element without the parts that differ between languages."""
        attributes = []
        for name, value in element.attributes:
            is_safe_link = element.name == "a" and name == "href" and self.allows_link(value)
            if is_safe_link or name in _WORDED_ATTRIBUTES:
                continue
            if element.name == "img" and name == "src" and value in self._images:
                attributes.append((name, ""))  # All allowed images compare as equal.
            elif name in ("href", "src"):
                attributes.append((name, self._remove_language(value)))
            else:
                attributes.append((name, value))
        return Element(element.name, tuple(sorted(attributes)))

    def _remove_language(self, url: str) -> str:
        """Return `/guide` for both `/en/guide#start` and `/de/guide#anfang`."""
        if not _WEB_ADDRESS.match(url):
            return url
        steps = url.partition("#")[0].split("/")
        return "/".join(unquote(step) for step in steps if not self._is_language(step))

    def _is_language(self, step: str) -> bool:
        language, _, region = step.lower().replace("_", "-").partition("-")
        return language in self._languages and (not region or region.isalpha())
