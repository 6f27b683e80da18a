"""Put the field tree on a kind's page."""

from __future__ import annotations

from html import escape

import jinja2
import msgspec
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url

from apiglot.indexes.records import FieldTree

FIELDS = "fields.json"


def insert_field_tree(html: str, tree: FieldTree, page: Page, env: jinja2.Environment, config: MkDocsConfig) -> str:
    """Return a page with the tree after the element that has its anchor. The anchor check reports a missing one."""
    attribute = html.find(f' id="{escape(tree.anchor)}"', max(html.find("<article"), 0))
    if attribute < 0:
        return html
    tag = html[html.rfind("<", 0, attribute) + 1 : attribute].partition(" ")[0]
    element, end_tag, rest = html[attribute:].partition(f"</{tag}>")
    markup = env.get_template("partials/fields.html").render(
        rows=tree.rows,
        path_badges=msgspec.json.encode(tree.path_badges).decode() if tree.path_badges else "",
        page=page,
        config=config,
        base_url=get_relative_url(".", page.url),
    )
    return f"{html[:attribute]}{element}{end_tag}\n{markup}{rest}"
