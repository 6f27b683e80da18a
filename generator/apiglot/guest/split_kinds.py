"""Keep the URL that a kind with subpages had up to 0.20.0, when its file was `pod-v1/index.md`.

With directory URLs, `pod-v1.md` has the same URL. Without them, `pod-v1/index.html` redirects to `pod-v1.html`.
"""

import posixpath

from apiglot.document.localize import Document
from apiglot.document.nodes import ResourcePage
from apiglot.document.structure.sitemap import find_parent
from apiglot.hosting.settings import GuestSettings
from apiglot.site.assembly.redirects import render_redirect
from apiglot.site.records import BuiltLocale


def list_split_kinds(document: Document, settings: GuestSettings) -> list[str]:
    """Return the path in the host's `docs_dir` of each kind that has subpages."""
    parents = set(map(find_parent, document.pages)) if settings.pages else set()
    kinds = (page for page in document.pages if isinstance(page, ResourcePage))
    return [settings.host_uri(page.src_uri) for page in kinds if page.src_uri in parents]


def render_former_page(src_uri: str, language: str) -> str:
    """Return the `index.html` in the folder of a kind's subpages."""
    name = posixpath.basename(src_uri).removesuffix(".md")
    return render_redirect(f"{name}/", f"{name}.html", BuiltLocale(locale=language, language=language, site_name=name))
