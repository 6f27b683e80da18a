"""Keep Apiglot's frame below a project's own main.html.

Material's recipes say to write a main.html that extends base.html. That file hides Apiglot's main.html, the frame,
which has the kinds of the home page and the links below each page. So the frame is put back into the inheritance chain:

    the project's main.html -> the frame -> the theme's base.html

An override may print the kinds or the links itself. The frame then leaves that part out.
"""

from functools import cache

import jinja2
from jinja2 import meta, nodes
from mkdocs.structure.pages import Page

from apiglot.bundled import bundled_path
from apiglot.site.locale.adapters.templates import add_template

_MAIN, _BASE, _FRAME = "main.html", "base.html", "apiglot/frame.html"
_KINDS_PARTIALS = frozenset({"partials/groups.html", "partials/home.html"})
_SEARCH_NOTICE = '<p class="no-search'
"""The frame of every release has this element, so it identifies a copy."""
_NO_OMISSIONS, _OMISSIONS = "set omitted = ()", "set omitted = find_printed_parts(page)"
"""A statement of the frame, and its replacement. With a global variable, a copied block would omit its parts too."""
_scanned_sources: dict[str, tuple[set[str], set[str]]] = {}
"""The result of `_scan_tree` by the text of a template. Every locale has the same dozens of the theme's templates."""


def keep_frame(env: jinja2.Environment) -> None:
    """Make the templates that extend base.html extend the frame, unless main.html is the frame or a copy of it."""
    if env.loader is None:
        return
    frame = bundled_path("templates", "theme", _MAIN).read_text(encoding="utf-8")
    main, _, _ = env.loader.get_source(env, _MAIN)
    if main == frame:
        return
    scanner = _TemplateScanner(env, env.loader)
    if "notice" in scanner.find_parts(_MAIN):
        return

    def find_printed_parts(page: Page | None) -> set[str]:
        return scanner.find_parts(page.meta.get("template", _MAIN) if page else _MAIN)

    def join_path(template: str, parent: str) -> str:
        return _FRAME if template == _BASE and parent != _FRAME else template

    env.globals["find_printed_parts"] = find_printed_parts
    add_template(env, _FRAME, frame.replace(_NO_OMISSIONS, _OMISSIONS))
    # This is Jinja's hook for resolving a name. It is meant for a subclass, but MkDocs creates the environment.
    vars(env)["join_path"] = join_path


class _TemplateScanner:
    """Finds the parts of the frame that other templates print: "kinds", "links" and the "notice" about search."""

    def __init__(self, env: jinja2.Environment, loader: jinja2.BaseLoader) -> None:
        self._env = env
        self._loader = loader
        self._scan_once = cache(self._scan)

    def find_parts(self, name: str) -> set[str]:
        """Return the parts in a template, and in all that it extends, includes or imports."""
        parts: set[str] = set()
        seen, pending = {name}, [name]
        while pending:
            own_parts, references = self._scan_once(pending.pop())
            parts |= own_parts
            pending += references - seen
            seen |= references
        return parts

    def _scan(self, name: str) -> tuple[set[str], set[str]]:
        """Return the parts in one template, and the names of the templates that it refers to."""
        if name in _KINDS_PARTIALS:
            return {"kinds"}, set()
        try:
            source, _, _ = self._loader.get_source(self._env, name)
            if source not in _scanned_sources:
                _scanned_sources[source] = _scan_tree(self._env.parse(source))
        except jinja2.TemplateError:
            return set(), set()  # No page may need it. If one does, rendering reports the error.
        return _scanned_sources[source]


def _scan_tree(tree: nodes.Template) -> tuple[set[str], set[str]]:
    parts = set()
    if any(variable.name == "page_links" for variable in tree.find_all(nodes.Name)):
        parts.add("links")
    if any(_SEARCH_NOTICE in text.data for text in tree.find_all(nodes.TemplateData)):
        parts.add("notice")
    # A computed name is None.
    return parts, set(filter(None, meta.find_referenced_templates(tree)))
