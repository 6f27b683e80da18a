"""Keep pymdownx.betterem from showing the stars of a generated page.

With `smart_enable: all`, it reads no emphasis inside a word, and so none before a Korean particle: `**저장**을`.
A generated page escapes every star that is text, so it has no use for that rule.
"""

from types import SimpleNamespace

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import event_priority
from mkdocs.structure.pages import Page

from apiglot.site.locale.adapters.plugin_order import FIRST, LAST
from apiglot.site.locale.adapters.private_api import add_unlisted_handlers

_BETTEREM = "pymdownx.betterem"
_WITHOUT_STARS = {"all": "underscore", "asterisk": "none"}


def read_stars_in_words(config: MkDocsConfig) -> None:
    """Switch the option for each page, just before MkDocs creates the converter of that page."""
    options = config.mdx_configs.get(_BETTEREM, {})
    chosen = options.get("smart_enable")
    if chosen not in _WITHOUT_STARS:
        return

    @event_priority(LAST)
    def select_rule(_markdown: str, /, *, page: Page, **_: object) -> None:
        is_generated = page.meta.get("generated_by") == "apiglot"
        options["smart_enable"] = _WITHOUT_STARS[chosen] if is_generated else chosen

    @event_priority(FIRST)
    def restore_rule(_html: str, /, **_: object) -> None:
        options["smart_enable"] = chosen

    add_unlisted_handlers(config, SimpleNamespace(on_page_markdown=select_rule, on_page_content=restore_rule))
