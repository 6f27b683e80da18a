"""Decide which asterisks and underscores of a translation are emphasis, and which are literal.

Markdown's rules cannot: they expect spaces between words, and take two wildcards for a pair of marks. The source can,
because its page shows how many of these signs are literal.

So `*prod*` in a translation of "It matches *prod*." stays a pattern with two wildcards, and `_안내서_를` in one of "The
**guide**." is emphasis, although a particle touches it. To settle a mark is to record that decision, by replacing it
with a sentinel character of text/sentinels.py.
"""

import re
from collections import Counter
from collections.abc import Iterator

from apiglot.text.inline import MASK, iter_nested_spans, mask_code_and_urls, show_prose
from apiglot.text.literals import find_page_code, mask_literals
from apiglot.text.sentinels import make_closing, make_literal, make_opening
from apiglot.text.urls import UNSPACED

_LOOSE_MARK = re.compile(rf"\*|(?<![^\W_{UNSPACED}])_|_(?![^\W_{UNSPACED}])")
"""An asterisk, or an underscore that is not inside a word."""
# The mark in `"*"` or `(_)`, with the quotation marks of many languages.
_QUOTED_MARK = re.compile(
    "|".join(
        rf"(?<={re.escape(opening)})(?:\*+|_+)(?={re.escape(closing)})"
        for opening, closing in ('""', "''", "«»", "»«", "“”", "„“", "„”", "‘’", "()", "[]", "（）", "「」", "『』")  # noqa: RUF001
    )
)
_VALUE_CHARACTER = r"[A-Za-z0-9*_]"
_VALUE = re.compile(rf"(?:{_VALUE_CHARACTER}|[./:-](?=[./:-]{{0,3}}{_VALUE_CHARACTER}))+")
"""A word with its signs: `*.example.com`, `*/scale`, `__init__`."""
# The text between two marks. It does not start like the rest of `*.example.com` or `*/scale`.
_WORDS = r"(?![\s*_.,/])[^*]{1,1000}?(?<![\s\\])"
_UNSPACED_CHARACTER = f"[{UNSPACED}\u3001-\u303f\uff01-\uff1f]"
"""A letter or punctuation that needs no space beside it."""
# `*not*`, `Pod**必须是**Lamp`. A Latin letter may touch a mark only if the mark's other side shows that this is no
# formula, such as `2*a*b`.
_PAIRED_STARS = (
    r"(?<![*\\/])"  # The pair continues no run of stars, escape or path.
    r"(?:(?<![A-Za-z0-9])|(?=\*+[^\x00-\x7f]))"  # It follows no Latin word, unless it starts in another script.
    rf"(?P<stars>\*{{1,3}}){_WORDS}"
    r"(?:(?<![,(\u3001\uff0c\uff08])|(?=\*\*))(?P=stars)"  # a single star after a comma or `(` closes nothing
    r"(?![*/])"  # No star or path follows,
    r"(?:(?![A-Za-z0-9])"  # and no Latin word,
    r"|(?<=[^\x00-\x7f]\*)"  # unless the pair ends in another script,
    r"|(?<=[^A-Za-z0-9]\*\*))"  # or is bold and ends with a sign: `**Note:**Set`.
)
_SPACED_LETTER = rf"[^\W{UNSPACED}]"
# `_안내서_를`. Underscores may touch a letter only beside an unspaced script, so `a_b_c` has no pair.
_PAIRED_UNDERSCORES = (
    rf"(?:(?<!{_SPACED_LETTER})|(?<!_)(?=_+{_UNSPACED_CHARACTER}))(?<![\\/])"  # before the pair
    rf"(?P<underscores>__?){_WORDS}(?<!_)(?P=underscores)"
    rf"(?![_/])(?:(?!{_SPACED_LETTER})|(?<={_UNSPACED_CHARACTER}_)|(?<={_UNSPACED_CHARACTER}__))"  # after the pair
)
_RUN = re.compile(r"\*+|_+")
_BESIDE_MARK = re.compile(r"[^\x00-\x7f](?=[*_])|(?<=[*_])[^\x00-\x7f]")
"""A character outside ASCII that touches a mark: both letters of `소**를`."""
# The wide ranges of these are slow to compile, and few texts need them, so `re` compiles them on first use.
_PAIRED_MARKS = f"{_PAIRED_STARS}|{_PAIRED_UNDERSCORES}"
_TOUCHING_LITERAL = f"{_UNSPACED_CHARACTER}{make_literal('*')}[{UNSPACED}]"
_SINGLE_OPENING = f"{_UNSPACED_CHARACTER}{make_opening('*')}(?!{make_opening('*')})"
_UNSPACED_LETTER = f"[{UNSPACED}]"
_TAGS = {1: ("<em>", "</em>"), 2: ("<strong>", "</strong>"), 3: ("<strong><em>", "</em></strong>")}
"""By the length of the mark."""


