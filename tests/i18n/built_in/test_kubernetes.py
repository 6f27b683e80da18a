"""The built-in translations cover all of Kubernetes, and the Kubernetes types that real CRDs embed."""

import json
import re
from functools import cache
from pathlib import Path

import pytest
import yaml
from apiglot import Project
from apiglot.i18n.built_in.descriptions import built_in_folder, match_built_in
from apiglot.i18n.built_in.passages import digest_text
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.po.entries import PoEntry
from apiglot.workspace.documents import build_document
from msgspec.structs import replace

from tests.i18n.builders import message
from tests.i18n.projects import invoke, run, write_crd
from tests.sources.real import kubernetes_releases, require_release
from tests.support.data_folder import require_data

RELEASES = tuple(kubernetes_releases())
LOCALES = ("uk", "ko")
EXPLAINED = yaml.safe_load((Path(__file__).parent / "warnings.yaml").read_bytes())


def load(source):
    return Project.from_sources(source, settings={"locales": ["en", *LOCALES]})


@pytest.fixture(scope="module")
def load_release():
    return cache(lambda release: load(require_release(release)))


@pytest.fixture(scope="module")
def releases(data):  # noqa: ARG001 - marks the test
    return RELEASES


@pytest.fixture(scope="module")
def kubernetes(releases, load_release):
    return load_release(releases[-1])


@pytest.fixture(scope="module")
def cnpg(data):
    return load(data / "cnpg/crds")


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.usefixtures("data")
@pytest.mark.ci_cases(release=[RELEASES[0], RELEASES[-1]])
@pytest.mark.ci_each_value
def test_no_page_has_english_left(load_release, release, locale):
    languages = load_release(release).languages
    document = build_document(load_release(release), locale)

    texts = document.iter_texts((document.pages, document.partials))

    assert {text.text for text in texts if text.text and text.state != "translated"} == set()
    assert len(languages.titles) > 100
    assert {title.key for title in languages.titles} - languages.built_in(locale).keys() == set()


@pytest.mark.usefixtures("all_labels", "data")
@pytest.mark.repeats("test_no_page_has_english_left", "test_the_parameters_of_a_crd_are_translated_from_the_start")
def test_stats_of_a_project_say_100_percent_at_each_release(tmp_path):
    invoke("init", tmp_path, "--locales", "en,uk,ko")

    for release, path in kubernetes_releases().items():
        run(tmp_path, "import", require_data(path))

        for locale in json.loads(run(tmp_path, "stats", "--format", "json"))["locales"]:
            total = locale["total"]
            assert total["built_in_words"] == total["translated_words"] == total["words"] > 65_000, release


def test_a_ukrainian_meaning_that_continues_its_value_starts_with_a_verb(kubernetes):
    built_in = kubernetes.languages.built_in("uk")
    meanings = [built_in[each.key] for each in kubernetes.languages.api_messages if ", value " in each.comment]
    first_words = {re.split(r"\W", meaning.removeprefix("не "))[0] for meaning in meanings if meaning[0].islower()}

    assert "означає" in first_words
    assert {word for word in first_words if not word.endswith(("є", "ить", "ться", "де", "же"))} == set()


def find_problems(projects, locale):
    """Check each translation once for all the projects that have it with the same path, schema and names."""
    findings, checked = [], set()
    for project in projects:
        languages = project.languages
        built_in, context = languages.built_in(locale), languages.check_context(locale)
        matched = [each for each in languages.messages if each.key in built_in]
        entries = [PoEntry(msgid=each.msgid, msgstr=built_in[each.key], flags=each.flags) for each in matched]
        limits = LengthLimits(map(Pair, entries))
        for entry in entries:
            case = describe_case(entry, context)
            if case not in checked:
                checked.add(case)
                findings += check_translation(entry, context, limits)
    return findings


def describe_case(entry, context):
    words = frozenset(re.findall(r"[A-Za-z][A-Za-z0-9]*", f"{entry.msgid} {entry.msgstr}"))
    names = (words & context.names.identifiers, words & context.names.fields, words & context.names.kinds)
    return entry.msgid, entry.msgstr, context.path(entry.key), context.schemas.get(entry.key), names


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("scope", ["newest", "all"])
@pytest.mark.ci_cases(scope=["newest"])
def test_the_checks_find_no_error_and_no_unexplained_warning(releases, load_release, cnpg, locale, scope):
    checked = releases if scope == "all" else releases[-1:]
    findings = find_problems((*map(load_release, checked), cnpg), locale)
    warnings = {f"{digest_text(each.msgid)} {each.check}": each for each in findings if each.severity == "warning"}
    explained = {key for keys in EXPLAINED[locale].values() for key in keys}

    assert [finding for finding in findings if finding.severity == "error"] == []
    assert {key: (each.path, each.advice) for key, each in warnings.items() if key not in explained} == {}
    # An explanation is unused only if no release needs it.
    if checked == RELEASES:
        assert explained - warnings.keys() == set()


@pytest.mark.parametrize("locale", LOCALES)
def test_no_english_description_ships(kubernetes, locale):
    stored = "".join(file.read_text(encoding="utf-8") for file in built_in_folder(locale).iterdir())
    sentences = (
        each.msgid for each in kubernetes.languages.api_messages if len(re.findall(r" [a-z]+(?= )", each.msgid)) > 5
    )

    assert [sentence for sentence in sentences if sentence in stored] == []


@pytest.mark.parametrize("locale", LOCALES)
def test_a_real_operator_gets_its_embedded_types_translated(cnpg, locale):
    languages = cnpg.languages
    built_in = languages.built_in(locale)
    messages = [each for each in languages.messages if each.concerns(locale)]
    pod_spec = [each for each in messages if any(".Pooler.spec.template.spec" in path for path in each.references)]

    translated = sum(len(each.msgid.split()) for each in messages if each.key in built_in)

    assert translated / sum(len(each.msgid.split()) for each in messages) >= 0.55
    assert len(pod_spec) > 300
    assert [each.comment for each in pod_spec if each.key not in built_in] == []


def test_a_description_matches_at_any_path_but_not_after_a_change(kubernetes):
    path = "io.k8s.api.storage.v1.StorageClass/provisioner"
    (original,) = (each for each in kubernetes.languages.messages if f"{path}:1" in each.references)

    assert match_built_in("uk", [message(original.msgid, "com.example.v1.Lamp/provisioner:1")])
    assert not match_built_in("uk", [replace(original, msgid=f"{original.msgid} Ignored by lamps.")])
    assert not match_built_in("uk", [original], is_kubernetes=False)


@pytest.mark.parametrize(("locale", "name"), [("uk", "StorageClass(?!es)"), ("ko", "스토리지클래스")])
def test_an_english_plural_is_not_taken_for_the_name_of_a_kind(kubernetes, locale, name):
    translations = kubernetes.languages.translations(locale)

    assert re.search(name, translations.lookup("items is the list of StorageClasses").text)
    assert "Endpoints" in translations.lookup("items is the list of Endpoints").text


def test_a_custom_kind_does_not_get_the_korean_name_of_a_built_in_one(kubernetes, tmp_path):
    crd = write_crd(tmp_path, {"watts": "The power."})
    crd.write_text(crd.read_text().replace("Lamp", "Service").replace("lamps", "services"))

    built_in, custom = (each.languages.translations("ko") for each in (kubernetes, load(crd)))

    assert "서비스" in built_in.lookup("name of the Service").text
    assert "Service" in custom.lookup("The name of the Service.").text
    assert custom.lookup("The name of the Service.").state == "translated"
