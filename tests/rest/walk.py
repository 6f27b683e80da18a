"""Walk a raw OpenAPI document and its built site side by side, using nothing of Apiglot.

The walk finds its way as a reader does: an operation by its method and path, a schema through the index, and a nested
field by the links in its parent's type. markdown-it tells what a description should read like.
"""

import re
import unicodedata
from functools import cache
from pathlib import Path
from urllib.parse import unquote, urljoin

import lxml.html
import yaml
from markdown_it import MarkdownIt

METHODS = ("get", "put", "post", "delete", "options", "head", "patch", "trace")
SAME_VALUE = ("allOf", "anyOf", "oneOf", "prefixItems", "items", "additionalProperties")
IGNORED = re.compile(r"[\s*_`\\#>|~+•\u2212-]")
"""White space, and characters that are markup to one parser and text to another."""
BREAKS = re.compile(r"https?://\S+|(?<!\S)\d+[.)] |(?<=[.!?]) ")
"""A page may shorten a URL, read a numbered list where CommonMark does not, and set the first sentence apart."""
MARKDOWN = MarkdownIt("commonmark").enable("table")


def simplify(text):
    """Return a text without what `IGNORED` matches, and with plain digits for the superscripts that `<sup>` becomes."""
    return IGNORED.sub("", unicodedata.normalize("NFKC", text))


def split_description(description):
    """Return the runs of text that must be on a page, in this order."""
    root = lxml.html.fromstring(f"<div>{MARKDOWN.render(description)}</div>")
    runs = (run for text in root.itertext() for line in text.split("\n") for run in BREAKS.split(line))
    return [visible for run in runs if (visible := simplify(run))]


class Place:
    """Some elements of one page."""

    def __init__(self, url, elements):
        self.url, self.elements = url, elements

    def has(self, description):
        text, position = simplify("".join(each.text_content() for each in self.elements)), 0
        for run in split_description(description):
            if (position := text.find(run, position)) < 0:
                return False
            position += len(run)
        return True

    def find_entries(self, condition):
        terms = (term for each in self.elements for term in each.iter("dt"))
        return [Place(self.url, [term, term.getnext()]) for term in terms if len(term) and condition(term)]

    def find_fields(self, name):
        return self.find_entries(lambda term: term[0].text_content() == name)

    def without_fields(self):
        """A type's page has a heading between the first sentence of its description and the rest."""
        return Place(self.url, [each for each in self.elements if each.tag not in {"dl", "h2"}])

    def list_type_links(self):
        lines = (each for each in self.elements if each.tag == "dt" or "facts" in each.classes)
        return [urljoin(self.url, href) for each in lines for href in each.xpath(".//a[code]/@href")]


