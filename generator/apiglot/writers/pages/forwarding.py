"""Write a forwarding page as Markdown that needs no extension, so that any MkDocs site can check links to it."""

import posixpath
from collections.abc import Callable
from urllib.parse import quote

from jinja2 import Environment

from apiglot.document.structure.forwarding import ForwardingPage
from apiglot.files.ownership import is_generated_page
from apiglot.model.storage.yaml_writer import format_scalar
from apiglot.writers.markdown import safe_uri
from apiglot.writers.templates import render_template


def is_forwarding_page(content: bytes) -> bool:
    """Return whether a Markdown file is a generated forwarding page."""
    return is_generated_page(content) and b"\nforwards_anchors: true" in content


def render_forwarding_page(page: ForwardingPage, jinja: Environment, relocate: Callable[[str], str] = str) -> str:
    """Return the page's Markdown. `relocate` returns the path that a page of the reference has in the site.

    Raises:
        RenderError: The template fails.
    """
    folder = f"/{posixpath.dirname(page.src_uri)}"

    def href(src_uri: str, anchor: str = "") -> str:
        path = quote(posixpath.relpath(f"/{relocate(src_uri)}", folder))
        return f"{path}#{anchor}" if anchor else path

    links = [(link.text, safe_uri(link.url) if link.url else href(link.src_uri, link.anchor)) for link in page.links]
    return render_template(
        jinja,
        "forwarding.md.j2",
        page.src_uri,
        index=href(page.subject),
        links=links,
        missing=page.missing,
        yaml=format_scalar,
    )
