"""Tell prose, which needs a translation, from names and commands, which are the same in every language.

"The speed." and "List Orders" are prose. "Horizontal Pod Autoscaler" and "make check and install" are not. The evidence
is function words (stop words, such as "the"), letter case and final punctuation.
"""

import re
from collections.abc import Iterable
from http import HTTPStatus

from apiglot.config import language_of
from apiglot.i18n.languages.locale_matching import have_same_script, uses_latin_script
from apiglot.text.literals import find_literals, replace_literals

_ONLY_ENGLISH = frozenset(
    "about after and any been cannot could does each from here how if into its only other please "  # noqa: SIM905 - words in a row
    "should than that the their there these they this those used what when where whether which with without would "
    "you your".split()
)
_ALSO_ELSEWHERE = frozenset(
    "a all an are as at be by can do for has have i in is it like may me must no not of on one or "  # noqa: SIM905 - words in a row
    "to use was we will".split()
)
"""English function words that other languages spell the same: Dutch "of", Polish "to", German "will"."""
FUNCTION_WORDS = _ONLY_ENGLISH | _ALSO_ELSEWHERE
PRODUCTS = frozenset(
    "Kubernetes Markdown Apiglot Linux Windows Docker Git Python kubectl kubelet etcd "  # noqa: SIM905 - words in a row
    "curl Ctrl Cmd Esc Enter Shift".split()
)
HTTP_REASONS = frozenset(status.phrase for status in HTTPStatus)
"""Reason phrases such as "Unauthorized" may stay in English."""

_ANY_ENCLOSED_TEXT = re.compile(
    r"\([^()]*\)|\"[^\"]*\"|[“„][^“”]*[“”]|«[^«»]*»|(?<!\w)'[^']*'|<[^<>]*>|\[[^\[\]]*\]|\{[^{}]*\}"
)
"""Text in any kind of quotes or brackets."""
_NAME = re.compile(r"(?<=[\w,:] )[A-Z]\w+(?: (?:(?:and|for|of|the|to) )+[A-Z]\w+)*")
"""A capitalized name inside a sentence: the last three words of `zu den Terms of Service`."""
_WORD = re.compile(r"(?<![\w./=-])[^\W\d_]+(?![\w/=-]|\.\w)")
"""A word in any script that is no part of a path or an option, such as `a/b` or `--force`."""
_MIN_WORDS = 3
_MIN_ENGLISH_SHARE = 0.7
_MIN_ENGLISH_SHARE_WITHOUT_MARKER = 0.9
"""A marker is one of `_ONLY_ENGLISH`."""
_MIN_FUNCTION_SHARE = 0.4

_VERBS = frozenset(
    "Add Cancel Check Create Delete Download Edit Fetch Find Get List Read Remove "  # noqa: SIM905 - words in a row
    "Replace Retrieve Run Search Send Set Show Start Stop Update Upload".split()
)
"""The title of an operation starts with such a verb, and a name does not."""
_ENCLOSED_LITERAL = re.compile(r"\"[^\"]*\"|(?<!\w)'[^']*'(?!\w)|<[^<>]*>|\{[^{}]*\}|\([^()]*\)")
"""Text in straight quotes, or in brackets other than the square ones of a link."""
_PLAIN_WORD = re.compile(r"(?<![\w./=$-])(?:[A-Z]?[a-z]{2,}|[Aa])(?![\w/=-]|\.\w)")
"""An ordinary English word: `Speed`, but not `PodSpec` or `spec.name`."""
_SHELL_SYNTAX = re.compile(
    r"\A(?:\$|\./\S+|apt|brew|curl|docker|echo|git|go|helm|kubectl|make|npm|pip|sudo) "  # a prompt or a program
    r"|\s--?[A-Za-z]|\s(?:\||&&|>>?)\s|\$[\w({]"  # an option, a pipe or a variable
)
_ASSIGNMENT = re.compile(r"[\w./-]+: \S+|[^=]+=.+")
"""Matches `kind: Pod` and `size = width * height`."""
_SENTENCE_ENDS = (".", ":", "?", "!")
_MIN_WORDS_IN_LATIN_SCRIPT = 3
"""A shorter phrase, such as "Access token", may be a loan."""
_MIN_SHARE_WITH_ONE_MARKER = 0.3
"""The share of function words that shows a text to be English, if just one of them exists only in English."""
_MIN_SHARE_WITH_SEVERAL_MARKERS = 0.1
_OTHER_SCRIPT = re.compile(r"(?=[^\W\d_])[^\x00-\u036f\u03bc\u1e00-\u1eff\u2100-\u214f]")
"""A letter that is not Latin. The letters of units, as in 5 μs, do not count."""
_UNSPACED = re.compile(r"[\u3040-\u30ff\u3400-\u9fff]")
"""A kana or a Chinese character."""
_UNSPACED_PAIR = re.compile(f"(?=({_UNSPACED.pattern}{{2}}))")
"""Two such characters. The lookahead lets the matches overlap."""
_KANA = re.compile(r"[\u3040-\u30ff]")
_CHARACTERS_PER_WORD = 2


