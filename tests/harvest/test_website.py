"""The Ukrainian and Chinese API references of kubernetes.io for 1.35, harvested into Kubernetes 1.36."""

import json

import pytest
from apiglot.harvest.api_index import ApiIndex
from apiglot.harvest.outcomes import Harvester
from apiglot.harvest.pages.files import load_pages
from apiglot.harvest.storing import rank_candidates, store_candidates
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs
from apiglot.i18n.checks.pair import collect_api_names
from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.i18n.po.entries import Catalog, PoEntry

from tests.sources.build import document, result
from tests.support.data_folder import require_data


@pytest.fixture(scope="module")
def releases(data):
    return [json.loads((data / f"openapi/kubernetes-1.{minor}-swagger.json").read_bytes()) for minor in (35, 36)]


@pytest.fixture(scope="module")
def api(releases):
    return result(document(releases[1])).api


def find_description(release, path):
    schema = release["definitions"].get(path.owner, {})
    return (schema.get("properties", {}).get(path.field, {}) if path.field else schema).get("description")


@pytest.mark.parametrize(
    ("pages", "state", "target"),
    [("uk", "draft", 92), ("zh-cn", "draft", 85), ("print-view-flowcontrol-uk.txt", "unverified", 90)],
)
@pytest.mark.ci_cases(state=["unverified"])
def test_most_unchanged_words_are_taken(releases, api, pages, state, target):
    locale = "zh-cn" if pages == "zh-cn" else "uk"
    context, extracted = CheckContext(locale=locale, names=collect_api_names(api)), extract_api_messages(api)
    harvester = Harvester(api, extracted, context)
    english_pages = [require_data("website/en")] if pages == "uk" else []
    for page in load_pages([require_data(f"website/{pages}")], english_pages, ApiIndex(api)):
        harvester.add_page(page.name, page.texts, page.problem)
    reports = harvester.finish()
    candidates = rank_candidates(reports)
    entries = {
        m.key: store_candidates(PoEntry(msgid=m.msgid, flags=m.flags), candidates.get(m.key, ())) for m in extracted
    }
    expected = {path for page in reports for path in (*page.missing, *(text.path for text in page.texts))}
    words = {
        message.key: len(message.msgid.split())
        for message in extracted
        for path in message.paths
        if str(path).rpartition(":")[0] in expected and len({find_description(each, path) for each in releases}) == 1
    }
    percent = 100 * sum(count for key, count in words.items() if entries[key].state == state) / sum(words.values())
    print(f"{pages}: {percent:.1f}% of {sum(words.values())} words")  # noqa: T201 - the figure in the guide

    assert percent >= target
    assert [] == [
        each.msgstr for each in entries.values() if each.msgstr.startswith(("原子性：", "原子：", "补丁策略："))
    ]
    if pages == "uk":
        findings = check_locale_catalogs([Catalog(domain="api", locale="uk", entries=tuple(entries.values()))], context)
        warnings = [finding for finding in findings if finding.severity != "notice"]
        assert {"doubtful"} == {each.state for each in entries.values() if "FieldValueобов" in each.msgstr}
        assert len(warnings) <= 150
        assert sum(each.check == "negation-missing" and "unless" in each.advice for each in warnings) >= 2
        assert {"length-unusual", "meaning-reversed"} <= {each.check for each in warnings}
