"""Find the locale that can stand in for another: `ja` for `ja-JP`, but never `sr` (Cyrillic) for `sr-Latn`."""

from collections.abc import Iterable, Sequence
from functools import cache
from typing import NamedTuple

from apiglot.config import language_of

_ALIASES = {"sh": "sr_latn", "tl": "fil"}
"""Old codes, which Material still uses."""
_SCRIPT_LENGTH = 4


class _Subtags(NamedTuple):
    """The parts of a locale code, in lower case. A part that the code does not state is empty."""

    language: str
    script: str = ""
    region: str = ""


def match_locales(language: str, codes: Sequence[str]) -> list[str]:
    """Return the locales that can serve a site's language, the best first."""
    # Themes and catalogs often disagree on whether a language has a region: `pt` and `pt-PT`.
    regional = [code for code in codes if language_of(code) == language.lower() and have_same_script(code, language)]
    return list(dict.fromkeys([*rank_locales(language, codes), *regional]))


def rank_locales(locale: str, candidates: Iterable[str]) -> list[str]:
    """Return the candidates that can serve the readers of a locale, the closest first.

    A candidate has the locale's language and script. If it names a region, that must be the locale's own or, for a
    locale without one, its most likely region: `pt-BR` serves `pt`, but not `pt-PT`. Letter case and the choice
    between `-` and `_` do not matter.
    """
    wanted = _parse(locale)
    same, general, regional = [], [], []
    for candidate in candidates:
        offered = _parse(candidate)
        if offered == wanted:
            same.append(candidate)
        elif offered.language != wanted.language or _complete(offered).script != _complete(wanted).script:
            continue
        elif not offered.region:
            general.append(candidate)
        elif offered.region == _complete(wanted).region:
            regional.append(candidate)
    return [*same, *regional, *general] if wanted.region else [*same, *general, *regional]


def find_closest_locale(locale: str, candidates: Iterable[str]) -> str:
    """Return the first result of `rank_locales`, or an empty string."""
    return next(iter(rank_locales(locale, candidates)), "")


def have_same_script(locale: str, other: str) -> bool:
    """Return whether two locales are written in the same script, stated or most likely."""
    return find_script(locale) == find_script(other)


@cache
def find_script(locale: str) -> str:
    """Return the stated or most likely script of a locale: `Cyrl` for `uk`, `Latn` for `sr-Latn`, "" if unknown."""
    return _complete(_parse(locale)).script.title()


def uses_latin_script(locale: str) -> bool:
    """Return whether a locale is written in Latin letters, as an unknown one is assumed to be."""
    return find_script(locale) in {"Latn", ""}


def language_tag(locale: str) -> str:
    """Return a locale as a BCP 47 tag: `pt-BR`."""
    return locale.replace("_", "-")


def _parse(locale: str) -> _Subtags:
    code = locale.lower().replace("-", "_")
    language, *others = _ALIASES.get(code, code).split("_")
    scripts = [subtag for subtag in others if len(subtag) == _SCRIPT_LENGTH and subtag.isalpha()]
    regions = [subtag for subtag in others if len(subtag) < _SCRIPT_LENGTH]
    return _Subtags(language, script=next(iter(scripts), ""), region=next(iter(regions), ""))


@cache
def _complete(stated: _Subtags) -> _Subtags:
    """Fill in the script and region that CLDR considers most likely: `zh-TW` is written in `Hant`."""
    from babel.core import get_global  # noqa: PLC0415 - slow to load, and most locales match exactly

    likely_subtags = get_global("likely_subtags")
    keys = (f"{stated.language}_{stated.script.title()}", f"{stated.language}_{stated.region.upper()}", stated.language)
    matches = [likely_subtags[key] for key in keys if key in likely_subtags]
    likely = _parse(matches[0] if matches else stated.language)
    return _Subtags(stated.language, script=stated.script or likely.script, region=stated.region or likely.region)
