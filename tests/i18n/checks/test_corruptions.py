"""The checks find at least 90% of the mistakes that are planted in real translations. Run with `-s` for the rates."""

import json
import re
from itertools import islice
from random import Random

import pytest
import yaml
from apiglot import Project
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.locale import check_locale_catalogs, check_translation
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.schemas import FieldSchema
from apiglot.i18n.po.entries import PoEntry
from apiglot.text.blocks import iter_translatable
from apiglot.text.description import parse_description
from msgspec.structs import replace

from tests.i18n.checks.corruptions import CORRUPTIONS, Target, exchange_numbers
from tests.i18n.projects import invoke, run
from tests.support.data_folder import require_data

DIFY = "translated/dify/current"
SAMPLE = 150
"""The largest number of corruptions of one kind in one corpus."""


def harvest_website(data, folder, locales, locale):
    """Return Kubernetes 1.35 with the pages of kubernetes.io in one locale as drafts."""
    invoke("init", folder, "--locales", locales)
    run(folder, "import", data / "openapi/kubernetes-1.35-swagger.json")
    pages, english_pages = require_data(f"website/{locale}"), require_data("website/en")
    run(folder, "harvest", "--locale", locale, pages, "--source-pages", english_pages)
    return Project.load(folder).languages


@pytest.fixture(scope="module")
def languages(data, tmp_path_factory):
    return harvest_website(data, tmp_path_factory.mktemp("corruptions") / "project", "en,uk,ko", "uk")


@pytest.fixture(scope="module")
def dify(data, tmp_path_factory):
    """Dify's API, without translations."""
    folder = tmp_path_factory.mktemp("dify") / "project"
    invoke("init", folder, "--locales", "en,ja,zh")
    run(folder, "import", data / DIFY / "en.json")
    return Project.load(folder).languages


@pytest.fixture(scope="module")
def russian(data):
    files = sorted((data / "localized/deckhouse").glob("doc-ru-*.yaml"))
    return sorted({text for file in files for text in iter_descriptions(yaml.safe_load(file.read_bytes()))})


def iter_descriptions(node):
    for key, child in node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ():
        if key == "description" and isinstance(child, str):
            yield child.strip().partition("\n")[0]
        else:
            yield from iter_descriptions(child)


def read_corpus(languages, source, locale):
    if source == "kubernetes.io":
        entries = (entry for catalog in languages.catalogs.of(locale) for entry in catalog.entries)
        return [entry.as_reviewed() for entry in entries if entry.state == "draft"]
    built_in = languages.built_in(locale)
    messages = (message for message in languages.messages if message.key in built_in)
    return [PoEntry(msgid=each.msgid, msgstr=built_in[each.key], flags=each.flags) for each in messages]


def iter_text_pairs(english, translation):
    """Yield each description and summary of a document with its counterpart in a translated one."""
    if isinstance(english, list) and isinstance(translation, list):
        for child, other in zip(english, translation, strict=False):
            yield from iter_text_pairs(child, other)
    elif isinstance(english, dict) and isinstance(translation, dict):
        for key, child in english.items():
            if key in {"description", "summary"} and isinstance(child, str) and key in translation:
                yield child, translation[key]
            else:
                yield from iter_text_pairs(child, translation.get(key))


def list_paragraphs(description):
    return [node.text for _, node in iter_translatable(parse_description(description).blocks)]


def read_dify(data, context):
    """Pair the paragraphs of Dify's documents. `harvest` would hold back those that the checks dislike."""
    documents = (json.loads((data / DIFY / f"{name}.json").read_bytes()) for name in ("en", context.locale))
    translations = {}
    for english, translation in iter_text_pairs(*documents):
        msgids, msgstrs = list_paragraphs(english), list_paragraphs(translation)
        if len(msgids) == len(msgstrs):
            for msgid, msgstr in zip(msgids, msgstrs, strict=True):
                translations.setdefault(msgid, msgstr)
    return [PoEntry(msgid=msgid, msgstr=text) for msgid, text in translations.items() if ("", msgid) in context.paths]


def iter_findings(kind, corpus, context, foreign):
    """Yield the findings for each corruption of a translation that had none."""
    random, limits, texts = Random(39), LengthLimits(map(Pair, corpus)), [entry.msgstr for entry in corpus]
    for entry in random.sample(corpus, len(corpus)):
        schema = context.schemas.get(entry.key, FieldSchema())
        corrupt = exchange_numbers if kind == "exchanged numbers" else CORRUPTIONS[kind]
        text = corrupt(Target(context.language, entry.msgid, entry.msgstr, schema, texts, foreign), random)
        if text and not check_translation(entry, context, limits):
            findings = check_translation(replace(entry, msgstr=text), context, limits)
            # The foreign text says something else too, which must not count as having noticed its language.
            yield [each for each in findings if kind != "language" or each.check == "language-wrong"]


