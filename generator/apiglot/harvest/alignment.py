"""A translated text in pieces, each for its message and with names and code as the English has them.

In: the blocks of an English description, each with its kind, and a translation of the whole. Out: a translation for
each block, or why there is none. Blocks belong together where their number and kinds agree. Where a page joined or
split them, names, numbers and the count of sentences say where each begins, if they leave one way only. Entries that
begin with a value or another quoted term are known by it. Likeness decides nothing.

Of a piece the words are untouched. Pages wrap names and addresses, lead to their own language, put code in backticks or
leave them out, and escape what Markdown would read: `fitted` writes all that as the English does.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from itertools import accumulate, groupby, islice, pairwise

from apiglot.i18n.checks.pair import MaskedText, Names, mask_english, singular_candidates
from apiglot.i18n.grammar import PAIR_BY_PARTICLE
from apiglot.model.text import Description, parse
from apiglot.model.text_blocks import translatable
from apiglot.model.text_inline import spans, split_sentence
from apiglot.model.text_marks import sentences as marked_sentences

Block = tuple[str, str]
"""(kind, text): `paragraph`, `list item`, `value Retain`."""

_VALUE = "value "
# `"Delete" means`, `` `"Delete"` (default): means``, `Delete - means`; also the term alone.
_TERM = re.compile(
    r"""(?:(?P<mark>[`"'«“„]+)(?P<quoted>[^`"'»”“]*)[`"'»”“]+|(?P<plain>[\w./*+-]*[\w*]))(?P<rest>(?:\s|:|$).*)""",
    re.DOTALL,
)
_BETWEEN = re.compile(r"\A\s*(?:\([^()]*\)\s*)?(?:[:—–-]\s+)?")
"""What stands between a value and its meaning."""
_LATIN = re.compile(r"[A-Za-z0-9][A-Za-z0-9_./:#-]*[A-Za-z0-9]|[0-9]")
# `is the "next key". This`: a stop behind a quote ends a sentence, too.
_AFTER_QUOTE = re.compile(r"(?<=[\"'”»]\.) +(?=\S)")
_MOST_CUTS, _MOST_SENTENCES = 1000, 60
_SLACK = 15
"""How many characters more or less say nothing of a text's length."""


class Misfit(Exception):  # noqa: N818 - no error, but the reason why a text is doubtful
    """The blocks of a page and of the API do not belong together for certain."""


def blocks(description: Description) -> tuple[Block, ...]:
    """The texts of a description, in the order of message paths."""
    return tuple((kind, said.text) for kind, said in translatable(description.blocks))


def unsaid(block: Block, translation: str, said: AbstractSet[str]) -> tuple[str, str]:
    """A block and its translation without the sentences that marks say on a page; nothing where they say all of it.

    Raises:
        Misfit: nothing says which sentences of the translation those are.
    """
    kind, text = block
    if kind != "paragraph" or not said:
        return text, translation
    runs = [(is_said, " ".join(run)) for is_said, run in groupby(marked_sentences(text), said.__contains__)]
    if len(runs) == 1:
        return ("", "") if runs[0][0] else (text, translation)
    try:
        parts = _regrouped([(kind, run) for _, run in runs], [(kind, translation)])
    except Misfit:
        marked = " ".join(run for is_said, run in runs if is_said)
        raise Misfit(f"a mark says “{marked}” beside the text; take it out of the translation") from None
    kept = [(run, part) for (is_said, run), part in zip(runs, parts, strict=True) if not is_said]
    return " ".join(run for run, _ in kept), _joined(part for _, part in kept)


def aligned(english: Sequence[Block], translation: str) -> tuple[str, ...]:
    """A translation for each block; empty where a page says nothing of a value.

    Raises:
        Misfit: the page has other blocks, and nothing says which belongs where.
    """
    translated = blocks(parse(translation, whole=True))
    if [kind for kind, _ in english] == [kind for kind, _ in translated] and all(
        _term(*block) in "".join(other) for block, other in zip(english, translated, strict=True)
    ):
        return tuple(_paired(english, translated))
    terms, wanted, rest, found = _sorted_out(english, translated)
    named = [term for term in terms if term]
    if 2 * len(found.keys() & {*named}) < len(named):
        raise Misfit(f"of the API's {len(named)} entries the page has {len(found)}")
    texts = iter(_paired(wanted, rest))
    return tuple(found.get(term, "") if term else next(texts) for term in terms)


def surplus(english: Sequence[Block], translation: str) -> int:
    """How many sentences a page has more, or fewer, than some blocks."""
    _, wanted, rest, _ = _sorted_out(english, blocks(parse(translation, whole=True)))
    return abs(
        sum(len(list(sentences(text))) for _, text in rest) - sum(len(list(sentences(text))) for _, text in wanted)
    )


def _sorted_out(
    english: Sequence[Block], translated: Sequence[Block]
) -> tuple[list[str], list[Block], list[Block], dict[str, str]]:
    """The term of each block, the blocks without one, and the page's: those without a term, and those by term."""
    terms = [_term(kind, text) for kind, text in english]
    named = [term for term in terms if term]
    if len({*named}) < len(named):
        terms, named = [""] * len(english), []
    listed = frozenset(_entry(*block)[0] for block in english)
    rest, found = _by_term(translated, frozenset(named), listed)
    return terms, [block for block, term in zip(english, terms, strict=True) if not term], rest, found


def _term(kind: str, text: str) -> str:
    """What an entry is about: the value of an enum, or the quoted word that a list entry begins with."""
    if kind.startswith(_VALUE):
        return kind
    term, mark, _ = _entry(kind, text)
    return term if mark else ""


def _entry(kind: str, text: str) -> tuple[str, str, str]:
    """The term that a list entry begins with, the marks before it, and the rest of the entry; nothing for others."""
    match = _TERM.fullmatch(text) if kind == "list item" else None
    return (match["quoted"] or match["plain"] or "", match["mark"] or "", match["rest"]) if match else ("", "", "")


def _by_term(
    translated: Sequence[Block], terms: frozenset[str], listed: frozenset[str]
) -> tuple[list[Block], dict[str, str]]:
    """The blocks without entries that are known by their terms, and those by term.

    The title above the values of an enum is no text of the API, nor is a list of bare values. Where the API speaks of
    the values twice, in a list (`listed` has its terms) and in the enum, so does the page, in that order.
    """
    rest: list[Block] = []
    found: dict[str, str] = {}
    often = Counter(_entry(*block)[0] for block in translated)
    waiting = {term for term in listed if often[term] > 1 and _VALUE + term in terms}
    in_values = False
    for kind, text in translated:
        term, mark, meaning = _entry(kind, text)
        is_value = kind == "list item" and (
            (_VALUE + term in terms and term not in waiting and bool(term or mark))
            or (mark != "" and not meaning.strip())
        )
        if is_value:
            if not in_values and rest and rest[-1][1].endswith((":", "：")):
                rest.pop()
            found.setdefault(_VALUE + term, _BETWEEN.sub("", meaning))
        elif mark and term in terms:
            found.setdefault(term, text)
        else:
            rest.append((kind, text))
        waiting.discard(term)
        in_values = is_value
    return rest, found


def _paired(wanted: Sequence[Block], translated: Sequence[Block]) -> list[str]:
    if [kind for kind, _ in wanted] == [kind for kind, _ in translated]:
        texts = [text for _, text in translated]
        if not _is_balanced([text for _, text in wanted], texts, swing=2):
            raise Misfit("a text of the page is much longer than others, as if it held two")
        return texts
    if len(wanted) == 1 and all(kind == "paragraph" for kind, _ in translated):
        return [_joined(text for _, text in translated)]
    return _regrouped(wanted, translated)


def _regrouped(wanted: Sequence[Block], translated: Sequence[Block]) -> list[str]:
    """The sentences of the page in the blocks of the API: the page put whole paragraphs together."""
    parts = [(part, "" if number else kind) for kind, text in translated for number, part in enumerate(sentences(text))]
    found = list(islice(_cuts(wanted, parts), _MOST_CUTS)) if wanted and len(parts) <= _MOST_SENTENCES else []
    english = [len(list(sentences(text))) for _, text in wanted]
    cuts = found[0] if len(found) == 1 else english if english in found else []
    ends = [0, *accumulate(cuts)]
    texts = [_joined(part for part, _ in parts[start:end]) for start, end in pairwise(ends)]
    if not cuts or not _is_balanced([text for _, text in wanted], texts):
        raise Misfit(f"the page has {_counted(translated)}, the API {_counted(wanted)}, and no names tell them apart")
    return texts


def _is_balanced(english: Sequence[str], translated: Sequence[str], *, swing: float = 1.6) -> bool:
    """Whether each text has about its share of the whole; a stop that is missing moves a sentence to its neighbour."""
    share = sum(map(len, translated)) / max(1, sum(map(len, english)))
    pairs = ((len(text) * share, len(other)) for text, other in zip(english, translated, strict=True))
    return all(expected / swing - _SLACK < length < expected * swing + _SLACK for expected, length in pairs)


def _cuts(wanted: Sequence[Block], parts: Sequence[tuple[str, str]]) -> Iterator[list[int]]:
    """Every way to deal the sentences out to the blocks: how many each gets, one at the least.

    A block of the page begins a block of the same kind, and whatever it holds beyond that are paragraphs. A name, a
    number or an address stands in a block whose English has it, if any has.
    """
    known = [frozenset(_words(text)) for _, text in wanted]
    every = frozenset().union(*known)
    foreign = [[_fixed(part) & every - each for part, _ in parts] for each in known]

    hopeless: set[tuple[int, int]] = set()

    def dealt(block: int, start: int) -> Iterator[list[int]]:
        if block == len(wanted) or start == len(parts):
            yield from [[]] if block == len(wanted) and start == len(parts) else []
            return
        if (block, start) in hopeless or (parts[start][1] or "paragraph") != wanted[block][0]:
            return
        hopeless.add((block, start))
        for end in range(start + 1, len(parts) + 1):
            if foreign[block][end - 1] or (end - 1 > start and parts[end - 1][1]):
                return
            for rest in dealt(block + 1, end):
                hopeless.discard((block, start))
                yield [end - start, *rest]

    return dealt(0, 0)


def _fixed(text: str) -> frozenset[str]:
    """What a translation took over: every Latin word in another script, else names, numbers and code."""
    letters = [letter.isascii() for letter in text if letter.isalpha()]
    if 2 * sum(letters) < len(letters):
        return frozenset(_words(text))
    return frozenset(word for word in _words(text) if not word.isalpha()) | frozenset(
        map(str.lower, MaskedText(text).codes)
    )


def _words(text: str) -> Iterator[str]:
    """Latin words and numbers, whatever their letter case and number."""
    return (word.lower().rstrip("s") for word in _LATIN.findall(text))


def sentences(text: str) -> Iterator[str]:
    """The sentences of a text in any language."""
    while text:
        sentence, text = split_sentence(text)
        yield from _AFTER_QUOTE.split(sentence)


def _joined(texts: Iterable[str]) -> str:
    """Sentences in a row; Chinese ones have no space between them."""
    return re.sub(r"(?<=[。！？]) ", "", " ".join(texts))


def _counted(found: Sequence[Block]) -> str:
    kinds = [kind.partition(" ")[0] for kind, _ in found]
    names = {"paragraph": "paragraph", "list": "list entry", "cell": "cell", "value": "value"}
    plurals = {"list entry": "list entries"}
    counts = ((kinds.count(kind), name) for kind, name in names.items() if kind in kinds)
    return " and ".join(f"{n} {name if n == 1 else plurals.get(name, name + 's')}" for n, name in counts) or "nothing"


_ESCAPED = re.compile(r"\\([*<>_|\[\]`\"'#])")
_LOCALE = re.compile(r"\A/[a-z]{2}(?:-[a-z]{2})?(?=/)")
_LINK = re.compile(r"\[([^\[\]]*)\]\(([^()\s]*)\)")
_CODE = re.compile(r"`([^`]+)`")
_PARTICLE = re.compile(r"\{(\w+)\}(으로|로|을|를|은|는|이|가|과|와)(?![가-힣(])")


def fitted(msgid: str, translation: str, names: Names) -> str:
    """The translation as it may stand in a catalog."""
    source = mask_english(msgid)
    if "\\" not in msgid:
        translation = _ESCAPED.sub(r"\1", translation)
    if "**" not in msgid:
        translation = translation.replace("**", "")
    translation = _CODE.sub(lambda match: match[0] if match[1] in source.codes else match[1], translation)
    translation = _with_addresses(translation, source.urls)
    for name in sorted(
        (*source.urls, *source.tags, *source.codes, *names.find_in_english(msgid)), key=len, reverse=True
    ):
        if name not in translation:
            translation = _replaced(_spelled(name), name, translation)
    for name in sorted(names.find_in_prose(MaskedText(translation)) - names.find_in_english(msgid)):
        if name not in msgid and (other := _spelled(name).search(msgid)):
            translation = _replaced(_spelled(name), other[0], translation)
    for code in sorted(source.codes, key=len, reverse=True):
        if f"`{code}`" not in translation:
            translation = _replaced(re.compile(rf"(?<![\w`.]){re.escape(code)}(?![\w`])"), f"`{code}`", translation)
    return translation


def _replaced(pattern: re.Pattern[str], text: str, translation: str) -> str:
    return pattern.sub(lambda _: text, translation)


def _spelled(name: str) -> re.Pattern[str]:
    """A name in any letter case, perhaps wrapped in the middle."""
    letters = r"\s*".join(map(re.escape, "".join(name.split())))
    return re.compile(rf"(?<![A-Za-z0-9]){letters}(?![A-Za-z0-9])", re.IGNORECASE)


def _with_addresses(translation: str, wanted: Iterable[str]) -> str:
    """The translation with the English addresses; the text of a link stays where it is more than its address."""
    by_place = {_place(address): address for address in wanted}

    def link(match: re.Match[str]) -> str:
        address = by_place.get(_place(match[2]))
        if "://" in match[1]:
            return address or match[1]
        return f"[{match[1]}]({address})" if address else match[1]

    translation = _LINK.sub(link, translation)
    for span in spans(translation):
        if span.kind == "link" and span.typed == span.href and (better := by_place.get(_place(span.href))):
            translation = translation.replace(span.href, better)
    return translation


def _place(address: str) -> str:
    """What an address leads to, in whatever language: a page and an anchor."""
    path = re.sub(r"\Ahttps?://(?:www\.)?kubernetes\.io(?=/)", "", address)
    return _LOCALE.sub("", path).replace("/#", "#").rstrip("/").lower()


def as_pattern(translation: str, values: Mapping[str, str]) -> str | None:
    """The translation of a text with names, for the message that has placeholders; None if a name is not there."""
    for placeholder, value in sorted(values.items(), key=lambda item: -len(item[1])):
        # English has a plural where other languages put the name after "objects".
        forms = "|".join(map(re.escape, (value, *(singular_candidates(value) if value.endswith("s") else ()))))
        name = re.compile(rf"(?<![A-Za-z0-9{{])(?:{forms})(?![A-Za-z0-9}}])")
        if not name.search(translation):
            return None
        translation = name.sub(f"{{{placeholder}}}", translation)
    # In Korean the particle belongs to the name that the page had.
    return _PARTICLE.sub(lambda match: f"{{{match[1]}|{PAIR_BY_PARTICLE[match[2]]}}}", translation)
