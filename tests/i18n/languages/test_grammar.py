"""What fills a placeholder fits the sentence."""

import pytest
from apiglot.i18n.glossary.terms import Glossary, Term
from apiglot.i18n.languages.grammar import choose_particle, fill_placeholders, find_missing_forms, find_reading

UK = Glossary(terms=(Term(en="node", forms=(("nom", "вузол"), ("gen", "вузла"), ("gen_pl", "вузлів"))),))
KO = Glossary(
    terms=(
        Term(en="Pod", reading="파드"),
        Term(en="Deployment", reading="디플로이먼트"),
        Term(en="volume", terms=("볼륨",), reading="볼륨"),
        Term(en="limit", terms=("한도",), reading="리밋"),
        Term(en="list", terms=("목록",)),
        Term(en="List", reading="리스트"),
        Term(en="warning", terms=("경고",)),
        Term(en="Schedule", reading="스케줄"),
    )
)


@pytest.mark.parametrize(
    ("text", "expected"),
    [("{kind:gen}", "вузла"), ("{kind:gen_pl}", "вузлів"), ("{kind}", "node"), ("{kind:loc}", "node")],
)
def test_a_declined_word_takes_its_case(text: str, expected: str):
    assert expected == fill_placeholders(text, {"kind": "node"}, "uk", UK)


def test_a_latin_kind_stays_as_it_is():
    assert "список CSIDriver" == fill_placeholders("список {kind:gen_pl}", {"kind": "CSIDriver"}, "uk", UK)


@pytest.mark.parametrize(
    ("name", "pair", "form"),
    [
        ("파드", "을를", "를"),
        ("볼륨", "을를", "을"),
        ("디플로이먼트(Deployment)", "은는", "는"),
        ("볼륨(Volume)", "이가", "이"),
        ("Pod", "이가", "가"),
        ("PersistentVolume", "은는", "은"),
        ("Schedule", "으로", "로"),
        ("볼륨", "으로", "으로"),
        ("API", "을를", "를"),
        ("URL", "을를", "을"),
        ("TCP6", "이가", "이"),
        ("Unheard", "을를", "를"),
        ("RateLimit", "은는", "은"),
        ("list", "을를", "를"),
        ("`Pod`", "을를", "를"),
    ],
)
def test_a_particle_follows_the_last_syllable_read(name: str, pair: str, form: str):
    assert form == choose_particle(find_reading(name, KO), pair)


def test_the_translation_of_a_word_is_not_its_reading():
    assert "" == find_reading("EarlyWarning", KO)


def test_a_particle_stands_outside_the_code_span():
    assert "`Pod`를 생성한다" == fill_placeholders("`{kind|을를}` 생성한다", {"kind": "Pod"}, "ko", KO)


def test_a_modifier_of_another_language_is_ignored():
    assert "Pod" == fill_placeholders("{kind|을를}", {"kind": "Pod"}, "uk", UK)


def test_braces_that_name_no_value_stay():
    assert "{x} {a b} {} Pod" == fill_placeholders("{x} {a b} {} {kind}", {"kind": "Pod"}, "en", UK)


def test_a_value_is_not_read_as_a_format():
    assert "{kind} 25%" == fill_placeholders("{value}", {"value": "{kind} 25%", "kind": "Pod"}, "en", UK)


def test_names_that_nobody_says_how_to_read_or_decline_are_reported():
    assert ("Unheard",) == find_missing_forms("ko", KO, ("Pod", "Unheard", "PersistentVolume"))
    assert ("node",) == find_missing_forms("uk", UK, ("node", "CSIDriver"))
    assert "" == find_reading("Unheard", KO)