def measure_rates(name, corpus, context, foreign):
    """Return the numbers of found and of planted mistakes of each kind, and require the usual rates."""
    results = {kind: list(islice(iter_findings(kind, corpus, context, foreign), SAMPLE)) for kind in CORRUPTIONS}

    rates = {kind: (sum(map(bool, each)), len(each)) for kind, each in results.items()}
    found, total = map(sum, zip(*rates.values(), strict=True))
    print(f"\n{name}: {found}/{total}", *(f"{kind} {a}/{b}" for kind, (a, b) in rates.items()), sep="; ")  # noqa: T201
    assert found >= 0.9 * total
    assert [kind for kind, (found, total) in rates.items() if found < 0.75 * total] == []
    return rates


@pytest.mark.parametrize(("source", "locale"), [("kubernetes.io", "uk"), ("built-in", "uk"), ("built-in", "ko")])
@pytest.mark.repeats("test_most_corruptions_of_dify_get_a_finding")
def test_most_corruptions_get_a_finding(languages, russian, source, locale):
    corpus, context = read_corpus(languages, source, locale), languages.check_context(locale)

    rates = measure_rates(f"{source} {locale}", corpus, context, russian)

    assert all(total for _, total in rates.values())


@pytest.mark.repeats("test_most_corruptions_of_dify_get_a_finding")
def test_most_corruptions_of_the_chinese_website_get_a_finding(data, russian, tmp_path):
    chinese = harvest_website(data, tmp_path / "project", "en,zh-cn", "zh-cn")
    corpus = read_corpus(chinese, "kubernetes.io", "zh-cn")

    rates = measure_rates("kubernetes.io zh-cn", corpus, chinese.check_context("zh-cn"), russian)

    assert all(total for _, total in rates.values())


@pytest.mark.parametrize("locale", ["ja", "zh"])
@pytest.mark.ci_cases(locale=["ja"])
def test_most_corruptions_of_dify_get_a_finding(dify, data, russian, locale):
    context = dify.check_context(locale)

    rates = measure_rates(f"Dify {locale}", read_dify(data, context), context, russian)

    # Dify states its defaults in the schema, not in prose.
    assert {kind for kind, (_, total) in rates.items() if not total} <= {"default"}


def test_dify_gets_few_false_warnings_and_its_english_is_found(dify, data):
    false_warnings, untranslated = [], []
    for locale in ("ja", "zh"):
        context = dify.check_context(locale)
        corpus = read_dify(data, context)
        limits = LengthLimits(map(Pair, corpus))
        for entry in corpus:
            findings = [each for each in check_translation(entry, context, limits) if each.severity != "notice"]
            # The team replaced one term in some messages, and left the rest in English.
            if entry.msgstr.replace("工作流", "workflow").lower() != entry.msgid.lower():
                false_warnings += findings
            elif re.match(r"`\w+` .*\.$", entry.msgid):
                untranslated.append(bool(findings))

    print(f"\nDify: {len(false_warnings)} false warnings; {sum(untranslated)}/{len(untranslated)} untranslated")  # noqa: T201
    assert len(false_warnings) <= 4, false_warnings
    assert len(untranslated) >= 14
    assert all(untranslated)


@pytest.mark.parametrize("locale", ["uk", "ko"])
@pytest.mark.repeats("test_exchanged_numbers_get_a_warning")
def test_most_exchanged_numbers_get_a_finding(languages, locale):
    corpus, context = read_corpus(languages, "built-in", locale), languages.check_context(locale)

    results = list(iter_findings("exchanged numbers", corpus, context, []))

    found = sum(map(bool, results))
    print(f"\nbuilt-in {locale}: exchanged numbers {found}/{len(results)}")  # noqa: T201
    assert found >= 0.6 * len(results) > 0


@pytest.mark.repeats("test_dify_gets_few_false_warnings_and_its_english_is_found")
def test_the_pages_of_kubernetes_io_get_few_warnings(languages):
    findings = check_locale_catalogs(languages.catalogs.of("uk"), languages.check_context("uk"))

    warnings = sum(finding.severity != "notice" for finding in findings)
    print(f"\nkubernetes.io uk: {warnings} warnings")  # noqa: T201
    assert 30 < warnings <= 100
