"""Check Korean particles. Agreement is checked only after words whose pronunciation is known.

A particle is attached to its word, and has one form after a consonant and another after a vowel. 파드 (pod) ends
in a vowel, so 파드를 is right and 파드을 is reported. The "reading" of a Latin name is its pronunciation in Hangul.
"""

import re
from collections.abc import Iterator

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.languages import grammar
from apiglot.text.inline import MASK

_DOUBLE = re.compile(
    r"은\(는\)|는\(은\)|을\(를\)|를\(을\)|이\(가\)|가\(이\)|과\(와\)|와\(과\)|\(으\)로|\(이\)라|\(이\)나|은/는|을/를|이/가|과/와"
)
"""Both forms of a particle at once: `을(를)`, `이/가`."""
_DETACHED = re.compile(r" (을|를|은|는|가|과|와|의|에|에서|에게|으로|로|부터|까지|처럼|마다)(?=[ .,;:)\n]|$)")
"""A particle after a space: `파드 를`. 이, 만 and 보다 are left out, since they are also words of their own."""
_BEFORE_PARTICLE = re.compile(rf"[가-힣A-Za-z0-9)\]}}\"'”’»{MASK}]")
_HANGUL = re.compile(r"(?<![가-힣])[가-힣]+[을를은는이가과와로](?![가-힣])")
"""A Korean word whose last syllable may be a particle: `파드를`."""
_GLOSSED = re.compile(r"(?<![가-힣])([가-힣]+)\([^()가-힣]*\)(으로|[을를은는이가과와로])(?![가-힣])")
"""A word, a gloss and a particle: `파드(Pod)를`. The particle agrees with the word."""
_LATIN_PARTICLE = re.compile(
    r"(?<![A-Za-z0-9_.])([A-Za-z][A-Za-z0-9]*|[0-9]+)"  # a whole name or number
    r"([`\"'”’]?)(?:\([^()]*\))?"  # any closing quote, and any gloss in parentheses
    r"(으로|[을를은는이가과와로])(?![가-힣(])"  # a particle that starts neither a word nor a double form
)
"""A name or number, any closing quote, and a particle: `API를`, `"Pod"가`, `3을`."""


def check_particles(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report double forms, detached particles and particles that do not agree with their word."""
    prose, raw = pair.translation.prose, pair.entry.msgstr
    if "(" in prose or "/" in prose:
        for match in _DOUBLE.finditer(prose):
            yield hit("particle-double", *match.span(), particle=match[0])
    for match in _DETACHED.finditer(prose):
        if _is_detached(match, prose, raw):
            yield hit("particle-detached", match.start(1), match.end(1), particle=match[1])
    yield from _check_agreement(prose, raw, context)


def _is_detached(match: re.Match[str], prose: str, raw: str) -> bool:
    before = match.start() - 1
    if before < 0 or not _BEFORE_PARTICLE.match(prose[before]):
        return False
    # A URL needs the space, or the particle would become part of it. Other masked text is code or a placeholder.
    follows_url = prose[before] == MASK and raw[before] not in "`}"
    is_ga_after_digit = match[1] == "가" and prose[before].isdigit()  # `3 가` is accepted.
    return not follows_url and not is_ga_after_digit


def _check_agreement(prose: str, raw: str, context: CheckContext) -> Iterator[Hit]:
    readings = context.index(KoreanReadings)
    for match in _HANGUL.finditer(prose):
        word = match[0]
        particle = "으로" if word.endswith("으로") else word[-1]
        noun = word[: -len(particle)]
        if noun and not _agrees(noun, particle) and readings.is_noun(noun):
            yield _report_particle(match, noun, reading=noun, particle=particle)
    if "(" in prose:
        for match in _GLOSSED.finditer(prose):
            word, particle = match.groups()
            if not _agrees(word, particle) and readings.is_noun(word):
                yield _report_particle(match, word, reading=word, particle=particle)
    for match in _LATIN_PARTICLE.finditer(raw):
        name, _, particle = match.groups()
        reading = readings.reading(name)
        if reading and not _agrees(reading, particle):
            yield _report_particle(match, name, reading, particle)


def _report_particle(match: re.Match[str], word: str, reading: str, particle: str) -> Hit:
    better = grammar.choose_particle(reading, grammar.PAIR_BY_PARTICLE[particle])
    return hit("particle-wrong", *match.span(), word=word, reading=reading, better=better)


def _agrees(reading: str, particle: str) -> bool:
    return particle == grammar.choose_particle(reading, grammar.PAIR_BY_PARTICLE[particle])


_NOUNS = frozenset(
    "값 개수 객체 것 경우 구성 그룹 기능 기본값 내용 네임스페이스 노드 단위 대상 데이터 도메인 "  # noqa: SIM905 - words read better in a row
    "드라이버 디스크 레벨 레이블 로그 리소스 매개변수 메서드 메시지 목록 문서 문자 문자열 방법 "
    "배열 버전 범위 변경 볼륨 부분 사양 사용자 상태 생성 서버 서비스 설명 설정 속성 수 수준 "
    "숫자 스키마 스토리지 시간 시점 식별자 오류 오브젝트 옵션 요소 요청 우선순위 유형 응답 이름 "
    "이벤트 인스턴스 작업 정보 정책 조건 종류 주소 차이 처리 컨테이너 컨트롤러 클라이언트 "
    "클러스터 키 타입 토큰 파드 파일 포트 프로세스 플러그인 필드 항목 헤더 형식 호스트 호출 "
    "환경".split()
)
_ACRONYM_ENDINGS = {
    "API": "이", "APIs": "즈", "CSI": "이", "URL": "엘", "URI": "이", "TLS": "스", "TCP": "피", "UDP": "피",
    "HTTP": "피", "HTTPS": "스", "IP": "피", "UID": "디", "ID": "디", "DNS": "스", "CPU": "유", "NFS": "스",
    "SSD": "디", "CRD": "디", "CNI": "이", "CRI": "이", "SSH": "치", "PVC": "시", "PV": "이", "CA": "이",
    "OS": "스", "JSON": "슨", "UTC": "시",
}  # fmt: skip
"""The last syllable of each reading, which is all that selects a particle."""
_HANGUL_WORD = re.compile(r"[가-힣]+")


class KoreanReadings:
    """The known Korean nouns and the pronunciation of Latin names."""

    def __init__(self, glossary: Glossary) -> None:
        rows = [row for row in glossary.terms if row.pos in {"", "noun", "kind"}]
        words = {term.split()[-1] for row in rows for term in row.terms}
        self.nouns = _NOUNS | {word for word in words if _HANGUL_WORD.fullmatch(word)}
        self._glossary = glossary

    def is_noun(self, word: str) -> bool:
        """Return whether a word is a known noun, or ends with one of at least two syllables."""
        return word in self.nouns or any(word[start:] in self.nouns for start in range(len(word) - 1))

    def reading(self, name: str) -> str:
        """Return the reading of a Latin name or number, or an empty string if it is unknown."""
        row = self._glossary.by_name.get(name)
        if row is not None and row.reading:
            return row.reading
        if name in _ACRONYM_ENDINGS:
            return _ACRONYM_ENDINGS[name]
        # 0 is read 영 or 제로, and an abbreviation letter by letter or as a word.
        if name == "0" or name.isupper():
            return ""
        return grammar.find_reading(name, self._glossary)
