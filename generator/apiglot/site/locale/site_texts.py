"""Translate a site's own texts: the titles of the shared `nav`, and the strings in the theme's `custom_dir`.

i18n/extraction/site_texts.py defines their messages. A text without a translation stays as it is.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from html import escape, unescape
from typing import Any

import jinja2
from jinja2.runtime import Context
from markupsafe import Markup
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure import StructureItem
from mkdocs.structure.files import Files
from mkdocs.structure.nav import Navigation

from apiglot.i18n.extraction.site_texts import create_override_key, find_title_msgid, iter_nav_titles
from apiglot.i18n.migrations.ui_strings import map_plain_rewordings
from apiglot.i18n.po.entries import NAV_TITLE, MessageKey
from apiglot.i18n.translations import Translations
from apiglot.site.locale.config import list_overridden_settings
from apiglot.site.locale.folders import SiteFolders
from apiglot.text.guides.signs import escape_title

_PERCENT = re.compile(r"%(?:%|\(\w+\)|[\d.]*[sdif])?")
"""`%%`, the start of `%(name)s`, `%s`, or else a percent sign that is text."""


def translate_nav(
    nav: Navigation, files: Files, config: MkDocsConfig, folders: SiteFolders, translations: Translations
) -> None:
    """Translate the titles that the shared `nav` has given to pages, sections and links.

    Call it after the `on_nav` of hooks and plugins, which find items by their written titles.
    """
    setting = folders.settings(folders.locale).values.get("nav")
    if not setting or folders.locale == translations.source.locale:
        return
    if "nav" in list_overridden_settings(folders.root, folders.locale, config):
        return
    translate_titles(nav, files, setting, translations)


def translate_titles(nav: Navigation, files: Files, setting: object, translations: Translations) -> None:
    """Translate the titles that are written in a `nav` setting."""
    written = dict(iter_nav_titles(setting))
    # A page that a hook has taken out of the sidebar still has its title.
    pages = [file.page for file in files.documentation_pages() if file.page]
    # All are read first: a page can occur twice, and its translation can equal another title.
    msgids = [(item, find_title_msgid(item.title)) for item in (*_walk(nav.items), *pages)]
    for item, msgid in msgids:
        translated = translations.gettext(msgid, NAV_TITLE) if msgid in written else msgid
        if translated != msgid:
            item.title = _escape_title(translated, msgid)


def _walk(items: Iterable[StructureItem]) -> Iterator[StructureItem]:
    for item in items:
        # MkDocs only warns of a malformed entry, and leaves a list in its place.
        if isinstance(item, StructureItem):
            yield item
            yield from _walk(getattr(item, "children", None) or ())


def _escape_title(title: str, msgid: str) -> str:
    """Return a title as HTML that the theme does not escape again. Without entities, it is a plain string as usual."""
    html = escape_title(title, msgid)  # mkdocs-macros runs the title of a page.
    return html if html == unescape(html) else Markup(html)  # noqa: S704 - it is escaped


def translate_overrides(env: jinja2.Environment, translations: Translations) -> None:
    """Make the theme's gettext functions prefer the messages of `custom_dir` to what they have found so far."""
    for name in ("_", "gettext", "ngettext"):
        env.globals[name] = partial(_Gettext(name, env, translations).translate, env.globals[name])
    for name in ("pgettext", "npgettext"):
        env.globals[name] = _wrap_installed(_Gettext(name, env, translations), env.globals[name])


def _wrap_installed(gettext: _Gettext, original: Any) -> Callable[..., object]:
    """Wrap a function that MkDocs or a hook has installed. A new-style one needs the template's context."""

    @jinja2.pass_context
    def translate(template_context: Context, /, *arguments: Any, **values: object) -> object:
        return gettext.translate(partial(template_context.call, original), *arguments, **values)

    return translate


@dataclass(frozen=True)
class _Gettext:
    """One of the gettext functions of the theme."""

    name: str
    env: jinja2.Environment
    translations: Translations

    def translate(self, original: Any, /, *arguments: Any, **values: object) -> object:
        """Return the translation of an override's string, or else the result of the `original` function."""
        has_context, has_plural = "pgettext" in self.name, self.name.startswith("n")
        rest: list[Any]
        context, text, *rest = arguments if has_context else ("", *arguments)
        text = str(text)
        variables = {"num": rest[1], **values} if has_plural else values
        is_pattern = self._is_new_style_pattern(" ".join(map(str, arguments)), variables)

        def show_source() -> Any:
            source = original(*arguments, **values)
            # The functions without a context are Apiglot's own, which fill only `{name}`.
            return _fill_percent(source, variables) if is_pattern and not has_context else source

        key = _find_translated_key(text, context, self.translations)
        if key is None and is_pattern:
            # `sync` extracts `{% trans %}50% off{% endtrans %}` in the old style, with one percent sign.
            key = _find_translated_key(text.replace("%%", "%"), context, self.translations)
        if key is None:
            return show_source()
        msgctxt, msgid = key
        if has_plural:
            plural, count = rest[:2]
            shown = self.translations.ui_plural(msgid, plural, count, msgctxt, **values)
        else:
            shown = self.translations.ui(msgid, msgctxt, **values)
        # In `{% trans %}Hello {% endtrans %}<b>`, the space separates words.
        translation = _Translation(escape(text.replace(text.strip(), shown)))
        translation.untranslated = show_source
        if not is_pattern:
            return translation
        try:
            return _fill_percent(translation, variables)
        except LookupError, TypeError, ValueError:
            return show_source()

    def _is_new_style_pattern(self, text: str, variables: Iterable[str]) -> bool:
        """Return whether `%(name)s` and `%%` are left to this function, as a hook can ask with `newstyle=True`.

        In the old style, the template applies `%` to the result.
        """
        if not getattr(self.env, "newstyle_gettext", False):
            return False
        directives = set(_PERCENT.findall(text))
        return bool(directives) and directives <= {"%%", *(f"%({name})" for name in variables)}


def _fill_percent(escaped: str, values: Any) -> Any:
    """Apply the operator `%` to escaped text, in which a lone percent sign is text."""
    pattern = _PERCENT.sub(lambda match: "%%" if match[0] == "%" else match[0], escaped)
    return Markup(pattern) % values  # noqa: S704 - it is escaped


def _find_translated_key(text: str, context: str, translations: Translations) -> MessageKey | None:
    key = create_override_key(text, context)
    if translations.find_label(key):
        return key
    # The strings of templates/theme are labels. The usual lookup misses those with a context or several lines.
    _, msgid = key
    label = (context, msgid)
    if translations.find_label(label):
        return label if label != ("", text) else None
    # A copy of a built-in partial can have the former wording of a label.
    reworded = map_plain_rewordings().get(label)
    return reworded if reworded and translations.find_label(reworded) else None


class _Translation(Markup):
    """An escaped translation, which gives way to the source text if a template cannot fill its placeholders.

    `check` reports such a mistake. It must not stop the build.
    """

    untranslated: Callable[[], Any]

    def __mod__(self, values: Any) -> Any:
        """Fill `%(name)s`. `{% trans %}` compiles to this operator."""
        try:
            return _fill_percent(self, values)
        except LookupError, TypeError, ValueError:
            return self.untranslated() % values

    def format(self, *arguments: Any, **values: Any) -> Any:
        try:
            return Markup(self).format(*arguments, **values)  # noqa: S704 - it is escaped
        except LookupError, AttributeError, TypeError, ValueError:
            return self.untranslated().format(*arguments, **values)
