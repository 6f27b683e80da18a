"""Built pages show what markdown-it-py, a second implementation of CommonMark, finds in a description.

No word may be lost, no markup shown, and no table, item, code block or image missing. The examples that fail are
mostly of kinds where Apiglot differs on purpose: it shows scripts, styles, XML and `<del>` as text, reads indented
sentences as prose, and adds the target to a relative link that leads to no page.
"""

import json
import re
from collections import Counter

import lxml.html
import pytest
import yaml
from apiglot import Project
from markdown_it import MarkdownIt

from tests.support.data_folder import require_data
from tests.support.small_sources import write

pytestmark = [pytest.mark.slow, pytest.mark.data]

SECOND_PARSER = MarkdownIt("commonmark").enable("table")
DOCUMENTS = (
    "rest/museum.yaml",
    "rest/petstore.yaml",
    "rest-large/docker.yaml",
    "rest-large/harbor.yaml",
    "rest-large/openai.yaml",
    "rest-large/qdrant.json",
    "rest-wide/adyen-checkout.yaml",
    "rest-wide/netlify.yaml",
    "translated/freee-invoice.ja.yaml",
    *(f"translated/dify/current/{language}.json" for language in ("en", "zh", "ja")),
)
MARKUP = re.compile(
    r"</?[A-Za-z!][^<>]*>|\]\(|\]\[|\*|(?<!\w)_|_(?!\w)|`|&#?\w+;|\\|\||^ *(?:#+|>|---+|===+)(?= |$)", re.MULTILINE
)
BLOCKS = {"p", "li", "td", "th", "pre", "br", "div", "summary", "blockquote", "h1", "h2", "h3", "h4", "h5", "h6", "hr"}
ELEMENTS = {
    "table": ".//table[not(@class) or not(contains(@class, 'highlighttable'))]",
    "item": ".//li[normalize-space()][not(ancestor::td)]",
    "code block": ".//pre[normalize-space()]",
    "image": ".//img[starts-with(@src, 'https://')]",
}
PER_PAGE = 20


def build_descriptions(descriptions, folder):
    """Return the element of the built site that shows each description."""
    # Without a summary, a short description would become the title.
    operation = {"summary": "Read", "responses": {}}
    paths = {
        f"/{number}": {"get": operation | {"tags": [f"t{number // PER_PAGE}"], "description": text}}
        for number, text in enumerate(descriptions)
    }
    write(
        folder, {"api.json": json.dumps({"openapi": "3.1.0", "info": {"title": "T", "version": "1"}, "paths": paths})}
    )
    Project.from_sources(folder / "api.json", settings={"locales": ["en"]}).build(site_dir=folder / "site")

    shown = {}
    for file in (folder / "site/en/reference/operations").rglob("index.html"):
        for heading in lxml.html.parse(file).xpath("//h2[starts-with(@id, 'get-')]"):
            shown[int(heading.get("id").removeprefix("get-"))] = collect_description(heading)
    return [shown[number] for number in range(len(descriptions))]


def collect_description(heading):
    """The operations have nothing but a description, and so no other text in this box."""
    exchange = next(each for each in heading.itersiblings() if "exchange" in each.get("class", "").split())
    return next(iter(exchange.find_class("contract")), lxml.html.Element("div"))


def read_text(element):
    for each in element.iter(*BLOCKS):
        each.text, each.tail = f"\n{each.text or ''}", f"\n{each.tail or ''}"
    return element.text_content()


def read_prose(element):
    return "".join(element.xpath(".//text()[not(ancestor::pre or ancestor::code)]"))


def compare(description, page):
    """Return the kinds of fault of one description on its page."""
    expected = lxml.html.fromstring(f"<div>{SECOND_PARSER.render(description)}</div>")
    # Only letters count: the parsers may disagree on where a word ends, and an item's number is not text.
    words = re.findall(r"[^\W\d_]+", read_text(expected))
    # A long URL after "See" is shown under a title.
    titled = [url for url in page.xpath(".//a/@href") if url in expected.text_content()]
    shown = "".join(re.findall(r"[^\W\d_]+", read_text(page) + "".join(titled)))
    faults = [f"lost: {word}" for word in words if word not in shown]

    visible = Counter(MARKUP.findall(read_prose(page))) - Counter(MARKUP.findall(read_text(expected)))
    faults += [f"markup: {markup}" for markup in visible if not is_placeholder(markup, description)]
    faults += [
        f"missing: {name}" for name, path in ELEMENTS.items() if len(page.xpath(path)) < len(expected.xpath(path))
    ]
    return faults


def is_placeholder(markup, description):
    """A browser hides `<name>`, and Apiglot shows it on purpose."""
    tag = re.fullmatch(r"<([\w.-]+(?: [\w.-]+)*)>", markup)
    return bool(tag) and f"</{tag[1]}>" not in description


def find_faults(descriptions, folder):
    pages = build_descriptions(descriptions, folder)
    return {text: faults for text, page in zip(descriptions, pages, strict=True) if (faults := compare(text, page))}


def read_examples():
    spec = require_data("commonmark/spec.txt").read_text(encoding="utf-8")
    return [
        each.replace("→", "\t") for each in re.findall(r"`{32} example\n(.*?)^\.\n", spec, re.DOTALL | re.MULTILINE)
    ]


def test_the_examples_of_the_specification(tmp_path):
    examples = read_examples()

    faults = find_faults(examples, tmp_path)

    assert len(examples) > 600
    assert len(faults) <= 0.05 * len(examples), faults


def iter_descriptions(value):
    if isinstance(value, dict):
        if isinstance(value.get("description"), str):
            yield value["description"]
        value = [each for key, each in value.items() if key not in ("example", "examples") and str(key)[:2] != "x-"]
    for each in value if isinstance(value, list) else ():
        yield from iter_descriptions(each)


def read_real_descriptions():
    found = set()
    for name in DOCUMENTS:
        found.update(iter_descriptions(yaml.load(require_data(name).read_bytes(), yaml.CBaseLoader)))  # noqa: S506 - it makes only strings
    return sorted(text for text in found if text.strip())


@pytest.mark.repeats("test_the_examples_of_the_specification")
def test_every_real_description(tmp_path):
    descriptions = read_real_descriptions()
    # Lines of nothing but words take one path through both parsers.
    with_signs = [text for text in descriptions if not re.fullmatch(r"[^\W\d_](?:[^\W_]|[ ,.'。、，])*\n?", text)]

    assert len(with_signs) > 3000
    assert find_faults(with_signs, tmp_path) == {}
