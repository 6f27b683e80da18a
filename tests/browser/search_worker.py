"""Send queries straight to the search worker, which is much faster than typing them."""

import shutil
from contextlib import contextmanager
from typing import NamedTuple

from apiglot.bundled import bundled_path
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.indexes.search_files import build_search_files

from tests.browser.chromium import Tab, serving

_ASK = """async (queries) => {
  const [SETUP, READY, QUERY, RESULT] = [0, 1, 2, 3];
  const worker = new Worker("assets/search/worker.js");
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
  const plain = (html) => html.replace(/<[^>]*>/g, "");
  const marked = (html) => (html.match(/<mark.*?<.mark>/g) ?? []).map(plain);
  const answers = [];
  for (const query of queries) {
    worker.postMessage({ type: QUERY, data: query });
    await send({ type: SETUP }, READY);
    // The theme folds what scores less than the first, but never the page itself.
    const shown = (page) => page.filter((each) => each.score >= page[0].score || !each.location.includes("#"));
    const row = ({ location, title, text, score, terms }) =>
      [location, plain(title), plain(text), score, Object.keys(terms).filter((word) => !terms[word]), marked(title)];
    answers.push(items.map((page) => shown(page).map(row)));
  }
  worker.terminate();
  return answers;
}"""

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
    answers = home_page.evaluate(_ASK, queries)
    return [Answer([[Row(*row) for row in group] for group in groups]) for groups in answers]


def ask_first(home_page, query):
    """Return the URLs that a visitor's first query finds, before which no texts are loaded."""
    return home_page.evaluate(_ASK_FIRST, query)


@contextmanager
def open_search(browser, site, pages, glossary, *, is_first=False):
    """Index some pages with the text of a glossary, and yield a function that answers a query."""
    shutil.copytree(bundled_path("templates", "theme") / "assets/search", site / "assets/search")
    (site / "search").mkdir()
    (site / "index.html").write_text('<link rel="icon" href="data:,">')
    for name, content in build_search_files(pages, parse_glossary(glossary)).items():
        (site / name).write_bytes(content)
    with serving(site) as address, browser.new_page() as page:
        tab = Tab(page, address)
        tab.open("")
        yield lambda query: ask_first(page, query) if is_first else ask_worker(page, [query])[0]
        assert tab.troubles == []
