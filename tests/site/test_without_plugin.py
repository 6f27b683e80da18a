"""A build without the plugin says the same: the Markdown is whole without Apiglot."""

import json
import re
import subprocess
import sys
from html.parser import HTMLParser
from pathlib import Path

import polib
import pytest
import yaml

from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow

SPEC = Path(__file__).parent.parent / "specs" / "orchard.yaml"
LOCALES = ("en", "uk")
SHARED = ("limit-c3", "pretty-b2")
LONG = "It is said under each operation. Whoever reads it there a second time knows it already, and a link is enough."
ADDRESS = "https://git.example/orchard"
ADDED = re.compile(
    rf' <a lang="\w+" href="{ADDRESS}[^>]*>.*?</a>|\n?<p class="(?:page-links|notice|shortcuts|release)">.*?</p>\n?'
    r'|<section class="fields".*?</section>\n?',
    re.DOTALL,
)
"""What only the plugin writes: links to translate, the notice, the release, the field tree, the links at the foot."""
AGAIN = re.compile(r'<dd>(?:<em [^>]*>)?([^<\n]*)(?:</em>)?\n<a class="again" href="#([^"]*)">')
"""The first sentence of a text that stands whole further up on the page, and where its link leads."""
BLOCKS = frozenset({"h1", "h2", "h3", "h4", "p", "li", "dt", "dd", "td", "th", "pre", "summary", "details", "ul"})


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A project with one message translated, built with the plugin into site/ and without it into plain/.

    Two of its parameters have much to say, under several operations each.
    """
    folder = tmp_path_factory.mktemp("plain") / "project"
    run_apiglot("init", folder, "--locales", ",".join(LOCALES))
    settings = folder / "apiglot.yml"
    with settings.open("a", encoding="utf-8") as file:
        file.write(f"edit_uri: '{ADDRESS}/{{path}}'\n")
    document = yaml.safe_load(SPEC.read_text(encoding="utf-8"))
    for name in SHARED:
        document["parameters"][name]["description"] += f"\n\n{LONG}"
    source = folder / "orchard.json"
    source.write_text(json.dumps(document), encoding="utf-8")
    run_apiglot("--project", folder, "import", source)
    run_apiglot("--project", folder, "update")
    catalog = next(path for path in sorted((folder / "locales/uk/LC_MESSAGES").glob("*.po")) if path.stem != "ui")
    po = polib.pofile(str(catalog), wrapwidth=0)
    next(entry for entry in po if "`" not in entry.msgid).msgstr = "Перекладено."
    po.save()
    run_apiglot("--project", folder, "build")
    for locale in LOCALES:
        _build_plainly(folder, locale)
    return folder


def _build_plainly(folder: Path, locale: str) -> None:
    settings = yaml.safe_load((folder / "mkdocs.yml").read_text(encoding="utf-8"))
    del settings["plugins"]["apiglot"]
    settings |= {"docs_dir": f"docs/{locale}", "site_dir": f"plain/{locale}"}
    (folder / f"plain.{locale}.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
    command = [sys.executable, "-m", "mkdocs", "build", "--quiet", "--config-file", f"plain.{locale}.yml"]
    subprocess.run(command, cwd=folder, check=True, capture_output=True)


def articles(folder: Path) -> dict[str, str]:
    """The article of each page that the theme frames, by its path."""
    pages = {path.relative_to(folder).as_posix(): path.read_text(encoding="utf-8") for path in folder.rglob("*.html")}
    return {
        name: html[html.index("<article") : html.rindex("</article>")]
        for name, html in pages.items()
        if "<article" in html
    }


class Blocks(HTMLParser):
    """The texts of an article's blocks in their order, without white space."""

    def __init__(self, article: str) -> None:
        super().__init__(convert_charrefs=True)
        self.texts = [""]
        self.feed(article)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: ARG002 - the parser's own
        self._end(tag)

    def handle_endtag(self, tag: str) -> None:
        self._end(tag)

    def handle_data(self, data: str) -> None:
        self.texts[-1] += "".join(data.split())

    def _end(self, tag: str) -> None:
        if tag in BLOCKS and self.texts[-1]:
            self.texts.append("")


def texts(article: str) -> tuple[str, ...]:
    return tuple(filter(None, Blocks(article).texts))


def compared(project: Path, locale: str) -> dict[str, tuple[str, str]]:
    """The generated pages of a locale, (ours, plain), without what only the plugin adds."""
    ours, plain = articles(project / "site" / locale), articles(project / "plain" / locale)
    return {name: (ADDED.sub("", ours[name]), plain[name]) for name in plain if name.startswith("reference/")}


@pytest.mark.parametrize("locale", LOCALES)
def test_each_page_says_the_same_without_the_plugin(project: Path, locale: str):
    pages = compared(project, locale)

    assert len(pages) > 5
    for ours, plain in pages.values():
        assert texts(plain) == texts(ours)


@pytest.mark.parametrize("locale", LOCALES)
def test_link_behind_a_sentence_leads_to_the_fold_that_begins_with_it(project: Path, locale: str):
    seen = 0
    for ours, plain in compared(project, locale).values():
        assert AGAIN.findall(plain) == AGAIN.findall(ours)
        for sentence, target in AGAIN.findall(plain):
            assert sentence in fold(plain, target)
            seen += 1

    assert 4 == seen


def fold(article: str, anchor: str) -> str:
    """The fold of the parameter at an anchor."""
    text = article[article.index(f' id="{anchor}"') :]
    return text[text.index("<details") : text.index("</details>")]


def test_the_plugin_offers_to_translate(project: Path):
    """What the comparison leaves out is there."""
    added = [found for article in articles(project / "site" / "uk").values() for found in ADDED.findall(article)]

    assert any(ADDRESS in found for found in added)
    assert any("notice" in found for found in added)
    assert any("page-links" in found for found in added)