def protect_quoted_marks(text: str) -> str:
    """Make a mark literal if it stands alone in quotes or brackets, as the wildcard `"*"` does."""
    characters = list(text)
    for match in _QUOTED_MARK.finditer(mask_code_and_urls(text)):
        characters[match.start() : match.end()] = make_literal(match[0])
    return "".join(characters)


def settle_marks(translation: str, source: str, *, is_markdown: bool = False) -> str:
    """Replace the asterisks and underscores of a translation with sentinels that record what they mean.

    Args:
        translation: The msgstr.
        source: The msgid, in the form that `parse_spans` reads.
        is_markdown: Whether a CommonMark parser reads the result. It gets the marks that the source leaves open.
    """
    if "*" not in translation and "_" not in translation:
        return translation
    source_prose = show_prose(source)
    literal_marks = _LOOSE_MARK.findall(source_prose)
    prose = mask_code_and_urls(translation)
    # The marks that remain once the translation has as many literal ones as the source.
    spare = _count_marks(prose) - _count_marks(source_prose)

    characters = list(translation)
    candidates = _mask_values(prose, source_prose)
    source_has_emphasis = bool(_list_emphasis(source))
    # The pairs that `parse_spans` takes for emphasis without the help of the source.
    unambiguous = _list_emphasis(translation)
    for start, end, mark in _find_pairs(candidates, 0, len(candidates)):
        sign, width = mark[0], len(mark)
        if source_has_emphasis:
            is_emphasis = True
        elif sign in literal_marks:
            # Where words touch marks anyway, two wildcards look just like emphasis.
            is_emphasis = translation[start:end] in unambiguous and not re.search(
                _UNSPACED_LETTER, candidates[start:end]
            )
        else:
            is_emphasis = mark == "**" or translation[start:end] in unambiguous
        if is_emphasis and spare[mark] >= 2:  # noqa: PLR2004 - a pair
            spare[mark] -= 2
            characters[start : start + width] = make_opening(mark)
            characters[end - width : end] = make_closing(mark)

    # The remaining marks are literal. Those of the pairs are already sentinels, which `make_literal` leaves alone.
    for match in _LOOSE_MARK.finditer(prose):
        position = match.start()
        is_escaped = translation.endswith("\\", 0, position)
        is_known_literal = match[0] in literal_marks or candidates[position] == MASK
        is_left_to_parser = is_markdown and not is_known_literal
        if not is_escaped and not is_left_to_parser:
            characters[position] = make_literal(characters[position])
    return "".join(characters)


def spell_touching_emphasis(translation: str, source: str, markup: re.Pattern[str]) -> str:
    """Write emphasis that touches a word as HTML, which Markdown reads with any setting: `<em>램프</em>의`.

    The matches of `markup` stay as they are. A tag in a link's title would hide that title from text/guides/signs.py.
    """
    if "*" not in translation and "_" not in translation:
        return translation
    # Most languages have no such letters, and so need none of the patterns that are slow to compile.
    if not re.search(_UNSPACED_LETTER, "".join(_BESIDE_MARK.findall(translation))):
        return translation
    prose = mask_code_and_urls(markup.sub(lambda match: MASK * len(match[0]), translation))
    pairs = []
    for start, end, mark in _find_pairs(prose, 0, len(prose)):
        before, after = prose[start - 1 : start], prose[end : end + 1]
        is_in_name = mark == "_" and before.isalnum() and after.isalnum() and _has_only_joining_underscores(source)
        if re.search(_UNSPACED_LETTER, before + after) and not is_in_name:
            pairs.append((start, end, mark))
    if not pairs:
        return translation
    settled = settle_marks(translation, source, is_markdown=True)
    characters = list(translation)
    for start, end, mark in pairs:
        if settled.startswith(make_opening(mark), start):
            opening, closing = _TAGS[len(mark)]
            padding = [""] * (len(mark) - 1)
            characters[start : start + len(mark)] = [opening, *padding]
            characters[end - len(mark) : end] = [closing, *padding]
    return "".join(characters)


