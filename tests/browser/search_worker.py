"""Send queries straight to the search scripts, which is much faster than typing them.

`ask_worker` and `ask_first` start the worker in Chromium. `open_search` runs its scripts in Node.js, which is faster
still, and enough for a test of the ranking.
"""

import json
import shutil
import subprocess
from contextlib import contextmanager
from typing import NamedTuple

import pytest
from apiglot.bundled import bundled_path
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.indexes.search_files import build_search_files

from tests.browser.chromium import Tab, serving
from tests.support.paths import ROOT

_LIST_ROWS = """(items) => {
  const plain = (html) => html.replace(/<[^>]*>/g, "");
  const marked = (html) => (html.match(/<mark.*?<.mark>/g) ?? []).map(plain);
  // The theme folds what scores less than the first, but never the page itself.
  const shown = (page) => page.filter((each) => each.score >= page[0].score || !each.location.includes("#"));
  const row = ({ location, title, text, score, terms }) =>
    [location, plain(title), plain(text), score, Object.keys(terms).filter((word) => !terms[word]), marked(title)];
  return items.map((page) => shown(page).map(row));
}"""

# Reads a query from each line, and prints its rows on one line, both as JSON.
_ANSWER_IN_NODE = """
import { createInterface } from "node:readline";
const [folder, scorer] = process.argv.slice(1);
const { search } = (await import(scorer)).openSearch(folder);
const listRows = LIST_ROWS;
for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(listRows(search(JSON.parse(line)))));
}""".replace("LIST_ROWS", _LIST_ROWS)

_ASK = """async (queries) => {
  const [SETUP, READY, QUERY, RESULT] = [0, 1, 2, 3];
  // A page keeps its worker, as it does for a visitor. Starting one costs ten times as much as a query.
  const worker = (window.workerOfTests ??= new Worker("assets/search/worker.js"));
  let items;
  const send = (message, reply) => new Promise((resolve, reject) => {
    worker.onerror = reject;
    worker.onmessage = ({ data: { type, data } }) => {
      if (type === RESULT) items = data.items;
      if (type === reply) resolve();
    };
    worker.postMessage(message);
  });
  // A query without a match loads all texts, so later answers are complete before the next message is read.
  await send({ type: QUERY, data: "qqqqq" }, RESULT);
  const listRows = LIST_ROWS;
  const answers = [];
  for (const query of queries) {
    worker.postMessage({ type: QUERY, data: query });
    await send({ type: SETUP }, READY);
    answers.push(listRows(items));
  }
  return answers;
}""".replace("LIST_ROWS", _LIST_ROWS)

# A request with an id, as MaterialX sends it, gets only the final answer.
_ASK_FIRST = """(query) => new Promise((resolve, reject) => {
  const [SETUP, QUERY, RESULT] = [0, 2, 3];
  const worker = new Worker("assets/search/worker.js");
  worker.onerror = reject;
  worker.onmessage = ({ data: { type, data } }) => {
    if (type !== RESULT) return;
    worker.terminate();
    resolve(data.items.flat().map(({ location }) => location));
  };
  worker.postMessage({ id: 0, type: SETUP });
  worker.postMessage({ id: 1, type: QUERY, data: { query } });
})"""


class Row(NamedTuple):
    url: str
    title: str
    text: str
    score: float
    missing: list[str]
    marked: list[str]
    """The highlighted words of the title."""


class Answer(NamedTuple):
    """The rows that the theme shows unfolded, by page."""

    groups: list[list[Row]]

    @property
    def rows(self):
        return [row for group in self.groups for row in group]

    @property
    def url(self):
        """The URL that Enter opens."""
        return max(self.rows, key=lambda row: row.score).url if self.groups else ""

    def titles(self, groups):
        return [row.title for group in self.groups[:groups] for row in group]


def ask_worker(home_page, queries):
    """Return an Answer for each query, from the locale whose home page is open."""
    return [_read_answer(groups) for groups in home_page.evaluate(_ASK, queries)]


def _read_answer(groups):
    return Answer([[Row(*row) for row in group] for group in groups])


def ask_first(home_page, query):
    """Return the URLs that a visitor's first query finds, before which no texts are loaded."""
    return home_page.evaluate(_ASK_FIRST, query)


@contextmanager
def open_built_search(folder):
    """Yield a function that answers a query from the folder of one built locale, in Node.js."""
    if not shutil.which("node"):
        pytest.skip("needs Node.js")
    scorer = (ROOT / "tools/score_search.mjs").as_uri()
    command = ["node", "--input-type=module", "--eval", _ANSWER_IN_NODE, folder, scorer]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as node:

        def ask(query):
            node.stdin.write(f"{json.dumps(query)}\n")
            node.stdin.flush()
            line = node.stdout.readline()
            assert line, f"the search failed on {query!r}; see the captured stderr"
            return _read_answer(json.loads(line))

        yield ask


def open_search(site, pages, glossary):
    """Index some pages with the text of a glossary. As a context manager, give a function that answers a query."""
    _write_search(site, pages, glossary)
    return open_built_search(site)


@contextmanager
def open_worker(browser, site, pages, glossary):
    """Index some pages as `open_search` does, and yield a home page for `ask_worker` or `ask_first`."""
    _write_search(site, pages, glossary)
    (site / "index.html").write_text('<link rel="icon" href="data:,">')
    with serving(site) as address, browser.new_page() as page:
        tab = Tab(page, address)
        yield tab.open("")
        assert tab.troubles == []


def _write_search(site, pages, glossary):
    shutil.copytree(bundled_path("templates", "theme") / "assets/search", site / "assets/search")
    (site / "search").mkdir()
    for name, content in build_search_files(pages, parse_glossary(glossary)).items():
        (site / name).write_bytes(content)
