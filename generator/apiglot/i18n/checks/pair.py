"""Prepare a message and its translation once for all checks, and find API names in them.

An identifier is a CamelCase word, a dotted name or a feature gate. Acronyms (API, IPs) are not identifiers, and
neither are one-word names (`spec`, `Pod`), because many of them are ordinary English words.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from functools import cached_property, lru_cache
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG
from apiglot.i18n.po.entries import NAV_TITLE, PoEntry
from apiglot.model.api import Api
from apiglot.record import Record
from apiglot.text.inline import MASK, iter_nested_spans
from apiglot.text.literals import LiteralText, find_literals, mask_literals
from apiglot.text.plurals import list_singulars
from apiglot.text.translated.reading import read_source_text, read_translation

_SPAN_HINT = re.compile(r"[`<\]]|://")
"""A quick test for a text that may have code, a tag or a link."""
_LOCAL_DIGIT_OR_SIGN = re.compile(
    r"(?![0-9])\d"  # a digit outside ASCII
    r"|[\u066b\u066c\uff05]"  # an Arabic separator, or the full-width percent sign
    r"|(?<=\d)\uff0e(?=\d)"  # a full-width dot between digits
    r"|(?<=[\uff10-\uff19])\uff0c(?=\d)"  # a full-width comma between digits, of which the first is full-width too
)
_LOCAL_DIGIT = re.compile(r"[^\D0-9]")
"""A digit outside ASCII. Looking for one is much faster than trying `_LOCAL_DIGIT_OR_SIGN`."""
_LOCAL_SIGNS = {"\u066b": ".", "\u066c": ",", "\uff05": "%", "\uff0e": ".", "\uff0c": ","}
"""The Arabic and full-width signs inside numbers."""
_TAG = re.compile(r"</?[^\W\d_][^<>\n]*/?>")
_PLACEHOLDER = re.compile(r"\{[a-z_][a-z0-9_]*(?:[:|][^{}\s]*)?\}|%\(\w+\)[sd]")
"""Matches `{kind}`, `{kind:gen}` and `%(num)s`."""
_PUNCTUATION = ".,;:!?()[]{}\"'“”‘’«»…*"
_EMPTY: frozenset[str] = frozenset()


class MaskedText:
    """A source text or a translation, with its prose, code, URLs and tags separated for the checks."""

    __slots__ = ("codes", "lower", "prose", "raw", "shown", "tags", "urls")

    raw: str
    shown: str
    """The text as pages get it, for `parse_spans`. The code and URLs below come from it."""
    prose: str
    """The text with code, URLs and placeholders masked, and with ASCII digits. Positions match `raw`."""
    lower: str
    """The prose in lower case, as long as the prose."""
    codes: frozenset[str]
    """The content of code spans."""
    urls: frozenset[str]
    """Bare URLs and link targets."""
    tags: frozenset[str]
    """`<placeholders>` outside code."""

    def __init__(self, raw: str, shown: str | None = None) -> None:
        self.raw = raw
        self.shown = raw if shown is None else shown
        self.codes = self.urls = self.tags = _EMPTY
        if _SPAN_HINT.search(self.shown):
            spans = list(iter_nested_spans(self.shown))
            self.codes = frozenset(span.text for span in spans if span.kind == "code")
            self.urls = frozenset(span.href for span in spans if span.kind == "link")

        prose = raw
        if "`" in raw or "://" in raw:
            prose = mask_literals(raw, [_end_as_linked(literal, self.urls) for literal in find_literals(raw)])
        if "{" in raw or "%(" in raw:
            prose = _PLACEHOLDER.sub(_mask, prose)
        if "<" in prose:
            self.tags = frozenset(_TAG.findall(prose))
        self.prose = to_ascii_digits(prose)
        self.lower = self.prose.lower()
        if len(self.lower) != len(self.prose):
            self.lower = "".join(map(_lower_keeping_length, self.prose))

    @property
    def length(self) -> int:
        """The number of unmasked characters."""
        return len(self.prose) - self.prose.count(MASK)


class EnglishWords(NamedTuple):
    """The words of an English text without surrounding punctuation; `spec.name` is one word."""

    words: tuple[str, ...]
    """In lower case."""
    written: tuple[str, ...]
    """In their original case."""


@lru_cache(maxsize=65536)
def split_english_words(msgid: str) -> EnglishWords:
    """Split a msgid into words. The result is shared by all locales."""
    text = mask_source(msgid)
    words = tuple([word.strip(_PUNCTUATION) for word in text.lower.split()])
    return EnglishWords(words, tuple([word.strip(_PUNCTUATION) for word in text.prose.split()]))


@lru_cache(maxsize=65536)
def mask_source(msgid: str, *, is_markdown: bool = False) -> MaskedText:
    """Return a msgid with its code and URLs masked. The result is shared by all locales."""
    return MaskedText(msgid, read_source_text(msgid, is_markdown=is_markdown))


class Pair:
    """One translated message."""

    __slots__ = ("entry", "has_placeholders", "implies_count", "is_markdown", "key", "source", "translation", "ui")

    def __init__(
        self, entry: PoEntry, *, ui: bool = False, implies_count: bool = False, is_markdown: bool = False
    ) -> None:
        self.entry = entry
        self.key = entry.key
        """The message in the catalog, even if the checks compare only part of its English."""
        self.is_markdown = is_markdown
        """Whether pages read the message as CommonMark."""
        # `lru_cache` would store a call with `is_markdown=False` apart from the other callers' plain one.
        self.source = mask_source(entry.msgid, is_markdown=True) if is_markdown else mask_source(entry.msgid)
        self.translation = MaskedText(
            entry.msgstr, read_translation(entry.msgstr, entry.msgid, is_markdown=is_markdown)
        )
        self.ui = ui
        self.implies_count = implies_count
        """Whether this plural form is used for a single number, and so need not show it."""
        is_label = ui and entry.msgctxt != NAV_TITLE
        self.has_placeholders = is_label or PLACEHOLDER_FLAG in entry.flags or "python-format" in entry.flags
        """Whether braces are placeholders; elsewhere they are text."""

    def with_msgid(self, msgid: str) -> Pair:
        """Return the same message with another English text to compare its translation with."""
        entry = replace(self.entry, msgid=msgid)
        pair = Pair(entry, ui=self.ui, implies_count=self.implies_count, is_markdown=self.is_markdown)
        pair.translation = self.translation
        pair.key = self.key
        return pair


class GuidePair(Pair):
    """A block of a hand-written page. Guides have thousands, so its texts are parsed only if a check reads them."""

    def __init__(self, entry: PoEntry) -> None:
        self.entry = entry
        self.key = entry.key
        self.is_markdown = True
        self.ui = self.implies_count = self.has_placeholders = False

    @cached_property
    def source(self) -> MaskedText:  # type: ignore[override]
        """The msgid."""
        return mask_source(self.entry.msgid, is_markdown=True)

    @cached_property
    def translation(self) -> MaskedText:  # type: ignore[override]
        """The msgstr."""
        return MaskedText(self.entry.msgstr, read_translation(self.entry.msgstr, self.entry.msgid, is_markdown=True))


def apply_edits(text: str, edits: Iterable[tuple[re.Match[str], str]]) -> str:
    """Replace non-overlapping matches, which were found in the masked prose, in the original text."""
    parts = []
    end = 0
    for match, replacement in sorted(edits, key=lambda edit: edit[0].start()):
        parts += [text[end : match.start()], replacement]
        end = match.end()
    return "".join((*parts, text[end:]))


def to_ascii_digits(text: str) -> str:
    """Replace local digits and separators, such as the full-width ones, without changing the length of a text."""
    if text.isascii():
        return text
    if not _LOCAL_DIGIT.search(text) and not any(sign in text for sign in _LOCAL_SIGNS):
        return text
    return _LOCAL_DIGIT_OR_SIGN.sub(lambda match: _LOCAL_SIGNS.get(match[0]) or str(unicodedata.digit(match[0])), text)


def _lower_keeping_length(letter: str) -> str:
    """Return a letter in lower case, unless that would shift positions: `İ` becomes two characters."""
    lower = letter.lower()
    return lower if len(lower) == 1 else letter


def _end_as_linked(literal: LiteralText, urls: Iterable[str]) -> LiteralText:
    """Cut a URL where pages end its link, before a word that follows without a space.

    Korean attaches a particle, as in `https://example.com/docs를`. `urls` has the targets of the text's links.
    """
    if literal.kind != "url" or literal.text.isascii():
        return literal
    links = [url for url in urls if literal.text.startswith(url)]
    return literal._replace(text=max(links, key=len, default=literal.text))


def _mask(match: re.Match[str]) -> str:
    return MASK * (match.end() - match.start())


_INNER_CAPITAL = re.compile(r"(?=.*[a-z]).+[A-Z]")
"""Matches `nodeName`, but not `Pod` or `API`."""
_GATE = re.compile(r"\b`?([A-Z]\w+)`? (?:[Ff]eature[ -])[Gg]ates?\b")
"""Captures the name in `the Sidecars feature gate`."""
_IDENTIFIER_HINT = re.compile(r"[A-Za-z0-9](?:[A-Z]|\.[A-Za-z_])")
"""A quick test for an inner capital or dot."""
_TOKEN = re.compile(r"(?<![A-Za-z0-9_])[A-Za-z_][A-Za-z0-9_]*(?:(?:-+|\.)[A-Za-z_][A-Za-z0-9_]*)*")
"""A word, or several joined by dots or hyphens: `spec.nodeName`, `per-StorageClass`."""
_DOTS_OR_HYPHENS = re.compile(r"[.-]+")
_CAMEL = re.compile(r"[a-z0-9]*[a-z][A-Z]|[A-Z]\w*[a-z][A-Z]")
"""The start of `nodeName` or `PodSpec`."""
_ACRONYM = re.compile(r"[A-Z0-9_]+s?\Z")
"""An acronym or its plural: `API`, `IPs`."""
_RUN_ON_SENTENCES = re.compile(r"[a-z]+\.[A-Z][a-z]*\Z")
"""Two sentences without a space between them: `field.The`."""
_ABBREVIATION = re.compile(r"(?:[A-Za-z]\.)+[A-Za-z]\Z")
"""Matches `e.g` and `i.e`."""


class Names(Record, frozen=True, kw_only=True, dict=True):
    """The names of an API."""

    kinds: frozenset[str] = frozenset()
    """Kinds and short names of definitions."""
    fields: frozenset[str] = frozenset()
    """Fields and parameters."""
    gates: frozenset[str] = frozenset()
    """Feature gates."""

    @cached_property
    def identifiers(self) -> frozenset[str]:
        """Names that are recognised outside backticks: those with an inner capital, and feature gates."""
        return self.gates | {name for name in self.kinds | self.fields if _INNER_CAPITAL.match(name)}

    @cached_property
    def _plain_gates(self) -> frozenset[str]:
        """Feature gates that look like a word."""
        return frozenset(gate for gate in self.gates if not _INNER_CAPITAL.match(gate))

    @cached_property
    def _identifiers_by_msgid(self) -> dict[str, frozenset[str]]:
        return {}

    def find_in_source(self, msgid: str) -> frozenset[str]:
        """Return the identifiers in a msgid. The result is shared by all locales."""
        identifiers = self._identifiers_by_msgid.get(msgid)
        if identifiers is None:
            candidates = " ".join(self._candidates(msgid))
            identifiers = frozenset(self._find_identifiers(candidates))
            self._identifiers_by_msgid[msgid] = identifiers
        return identifiers

    def find_in_prose(self, text: MaskedText) -> frozenset[str]:
        """Return the identifiers outside code spans, with plurals reduced to the singular."""
        if not self._plain_gates and not _IDENTIFIER_HINT.search(text.prose):
            return _EMPTY
        return frozenset(self._find_identifiers(text.prose))

    def _candidates(self, msgid: str) -> list[str]:
        """Return the words with an inner capital or a dot, which saves scanning the others."""
        words, written = split_english_words(msgid)
        if self._plain_gates:
            # A gate such as `Sidecars` has neither, so any word can be one.
            return list(written)
        return [word for word, lower in zip(written, words, strict=True) if word[1:] != lower[1:] or "." in word]

    def _find_identifiers(self, prose: str) -> Iterator[str]:
        for token in _TOKEN.findall(prose):
            yield from self._split_token(token)

    def _split_token(self, token: str) -> Iterator[str]:
        """Yield a known or dotted name whole, and otherwise the parts of the token that are identifiers."""
        is_dotted_name = "." in token and not _ABBREVIATION.match(token) and not _RUN_ON_SENTENCES.match(token)
        if is_dotted_name or token in self.identifiers:
            yield token
        else:
            parts = _DOTS_OR_HYPHENS.split(token) if "-" in token or "." in token else (token,)
            for part in parts:
                if self._is_identifier(part):
                    yield self._singular(part)

    def _is_identifier(self, word: str) -> bool:
        if _ACRONYM.match(word):
            return word in self.gates
        return bool(_CAMEL.match(word)) or self._singular(word) in self.identifiers

    def _singular(self, word: str) -> str:
        """Return the identifier that a word is the plural of, or the word itself."""
        if word not in self.identifiers:
            for single in list_singulars(word):
                if single in self.identifiers:
                    return single
        return word


def collect_api_names(api: Api) -> Names:
    """Collect the kinds, fields and feature gates of an API."""
    kinds = {resource.kind for resource in api.resources}
    fields = {parameter.name for parameter in api.parameters}
    all_gates: set[str] = set()
    for definition in api.definitions():
        kinds.add(definition.name.rpartition(".")[2])
        kinds.update(kind.kind for kind in definition.kinds)
        all_gates.update(_find_gates(definition.description))
        for field in definition.fields:
            fields.add(field.name)
            all_gates.update(_find_gates(field.description))
    return Names(kinds=frozenset(kinds), fields=frozenset(fields), gates=frozenset(all_gates))


def _find_gates(description: str) -> list[str]:
    # The quick test for "gate" or "Gate" spares most descriptions the pattern.
    return _GATE.findall(description) if "ate" in description else []
