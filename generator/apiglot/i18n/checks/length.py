"""Detect truncated and padded translations by comparing their length with the rest of the catalog.

This is outlier detection with the median absolute deviation, on the logarithm of the ratio of lengths. If a locale's
translations are usually 40% as long as their source, one of 100% is reported. With too few samples, a fixed factor
applies.
"""

import math
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from statistics import median
from typing import NamedTuple
from zlib import crc32

from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import GuidePair, Pair
from apiglot.text.inline import MASK

_SCRIPT_WEIGHTS = (
    (re.compile("[\u3400-\u9fff]+"), 3.2),
    (re.compile("[\u3040-\u30ff]+"), 1.6),
    (re.compile("[가-힣]+"), 2.4),
)
"""Roughly how many English characters one Han, kana or Hangul character replaces."""
_WIDE_LETTER = re.compile(f"[^\\x00-\u303f{MASK}]")
"""Any character from the kana upwards. A text without one, such as a Ukrainian one, needs no weights."""
_SUBJECT = re.compile(r"`?(\w+)`? (?:is|are|(?:specifi|defin|indicat|describ)es|(?:represent|contain|hold)s) ")
"""The first two words of `nodeName represents the node`."""
_KIND_GLOSS = re.compile(r"\((?<=[가-힣]\()[A-Z][a-z][A-Za-z]*\)")
"""The Latin name that follows a Korean one: 디플로이먼트(Deployment)."""
_POLITE_ENDING = re.compile("(?:です|(?:してい|されてい|され|し|い)?ます|してください)(?=。)")
"""Each Japanese sentence has one, so a text grows when it is split."""
_BANDS = (250, 120, 60)
"""The minimum source length of each band. Long texts vary less than short ones, so each band has its own limits."""
_MIN_SAMPLES = 30
_DEFAULT_FACTOR = 1.9
"""How many times longer or shorter than usual a translation may be, in a band with too few samples."""
_MIN_FACTOR = 1.3
"""The factor that is accepted however uniform the samples are."""
_STEP = 0.05
_MAX_PAGE_SAMPLES = 200
_MAX_DEVIATIONS = 6
"""Median absolute deviations, which is about four standard deviations."""


def weighted_length(text: str) -> float:
    """Return a length that is comparable between scripts. Masked code and URLs do not count."""
    extra = 0.0
    if not text.isascii() and _WIDE_LETTER.search(text):
        text = _POLITE_ENDING.sub("", _KIND_GLOSS.sub("", text))
        extra = sum((weight - 1) * len("".join(script.findall(text))) for script, weight in _SCRIPT_WEIGHTS)
    return len(text) - text.count(MASK) + extra


def measure_dropped_subject(pair: Pair) -> int:
    """Return the length of an opening such as "nodeName represents", if the translation leaves out the name."""
    subject = _SUBJECT.match(pair.entry.msgid)
    return subject.end() if subject and subject[1].lower() not in pair.entry.msgstr.lower() else 0


class _Range(NamedTuple):
    """The accepted values of `_log_ratio`: the center, plus or minus the spread."""

    center: float
    spread: float

    def round(self) -> _Range:
        return _Range(round(self.center / _STEP) * _STEP, math.ceil(self.spread / _STEP) * _STEP)


class LengthLimits:
    """The usual ratio of translated to source length in one locale, and the accepted spread around it."""

    def __init__(self, pairs: Iterable[Pair] = ()) -> None:
        """Learn from translations. Medians keep the faulty ones from widening the limits."""
        samples: dict[int, list[float]] = {}
        for pair in _select_samples(pairs):
            if band := _find_band(pair):
                samples.setdefault(band, []).append(_log_ratio(pair))
        self._limits: dict[int, _Range] = {}
        for band, ratios in samples.items():
            if len(ratios) >= _MIN_SAMPLES:
                center = median(ratios)
                spread = _MAX_DEVIATIONS * median(abs(ratio - center) for ratio in ratios)
                self._limits[band] = _Range(center, max(spread, math.log(_MIN_FACTOR)))
        pooled = [ratio for ratios in samples.values() for ratio in ratios]
        overall_center = median(pooled) if len(pooled) >= _MIN_SAMPLES else 0.0
        self._default = _Range(overall_center, math.log(_DEFAULT_FACTOR))

    @property
    def ratio(self) -> float:
        """The usual length of a translation, relative to its source."""
        return math.exp(self._default.center)

    @cached_property
    def rounded(self) -> LengthLimits:
        """These limits in steps of about 5%, so that an edit of one translation rarely changes them."""
        rounded = LengthLimits()
        rounded._limits = {band: limits.round() for band, limits in self._limits.items()}
        rounded._default = self._default.round()
        return rounded

    @cached_property
    def description(self) -> str:
        """The limits as part of a cache key."""
        return repr((sorted(self._limits.items()), self._default))

    def check(self, pair: Pair) -> Iterator[Hit]:
        """Report a translation that is outside the limits."""
        if band := _find_band(pair):
            center, spread = self._limits.get(band, self._default)
            deviation = _log_ratio(pair) - center
            if abs(deviation) > spread:
                yield hit("length-unusual", percent=round(100 * math.exp(deviation)))


def _select_samples(pairs: Iterable[Pair]) -> Iterator[Pair]:
    """Yield the pairs, but only some of the long blocks of hand-written pages, which are slow to parse."""
    blocks = []
    for pair in pairs:
        if not isinstance(pair, GuidePair):
            yield pair
        elif len(pair.entry.msgid) >= min(_BANDS):
            blocks.append(pair)
    # A checksum draws from all pages, and draws nearly the same blocks after an edit.
    yield from sorted(blocks, key=lambda pair: crc32(pair.entry.msgid.encode(errors="replace")))[:_MAX_PAGE_SAMPLES]


def _find_band(pair: Pair) -> int:
    """Return the band of a pair's source length, or 0 if the text is too short to check."""
    length = weighted_length(pair.source.prose)
    return next((band for band in _BANDS if length >= band), 0)


def _log_ratio(pair: Pair) -> float:
    """Return the logarithm of the translated length divided by the source length."""
    source, translation = pair.source, pair.translation
    source_length = weighted_length(source.prose) - measure_dropped_subject(pair)
    source_length = max(source_length, source.length / 2)  # A dropped opening excuses at most half of the text.
    translated_length = weighted_length(translation.prose)
    # Code that has backticks in only one of the texts must count on both sides.
    source_length += sum(map(len, source.codes - translation.codes))
    translated_length += sum(map(len, translation.codes - source.codes))
    return math.log(max(translated_length, 1) / source_length)
