"""The gettext functions of page templates.

Jinja's own new-style functions apply `%` formatting to every message, so "25% of pods" would raise, and a mistake in a
translation would stop the build. These fill named placeholders only, then escape the result.
"""

import re
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import NoReturn

from apiglot.i18n.translations import Translations
from apiglot.text.translated.direction import mark_direction
from apiglot.writers import markdown

_PLACEHOLDER = re.compile(r"%\((\w+)\)[sd]")


class EscapedText(str):
    """A translated UI string, escaped for a line, term or table cell."""

    __slots__ = ("pattern", "plain")
    plain: str
    """The text before escaping."""
    pattern: str
    """The text before `%(num)s` was filled, because a `trans` block can give `num` another value."""

    def __mod__(self, values: object) -> str:
        """Fill placeholders. `{% trans %}` compiles to this operator."""
        if not isinstance(values, Mapping):
            return str(self) % values
        # `%%` is a literal percent sign.
        parts = [_fill(part, values) for part in self.pattern.split("%%")]
        return _escape("%".join(parts))

    def _refuse_format(self, /, *_args: object, **_values: object) -> NoReturn:
        """Refuse Babel's idiom `_('…').format(…)`, which cannot work because the braces are escaped already."""
        raise TypeError(".format() cannot fill a translated string (write _('… {name} …', name=value) instead)")

    # Jinja's sandbox would replace a method that is itself named `format`.
    format = format_map = _refuse_format


def unescaped(text: object) -> str:
    """Return the text of a value for a helper that does its own escaping."""
    return text.plain if isinstance(text, EscapedText) else str(text)


def gettext_functions(translations: Translations) -> dict[str, Callable[..., str]]:
    """Return `_`, `gettext`, `pgettext`, `ngettext` and `npgettext` for one locale."""

    def gettext(msgid: str, context: str = "", /, **values: object) -> str:
        return _escape(_fill(translations.ui(msgid, context, **values), values))

    def npgettext(context: str, singular: str, plural: str, number: int, /, **values: object) -> str:
        text = translations.ui_plural(singular, plural, number, context, **values)
        return _escape(_fill(text, {"num": number, **values}), text)

    return {
        "_": gettext,
        "gettext": gettext,
        "pgettext": lambda context, msgid, /, **values: gettext(msgid, context, **values),
        "ngettext": lambda *arguments, **values: npgettext("", *arguments, **values),
        "npgettext": npgettext,
    }


def _fill(text: str, values: Mapping[str, object]) -> str:
    """Replace each `%(name)s` that has a value, and leave the others as they are."""
    if not values:
        return text
    return _PLACEHOLDER.sub(lambda match: unescaped(values.get(match[1], match[0])), text)


@lru_cache(maxsize=4096)
def _escape(text: str, pattern: str = "") -> EscapedText:
    escaped = EscapedText(mark_direction(markdown.cell(text)))
    escaped.plain = text
    escaped.pattern = pattern or text
    return escaped
