"""Read the links, the anchors or the prose of a page by converting it, without the project's plugins and extensions."""

from functools import cached_property
from typing import Any

from lxml import etree
from markdown import Markdown
from markdown.extensions.toc import slugify
from markdown.postprocessors import Postprocessor

from apiglot.fragments.conversion.standalone import EXTENSIONS, convert_markdown
from apiglot.record import Record

_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_WRITTEN_EXTENSIONS = (*EXTENSIONS, "footnotes", "md_in_html", "pymdownx.tabbed", "toc")


class PageLinks(Record, frozen=True, kw_only=True):
    """What a page links to, and what other pages can link to on it."""

    targets: tuple[str, ...]
    """The addresses of its links and images, each once."""
    anchors: frozenset[str]


class _Snapshot(Postprocessor):
    """Keeps the HTML that reaches it."""

    html = ""

    def run(self, text: str) -> str:
        self.html = text
        return text


class LinkReader:
    """Converts pages whose includes have been expanded."""

    def __init__(self) -> None:
        self._without_raw_html = _Snapshot()

    def read_generated(self, text: str) -> PageLinks:
        """Read a page of the reference."""
        tree = _parse(convert_markdown(text))
        anchors = set(tree.xpath("//@id", smart_strings=False))
        for heading in tree.iter(*_HEADINGS):
            if not heading.get("id"):
                anchors.add(slugify("".join(heading.itertext()), "-"))
        return PageLinks(targets=_list_targets(tree), anchors=frozenset(anchors))

    def read_written(self, text: str) -> PageLinks:
        """Read a hand-written page. Like MkDocs, this takes anchors from raw HTML, but no links."""
        self._without_raw_html.html = ""  # An empty page reaches no postprocessor.
        tree = _parse(self._markdown.reset().convert(text))
        anchors = frozenset(tree.xpath("//@id | //a/@name", smart_strings=False))
        return PageLinks(targets=_list_targets(_parse(self._without_raw_html.html)), anchors=anchors)

    def read_prose(self, text: str) -> str:
        """Return the text of a hand-written page without its markup, code, scripts and comments."""
        tree = _parse(self._markdown.reset().convert(text))
        return "".join(tree.xpath("//text()[not(ancestor::code | ancestor::pre | ancestor::script | ancestor::style)]"))

    @cached_property
    def _markdown(self) -> Markdown:
        markdown = Markdown(extensions=_WRITTEN_EXTENSIONS, extension_configs={"toc": {"marker": ""}})
        # Raw HTML is restored last, directly after the snapshot.
        markdown.postprocessors.register(self._without_raw_html, "snapshot", 1)
        markdown.postprocessors.register(markdown.postprocessors["raw_html"], "raw_html", 0)
        return markdown


def _parse(html: str) -> Any:
    return etree.HTML(f"<div>{html}</div>")


def _list_targets(tree: Any) -> tuple[str, ...]:
    return tuple(dict.fromkeys(tree.xpath("//a/@href | //img/@src", smart_strings=False)))
