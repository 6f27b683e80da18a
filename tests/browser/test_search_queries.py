"""Each query in queries.tsv finds its expected result.

The queries are model-written and model-labelled, and the ranking was tuned on them: this is a regression test, not a
measure of quality. A row has the site (`bundled` sample, `whole` Kubernetes or `custom` resources), the locale, the
query, the acceptable titles, and the number of results to look at. In place of a title, a row can give the URL that
Enter must open.

Queries go straight to the worker, because typing them all would take minutes. test_search.py uses the search box.
"""

import csv
import re
import shutil
import subprocess
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

import pytest
from playwright.sync_api import Browser

from tests.browser.chromium import Tab, serving
from tests.browser.search_worker import Answer, ask_worker
from tests.support.real_sites import built
from tests.support.shared_folders import Once

ANY = "*"
LEAST_RATE = 85
"""The percentage of sentences.tsv, per language, whose first result must be right."""
SENTENCES = {"workloads": re.compile(r"\t((Container|PodSpec|DeploymentSpec)\.\w+\|?)+$"), "whole": re.compile("")}
"""The rows of sentences.tsv whose targets a site has."""


class Query(NamedTuple):
    """One row of a table."""

    site: str
    locale: str
    text: str
    expected: tuple[str, ...]
    first: int

    def answered(self, answer: Answer) -> bool:
        """Whether one of the expected titles is among the first; `Pod` is the title `Pod v1`, too."""
        found = answer.titles(self.first)
        return answer.url in self.expected or any(
            found if each == ANY else each in found or any(t.startswith(f"{each} ") for t in found)
            for each in self.expected
        )


def queries(table: Path) -> list[Query]:
    with table.open(encoding="utf-8", newline="") as rows:
        return [
            Query(site, locale, text, tuple(expected.split("|")), int(first))
            for site, locale, text, expected, first, *_ in list(
                csv.reader(rows, delimiter="\t", quoting=csv.QUOTE_NONE)
            )[1:]
        ]


def test_queries_on_the_sample_project(browser: Browser, address: str):
    check_queries(browser, "bundled", address)


@pytest.mark.parametrize("site", ["whole", "custom"])
@pytest.mark.repeats("test_queries_on_the_sample_project", "test_sentences_on_kubernetes")
def test_queries_on_real_documents(data: Path, once: Once, browser: Browser, site: str):
    with serving(built(once, data, site) / "site") as address:
        check_queries(browser, site, address)


def check_queries(browser: Browser, site: str, address: str) -> None:
    asked = defaultdict(list)
    for query in queries(Path(__file__).with_name("queries.tsv")):
        if query.site == site:
            asked[query.locale].append(query)
    assert asked
    short: list[tuple[Query, list[str]]] = []
    for locale, several in asked.items():
        tab = Tab(browser.new_page(), address)
        answers = ask_worker(tab.open(f"{locale}/"), [query.text for query in several])
        found = zip(several, answers, strict=True)
        short += [(query, [each.url, *each.titles(query.first)]) for query, each in found if not query.answered(each)]
        assert [] == tab.troubles
        tab.page.close()

    assert not short, "\n".join(
        f"{query.site} {query.locale} | {query.text} | {' or '.join(query.expected)} in {query.first} | {titles}"
        for query, titles in short
    )


@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
@pytest.mark.parametrize("site", SENTENCES)
@pytest.mark.ci_cases(site=["workloads"])
def test_sentences_on_kubernetes(root: Path, data: Path, once: Once, tmp_path: Path, site: str):
    header, *rows = Path(__file__).with_name("sentences.tsv").read_text(encoding="utf-8").splitlines(keepends=True)
    table = tmp_path / "sentences.tsv"
    table.write_text(header + "".join(filter(SENTENCES[site].search, rows)), encoding="utf-8")
    command = ["node", root / "tools/score_search.mjs", built(once, data, site) / "site", table]

    report = subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout

    rates = {line[:2]: int(line.rpartition("(")[2].rstrip("%)")) for line in report.splitlines()[-3:]}
    assert rates.keys() == {"en", "uk", "ko"}
    assert min(rates.values()) >= LEAST_RATE, report
