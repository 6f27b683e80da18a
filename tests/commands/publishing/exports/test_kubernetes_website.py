"""The Hugo export of Kubernetes stands beside the English pages that the generator of kubernetes.io writes."""

import json
import os
import re
import shutil
import subprocess
import sys
from functools import cache
from itertools import product
from pathlib import Path
from urllib.parse import urljoin, urlsplit

import lxml.html
import pytest
import yaml
from apiglot import Output, Project
from apiglot.document.structure.shared_parameters import omit_parameters_page
from apiglot.document.website.operations import sort_operations
from apiglot.writers.exports.hugo_layout import name_files, page_url

from tests.sources.real import require_release
from tests.support.data_folder import require_data

pytestmark = pytest.mark.slow
BASE = "docs/reference/kubernetes-api"
LOCALES = ("uk", "ko")
SETTINGS = {
    "baseURL": "https://example.org/",
    "defaultContentLanguage": "en",
    "languages": {code: {"contentDir": f"content/{code}"} for code in ("en", *LOCALES)},
    "disableKinds": ["taxonomy", "term", "rss", "sitemap"],
    "markup": {"goldmark": {"renderer": {"unsafe": True}, "parser": {"autoHeadingIDType": "blackfriday"}}},
}
# The site's shortcodes find a page by its path, and by the api_metadata of the pages in the reference's sections.
HOME = """\
{{- $byPath := dict }}{{ $byKind := dict }}
{{- range site.Params.paths }}
  {{- with site.GetPage (path.Join "BASE" .) }}{{ $byPath = merge $byPath (dict .Path .RelPermalink) }}{{ end }}
{{- end }}
{{- range (site.GetPage "BASE").Sections }}{{ range $page := .RegularPages }}{{ with .Params.api_metadata }}
  {{- $byKind = merge $byKind (dict (printf "%s %s" .apiVersion .kind) $page.RelPermalink) }}
{{- end }}{{ end }}{{ end }}
<pre>{{ jsonify (dict "path" $byPath "kind" $byKind) }}</pre>
""".replace("BASE", BASE)


def read_front_matter(folder: Path) -> dict[str, dict]:
    pages = {path.relative_to(folder).as_posix(): path.read_text(encoding="utf-8") for path in folder.rglob("*.md")}
    return {path: yaml.safe_load(text.split("---\n")[1]) for path, text in pages.items()}


class Website:
    """A Hugo site with the upstream English pages and our translated ones."""

    def __init__(self, folder: Path, document: Path, english: Path) -> None:
        self.folder = folder
        self.project = Project.from_sources(document, settings={"locales": ["en", *LOCALES]})
        self.project.generate(
            output=Output(format="hugo", folder=f"{folder}/content/{{locale}}/{BASE}", locales=LOCALES)
        )
        shutil.copytree(english, folder / "content/en" / BASE, copy_function=shutil.copyfile)
        # Current Hugo has renamed this key.
        index = folder / "content/en" / BASE / "definitions/_index.md"
        index.write_text(index.read_text(encoding="utf-8").replace("_build:", "build:"), encoding="utf-8")
        self.settings = {code: read_front_matter(folder / "content" / code / BASE) for code in ("en", *LOCALES)}
        self.read = cache(self._read)
        self._build()

    def _build(self) -> None:
        paths = [page_url(file) for file in self.settings["en"]]
        (self.folder / "hugo.json").write_text(json.dumps(SETTINGS | {"params": {"paths": paths}}), encoding="utf-8")
        layouts = self.folder / "layouts"
        layouts.mkdir()
        (layouts / "home.html").write_text(HOME, encoding="utf-8")
        (layouts / "all.html").write_text("<!doctype html><main>{{ .Content }}</main>", encoding="utf-8")
        command = [sys.executable, "-m", "hugo", "--panicOnWarning", "--printPathWarnings"]
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        assert 0 == done.returncode, done.stdout + done.stderr

    @staticmethod
    def url(locale: str, file: str) -> str:
        return "/".join(filter(None, ("/" + ("" if locale == "en" else f"{locale}/") + BASE, page_url(file)))) + "/"

    def _read(self, url: str) -> tuple[lxml.html.HtmlElement, list[str]]:
        """Return the page at a URL, after any redirect, and its ids."""
        text = (self.folder / "public" / url.strip("/") / "index.html").read_text(encoding="utf-8")
        page = lxml.html.document_fromstring(text)
        if redirect := page.xpath("//meta[@http-equiv='refresh']/@content"):
            return self.read(urlsplit(redirect[0].partition("url=")[2]).path)
        return page, page.xpath("//@id")

    def look_up(self, locale: str) -> dict[str, dict[str, str]]:
        return json.loads(self.read("/" if locale == "en" else locale)[0].findtext(".//pre"))


@pytest.fixture(scope="module")
def website(data, tmp_path_factory):
    """To try another release, name its document and the output of gen-apidocs in the two variables."""
    document = os.environ.get("APIGLOT_WEBSITE_DOCUMENT", data / "openapi/kubernetes-1.36-swagger.json")
    english = os.environ.get("APIGLOT_WEBSITE_PAGES") or require_data("kubernetes/website-1.36")
    return Website(tmp_path_factory.mktemp("website"), Path(document), Path(english))


