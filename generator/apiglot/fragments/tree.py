"""Put the field tree on a kind's page."""

from __future__ import annotations

import re
from collections.abc import Mapping
from html import escape

import jinja2
import msgspec
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url
from msgspec.structs import replace

from apiglot.indexes.records import FieldTree

FIELDS = "fields.json"
STYLES = ("assets/content.css", "assets/fields.css")
SCRIPTS = ("assets/content.js", "assets/fields.js", "assets/example.js")
"""These assets work in any theme, and affect only elements of the class `apiglot`."""
_UNSCOPED_ARTICLE = re.compile(r'<article class="(?![^"]*\bapiglot\b)[^"]*')


def render_field_tree(
    tree: FieldTree,
    title: str,
    env: jinja2.Environment,
    attributes: Mapping[str, str] | None = None,
    **variables: object,
) -> str:
    """Return the HTML of a tree.

    Args:
        tree: The initial rows and the example.
        title: The accessible name of the tree.
        env: Provides the theme's templates and `_`.
        attributes: More attributes of the root element. assets/fields.js documents those that it reads.
        variables: More template variables. The tree loads its own scripts only if they include `page`.
    """
    return env.get_template("partials/fields.html").render(
        rows=tree.rows,
        example=tree.example,
        title=title,
        attributes=attributes or {},
        path_badges=msgspec.json.encode(tree.path_badges).decode() if tree.path_badges else "",
        path_notes=msgspec.json.encode(tree.path_notes).decode() if tree.path_notes else "",
        **variables,
    )


def insert_field_tree(html: str, tree: FieldTree, page: Page, env: jinja2.Environment, config: MkDocsConfig) -> str:
    """Return a page with the tree after the element that has its anchor. The anchor check reports a missing one."""
    article = max(html.find("<article"), 0)
    attribute = html.find(f' id="{escape(tree.anchor)}"', article)
    if attribute < 0:
        return html
    anchors = page.present_anchor_ids or ()
    if tree.example and tree.example.anchor not in anchors:  # A template override has left the example out.
        tree = replace(tree, example=None)
    tag = html[html.rfind("<", 0, attribute) + 1 : attribute].partition(" ")[0]
    element, end_tag, rest = html[attribute:].partition(f"</{tag}>")
    markup = render_field_tree(tree, tree.kind, env, page=page, config=config, base_url=get_relative_url(".", page.url))
    shortcuts = env.get_template("partials/shortcuts.html").render(tree=tree, anchors=anchors)
    header = html[article:attribute].replace("</h1>", f"</h1>{shortcuts}", 1)
    return f"{html[:article]}{header}{element}{end_tag}\n{markup}{rest}"


def scope_article(html: str) -> str:
    """Give a page's article the class that STYLES and SCRIPTS need, which a theme override may lack."""
    return _UNSCOPED_ARTICLE.sub(r"\g<0> apiglot", html, count=1)
