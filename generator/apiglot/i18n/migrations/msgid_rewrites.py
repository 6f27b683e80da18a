"""Adapt a translation to a msgid whose boundaries changed, keeping the translator's words.

If "A lamp." is now "A lamp. Read-only.", the translation gains a sentence: a stock wording from `_STOCK`, or else the
English. If one paragraph is now several blocks, its translation is split among them.
"""

import re
from collections.abc import Iterable, Mapping, Sequence

from apiglot.i18n.languages.grammar import PLACEHOLDER
from apiglot.i18n.po.entries import MessageKey, PoEntry
from apiglot.text.sentences import split_sentence, split_sentences

BLOCK_MARKUP = r"(?i:<(?:br ?/?|/?[uo]l|/?li|/?p)>)"
_LINK_TARGET = re.compile(r"\]\((https?://[^\s)]+)\)")
_REFERENCE_LINK = re.compile(r"(\[[^\[\]]+\])(?:\[[^\[\]]*\])?(?![(\[])")
"""Matches `[lamps]` and `[lamps][1]`, but not `[lamps](/a)`."""
_LABEL = re.compile(r"(?<= )[^\s:]+ ?: ")
"""The word with a colon in `It glows Note: It is hot`."""

_STOCK: Mapping[MessageKey, Mapping[str, str]] = {
    ("", "Default: {value}"): {"uk": "Стандартне значення: {value}", "ko": "기본값: {value}"},
    ("", "Valid values: {values}"): {"uk": "Допустимі значення: {values}", "ko": "허용 값: {values}"},
    ("", "Feature gate: {gate}"): {
        "uk": "Потребує функціональної можливості {gate}",
        "ko": "{gate} 기능 게이트가 필요하다",
    },
    ("", "Feature gate: {gate} (alpha)"): {
        "uk": "Потребує функціональної можливості {gate} (альфа)",
        "ko": "{gate} 기능 게이트(알파)가 필요하다",
    },
    ("", "Feature gate: {gate} (beta)"): {
        "uk": "Потребує функціональної можливості {gate} (бета)",
        "ko": "{gate} 기능 게이트(베타)가 필요하다",
    },
    ("field", "immutable"): {"uk": "Це поле незмінне", "ko": "이 필드는 변경할 수 없다"},
    ("field", "read-only"): {"uk": "Лише для читання", "ko": "읽기 전용이다"},
    ("field", "deprecated"): {"uk": "Застаріло", "ko": "사용 중단되었다"},
    ("", "alpha"): {"uk": "Стадія: альфа", "ko": "알파 단계이다"},
    ("", "beta"): {"uk": "Стадія: бета", "ko": "베타 단계이다"},
}
"""The UI strings that replaced cut sentences in the second 0.1.0 release, with built-in translations as sentences."""


def stock_wording(locale: str, entries: Mapping[MessageKey, PoEntry]) -> dict[str, str]:
    """Return a locale's wording for cut sentences: built in, or the project's own translation of the badge."""
    wordings = {}
    for (msgctxt, msgid), built_in in _STOCK.items():
        entry = entries.get((msgctxt, msgid))
        if locale in built_in:
            wordings[msgid] = built_in[locale]
        elif entry and entry.is_published:
            wordings[msgid] = entry.msgstr
    return wordings


def append_cut_sentences(translation: str, cut: Iterable[str], stock: Mapping[str, str]) -> tuple[str, str]:
    """Return a translation followed by the sentences that its msgid lacked, and the part that stayed English."""
    parts = [translation] if translation else []
    untranslated = []
    for sentence in cut:
        if parts and _lacks_full_stop(parts[-1]):
            parts[-1] += "."
        translated = _translate_sentence(sentence, stock)
        parts.append(translated or sentence)
        if not translated:
            untranslated.append(sentence)
    return " ".join(parts), " ".join(untranslated)


def _lacks_full_stop(text: str) -> bool:
    return text[-1].isalnum() or text[-1] in '`"'


def _translate_sentence(sentence: str, stock: Mapping[str, str]) -> str:
    """Return the stock wording for a cut sentence, or an empty string if there is none."""
    from apiglot.i18n.migrations.msgid_cuts import paraphrase  # noqa: PLC0415 - its patterns take long to compile

    msgid, values = paraphrase(sentence) or ("", {})
    wording = stock.get(msgid, "")
    placeholder_names = {match["name"] for match in PLACEHOLDER.finditer(wording)}
    if not wording or placeholder_names != values.keys():
        return ""
    capitalized = wording[0].upper() + wording[1:].rstrip(".")
    return PLACEHOLDER.sub(lambda match: values[match["name"]], capitalized) + "."


def drop_operation_title(translation: str) -> str:
    """Remove the opening "watch changes to a {kind}.": the new msgid has no placeholder to fill."""
    _, rest = split_sentence(translation)
    return PLACEHOLDER.sub("…", rest or translation)


def split_translation(translation: str, msgids: Sequence[str]) -> list[str]:
    """Split the translation of one paragraph among the blocks that replace it.

    If a boundary cannot be found, the current block gets all remaining text and the result is shorter than `msgids`.
    """
    pieces = [piece.strip() for piece in re.split(BLOCK_MARKUP, translation) if piece.strip()]
    if len(pieces) != len(msgids):
        pieces = _split_without_markup(" ".join(pieces), msgids)
    return [_add_link_targets(piece, msgid) for piece, msgid in zip(pieces, msgids, strict=False)]


def _split_without_markup(translation: str, msgids: Sequence[str]) -> list[str]:
    pieces = []
    rest = translation
    for index in range(len(msgids) - 1):
        end = _find_boundary(rest, msgids[index:])
        if not end:
            break
        pieces.append(rest[:end].strip())
        rest = rest[end:].strip()
    return [*pieces, rest]


def _find_boundary(translation: str, msgids: Sequence[str]) -> int:
    """Return where the translation of the second block starts, or 0 if that is uncertain."""
    source_text = " ".join(msgids)
    source_boundary = len(msgids[0]) + 1
    first_word = msgids[1].split()[0]
    # List items start with a value, which translators keep; notes start with a label, which they translate.
    patterns = [re.compile(rf"(?<= ){re.escape(first_word)}(?!\w)")]
    if first_word.endswith(":"):
        patterns.append(_LABEL)
    for pattern in patterns:
        source_starts = [match.start() for match in pattern.finditer(source_text)]
        translated_starts = [match.start() for match in pattern.finditer(translation)]
        # If the block starts at the nth match, its translation does too.
        if len(source_starts) == len(translated_starts) and source_boundary in source_starts:
            return translated_starts[source_starts.index(source_boundary)]

    # Otherwise count sentences, if both texts have equally many.
    sentences = split_sentences(translation)
    counts = [len(split_sentences(msgid)) for msgid in msgids]
    end = 0
    if len(sentences) == sum(counts):
        for sentence in sentences[: counts[0]]:
            end = translation.index(sentence, end) + len(sentence)
    return end


def _add_link_targets(translation: str, msgid: str) -> str:
    """Turn `[label]` into `[label](url)`; the URL used to be a message of its own."""
    urls = [url for url in _LINK_TARGET.findall(msgid) if url not in translation]
    if len(urls) == len(_REFERENCE_LINK.findall(translation)):
        return _REFERENCE_LINK.sub(lambda match: f"{match[1]}({urls.pop(0)})", translation)
    # The labels cannot be paired with the URLs, so the URLs follow the text.
    return " ".join([translation, *urls])