def request_after(heading: lxml.html.HtmlElement) -> str:
    """Return the method and path of the operation that a heading belongs to."""
    title = heading if heading.tag == "h3" else heading.xpath("preceding-sibling::h3[1]")[0]
    return title.xpath("following-sibling::p[1]")[0].text_content()


@pytest.mark.parametrize("locale", LOCALES)
def test_every_english_page_and_heading_has_its_translation(website, locale):
    assert set() == website.settings["en"].keys() - website.settings[locale].keys()
    for file in website.settings["en"].keys() - {"_index.md"}:  # The site's own index is written by hand.
        english, _ = website.read(website.url("en", file))
        translated, _ = website.read(website.url(locale, file))
        by_id = {heading.get("id"): heading for heading in translated.iter("h2", "h3", "h4")}
        for heading in english.iter("h2", "h3", "h4"):
            assert heading.get("id") in by_id, file
            if heading.tag != "h2":
                assert request_after(heading) == request_after(by_id[heading.get("id")]), file


@pytest.mark.parametrize("locale", LOCALES)
def test_every_link_resolves_in_its_own_language(website, locale):
    checked = 0
    for file in website.settings[locale]:
        url = website.url(locale, file)
        page, ids = website.read(url)
        assert len(ids) == len(set(ids)), file
        for href in set(page.xpath("//a/@href")):
            target = urlsplit(urljoin(f"https://example.org{url}", href))
            if target.netloc == "example.org":
                assert target.path.startswith(f"/{locale}/{BASE}/"), (file, href)
                assert target.fragment in {"", *website.read(target.path)[1]}, (file, href)
                checked += 1
    assert checked > 1_000


@pytest.mark.parametrize("locale", LOCALES)
def test_the_look_ups_of_the_shortcodes_find_the_translated_pages(website, locale):
    english, translated = website.look_up("en"), website.look_up(locale)

    assert "v1 Pod" in english["kind"]
    assert len(english["path"]) == len(website.settings["en"])
    for method in ("path", "kind"):
        assert {(key, f"/{locale}{url}") for key, url in english[method].items()} <= translated[method].items()
    for file, settings in website.settings["en"].items():
        assert settings.get("api_metadata") == website.settings[locale][file].get("api_metadata"), file


@pytest.mark.parametrize("locale", LOCALES)
def test_the_sidebar_has_the_english_pages_in_their_order(website, locale):
    def list_sidebar(pages):
        shown = (file for file, page in pages.items() if not (page.get("toc_hide") or file.startswith("definitions/")))
        # From one run to the next, the site's generator puts Core before Discovery or after Events.
        unstable = {"_index.md", "core/_index.md", "discovery/_index.md", "events/_index.md"}
        return {file: 0 if file in unstable else pages[file]["weight"] for file in shown}

    assert list_sidebar(website.settings["en"]) == list_sidebar(website.settings[locale])
    assert website.settings[locale]["definitions/_index.md"]["toc_hide"]


@pytest.mark.data
def test_the_operations_of_a_pod_have_the_order_of_the_newest_site():
    site = require_data("website-1.38/uk/core/pod-v1.md").read_text(encoding="utf-8")
    expected = re.findall(r"(?m)^([A-Z]+) (/api/\S+)$", site)
    pages = Project.from_sources(require_release("1.38"), settings={"only": ["core/v1/Pod"]}).outline.pages
    operations = sort_operations(next(page for page in pages if page.title == "Pod").operations)

    assert len(expected) > 40
    assert expected == [(operation.method, operation.path) for operation in operations[: len(expected)]]


def test_the_group_versions_are_the_english_ones(website):
    english, translated = (website.read(website.url(code, "group-versions.md"))[0] for code in ("en", "uk"))

    assert english.xpath("//td/code/text()") == translated.xpath("//td/code/text()")


def test_the_urls_and_anchors_of_earlier_exports_still_work(website):
    files = name_files(website.project.outline)
    collisions = set()
    for page in omit_parameters_page(website.project.outline).pages:
        sections, operations = getattr(page, "sections", ()), getattr(page, "operations", ())
        fields = (field for section in sections for field in section.fields)
        anchors = {node.anchor for node in (*sections, *fields, *operations)}
        anchors |= {f"{operation.anchor}-response" for operation in operations}
        if not anchors <= set(website.read(website.url("uk", files[page.src_uri]))[1]):
            collisions.add(files[page.src_uri])

    assert {"discovery.md"} == collisions


@pytest.mark.parametrize("locale", LOCALES)
def test_the_standard_fields_of_kinds_have_translated_descriptions(website, locale):
    urls, cells = website.look_up(locale)["kind"], []
    for resource in website.project.api.resources:
        page, _ = website.read(urls[f"{resource.gvk.api_version} {resource.kind}"])
        for type_name, field in product((resource.kind, f"{resource.kind}List"), ("apiVersion", "kind", "metadata")):
            cells += (cell.text_content() for cell in page.xpath(f"//tr[@id='{type_name}-{field}']/td[2]"))

    assert len(cells) > 3 * len(website.project.api.resources)
    assert [] == [text for text in cells if text.isascii()]