def _has_only_joining_underscores(source: str) -> bool:
    """Return whether a text has a name such as `YOUR_API_KEY`, which may become `내_API_키`, and no `_emphasis_`."""
    prose = mask_code_and_urls(source)
    return "_" in prose and "_" not in _LOOSE_MARK.findall(prose)


def restore_touching_stars(page: str) -> str:
    """Undo `spell_touching_emphasis` in a page's Markdown copy, wherever CommonMark reads stars: `*램프*의`."""
    if "<em>" not in page and "<strong>" not in page:
        return page
    characters = list(page)
    prose = mask_literals(page, find_page_code(page))
    for width, (opening, closing) in sorted(_TAGS.items(), reverse=True):
        for pair in re.finditer(rf"{opening}(?P<words>(?:(?!</?(?:em|strong)>)[^*\n])+){closing}", prose):
            start, end = pair.span()
            before, after = prose[start - 1 : start], prose[end : end + 1]
            # Stars beside other emphasis could pair with its marks.
            is_alone = before not in {"*", ">"} and after not in {"*", "<"}
            if is_alone and re.search(_UNSPACED_LETTER, before + after) and reads_stars(before, pair["words"], after):
                characters[start : pair.start("words")] = ["*" * width, *[""] * (len(opening) - 1)]
                characters[pair.end("words") : end] = ["*" * width, *[""] * (len(closing) - 1)]
    return "".join(characters)


def reads_stars(before: str, markup: str, after: str) -> bool:
    """Return whether CommonMark reads stars around some markup. It ignores one between punctuation and a letter."""
    opens = markup[:1].isalnum() or not before[-1:].isalnum()
    closes = markup[-1:].isalnum() or not after[:1].isalnum()
    return opens and closes


def settle_unspaced_bold(source: str) -> str:
    """Record the bold words of a source text in a language whose marks touch their neighbours: `これは**必須**です`."""
    if "**" not in source or source.isascii():
        return source
    prose = mask_code_and_urls(source)
    characters = list(source)
    for start, end, mark in _find_pairs(prose, 0, len(prose)):
        if mark == "**" and re.search(_UNSPACED_LETTER, prose[max(start - 1, 0) : end + 1]):
            characters[start : start + len(mark)] = make_opening(mark)
            characters[end - len(mark) : end] = make_closing(mark)
    return "".join(characters)


def has_ambiguous_marks(shown: str) -> bool:
    """Return whether a result of `settle_marks` has a literal asterisk that could as well be one of its marks."""
    return bool(re.search(_TOUCHING_LITERAL, shown) and re.search(_SINGLE_OPENING, shown))


def _count_marks(prose: str) -> Counter[str]:
    """Count `*`, `**`, `_` and `__` separately, so that two wildcards cannot use up the marks of bold words."""
    return Counter(run[0] for run in _RUN.finditer(prose) if _LOOSE_MARK.match(prose, run.start()))


def _list_emphasis(text: str) -> list[str]:
    return [span.typed for span in iter_nested_spans(text) if span.kind in {"strong", "emphasis"}]


def _mask_values(prose: str, source_prose: str) -> str:
    """Hide the marks that cannot be emphasis: those in quotes, and those in a value that the source has too."""
    values = {value for value in _VALUE.findall(source_prose) if value.strip("*_") and _LOOSE_MARK.search(value)}
    prose = _QUOTED_MARK.sub(lambda match: MASK * len(match[0]), prose)
    return _VALUE.sub(lambda match: MASK * len(match[0]) if match[0] in values else match[0], prose)


def _find_pairs(prose: str, start: int, end: int) -> Iterator[tuple[int, int, str]]:
    """Yield the start, the end and the mark of each pair of marks, and of the pairs inside it."""
    for match in re.finditer(_PAIRED_MARKS, prose[start:end]):
        mark = match["stars"] or match["underscores"]
        first, last = start + match.start(), start + match.end()
        yield first, last, mark
        if match["stars"]:
            yield from _find_pairs(prose, first + len(mark), last - len(mark))
