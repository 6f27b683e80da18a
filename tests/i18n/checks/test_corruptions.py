"""The checks find at least 90% of the mistakes that are planted in real translations. Run with `-s` for the rates."""

from itertools import islice
from random import Random

import pytest
import yaml
from apiglot import Project
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.locale import check_locale_catalogs, check_translation
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.schemas import FieldSchema
from apiglot.i18n.entries import Entry
from msgspec.structs import replace

from tests.i18n.checks.corruptions import CORRUPTIONS, Target, exchange_numbers
from tests.i18n.projects import invoke, run

SAMPLE = 150
"""The largest number of corruptions of one kind in one corpus."""


@pytest.fixture(scope="module")
def languages(data, tmp_path_factory):
    """Kubernetes 1.35 with the Ukrainian pages of kubernetes.io as drafts."""
    folder = tmp_path_factory.mktemp("corruptions") / "project"
    invoke("init", folder, "--locales", "en,uk,ko")
    run(folder, "import", data / "openapi/kubernetes-1.35-swagger.json")
    run(folder, "harvest", "--locale", "uk", data / "website/uk", "--source-pages", data / "website/en")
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
    return [Entry(msgid=each.msgid, msgstr=built_in[each.key], flags=each.flags) for each in messages]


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


@pytest.mark.parametrize(("source", "locale"), [("kubernetes.io", "uk"), ("built-in", "uk"), ("built-in", "ko")])
def test_most_corruptions_get_a_finding(languages, russian, source, locale):
    corpus, context = read_corpus(languages, source, locale), languages.check_context(locale)

    results = {kind: list(islice(iter_findings(kind, corpus, context, russian), SAMPLE)) for kind in CORRUPTIONS}

    rates = {kind: (sum(map(bool, each)), len(each)) for kind, each in results.items()}
    found, total = map(sum, zip(*rates.values(), strict=True))
    print(f"\n{source} {locale}: {found}/{total}", *(f"{kind} {a}/{b}" for kind, (a, b) in rates.items()), sep="; ")  # noqa: T201
    assert found >= 0.9 * total
    assert [kind for kind, (found, total) in rates.items() if not total or found < 0.75 * total] == []


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_half_of_the_exchanged_numbers_get_a_finding(languages, locale):
    corpus, context = read_corpus(languages, "built-in", locale), languages.check_context(locale)

    results = list(iter_findings("exchanged numbers", corpus, context, []))

    found = sum(map(bool, results))
    print(f"\nbuilt-in {locale}: exchanged numbers {found}/{len(results)}")  # noqa: T201
    assert found >= 0.5 * len(results) > 0


def test_the_pages_of_kubernetes_io_get_few_warnings(languages):
    findings = check_locale_catalogs(languages.catalogs.of("uk"), languages.check_context("uk"))

    warnings = sum(finding.severity != "notice" for finding in findings)
    print(f"\nkubernetes.io uk: {warnings} warnings")  # noqa: T201
    assert 30 < warnings <= 100