def is_prose(english: str, locale: str) -> bool:
    """Return whether an English text certainly needs a translation in a locale. A possible name or command does not."""
    text = english.strip()
    words = list_plain_words(text)
    # The dot of `docker build .` ends no sentence.
    is_sentence = text.endswith(_SENTENCE_ENDS) and not text.endswith(" .")
    if not words or text in HTTP_REASONS:
        return False
    is_shell_line = _SHELL_SYNTAX.search(_drop_literals(text)) and not text[0].isupper()
    if is_shell_line and not is_sentence:
        return False

    has_function_word = not FUNCTION_WORDS.isdisjoint(word.lower() for word in words)
    is_phrase = len(text.split()) > 1
    if is_phrase and (has_function_word or words[0] in _VERBS):
        return True
    if _ASSIGNMENT.fullmatch(text):
        return False
    if len(words) < _MIN_WORDS_IN_LATIN_SCRIPT and uses_latin_script(locale):
        return False
    # A command starts in lower case, and a name has capitals throughout.
    has_sentence_case = text[0].isupper() and any(word.islower() for word in words)
    return is_sentence or has_sentence_case


def is_english_prose(prose: str, source: str, vocabulary: frozenset[str] = frozenset()) -> bool:
    """Return whether a text is English: a rewording of its source, or a sentence about something else.

    Args:
        prose: The supposed translation, with its code and URLs masked.
        source: Its English, masked likewise.
        vocabulary: Further English words, which reveal a sentence with few function words.
    """
    if FUNCTION_WORDS.isdisjoint(prose.lower().split()):
        return False
    words = list_prose_words(prose)
    if len(words) < _MIN_WORDS or not all(map(str.isascii, words)):
        return False

    known = FUNCTION_WORDS.union(collect_vocabulary([source]))
    function_share = sum(word in FUNCTION_WORDS for word in words) / len(words)
    english_share = sum(word in known or word in vocabulary for word in words) / len(words)
    has_marker = not _ONLY_ENGLISH.isdisjoint(words)
    if not has_marker:
        # Many languages borrow technical terms, so nearly every word has to be English.
        return english_share > _MIN_ENGLISH_SHARE_WITHOUT_MARKER and len(words) > _MIN_WORDS and function_share > 0
    return english_share >= _MIN_ENGLISH_SHARE or function_share >= _MIN_FUNCTION_SHARE


def list_prose_words(prose: str) -> list[str]:
    """Return a text's words in lower case, without quotations, paths, options and capitalized names."""
    return _WORD.findall(_NAME.sub(" ", _ANY_ENCLOSED_TEXT.sub(" ", prose)).lower())


def collect_vocabulary(texts: Iterable[str]) -> frozenset[str]:
    """Return the words of some texts, in lower case."""
    words: set[str] = set()
    for text in texts:
        words.update(_WORD.findall(text.lower()))
    return frozenset(words)


def list_plain_words(english: str) -> list[str]:
    """Return the ordinary words of a text, without code, quotations, identifiers and the names of products."""
    return [word for word in _PLAIN_WORD.findall(_drop_literals(english)) if word not in PRODUCTS]


def _drop_literals(text: str) -> str:
    return replace_literals(text, find_literals(text, ("code", "url", "uri"), also=_ENCLOSED_LITERAL), " ")


def is_prose_of(text: str, written_in: str, locale: str) -> bool:
    """Return whether a text in the non-English language `written_in` certainly needs a translation in a locale."""
    if language_of(written_in) == language_of(locale):
        return False
    bare = _drop_literals(text)
    if _UNSPACED.search(bare) and language_of(locale) in {"ja", "zh"}:
        # The two languages share many terms, but no kana and no sentences.
        return bool(_KANA.search(bare)) or text.rstrip().endswith("。")
    if has_other_script(bare) and not have_same_script(written_in, locale):
        return True
    return text.rstrip().endswith(_SENTENCE_ENDS) and len(bare.split()) >= _MIN_WORDS_IN_LATIN_SCRIPT


def has_other_script(text: str) -> bool:
    """Return whether a text has a letter that is not Latin."""
    return not text.isascii() and _OTHER_SCRIPT.search(text) is not None


def is_plainly_english(text: str) -> bool:
    """Return whether the function words of a text, outside code, names and quotations, show that it is English."""
    words = list_prose_words(_drop_literals(text))
    markers = _ONLY_ENGLISH.intersection(words)
    if not markers:
        return False
    function_share = sum(word in FUNCTION_WORDS for word in words) / len(words)
    min_share = _MIN_SHARE_WITH_ONE_MARKER if len(markers) == 1 else _MIN_SHARE_WITH_SEVERAL_MARKERS
    return function_share >= min_share


def list_unspaced_pairs(text: str) -> list[str]:
    """Return each pair of adjacent Chinese or Japanese characters. These can stand in for words in a comparison."""
    return _UNSPACED_PAIR.findall(text)


def count_words(text: str) -> int:
    """Return the length of a text in words. Chinese and Japanese have no spaces, so two characters count as one."""
    if text.isascii():
        return len(text.split())
    spaced, characters = _UNSPACED.subn(" ", text)
    if not characters:
        return len(text.split())
    other_words = [word for word in spaced.split() if any(map(str.isalnum, word))]
    return len(other_words) + (characters + 1) // _CHARACTERS_PER_WORD
