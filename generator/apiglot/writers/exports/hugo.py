"""The `md` object of Hugo templates, which follow the page layout of kubernetes.io."""

import json
import re
from collections.abc import Iterable
from functools import cached_property

from apiglot.document.anchors import escape_id
from apiglot.document.nodes import Link, Page, Phrase
from apiglot.document.texts import describe_page
from apiglot.model.storage.yaml_writer import quote
from apiglot.writers.exports.commonmark import CommonMarkPage, escape_text
from apiglot.writers.exports.hugo_layout import HugoLocation
from apiglot.writers.exports.wrapping import WRAPPING
from apiglot.writers.pages.common_helpers import format_attributes

_SHORT_ID = re.compile(r"[\w.-]*")
"""An id that Hugo reads in `{#Kiln.spec}`. With another character, such as `~` or `$`, it prints the braces."""


class HugoPage(CommonMarkPage):
    """Formats one Hugo page. Links use `ref`, which keeps the language and fails the build if a target is missing."""

    is_brief = False

    @cached_property
    def _place(self) -> HugoLocation:
        location = self._location
        return location if isinstance(location, HugoLocation) else HugoLocation(file=location.file)

    @property
    def moved_types(self) -> tuple[tuple[Link, tuple[str, ...]], ...]:
        """The types that earlier exports had on this page: a link to each, and the anchors that it had here."""
        return self._place.moved

    @property
    def table_style(self) -> str:
        """The attribute that lets the words of a table break, so that it fits a phone."""
        return "" if self._context.is_website else WRAPPING

    @property
    def page_style(self) -> str:
        """The style that breaks a word outside a table if it is wider than the page, which Docsy does not do."""
        return "" if self._context.is_website else self.aside("<style>main { overflow-wrap: break-word }</style>")

    def anchors(self, anchor: str) -> tuple[str, ...]:
        """Return an anchor of this page, followed by the one that kubernetes.io has for it, if that differs."""
        return (anchor, self._place.anchors[anchor]) if anchor in self._place.anchors else (anchor,)

    def aside(self, markup: str) -> str:
        """Format a paragraph that is not part of a description, so that `apiglot harvest` skips it."""
        return f'<div class="facts">{markup}</div>'

    def bullets(self, items: Iterable[str]) -> str:
        """Format lines of markup as a list."""
        content = "".join(f"<li>{item.strip()}</li>" for item in items)
        return self.aside(f"<ul>{content}</ul>")

    def titled(self, level: int, title: str, anchor: str) -> str:
        """Format a heading with its anchors."""
        *former, current = self.anchors(anchor)
        # Hugo would copy an element inside the heading into the table of contents.
        targets = "".join(f'<div id="{name}"></div>\n\n' for name in former)
        return f"{self._format_former_anchors(anchor)}{targets}{'#' * level} {title} {self.attr(current)}"

    @staticmethod
    def attr(anchor: str = "", *classes: str, **values: str) -> str:
        """Format the attribute list of a heading."""
        name = escape_id(anchor)
        if _SHORT_ID.fullmatch(name):
            return format_attributes(anchor, *classes, **values)
        others = format_attributes("", *classes, **values).strip("{ }")
        return f'{{id="{name}" {others}'.rstrip() + "}"

    def metadata(self, page: Page, title: str, weight: int) -> str:
        """Format the front matter."""
        place = self._place
        link_title = place.link_title or None
        # The title of a kind can have its group, which the sidebar leaves out.
        if not link_title and self.of(page, "gvk") and title != page.title:
            link_title = page.title
        # A key whose value is None is left out.
        values = {
            "api_metadata": self._identify_type(page) if self.of(page, "sections") else None,
            "content_type": "api_reference",
            "description": describe_page(page.blocks),
            "title": title,
            "linkTitle": link_title,
            "weight": weight,
            "toc_hide": place.is_hidden or None,
            "hide_summary": place.is_hidden or None,
            "aliases": place.aliases or None,
            "auto_generated": True,
        }
        lines = (f"{key}:{_yaml(value)}\n" for key, value in values.items() if value is not None)
        return f"---\n{''.join(lines)}generated_by: apiglot\n---\n"

    def _identify_type(self, page: Page) -> dict[str, str]:
        values = {
            "apiVersion": self._place.api_version or self.api_version(page),
            "import": self.of(page, "go_import"),
            "kind": page.title,
        }
        return {key: value for key, value in values.items() if value}

    def api_version(self, page: Page) -> str:
        """`storage.k8s.io/v1`, `meta/v1`; empty where no group is known."""
        if gvk := self.of(page, "gvk"):
            return str(gvk.api_version)
        return str(self.of(page, "group_version") or "").removeprefix("core/")

    @staticmethod
    def slug(phrase: Phrase) -> str:
        """Return an id for a UI string that is the same in every locale: `body-of-responses-400-404`."""
        return "-".join(re.findall(r"\w+", str(phrase).lower()))

    def link(self, link: Link) -> str:
        """Format a name, linked through the `ref` shortcode."""
        target = self.target(link)
        if target is None:
            return super().link(link)
        file, anchor = target
        address = file.removesuffix(".md").removesuffix("/_index")
        if anchor:
            address += f"#{anchor}"
        return f'<a href="{{{{< ref "{address}" >}}}}">{escape_text(link.text)}</a>'


def _yaml(value: object) -> str:
    """Format a value to follow a colon or a dash, so it starts with a space or a line break."""
    if isinstance(value, dict):
        return "".join(f"\n  {key}:{_yaml(item)}" for key, item in value.items())
    if isinstance(value, tuple):
        return "".join(f"\n  -{_yaml(item)}" for item in value)
    return f" {quote(value) if isinstance(value, str) else json.dumps(value)}"
