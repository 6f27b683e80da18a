"""Strings at the edges of a pattern, a format or a length limit.

Patterns are analyzed through the syntax tree of Python's `re` parser, a sequence of `(opcode, argument)` pairs.
"""

import math
import re
import warnings
from collections.abc import Iterable, Iterator
from itertools import chain, product
from typing import Any

from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.schema.pattern_samples import OPCODES, list_named_characters, parse_pattern, sample_string
from apiglot.schema.scalars import SAMPLES, iter_resized

MAX_LENGTH = 10_000
_MAX_MATCHES = 256
_PLAIN_PATTERN = re.compile(
    r"(?>(?:"  # Any number of these, without backtracking:
    r"\(\?:"  # the start of `(?:a)`,
    r"|[\w /()|\[\]^$-]"  # a literal, a bracket, a bar or an anchor,
    r"|\\[./-]"  # an escaped literal, such as `\.`,
    r"|(?<!\()\?"  # the `?` of `a?`, but not of `(?i)`.
    r")*)",
    re.ASCII,
)
"""Literals, groups, character classes and `?`, which Python and RE2 read alike."""
_LATER_BRANCHES = re.compile(
    r"(?=("
    r"(?<!\\)\|"  # An unescaped bar,
    r"(?:[^()]|\([^()]*\))*"  # then the rest of its group, with one level of nested groups.
    r"))"
)
"""In `(a|b|c)`, group 1 is `|b|c`, and then `|c`. The lookahead lets the matches overlap."""
_OPTIONAL_QUANTIFIER = re.compile(r"(?<![(\\])[*?]")
"""A `*` or `?` that is neither escaped nor part of `(?:`."""
_CHARACTERS = "bzAZ019-._/: *@+%\u00e9\n"


def _parse_pattern(pattern: str) -> Any:
    with warnings.catch_warnings(action="ignore"):
        return parse_pattern(pattern)


def measure_pattern(pattern: str) -> tuple[float, float]:
    """Return limits on the length of the strings that match an RE2 pattern.

    `^[a-z]{2,5}$` gives `(2, 5)`. Without both anchors there is no upper limit, since any text can surround a match.
    """
    # Finds `[:alpha:]`, `(?i)`, `{,3}` and the end-of-text escape.
    if re.search(r"\[:|\(\?[^:]|\{,|\\z", pattern):  # Python reads these differently, or not in every version.
        return 0, math.inf
    try:
        tree = _parse_pattern(pattern)
    except re.error, OverflowError, RecursionError:
        return 0, math.inf
    low, high = tree.getwidth()
    if _has_both_anchors(tree) and high < MAX_LENGTH:
        return low, high
    return low, math.inf


def _has_both_anchors(tree: Any) -> bool:
    if not tree:
        return False
    _, first = tree[0]
    _, last = tree[-1]
    return first is OPCODES.AT_BEGINNING and last is OPCODES.AT_END


def list_matches(pattern: str) -> list[str]:
    """Return all strings that match a pattern such as `^(Always|Never)$`, or [] if there are too many."""
    if not _PLAIN_PATTERN.fullmatch(pattern):
        return []
    try:
        spelled = _expand(_parse_pattern(pattern))
    except re.error, RecursionError:
        return []
    matches = []
    for text in spelled:
        anchored = re.fullmatch(r"\^([^^$]*)\$", text)  # `^Always$`, without further anchors
        if not anchored:
            return []  # `^a|b$` matches any string that starts with `a`.
        matches.append(anchored[1])
    return matches


def _expand(tree: Any) -> list[str]:
    """Spell out a pattern with its anchors. The result is empty if that takes too many strings.

    `^ab?$` gives `^a$` and `^ab$`.
    """
    texts = [""]
    for opcode, argument in tree:
        endings = _expand_node(opcode, argument)
        if not endings or len(texts) * len(endings) > _MAX_MATCHES:
            return []
        texts = [text + ending for text, ending in product(texts, endings)]
    return texts


def _expand_node(opcode: Any, argument: Any) -> list[str]:
    """Return the spellings of one node of the syntax tree, or [] if they cannot be listed."""
    spellings = []
    if opcode is OPCODES.LITERAL:
        spellings = [chr(argument)]
    elif opcode is OPCODES.AT:
        spellings = ["^" if argument is OPCODES.AT_BEGINNING else "$"]
    elif opcode is OPCODES.RANGE:
        first, last = argument
        spellings = [chr(code) for code in range(first, last + 1)]
    elif opcode is OPCODES.IN:
        spellings = _expand_alternatives([member] for member in argument)
        if "^" in spellings or "$" in spellings:
            return []  # Such a character would be mistaken for an anchor.
    elif opcode is OPCODES.BRANCH:
        _, branches = argument
        spellings = _expand_alternatives(branches)
    elif opcode is OPCODES.SUBPATTERN:
        *_, group = argument
        spellings = _expand(group)
    elif opcode is OPCODES.MAX_REPEAT:
        # `?` is the only quantifier that `_PLAIN_PATTERN` lets through, so the choice is nothing or its operand.
        *_, operand = argument
        spellings = _expand_alternatives([(), operand])
    return spellings


def _expand_alternatives(trees: Iterable[Any]) -> list[str]:
    expansions = [_expand(tree) for tree in trees]
    return list(chain.from_iterable(expansions)) if all(expansions) else []


def iter_strings(node: SchemaNode, literals: Iterable[str], lengths: Iterable[int]) -> Iterator[str]:
    """Yield candidate strings, simplest first. Many of them are invalid."""
    pattern = node.keywords.pattern or ""
    seed = SAMPLES.get(node.format) or sample_string(pattern) or "a"
    words = re.findall(r"\w+", pattern)
    literals = list(literals)
    yield from (seed, "a", "b", *literals)
    min_length, _ = node.size_range
    for length in sorted({min_length, *lengths}):
        if 0 < length <= MAX_LENGTH:
            yield from iter_resized(seed, length)
    # Sample each branch of an alternation by making it the last one in its group.
    for branch in _LATER_BRANCHES.finditer(pattern[:MAX_LENGTH]):
        yield sample_string(pattern[: branch.start(1)] + pattern[branch.end(1) :])
    # Make each optional part appear: `ab?` becomes `ab+`.
    for quantifier in _OPTIONAL_QUANTIFIER.finditer(pattern):
        yield sample_string(f"{pattern[: quantifier.start()]}+{pattern[quantifier.end() :]}")
    yield from ("", *words, *(literal + seed for literal in literals))
    padded = seed.ljust(min(min_length, MAX_LENGTH), seed[-1])
    # Mutate the sample by one character: at its end, at its start, after it, and between two copies.
    named_characters = pattern + list_named_characters(pattern)
    for character in dict.fromkeys(_CHARACTERS + named_characters):
        yield from (padded[:-1] + character, character + padded[1:], padded + character, padded + character + seed)
    yield from SAMPLES.values()
    yield from dict.fromkeys(named_characters)
