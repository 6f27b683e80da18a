"""The glossaries that ship agree with themselves."""

import pytest
from apiglot.bundled import bundled_path
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.terms import check_phrases
from apiglot.i18n.glossary.terms import Glossary, compile_stems, parse_glossary
from apiglot.i18n.languages import grammar
from apiglot.i18n.po.entries import PoEntry


def shipped(locale: str) -> Glossary:
    where = f"locales/{locale}/glossary.csv"
    return parse_glossary((bundled_path() / where).read_text(encoding="utf-8"), where)


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_a_terms_stems_find_the_term_and_each_of_its_forms(locale: str):
    missed = [
        (term.en, word)
        for term in shipped(locale).terms
        for word in (*(name.partition(" (")[0] for name in term.terms), *(form for _, form in term.forms))
        if term.stems and not compile_stems(term.stems).search(word)
    ]

    assert [] == missed


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_no_term_is_forbidden_by_its_own_row(locale: str):
    wrong = [
        (term.en, name)
        for term in shipped(locale).terms
        for name in term.terms
        for variant in term.forbidden
        if compile_stems(variant).search(name)
    ]

    assert [] == wrong


def test_ukrainian_forms_are_known_cases_and_complete():
    forms = {term.en: [case for case, _ in term.forms] for term in shipped("uk").terms if term.forms}

    assert {} == {en: cases for en, cases in forms.items() if not set(grammar.FORMS).issuperset(cases)}
    assert {} == {en: cases for en, cases in forms.items() if not set(grammar.CASES[:6]).issubset(cases)}


@pytest.mark.parametrize(
    ("word", "stems"),
    [("поди", True), ("подів", True), ("подія", False), ("подати", False), ("тому", True), ("томат", False)],
)
def test_short_ukrainian_stems_find_no_other_word(word: str, stems: bool):  # noqa: FBT001 - a table
    terms = {term.en: term for term in shipped("uk").terms}
    pattern = terms["pod" if word.startswith("п") else "volume"].stems

    assert stems == bool(compile_stems(pattern).search(word))


def test_ukrainian_apostrophes_are_the_letter():
    words = [form for term in shipped("uk").terms for form in (*term.terms, *(form for _, form in term.forms))]

    assert [] == [word for word in words if "'" in word or "\u2019" in word]


@pytest.mark.parametrize(
    ("name", "form"),
    [
        ("CSIDriver", "를"),
        ("StorageClass", "를"),
        ("VolumeAttachment", "를"),
        ("PersistentVolume", "을"),
        ("PersistentVolumeClaim", "을"),
        ("PriorityLevelConfiguration", "을"),
        ("FlowSchema", "를"),
        ("CronJob", "을"),
        ("StatefulSet", "을"),
        ("ServiceCIDR", "를"),
    ],
)
def test_kinds_are_read_by_their_last_word(name: str, form: str):
    assert form == grammar.choose_particle(grammar.find_reading(name, shipped("ko")), "을를")


@pytest.mark.parametrize(
    ("locale", "text"),
    [
        ("uk", "Кожен втулок тому визначає, які топології він підтримує."),
        ("uk", "Це гарантує монтування тому лише з одним контекстом."),
        ("uk", "ObjectMeta — це метадані, які повинні мати всі ресурси, що зберігаються."),
        ("uk", "Ресурс може бути видалено до цього часу."),
        ("uk", "Для окремих операцій порядок не гарантовано."),
        ("uk", "Йому слід бути значно меншим за обидва числа."),
        ("uk", "Дієслова, відповідність яким перевіряється."),
        ("uk", "Статус стану: `True`, `False` або `Unknown`."),
        ("uk", "Запити цього рівня підпадають під ліміти."),
        ("uk", "Цю версію повинно бути задано під час запису."),
        ("ko", "이것은 알파 기능이며 앞으로 변경될 수 있다."),
        ("ko", "이들은 AND로 결합된다."),
        ("ko", "일치시킬 동사이다."),
        ("ko", "순서는 결코 강제되지 않는다."),
        ("ko", "연결 작업 중에 발생한 마지막 오류이다(있는 경우)."),
        ("ko", "사용 가능한 오브젝트의 다음 집합이다."),
        ("ko", "한 쌍의 문자열이 플로우를 식별한다."),
        ("ko", "드라이버는 이 값이 호출되기를 원한다."),
        ("ko", "1.29보다 이전 버전에서는 변경할 수 없다."),
    ],
)
def test_a_phrase_that_reads_in_two_ways_or_only_follows_the_english_is_found(locale: str, text: str):
    context = CheckContext(locale=locale, house_style=True, glossary=shipped(locale))

    assert 1 == len(list(check_phrases(Pair(PoEntry(msgid="English.", msgstr=text)), context)))


@pytest.mark.parametrize(
    ("locale", "text"),
    [
        ("uk", "Том не змонтовано, тому має чекати й под."),
        ("uk", "Поля, які мають значення `null`, пропускаються."),
        ("uk", "Ідентифікатори повинні бути ідентичні."),
        ("uk", "Ємність тому вказано в байтах."),
        ("ko", "사용할 수 있는 다음 오브젝트 집합이다."),
        ("ko", "두 값이 일치하면 요청을 큐에 넣는다."),
    ],
)
def test_a_phrase_that_reads_in_one_way_is_left_alone(locale: str, text: str):
    context = CheckContext(locale=locale, house_style=True, glossary=shipped(locale))

    assert [] == list(check_phrases(Pair(PoEntry(msgid="English.", msgstr=text)), context))
