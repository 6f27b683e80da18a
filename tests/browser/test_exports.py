"""An export reads well in other people's themes, on a laptop and on a phone."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from apiglot import Output, Project
from playwright.sync_api import Browser

from tests.browser.chromium import serving
from tests.commands.publishing.exports.kilns import KILNS
from tests.support.host_engines import build_docsy, build_sphinx
from tests.support.operator_sources import crd, embed, obj, text, write_sources
from tests.support.small_sources import write

LONG_WORDS = f"""\
See https://example.org/{"a-long-folder/" * 9}page.html, or set `{"spec.veryLongFieldName" * 6}`:

```
kiln fire {"--with-a-long-option " * 12}
```"""
MEASURE = """() => [...document.querySelectorAll("tbody > tr > td:nth-child(2):last-child")]
  .filter((cell) => cell.textContent.length > 40)
  .map((cell) => {
    const box = cell.getBoundingClientRect();
    const edge = Math.min(document.documentElement.clientWidth, cell.closest("table").getBoundingClientRect().right);
    return { width: box.width, inView: Math.min(box.right, edge) - box.left };
  })"""
IN_VIEW = {1366: (300, 0.99), 360: (130, 0.99)}
"""For each screen width, the least pixels and the least share of a description that need no scrolling."""
PAGES = {"docsy": "docs/{}/pottery/kiln-v1/", "sphinx": "api/{}/pottery/kiln-v1.html"}


@pytest.fixture(scope="module", params=PAGES)
def page_url(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The URL of a kind with long paths, names and words in one theme, with a placeholder for the layout."""
    folder = tmp_path_factory.mktemp(request.param)
    affinity = embed("io.k8s.api.core.v1.Affinity", "Where the pods that tend the fire may be scheduled.")
    rule = text("The pattern has no space at which a line could end.") | {"pattern": "^[a-z0-9]" * 20}
    inner = obj(
        LONG_WORDS, affinity=affinity, notes=text(LONG_WORDS), requiredDuringSchedulingIgnoredDuringExecution=rule
    )
    sources = write_sources(
        folder / "sources", crd("Kiln", obj(replicatedFiringTemplatesOfTheLastSeason=obj(burnerTemplate=inner)))
    )
    write(folder, {".git/HEAD": "", "host/conf.py": ""} if request.param == "sphinx" else {})
    for layout in ("full", "compact"):
        export = Output(format="markdown", folder=str(folder / "host/api" / layout))
        if request.param == "docsy":
            export = Output(format="hugo", folder=str(folder / "host/content/docs" / layout))
        Project.from_sources(sources, settings={"layout": layout}).generate(output=export)
    site: Path = (build_docsy if request.param == "docsy" else build_sphinx)(folder / "host")
    (site / "404.html").touch()
    with serving(site) as address:
        yield address + PAGES[request.param]


@pytest.mark.parametrize("layout", ["full", "compact"])
@pytest.mark.parametrize("width", IN_VIEW)
@pytest.mark.ci_each_value
def test_the_descriptions_are_in_view(browser: Browser, page_url: str, layout: str, width: int):
    with browser.new_context(viewport={"width": width, "height": 800}) as context:
        # Docsy asks other hosts for its fonts and scripts.
        context.route(lambda url: not url.startswith("http://127.0.0.1:"), lambda route: route.abort())
        page = context.new_page()
        page.goto(page_url.format(layout))
        cells = page.evaluate(MEASURE)
        page_width = page.evaluate("document.documentElement.scrollWidth")

    least, share = IN_VIEW[width]
    assert page_width <= width
    assert len(cells) >= 4
    assert min(cell["inView"] for cell in cells) >= least
    assert min(cell["inView"] / cell["width"] for cell in cells) >= share


def test_docsy_shows_each_entry_of_a_rest_index_once(browser: Browser, tmp_path: Path):
    write(tmp_path, {"kilns.yaml": KILNS, "content/docs/listed/guide.md": "---\ntitle: Guide\nweight: 99\n---\n"})
    project = Project.from_sources(tmp_path / "kilns.yaml")
    for name in ("listed", "unlisted"):
        project.generate(output=Output(format="hugo", folder=str(tmp_path / "content/docs" / name)))
    index = tmp_path / "content/docs/unlisted/_index.md"
    index.write_text(index.read_text(encoding="utf-8").replace("---\n", "---\nno_list: true\n", 1), encoding="utf-8")
    site = build_docsy(tmp_path)
    (site / "404.html").touch()

    entries = {}
    with serving(site) as address, browser.new_context() as context:
        context.route(lambda url: not url.startswith("http://127.0.0.1:"), lambda route: route.abort())
        page = context.new_page()
        for name in ("listed", "unlisted"):
            page.goto(f"{address}docs/{name}/")
            entries[name] = sorted(page.locator(".td-content a:visible").all_inner_texts())

    assert ["Accounts", "Common definitions", "Firings", "Guide", "Kilns", "Shelves"] == entries["listed"]
    assert ["Accounts", "Common definitions", "Firings", "Kilns", "Shelves"] == entries["unlisted"]