class Walk:
    """Collects the pointers of the descriptions that are not intact at their place."""

    def __init__(self, source, site):
        self.source, self.site = source, site
        self.checked, self.missing = 0, []
        self.load = cache(lambda path: yaml.load(path.read_bytes(), yaml.CBaseLoader))  # noqa: S506 - strings only
        self.page = cache(lambda url: next(lxml.html.parse(site / unquote(url) / "index.html").iter("article")))
        self.section = cache(self.find_section)

    def run(self):
        document = self.load(self.source)
        paths = (path.parent.relative_to(self.site) for path in self.site.glob("reference/operations/**/index.html"))
        urls = [f"{path.as_posix()}/" for path in paths if "print" not in path.parts]
        pages = [Place(url, list(self.page(url))) for url in urls if "<article" in self.read(url)]
        for name, owner in (("info", document["info"]), *((tag["name"], tag) for tag in document.get("tags", ()))):
            self.expect(owner, pages, name)
        operations = dict(self.list_operations(pages))
        for path, stated in (document.get("paths", {}) | document.get("webhooks", {})).items():
            item, file = self.resolve(stated, self.source)
            for method in (each for each in METHODS if each in item):
                self.check_operation(item, method, file, operations[method.upper(), path], f"{method} {path}")
        index = self.page("reference/definitions/")
        links = {link.text_content(): link.get("href") for link in index.xpath(".//dt/a[1]")}
        for name, schema in document.get("definitions", document.get("components", {}).get("schemas", {})).items():
            place = self.section(urljoin("reference/definitions/", links[name]))
            self.check_schema(self.resolve(schema, self.source)[0], [place], name)
        return self

    def read(self, url):
        return (self.site / url / "index.html").read_text(encoding="utf-8")

    def resolve(self, value, file):
        while "$ref" in value:
            path, _, pointer = value["$ref"].partition("#")
            file = (file.parent / path).resolve() if path else file
            value = self.load(file)
            for key in pointer.split("/")[1:]:
                value = value[unquote(key).replace("~1", "/")]
        return value, file

    def find_section(self, url):
        """Return the part of a page below an anchor. The first section includes the head of the page."""
        page, _, anchor = url.partition("#")
        article = self.page(page)
        first = article.find("h2")
        start = article.get_element_by_id(unquote(anchor)) if anchor else first
        if start.tag != "h2":
            return Place(page, [])
        elements = list(start.itersiblings(preceding=True))[::-1] if start is first else []
        elements.append(start)
        for each in start.itersiblings():
            if each.tag == "h2":
                break
            elements.append(each)
        return Place(page, [each for each in elements if isinstance(each.tag, str)])

    def list_operations(self, pages):
        for page in pages:
            for line in (each for each in page.elements if isinstance(each.tag, str) and "http" in each.classes):
                heading = line.getprevious()
                is_alone = heading.tag == "h1"
                elements = page.elements if is_alone else self.section(f"{page.url}#{heading.get('id')}").elements
                yield (line[0].text, line[1].text), Place(page.url, elements[elements.index(heading) :])

    def expect(self, owner, places, pointer, key="description"):
        if isinstance(owner.get(key), str) and owner[key].strip():
            self.checked += 1
            if not any(place.has(owner[key]) for place in places):
                self.missing.append((pointer, owner[key]))

    def check_operation(self, item, method, file, place, pointer):
        operation = item[method]
        self.expect(operation, [place], pointer, "summary")
        # Without a summary, a description of one sentence is the title, which has no final period.
        title = place.elements[0].text_content().removesuffix("¶")
        if operation.get("description", "").strip() != f"{title}.":
            self.expect(operation, [place], pointer)
        request = Place(place.url, [each for each in place.elements if "request" in each.classes])
        answer = Place(place.url, [each for each in place.elements if "response" in each.classes])
        body = request.find_entries(lambda term: "body" in term.classes)
        parameters = [
            self.resolve(each, file)[0] for each in (*item.get("parameters", ()), *operation.get("parameters", ()))
        ]
        for (location, name), each in {(each["in"], each["name"]): each for each in parameters}.items():
            entries = body if location == "body" else request.find_fields(name)
            self.expect(each, entries, f"{pointer} {name}")
            self.check_schema(each.get("schema", {}), entries, f"{pointer} {name}")
        if "requestBody" in operation:
            self.check_payload(self.resolve(operation["requestBody"], file)[0], body, body, f"{pointer} body")
        for code, response in operation.get("responses", {}).items():
            self.check_response(code, self.resolve(response, file), answer, f"{pointer} {code}")

    def check_response(self, code, resolved, place, pointer):
        response, file = resolved
        row = place.find_entries(lambda term: "answer" in term.classes and term.text_content().split()[0] == code)
        body = place.find_entries(lambda term: "body" in term.classes and code in term[0].text_content())
        self.check_payload(response, row, body, pointer)
        for name, header in response.get("headers", {}).items():
            self.expect(self.resolve(header, file)[0], place.find_fields(name), f"{pointer} {name}")

    def check_payload(self, payload, own, body, pointer):
        self.expect(payload, own, pointer)
        for each in (payload, *payload.get("content", {}).values()):
            self.check_schema(each.get("schema", {}), own + body, pointer)

    def check_schema(self, schema, places, pointer):
        """Check an inline schema. One behind `$ref` is checked on its own page."""
        if not isinstance(schema, dict):
            return
        places = self.follow_types(places)
        self.expect(schema, [place.without_fields() for place in places], pointer)
        for name, child in schema.get("properties", {}).items():
            entries = [entry for place in places for entry in place.find_fields(name)]
            self.check_schema(child, entries, f"{pointer}.{name}")
        for key in SAME_VALUE:
            children = schema.get(key, [])
            for child in children if isinstance(children, list) else [children]:
                self.check_schema(child, places, f"{pointer}/{key}")

    def follow_types(self, places):
        found = list(places)
        for place in found:
            linked = (self.section(url) for url in place.list_type_links() if "/definitions/" in url and ":" not in url)
            found += [each for each in dict.fromkeys(linked) if each not in found]
        return found


def walk_site(source: Path, site: Path) -> Walk:
    """Compare a document with the English part of its site."""
    return Walk(source, site / "en").run()
