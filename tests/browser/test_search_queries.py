"""Each query in queries.tsv finds its expected result.

The queries are model-written and model-labelled, and the ranking was tuned on them: this is a regression test, not a
measure of quality. A row has the site (`bundled` sample, `whole` Kubernetes or `custom` resources), the locale, the
query, the acceptable titles, and the number of results to look at.

Queries go straight to the worker, because typing them all would take minutes. test_search.py uses the search box.
"""

from __future__ import annotations

import csv
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

import pytest
from playwright.sync_api import Browser

from tests.browser.chromium import Tab, serving
from tests.once import Once
from tests.sites import built

ANY = "*"
_ANSWERS = """async (queries) => {
  const [SETUP, READY, QUERY, RESULT] = [0, 1, 2, 3];
  const { base, search } = JSON.parse(document.querySelector("#__config").textContent);
  const worker = new Worker(new URL(search, new URL(base, location)));
  let items;
  const told = (question, answer) => new Promise((done, failed) => {
    worker.onerror = failed;
    worker.onmessage = ({ data: { type, data } }) => {
      if (type === RESULT) items = data.items;
      if (type === answer) done();
    };
    worker.postMessage(question);
  });
  // Nothing has this name: the answer waits for all texts, and later ones are whole before the next message is read.
  await told({ type: QUERY, data: "qqqqq" }, RESULT);
  const answers = [];
  for (const query of queries) {
    worker.postMessage({ type: QUERY, data: query });
    await told({ type: SETUP }, READY);
    // The theme folds what scores less than the first, but never the page itself.
    const shown = (page) => page.filter((each) => each.score >= page[0].score || !each.location.includes("#"));
    answers.push(items.map((page) => shown(page).map(({ title }) => title.replace(/<[^>]*>/g, ""))));
  }
  worker.terminate();
  return answers;
}"""
"""The titles that each query finds, by page, without those that the theme folds."""


class Query(NamedTuple):
    """One row of a table."""

    site: str
    locale: str
    text: str
    expected: tuple[str, ...]
    first: int

    def answered(self, titles: list[list[str]]) -> bool:
        """Whether one of the expected titles is among the first; `Pod` is the title `Pod v1`, too."""
        found = [title for result in titles[: self.first] for title in result]
        return any(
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
def test_queries_on_real_documents(data: Path, once: Once, browser: Browser, site: str):
    with serving(built(once, data, site) / "site") as address:
        check_queries(browser, site, address)


def check_queries(browser: Browser, site: str, address: str) -> None:
    asked = defaultdict(list)
    for query in queries(Path(__file__).with_name("queries.tsv")):
        if query.site == site:
            asked[query.locale].append(query)
    assert asked
    short: list[tuple[Query, list[list[str]]]] = []
    for locale, several in asked.items():
        tab = Tab(browser.new_page(), address)
        answers = tab.open(f"{locale}/").evaluate(_ANSWERS, [query.text for query in several])
        found = zip(several, answers, strict=True)
        short += [(query, titles[: query.first]) for query, titles in found if not query.answered(titles)]
        assert [] == tab.troubles
        tab.page.close()

    assert not short, "\n".join(
        f"{query.site} {query.locale} | {query.text} | {' or '.join(query.expected)} in {query.first} | {titles}"
        for query, titles in short
    )
