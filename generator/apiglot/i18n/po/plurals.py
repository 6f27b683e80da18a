"""Plural rules: the default for a new catalog, and the rule that an existing catalog declares.

The defaults are listed here because Babel's change between its releases, and these end up in committed files.
"""

import gettext
import re
from collections.abc import Callable
from functools import lru_cache
from typing import NamedTuple

_ENGLISH = "nplurals=2; plural=(n != 1);"
_FEW = "n % 10 >= 2 && n % 10 <= 4 && (n % 100 < 12 || n % 100 > 14)"
_ONE = "n % 10 == 1 && n % 100 != 11"
_RULES = {
    "bo dz id ig ja jv km ko lo ms my su th vi wo yo yue zh": (1, "0"),
    "ak am as bn fa fil fr gu hi hy kn ln mg oc pa pt si ti tl zu": (2, "(n > 1)"),
    "pt_pt": (2, "(n != 1)"),
    "is mk": (2, f"{_ONE} ? 0 : 1"),
    "be bs hr ru sr uk": (3, f"{_ONE} ? 0 : {_FEW} ? 1 : 2"),
    "cs sk": (3, "n == 1 ? 0 : n >= 2 && n <= 4 ? 1 : 2"),
    "pl": (3, f"n == 1 ? 0 : {_FEW} ? 1 : 2"),
    "lt": (3, f"{_ONE} ? 0 : n % 10 >= 2 && (n % 100 < 10 || n % 100 >= 20) ? 1 : 2"),
    "lv": (3, f"{_ONE} ? 0 : n != 0 ? 1 : 2"),
    "ro": (3, "n == 1 ? 0 : n == 0 || (n % 100 > 0 && n % 100 < 20) ? 1 : 2"),
    "dsb hsb sl": (4, "n % 100 == 1 ? 0 : n % 100 == 2 ? 1 : n % 100 == 3 || n % 100 == 4 ? 2 : 3"),
    "gd": (4, "n == 1 || n == 11 ? 0 : n == 2 || n == 12 ? 1 : n > 2 && n < 20 ? 2 : 3"),
    "mt": (4, "n == 1 ? 0 : n == 0 || (n % 100 > 1 && n % 100 < 11) ? 1 : n % 100 > 10 && n % 100 < 20 ? 2 : 3"),
    "ga": (5, "n == 1 ? 0 : n == 2 ? 1 : n >= 3 && n <= 6 ? 2 : n >= 7 && n <= 10 ? 3 : 4"),
    "ar": (6, "n == 0 ? 0 : n == 1 ? 1 : n == 2 ? 2 : n % 100 >= 3 && n % 100 <= 10 ? 3 : n % 100 >= 11 ? 4 : 5"),
    "cy": (6, "n == 0 ? 0 : n == 1 ? 1 : n == 2 ? 2 : n == 3 ? 3 : n == 6 ? 4 : 5"),
}
_BY_LANGUAGE = {
    language: f"nplurals={size}; plural={expression};"
    for languages, (size, expression) in _RULES.items()
    for language in languages.split()
}


class PluralRule(NamedTuple):
    """A parsed Plural-Forms header."""

    size: int
    """The number of forms."""
    select: Callable[[int], int]
    """Maps a count to the index of its form."""


def plural_forms(locale: str) -> str:
    """Return the Plural-Forms value for a new catalog. A language that is not listed gets the English rule."""
    code = locale.lower().replace("-", "_")
    return _BY_LANGUAGE.get(code) or _BY_LANGUAGE.get(code.partition("_")[0], _ENGLISH)


@lru_cache(maxsize=256)
def parse_plural_forms(value: str) -> PluralRule | None:
    """Parse a Plural-Forms value. Return None if it is malformed or selects a form that it does not declare."""
    size = re.search(r"nplurals\s*=\s*([1-9])\b", value)
    expression = re.search(r"\bplural\s*=([^;]+)", value)
    if not size or not expression:
        return None
    try:
        rule = PluralRule(int(size[1]), gettext.c2py(expression[1].strip()))
        return rule if all(0 <= rule.select(count) < rule.size for count in range(1001)) else None
    except ValueError, SyntaxError, ArithmeticError:
        return None


def plural_rule(locale: str, header: tuple[tuple[str, str], ...] = ()) -> PluralRule:
    """Return the rule in a catalog's header, or the locale's default if the header has no valid one."""
    rule = parse_plural_forms(dict(header).get("Plural-Forms", "")) or parse_plural_forms(plural_forms(locale))
    assert rule is not None
    return rule
