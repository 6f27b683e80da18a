"""Titles are sorted in the alphabet of their language."""

import pytest
from apiglot.i18n.languages.collation import collation_key


@pytest.mark.parametrize(
    ("locale", "titles"),
    [
        ("uk", "Гра, Ґанок, Дім, Ера, єнот, Зона, Ідея, Їжа, Йод, Мʼята, Ядро, RBAC"),
        ("ko", "가비지, 노드, 스케줄링, 스토리지, 스토리지 이전, 스토리지클래스, 앱, API 등록"),
        ("de", "Ablage, Änderung, Apps, Zugriff"),
        ("sv-SE", "Appar, Zoner, Åtkomst, Ändring"),
        ("pl", "Lista, Lutnia, Łącze, Magazyn"),
    ],
)
def test_the_order_is_that_of_a_dictionary(locale, titles):
    expected = titles.split(", ")

    assert sorted(set(expected), key=lambda title: collation_key(title, locale)) == expected
