"""Korean prose names a kind in Hangul if the glossary does."""

import pytest
from apiglot.document.mentions import Mentions
from apiglot.document.nodes import KindWord, Link
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.checks.terms import find_glossary_terms
from apiglot.i18n.glossary.kind_names import KindNames
from apiglot.i18n.glossary.terms import Glossary, parse_glossary
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.translations import Translations

GLOSSARY = parse_glossary(
    "en,pos,term,reading\n"
    "DaemonSet,kind,데몬셋,\n"
    "Pod,kind,파드,\n"
    "PodTemplate,kind,파드템플릿,\n"
    "PersistentVolume,kind,퍼시스턴트볼륨,\n"
    "PersistentVolumeClaim,kind,퍼시스턴트볼륨클레임,\n"
    "Lease,kind,,리스\n"
)


def read(kind, msgstr="{kind|을를} 조회한다.", locale="ko", **options):
    options.setdefault("glossary", GLOSSARY)
    return Translations(locale, built_in={("", "Read a {kind}."): msgstr}, **options).lookup(f"Read a {kind}.").text


@pytest.mark.parametrize(("kind", "expected"), [("DaemonSet", "데몬셋을"), ("Pod", "파드를"), ("Lease", "Lease를")])
def test_a_placeholder_gets_the_name_and_its_particle(kind, expected):
    assert read(kind) == f"{expected} 조회한다."


def test_code_stays_latin():
    assert read("Pod", "`kind: {kind}`인 {kind|을를} 조회한다.") == "`kind: Pod`인 파드를 조회한다."


def test_other_languages_keep_the_latin_name():
    assert read("Pod", "Читає {kind}.", "uk") == "Читає Pod."


def test_a_custom_namesake_is_renamed_only_by_the_glossary_of_its_project():
    custom = frozenset({"Pod"})

    assert read("Pod", glossary=Glossary().over(GLOSSARY), custom_kinds=custom).startswith("Pod")
    assert read("Pod", custom_kinds=custom).startswith("파드")


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("퍼시스턴트볼륨", []),
        ("퍼시스턴트볼륨(PersistentVolume)", []),
        ("PersistentVolume", []),
        ("퍼시스턴트볼륨클레임", ["identifier-missing"]),
    ],
)
def test_the_checks_accept_the_name_of_the_same_kind(name, expected):
    context = CheckContext(
        locale="ko", glossary=GLOSSARY, names=Names(kinds=frozenset(GLOSSARY.by_name)), house_style=True
    )
    entry = PoEntry(msgid="Lists the PersistentVolumes.", msgstr=f"{name}의 목록이다.")

    assert [finding.check for finding in check_translation(entry, context)] == expected


def test_the_first_mention_of_a_kind_is_linked_in_either_script():
    kinds = {"DaemonSet": KindWord(word="DaemonSet", link=Link(text="", src_uri="daemon-set.md"), own=())}
    mentions, text = Mentions(kinds, "pod.md", KindNames("ko", GLOSSARY)), "파드는 데몬셋(DaemonSet)의 데몬셋이다."

    assert mentions.may_occur("데몬셋이다.")
    assert [text[start:end] for start, end, _ in mentions.find(text)] == ["데몬셋"]


def test_a_name_takes_a_particle_but_is_not_the_start_of_another_word():
    names = KindNames("ko", parse_glossary("en,pos,term\nRole,kind,롤\nLease,kind,리스\n"))

    assert [kind for kind, _ in names.find("롤을 리스에서도 롤, 리스이다")] == ["Role", "Lease", "Role", "Lease"]
    assert list(names.find("롤링 업데이트를 롤백하는 리스너")) == []


def test_a_model_is_told_the_names_of_the_kinds_in_a_text():
    rows = find_glossary_terms("Lists the DaemonSets of a Lease.", CheckContext(locale="ko", glossary=GLOSSARY))

    assert [row.terms for row in rows] == [("데몬셋",)]
