"""The words that the meaning checks look for in each language.

The lists are lenient on purpose: false alarms teach a team to ignore the report.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from apiglot.record import Record


class MeaningWords(Record, frozen=True, kw_only=True):
    """The vocabulary of one language, as substrings and regular expressions for lower-case prose."""

    negations: tuple[str, ...]
    """Anything that can express a negation."""
    affirmations: tuple[str, ...] = ()
    """Prefixes that only look like a negation."""
    match_prefixes: bool = False
    """Whether `negations` must start a word."""
    denial: str
    """A pattern for unambiguous negations."""
    hints: tuple[str, ...]
    """Substrings of `denial`, used as a quick filter."""
    idioms: str
    """Affirmative phrases that contain a negation, such as "not only"."""
    default: str
    recommends: str
    """A pattern for recommendations."""
    demands: str
    """A pattern for requirements."""
    stages: Mapping[str, tuple[str, ...]]
    """The translations of alpha and beta."""


_NEGATIONS_UK = (
    "не", "без", "ані", "жод", "нема", "нікол", "ніх", "ніч", "ніяк", "відсутн", "заборон", "крім", "окрім", "хіба",
    "поза", "уник",
)  # fmt: skip
_AFFIRMATIONS_UK = (
    "необхідн", "нещодавн", "незабаром", "незважа", "нехай", "неділ", "небезпе", "безпе", "безпосередн",
)  # fmt: skip
_NEGATIONS_KO = (
    "않", "없", "아니", "아닌", "아닐", "아님", "안 ", "안된", "못", "말아", "말라", "말고", "말 것", "마라",
    "불가", "불필요", "불일치", "불변", "금지", "제외", "외에", "이외", "미지정", "미설정", "미만", "비활성",
    "비어", "빈 ", "무시", "무관", "무제한", "무효", "거부", "생략",
)  # fmt: skip
WORDS: Mapping[str, MeaningWords] = {
    "uk": MeaningWords(
        negations=_NEGATIONS_UK,
        affirmations=_AFFIRMATIONS_UK,
        match_prefixes=True,
        denial=r"(?<!\w)(?:не|ніколи|жоден|жодн\w+|немає)(?!\w)",
        hints=("не ", "не\u00a0", "ніколи", "жод", "немає"),
        idioms=r"не (?:лише|тільки|більше|менше|пізніше|раніше|довше|рідше|частіше|вище|нижче)"
        r"|(?:поки|доки|чи|ще|допоки) не|що б не|хоч би|не раз(?!\w)",
        default=r"стандартн|типов|умовчан|замовчув",
        recommends=r"(?<!\w)(?:слід|варто|бажано|радимо|рекоменд\w+)(?!\w)",
        demands=r"(?<!\w)(?:повин\w+|мус\w+|зобовʼязан\w*|має\b|мають\b|потрібно|необхідно)",
        stages={"alpha": ("альф", "alpha"), "beta": ("бета", "бети", "беті", "бету", "бетою", "beta")},
    ),
    "ko": MeaningWords(
        negations=_NEGATIONS_KO,
        denial=r"않|없|아니|아닌|못하|못한",
        hints=("않", "없", "아니", "아닌", "못"),
        idioms=r"뿐(?:만)? 아니라|수밖에 없|관계없이|상관없이|틀림없|끊임없",
        default="기본",
        recommends="(?:것이|편이) 좋|권장|바람직",
        demands="[어아여해]야 (?:한다|하며|하고|한|합)|반드시",
        stages={"alpha": ("알파", "alpha"), "beta": ("베타", "beta")},
    ),
}
EMPHASIS = {
    "uk": (re.compile(r"(?<!\w)[А-ЯҐЄІЇ]{2,}(?!\w)"), "put its counterpart in capitals too"),
    "ko": (re.compile(r"반드시|절대|결코|꼭|필수"), "keep its force with 반드시 or 절대"),
}
"""How each language emphasizes a word such as MUST, and the advice to give."""

NEGATIONS = {
    "de": r"\b(?:nicht|kein|nie|ohne|weder|außer|un(?!d\b|ter)|fehl|leer|verbot|höchstens|mindestens)|sei denn|los",
    "es": r"\b(?:no|ni|sin|nunca|nada|salvo|excepto|menos|ning\w+|i[nm]\w+ble|inválid\w+|vací\w+|prohib\w+)\b",
    "fr": r"\bn['’]|\b(?:ne|non|ni|pas|sans|sauf|jamais|moins|aucune?|i[nm]\w+ble|vide|absen\w+|interdi\w+)\b",
    "it": r"\b(?:non?|né|senza|mai|meno|salvo|tranne|nessun\w*|i[nm]\w+bile|vuot\w|assen\w+|vietat\w)\b",
    "ja": "ない|なく|なし|なけれ|なかっ|ません|ず|[不無非未否空禁除]|以[外下上内]|省略",
    "pl": r"\b(?:nie|bez|brak|żad|nigdy|ani\b|chyba|pust)",
    "pt": r"\b(?:não|nem|sem|nunca|nada|salvo|exceto|menos|nenhum\w*|i[nm]\w+vel|inválid\w+|vazi\w+|proib\w+)\b",
    "ru": r"\b(?:н[еи](?!обходим)|без|кроме|отсутств|запре|пуст)",
    "zh": "[不没沒无無未非否勿禁除空缺免仅僅只才]|[省忽]略|之外",
}
"""Anything that can express a negation, for the languages that have no entry in WORDS."""
EMPTY = re.compile(r"leer|\b(?:vací|vide|vuot|pust|vazi|пуст)|空")
"""The words in NEGATIONS that mean "empty"."""

_Word = tuple[str, str]
"""An English word and a pattern for its translation."""
BOOLEANS = (("true", "(?<![a-z])true(?![a-z])"), ("false", "(?<![a-z])false(?![a-z])"))
OPPOSITES: Mapping[str, tuple[tuple[_Word, _Word], ...]] = {
    "uk": (
        (("minimum", r"мінім\w+|найменш\w+"), ("maximum", r"максим\w+|найбільш\w+")),
        *(((f"add{end}", r"дода[вюєн]\w*"), (f"subtract{end}", r"відн[ія]\w+")) for end in ("s", "ed", "ing")),
    ),
    "ko": (
        (("minimum", "최[소솟]"), ("maximum", "최[대댓]")),
        *(((f"add{end}", "더[하한해]|추가"), (f"subtract{end}", "빼|뺀|차감")) for end in ("s", "ed", "ing")),
    ),
}
