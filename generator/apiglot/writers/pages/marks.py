"""Call the macros of parts/marks.md.j2, which mark the language and state of each text in a description."""

from functools import cache, cached_property
from typing import Any

from jinja2 import Environment

from apiglot.bundled import bundled_path
from apiglot.config import ENGLISH
from apiglot.document import phrases
from apiglot.document.nodes import Badge, Phrase, Text
from apiglot.i18n.translations import Translations
from apiglot.text.blocks import Paragraph
from apiglot.writers.markdown import Marks
from apiglot.writers.templates import create_environment

_TEMPLATE = "parts/marks.md.j2"
_DRAFT_BADGE = Badge(id="draft", label=phrases.DRAFT)


class TemplateMarks(Marks):
    """The marks of one page. `md` applies them, so a template gets them without importing the macros."""

    def __init__(self, md: object, jinja: Environment | None) -> None:
        """Take the `md` of the page, and the environment with the project's overrides, if they apply."""
        self._md = md
        self._jinja = jinja

    @cached_property
    def _macros(self) -> Any:
        return (self._jinja or _create_built_in_environment()).get_template(_TEMPLATE).module

    def block(self, text: Text, *classes: str, **values: str) -> str:
        """Return the attribute list of a paragraph or list item, which includes the given attributes."""
        if not (text.state or text.lang):
            return super().block(text, *classes, **values)
        return str(self._macros.block_marks(self._md, text, list(classes), values))

    def inline(self, text: Text, markup: str) -> str:
        """Return the markup of a text inside a line, with its marks."""
        return str(self._macros.inline_marks(self._md, text, markup)) if text.state or text.lang else markup

    def heading(self, text: Paragraph, markup: str) -> str:
        """Return a heading of a description, given the markup of its title."""
        return str(self._macros.heading_marks(self._md, text, markup))

    def repeated(self, text: Text, markup: str) -> str:
        """Return an untranslated sentence whose whole description is elsewhere on the page."""
        return str(self._macros.repeated_marks(self._md, text, markup))

    def label_draft(self, text: Text, markup: str, source: str = "") -> str:
        """Return the markup of a text inside a line. A draft gets its badge, and its original if that is given."""
        if text.state != "draft":
            return markup
        return str(self._macros.draft_marks(self._md, markup, _DRAFT_BADGE, source))

    def draft_sources(self, title: Phrase, sources: str, *, expanded: bool) -> str:
        """Return the collapsible section with the originals of a description's drafts."""
        return str(self._macros.draft_sources(self._md, title, sources, expanded))


@cache
def _create_built_in_environment() -> Environment:
    # The built-in macros get their labels from `md`, so one environment serves every locale.
    return create_environment((bundled_path("templates"),), Translations(ENGLISH))
