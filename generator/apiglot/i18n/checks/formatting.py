"""Check for untranslated text, punctuation and whitespace, and apply safe fixes. Code and URLs are never changed."""

import re
from collections.abc import Iterator
from typing import Literal

import msgspec

from apiglot.config import ENGLISH, language_of
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import MaskedText, Pair, apply_edits, split_english_words
from apiglot.i18n.checks.uk import fix_spelling
from apiglot.i18n.languages.locale_matching import find_script, uses_latin_script
from apiglot.i18n.languages.prose import FUNCTION_WORDS, HTTP_REASONS, PRODUCTS
from apiglot.i18n.po.entries import PoEntry, is_example, is_guide_text, is_unsegmented
from apiglot.text.inline import MASK
from apiglot.text.sentences import NEVER_FINAL, SELDOM_FINAL

_LATIN_WORD = r"[A-Za-z'’]++(?<=[a-z'’])"
"""A word that does not end in a capital: `Pod`, but not `API`."""
_RUN = re.compile(rf"(?<![\w.-]){_LATIN_WORD}(?:,? {_LATIN_WORD})+(?![\w-])")
"""Two or more such words in a row: `of the pod`, `get, list`."""
_YAML_FIELD = re.compile(r'[\w./-]+: (?:[A-Z]\w+|"[^"\s]*"|string|integer|number|boolean|object|array)')
"""Matches `kind: Pod` and `example.com/role: "heater"`."""
_CERTAIN_PHRASE_WORDS = 4
"""This many copied words are a phrase, even without a function word such as "the"."""
_BRACKETED = re.compile(
    r"\([^()]*\)|\"[^\"]*\"|“[^“”]*”|«[^«»]*»|（[^（）]*）|「[^「」]*」|'[^']*'|<[^<>]*>|\[[^\[\]]*\](?!\()"
)
"""Text in brackets or quotes, such as `"no such key"`, but not the label of a Markdown link."""
_PLAIN_WORD = re.compile(r"(?<![\w.-])[A-Z]?[a-z]{2,}(?![\w.-])")
"""An ordinary word: `Speed`, but not `PodSpec` or `spec.name`."""
_MIN_WORDS = 3

_CLOSERS = " \t\n\u00a0)]}\"'”’»`*_）」』】》"
_ENDINGS = {".": "a full stop", "…": "a full stop", "!": "a full stop", "。": "a full stop"}
_ENDINGS |= {":": "a colon", "：": "a colon", "?": "a question mark", "？": "a question mark"}
_ENDINGS |= {",": "a comma", ";": "a comma", "、": "a comma", "，": "a comma"}
_ENDINGS |= {"।": "a full stop", "۔": "a full stop", "！": "a full stop", "؟": "a question mark", "；": "a comma"}
_ENDINGS |= dict.fromkeys(
    "\u0589\u1362\u17d4\u104b\u0f0d", "a full stop"
)  # Armenian, Ethiopic, Khmer, Myanmar, Tibetan.
_SCRIPTS_WITHOUT_FULL_STOP = frozenset({"Thai", "Laoo"})
_NO_PUNCTUATION = "no punctuation"
_KOREAN_SENTENCE_END = re.compile(r"[다요오자](?:\([^()]*\))?\.\s*\Z")
"""A verb in its final form. It takes a full stop even before a list, or as an item of one."""

_INVISIBLE = re.compile("[\u200b\u2060\ufeff\u00ad]")
"""A zero-width space, word joiner, byte order mark or soft hyphen."""
_DOUBLED_SPACE = re.compile(r"(?<=\S)[ \u00a0]{2,}(?=\S)")
_ESCAPES = {"\t": r"\t", "\n": r"\n", "\r": r"\r", "\a": r"\a", "\b": r"\b", "\f": r"\f", "\v": r"\v"}
"""The characters that a PO file writes with a backslash and a letter."""
_CHARACTER_NAMES = {"\t": "a tab", "\n": "a line break", "\r": "a line break"}


