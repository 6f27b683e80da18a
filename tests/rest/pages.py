"""Render the pages of a small REST document as HTML."""

import lxml.html
import markdown
from apiglot.bundled import bundled_path
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.translations import Translations
from apiglot.model.views.idioms import resolve_idioms
from apiglot.model.views.syntax import list_rest_sources, mark_commonmark
from apiglot.writers.pages.mkdocs import MkDocsWriter
from apiglot.writers.templates import create_environment

from tests.sources import build

EXTENSIONS = ["admonition", "attr_list", "def_list", "tables", "pymdownx.details", "pymdownx.superfences"]
OK = {"200": {"description": "OK"}}


def describe_api(paths, schemas=None, **more):
    info = {"title": "Shop", "version": "1", **more.pop("info", {})}
    return {"openapi": "3.1.0", "info": info, "paths": paths, "components": {"schemas": schemas or {}}, **more}


def json_body(schema, **more):
    return {"description": "", "content": {"application/json": {"schema": schema, **more}}}


def ref(name):
    return {"$ref": f"#/components/schemas/{name}"}


def create_writer(document, *overrides):
    api = resolve_idioms(build.api(build.document(document)))
    api = mark_commonmark(api, list_rest_sources(api))
    translations = Translations("en", ())
    jinja = create_environment((*overrides, bundled_path("templates")), translations)
    return MkDocsWriter(localize(build_outline(api), LocaleTranslations(translations, "en")), jinja)


def render(document, page, *overrides):
    """Return the root element of a page below reference/, such as `operations/orders`."""
    source = create_writer(document, *overrides).render_page(f"reference/{page}.md").split("\n---\n", 1)[1]
    return lxml.html.fromstring(f"<div>{markdown.markdown(source, extensions=EXTENSIONS)}</div>")


def text_of(element):
    return " ".join(element.text_content().split())
