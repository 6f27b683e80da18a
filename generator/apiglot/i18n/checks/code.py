"""What a translation must take over unchanged: placeholders, code, addresses, tags, names of the API, and numbers.

In: a message; for names those of the API. Out: hits. Placeholders (`{kind}`) count only in messages whose braces are
placeholders, elsewhere braces are text. Of code, addresses and `<tags>` a translation has the same ones as the English;
how often each stands, and in which order, is the language's. Numbers keep the units that are joined to them (`25%`,
`30s`, `100Mi`), `30 seconds` may become 30 секунд; decimal commas, grouped digits and English number words ("two") are
allowed for.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import Pair, english_words, singulars
from apiglot.i18n.grammar import MODIFIERS, PAIR_OF, PLACEHOLDER, missing_forms
from apiglot.output import listed

_DOUBLED = re.compile(r"\{\{[^{}]*\}\}?|\{[^{}]*\}\}")
_PARTICLE = re.compile(r"(으로|로|을|를|은|는|이|가|과|와)(?![가-힣(])")
_SHOWN = 8


def placeholder_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """Placeholders that are missing or unknown, and their modifiers."""
    if not pair.has_placeholders or ("{" not in pair.entry.msgid and "{" not in pair.entry.msgstr):
        return
    known = {match[2] for match in PLACEHOLDER.finditer(pair.entry.msgid)}
    modifiers = MODIFIERS.get(context.language, {})
    used = set()
    for match in PLACEHOLDER.finditer(pair.entry.msgstr):
        name, sign, modifier = match[2], match[3], match[4]
        used.add(name)
        if name not in known:
            yield hit("placeholder-unknown", *match.span(), name=match[0].strip("`"))
        elif sign and modifier not in modifiers.get(sign, ()):
            usual = ", ".join(f"{first}{each}" for first, group in modifiers.items() for each in sorted(group))
            yield hit(
                "modifier-unknown",
                *match.span(),
                name=match[0].strip("`"),
                locale=context.locale,
                known=usual or "none",
            )
        elif context.language == "ko" and not sign:
            yield from _bare_particle(pair.entry.msgstr, match)
    if (doubled := _DOUBLED.search(pair.entry.msgstr)) and not _DOUBLED.search(pair.entry.msgid):
        # Only the inner pair would be filled.
        yield hit("placeholder-unknown", *doubled.span(), name=doubled[0])
    for name in sorted(known - used):
        yield hit("placeholder-missing", name=f"{{{name}}}")


def _bare_particle(msgstr: str, placeholder: re.Match[str]) -> Iterator[Hit]:
    particle = _PARTICLE.match(msgstr, placeholder.end())
    if particle:
        name = placeholder[2]
        better = f"{{{name}|{PAIR_OF[particle[1]]}}}"
        yield hit("modifier-missing", placeholder.start(), particle.end(), name=f"{{{name}}}", better=better)


def reading_hits(context: Context) -> Iterator[Hit]:
    """One hit for all the names that the grammar has to guess."""
    guessed = missing_forms(context.locale, context.glossary, context.fillers)
    if guessed:
        yield hit("reading-missing", names=listed(guessed, _SHOWN))


_LEFT = re.compile(
    r"[\[(<{]{1,2}(?:mt|gt|ai|auto)[\])>}]{1,2}|\bmt:|(?<!_)_{2,}[a-z]{2,}_?\d*_{2,}|\bx?ph\d+x?\b|[⟦⟧]|\[\[\d+\]\]|&(?:quot|amp|lt|gt|#39|nbsp);"
    r"|(?:машинн\w+|автоматичн\w+) переклад\w*|(?:기계|자동) ?번역|machine[- ]translat\w+"
)
"""What a machine left, in lower case."""
_PLAIN = re.compile(r"[A-Za-z_][\w.-]+")


def markup_hits(pair: Pair, _context: Context) -> Iterator[Hit]:
    """Code, addresses and tags that differ."""
    english, translation = pair.english, pair.translation
    if "`" in english.raw or "`" in translation.raw:
        yield from _code(pair)
    if english.addresses != translation.addresses:
        yield from _different("link-different", english.addresses, translation.addresses, pair.entry.msgstr)
    if english.tags != translation.tags:
        yield from _different("tag-different", english.tags, translation.tags, pair.entry.msgstr)
    source = pair.entry.msgid.lower()
    for match in _LEFT.finditer(translation.lower) if "translat" not in source else ():
        if match[0] not in source:
            yield hit("tag-left", *match.span(), marker=translation.prose[slice(*match.span())])


def _code(pair: Pair) -> Iterator[Hit]:
    wanted, found = pair.english.codes, pair.translation.codes
    if pair.has_placeholders:
        # The backticks around a placeholder are part of the sentence; its modifier is judged by `placeholder_hits`.
        wanted, found = (frozenset(PLACEHOLDER.sub(r"{\2}", code) for code in codes) for codes in (wanted, found))
    if wanted != found:
        yield from _different("code-different", _ticked(wanted), _ticked(found), pair.entry.msgstr)
    prose = pair.translation.prose
    for code in sorted(wanted & found):
        bare = _bare(code).search(prose) if code in prose and _PLAIN.fullmatch(code) else None
        if bare and not _bare(code).search(pair.english.prose):
            yield hit("code-different", *bare.span(), what=f"{code} stands without backticks; put them around it")


@lru_cache(maxsize=4096)
def _bare(code: str) -> re.Pattern[str]:
    return re.compile(rf"(?<![A-Za-z0-9_.-]){re.escape(code)}(?![A-Za-z0-9_-]|\.[A-Za-z])")


def _ticked(codes: frozenset[str]) -> frozenset[str]:
    return frozenset(f"`{code}`" for code in codes)


def _different(check: str, wanted: frozenset[str], found: frozenset[str], msgstr: str) -> Iterator[Hit]:
    for each in sorted(wanted - found):
        yield hit(check, what=f"{each} of the English is missing; put it in as it stands")
    for each in sorted(found - wanted):
        start = max(msgstr.find(each), 0)
        yield hit(check, start, start + len(each), what=f"the English has no {each}; write what the English has")


_OPENING = re.compile(r"[A-Za-z_]\w*")


def identifier_hits(pair: Pair, context: Context) -> Iterator[Hit]:
    """Identifiers of one text that the other one lacks; those in backticks are judged by `markup_hits`."""
    names = context.names
    wanted = names.of_english(pair.entry.msgid)
    found = names.of(pair.translation)
    if wanted == found:
        return
    opening = _OPENING.match(pair.entry.msgid)
    leading = opening[0] if opening else ""
    # `PodInfoOnMount says …`: Go's comments begin with Go's name of the field, whose page has the one of manifests.
    in_go = leading[:1].lower() + leading[1:] in names.fields - names.kinds and leading not in names.kinds
    for name in sorted(wanted - found - names.of_code(pair.translation) - ({leading} if in_go else set())):
        if not _has_variant(name, found, leading):
            yield hit("identifier-missing", name=name)
    for name in sorted(found - wanted - names.of_code(pair.english)):
        if not _has_variant(name, wanted, leading):
            start = max(pair.translation.prose.find(name), 0)
            yield hit("identifier-added", start, start + len(name), name=name)


def _has_variant(name: str, others: frozenset[str], leading: str) -> bool:
    """Whether the other text has the name in another number, or, where it opens the English, in another letter case."""
    if any(name in singulars(other) or other in singulars(name) for other in others):
        return True
    return name.lower() == leading.lower() and any(other.lower() == name.lower() for other in others)


_DIGIT = re.compile(r"\d")
_UNIT = r"(?:%|[KMGTPE]i?B?|ms|us|ns|[smhdkmn])(?![A-Za-z0-9])"
_NUMBER = re.compile(
    # 1h30m, then anything with one unit or none.
    r"\d+(?:(?:\.\d+)?[hms](?:\d+(?:\.\d+)?[hms])+(?![A-Za-z0-9])"
    rf"|(?:[.,]\d+)*(?:[ \u00a0\u202f]?%|{_UNIT})?)"
)
_NAME = re.compile(r"[A-Za-z0-9_]")
_GROUPED = re.compile(r"(?<![\d.,])\d{1,3}(?:[ \u00a0\u202f]\d{3})+(?![\d])")
_THOUSANDS = re.compile(r"\d{1,3}(?:,\d{3})+(?!\d)")
_DECIMAL_COMMA = re.compile(r"(\d),(\d)")
_VERSION = re.compile(r"(?<![A-Za-z0-9_])v\d+(?:\.\d+)*(?:(?:alpha|beta)\d+)?(?![A-Za-z0-9_])")
_SMALL = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
)  # fmt: skip
_TENS = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_OTHERS = {
    "1": ("first", "single", "once"),
    "2": ("second", "twice", "both", "double"),
    "3": ("third", "triple"),
    "4": ("fourth",),
    "5": ("fifth",),
}


def _number_words() -> dict[str, frozenset[str]]:
    words = {str(number): word for number, word in enumerate(_SMALL)}
    for ten, word in enumerate(_TENS, start=2):
        words[f"{ten}0"] = word
        words |= {f"{ten}{unit}": f"{word}-{_SMALL[unit]}" for unit in range(1, 10)}
    words["100"] = "hundred"
    return {number: frozenset((word, *_OTHERS.get(number, ()))) for number, word in words.items()}


_WORDS = _number_words()


def number_hits(pair: Pair, _context: Context) -> Iterator[Hit]:
    """Numbers and versions that differ."""
    source, target = pair.english.prose, pair.translation.prose
    has_numbers = _DIGIT.search(source)
    if not has_numbers and not _DIGIT.search(target):
        return
    wanted = _numbers(source) if has_numbers else {}
    found = _numbers(target)
    if wanted.keys() != found.keys():
        yield from _different_numbers(pair, wanted, found)
    for version in sorted(set(_VERSION.findall(source)) - set(_VERSION.findall(target))):
        if version not in pair.entry.msgstr and version[1:] not in found:
            yield hit("version-missing", version=version)


def _different_numbers(pair: Pair, wanted: dict[str, int], found: dict[str, int]) -> Iterator[Hit]:
    wanted = {_plain(number): start for number, start in wanted.items()}
    if wanted.keys() == found.keys():
        return
    localised = _localised(pair.translation.prose)
    if wanted.keys() == localised.keys():
        return
    if len(wanted.keys() ^ localised.keys()) < len(wanted.keys() ^ found.keys()):
        found = localised
    # A number may stand in code of the other text: `"3"` for 3.
    for number in sorted(wanted.keys() - found.keys()):
        if not any(number in code for code in pair.translation.codes):
            yield hit("number-different", what=f"{number} of the English is missing; put it in")
    for number in sorted(found.keys() - wanted.keys()):
        if _is_said(number, pair):
            continue
        start = found[number]
        what = f"the English has no {number}; write what it has"
        yield hit("number-different", start, start + len(number), what=what)


def _is_said(number: str, pair: Pair) -> bool:
    words = _WORDS.get(number)
    if words and any(
        word in words or not words.isdisjoint(word.split("-")) for word in english_words(pair.entry.msgid).words
    ):
        return True
    return any(number in code for code in pair.english.codes)


@lru_cache(maxsize=65536)
def _numbers(prose: str) -> dict[str, int]:
    found: dict[str, int] = {}
    for match in _NUMBER.finditer(prose):
        number, start = match[0], match.start()
        # Digits of a name are no number: IPv4, v1beta1.
        if start and _NAME.match(prose[start - 1]):
            continue
        if number[-1] == "%":
            number = number[:-1].rstrip(" \u00a0\u202f") + "%"
        found.setdefault(number, start)
    return found


def _plain(number: str) -> str:
    return number.replace(",", "") if _THOUSANDS.fullmatch(number) else number


def _localised(prose: str) -> dict[str, int]:
    """The numbers of a prose whose digits are grouped by spaces, with a comma before decimals."""
    joined = _GROUPED.sub(lambda match: re.sub(r"\D", "", match[0]).ljust(len(match[0])), prose)
    return {
        _plain(number) if _THOUSANDS.fullmatch(number) else _DECIMAL_COMMA.sub(r"\1.\2", number): start
        for number, start in _numbers(joined).items()
    }