def check_formatting(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report untranslated text, different final punctuation and stray whitespace."""
    yield from _check_untranslated(pair, context)
    msgstr = pair.entry.msgstr
    wanted = _describe_ending(pair.entry.msgid)
    found = _describe_ending(msgstr)
    adds_full_stop = (wanted, found) == (_NO_PUNCTUATION, _ENDINGS["."])
    ends_korean_sentence = wanted in {_ENDINGS[":"], _ENDINGS[","]} and _KOREAN_SENTENCE_END.search(msgstr)
    lacks_full_stop = (wanted, found) == (_ENDINGS["."], _NO_PUNCTUATION)
    needs_none = lacks_full_stop and find_script(context.locale) in _SCRIPTS_WITHOUT_FULL_STOP
    if wanted != found and not (adds_full_stop or ends_korean_sentence or needs_none):
        yield hit("punctuation-different", wanted=wanted, found=found)
    for edge in _find_uneven_newlines(pair.entry.msgid, msgstr):
        yield hit("newline-different", edge=edge)
    if "\\" in pair.entry.msgid:
        yield from _check_backslashes(pair.entry.msgid, msgstr)
    may_have_stray_space = "  " in msgstr or msgstr != msgstr.strip() or not msgstr.isprintable()
    if may_have_stray_space:
        yield from _check_spaces(pair)


def _find_uneven_newlines(msgid: str, msgstr: str) -> Iterator[Literal["begin", "end"]]:
    """Yield the ends at which only one of the texts has a newline."""
    if msgid.startswith("\n") != msgstr.startswith("\n"):
        yield "begin"
    if msgid.endswith("\n") != msgstr.endswith("\n"):
        yield "end"


def _check_backslashes(msgid: str, msgstr: str) -> Iterator[Hit]:
    r"""Report the first backslash that was not doubled: in a PO file, the `\t` of `C:\temp` is a tab."""
    lost = []
    for character, written in _ESCAPES.items():
        if msgstr.count(written) < msgid.count(written) and msgstr.count(character) > msgid.count(character):
            lost.append(msgstr.index(character))
    if lost:
        start = min(lost)
        name = _CHARACTER_NAMES.get(msgstr[start], "a control character")
        yield hit("backslash-lost", start, start + 1, character=name, written=_ESCAPES[msgstr[start]])


def _describe_ending(text: str) -> str:
    """Name the final punctuation of a text, skipping closing brackets and quotes."""
    bare = text.rstrip(_CLOSERS)
    return _ENDINGS.get(bare[-1:], _NO_PUNCTUATION)


def _check_untranslated(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report a translation that equals its English or, in a non-Latin script, still has a run of its words."""
    if context.language == ENGLISH:
        return
    if pair.entry.msgstr.strip() == pair.entry.msgid.strip():
        yield from _check_copy(pair, context)
    elif not uses_latin_script(context.locale):
        yield from _check_english_runs(pair)


def _check_copy(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report a translation that equals its English, if that has ordinary words."""
    prose = pair.source.prose
    english_words = split_english_words(pair.entry.msgid).words
    # A text such as `a.b['size'] = 1` has nothing to translate.
    is_formula = "=" in prose and FUNCTION_WORDS.isdisjoint(english_words)
    if is_formula or _is_literal(pair, context):
        return
    # Quotations and names such as `<the signer name>` may stay in English. A short text without tags is judged whole.
    if len(english_words) > _MIN_WORDS or pair.source.tags:
        prose = _BRACKETED.sub(" ", prose)
    words = [word for word in _PLAIN_WORD.findall(prose) if word not in context.names.kinds and word not in PRODUCTS]
    # In the Latin script, a short phrase may be a loan.
    min_words = _MIN_WORDS if uses_latin_script(context.locale) else 1
    if len(words) >= min_words:
        yield hit("english-left", words=" ".join(words[:_CERTAIN_PHRASE_WORDS]))


def _check_english_runs(pair: Pair) -> Iterator[Hit]:
    """Report each phrase that a translation has copied from its English, outside brackets and quotes."""
    prose = _BRACKETED.sub(lambda match: MASK * len(match[0]), pair.translation.prose)
    for run in _RUN.finditer(prose):
        if run[0].lower() in pair.entry.msgid.lower() and _is_english_phrase(run[0]):
            yield hit("english-left", *run.span(), words=run[0])


def _is_english_phrase(run: str) -> bool:
    """Tell "of the pod" from a list of values, "get, list, watch", and a name, "Amazon Elastic Block Store"."""
    words = run.replace(",", "").split()
    is_list = run.count(",") >= len(words) / 2
    if len(words) < _MIN_WORDS or is_list:
        return False
    first, *others = words
    # With a comma, it may still be a list of values, in which a capitalized word belongs to a name: "Read Only".
    folded = [first.lower(), *others] if "," in run else [word.lower() for word in words]
    if FUNCTION_WORDS.intersection(folded):
        return True
    is_name = all(word[0].isupper() for word in others)
    return len(words) >= _CERTAIN_PHRASE_WORDS and not is_name


def _is_literal(pair: Pair, context: CheckContext) -> bool:
    """Return whether a message is a type name, an HTTP reason phrase, a line of YAML, or a value in a list."""
    msgid = pair.entry.msgid
    if is_guide_text(pair.key) and len(msgid.split()) == 1:
        return True  # Whoever copied a lone word of a page has seen its place, and knows whether it is a value.
    # A path ends with the number of its block. A lone "Quiet" after the first block is taken for a list item.
    block = context.path(pair.key).rpartition(":")[2]
    is_later_block = block.isdecimal() and int(block) > 1
    is_listed_value = is_later_block and msgid.isalpha() and msgid.istitle()
    is_type = pair.entry.msgctxt == "type" and msgid.isalpha()
    return is_type or is_listed_value or msgid in HTTP_REASONS or bool(_YAML_FIELD.fullmatch(msgid))


def _check_spaces(pair: Pair) -> Iterator[Hit]:
    msgid, msgstr = pair.entry.msgid, pair.entry.msgstr
    # A newline at either end is left to `newline-different`.
    has_outer_space = msgstr.strip() != msgstr.strip("\n")
    if has_outer_space and msgid.strip() == msgid:
        yield hit("space-stray", what="leading or trailing whitespace")
    doubled = _DOUBLED_SPACE.search(pair.translation.prose)
    if doubled and not _DOUBLED_SPACE.search(msgid):
        yield hit("space-stray", *doubled.span(), what="a doubled space")
    invisible = _INVISIBLE.search(msgstr)
    if invisible and not _INVISIBLE.search(msgid):
        yield hit("space-stray", *invisible.span(), what=f"an invisible character (U+{ord(invisible[0]):04X})")


_ENDS_WITH_WORD = re.compile(rf"[\w)\]»”`{MASK}]\Z")
"""A final letter, digit, closing mark or code span, which a full stop can follow."""
_CJK = re.compile("[\u3040-\u30ff\u3400-\u9fff]")
_SCRIPTS_WITH_DOT = frozenset(
    {"", "Latn", "Cyrl", "Grek", "Geor", "Hebr", "Kore", "Gujr", "Knda", "Mlym", "Sinh", "Taml", "Telu"}
)
"""The scripts that end a sentence with `.`. That of an unknown locale is empty, and is assumed to be Latin."""
_LANGUAGES_WITH_DOT = frozenset({"ar", "fa", "mr"})
"""These do too, although Urdu and Hindi have signs of their own in the same scripts."""
_ABBREVIATIONS = tuple(f"{word}." for word in NEVER_FINAL | SELDOM_FINAL)


def apply_safe_fixes(entry: PoEntry, locale: str) -> PoEntry:
    """Return an entry with the fixes of `apiglot update --fix`. A fuzzy entry stays fuzzy.

    The fixes repeat until nothing changes, because one fix can reveal the need for another.
    """
    if entry.plurals:
        forms = (apply_safe_fixes(PoEntry(msgid=entry.msgid_plural, msgstr=form), locale) for form in entry.plurals)
        entry = msgspec.structs.replace(entry, plurals=tuple(form.msgstr for form in forms))
    if is_unsegmented(entry.key) or is_example(entry.key):
        return entry
    while entry.msgstr:
        msgstr = _fix_whitespace(entry.msgstr, entry.msgid)
        if language_of(locale) == "uk":
            msgstr = fix_spelling(msgstr, entry.msgid)
        msgstr = _add_full_stop(msgstr, entry.msgid, locale)
        if msgstr == entry.msgstr:
            break
        entry = msgspec.structs.replace(entry, msgstr=msgstr)
    return entry


def _fix_whitespace(msgstr: str, msgid: str) -> str:
    if msgid == msgid.strip():
        msgstr = msgstr.strip()
    for edge in _find_uneven_newlines(msgid, msgstr):
        if edge == "begin":
            msgstr = f"\n{msgstr}" if msgid.startswith("\n") else msgstr.lstrip("\n")
        else:
            msgstr = f"{msgstr}\n" if msgid.endswith("\n") else msgstr.rstrip("\n")
    for pattern, replacement in ((_INVISIBLE, ""), (_DOUBLED_SPACE, " ")):
        if not pattern.search(msgid):
            matches = pattern.finditer(MaskedText(msgstr).prose)
            msgstr = apply_edits(msgstr, [(match, replacement) for match in matches])
    return msgstr


def _add_full_stop(msgstr: str, msgid: str, locale: str) -> str:
    """Add a full stop if the English has one and the translation ends with a word."""
    if not msgid.endswith((".", "。")) or msgid.lower().endswith(("..", *_ABBREVIATIONS)):
        return msgstr
    if _describe_ending(msgstr) == _NO_PUNCTUATION and _ENDS_WITH_WORD.search(MaskedText(msgstr).prose):
        return msgstr + _choose_full_stop(msgstr, locale)
    return msgstr


def _choose_full_stop(msgstr: str, locale: str) -> str:
    """Return the full stop of a translation, or "" if its script has none, like Thai, or another, like Devanagari."""
    script = find_script(locale)
    if script in {"Hans", "Hant", "Jpan"}:
        return "。" if _CJK.search(msgstr) else "."
    return "." if script in _SCRIPTS_WITH_DOT or language_of(locale) in _LANGUAGES_WITH_DOT else ""
