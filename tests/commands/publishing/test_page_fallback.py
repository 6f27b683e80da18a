"""With `page_fallback`, a language publishes what it lacks from the source language, and nothing else."""

import json
import shutil
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urljoin

import lxml.html
import pytest

from tests.site.projects import contents
from tests.support.command_line import Apiglot
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

BASE = "site_name: Library\ntheme: {name: material, logo: logo.svg}\nvalidation: {anchors: warn}\n"
PLUGINS = "plugins: {search: {}, apiglot: {}}\n"
BLOG = "plugins: {search: {}, apiglot: {}, meta: {}, blog: {}}\n"
SVG = '<svg xmlns="http://www.w3.org/2000/svg"/>'
PRIVATE = "# UNPUBLISHED\n"
INCLUDE = '`size` {#size}\n--8<-- "en/_partials/size.md"\n'
TRANSLATION = "Скільки повернути."
LIBRARY = {
    "apiglot.yml": "locales: [en, uk]\npage_fallback: true\n",
    "mkdocs.yml": BASE + PLUGINS,
    "model/parameters.yaml": "parameters: [{key: size, name: size, in: query, type: integer, description: How many.}]",
    "model/discovery.yaml": """\
title: Library
operations:
- {id: list, tag: Books, method: GET, path: /books, parameters: [size], responses: [{code: 204}],
   description: "See the [fees](fees.md)."}
""",
    "docs/en/index.md": "# Home\n",
    "docs/uk/index.md": "# Домівка\n",
    "docs/en/logo.svg": SVG,
    "docs/en/loans.md": "# Loans\n\n## Late returns\n",
    "docs/uk/loans.md": "# Позики\n\n## Запізнення\n\n[Плата](fees.md) ![Схема](logo.svg)\n",
    "docs/en/fees.md": "# Fees\n\n## Overdue\n\nSee [this](loans.md#late-returns).\n",
}


def post(front_matter: str = "", text: str = PRIVATE) -> str:
    return f"---\ndate: 2024-01-01\n{front_matter}\n---\n{text}"


class Library:
    """A small project in English and Ukrainian."""

    def __init__(self, root: Path, apiglot: Apiglot) -> None:
        self.root = root
        self.site = root / "site"
        self._apiglot = apiglot
        write(root, LIBRARY)

    def run(self, *arguments: str) -> str:
        result = self._apiglot("--project", self.root, *arguments)
        assert result.exit_code == 0, result.output
        return result.output

    def build(self, files: dict[str, str], *options: str) -> None:
        """Add files, and require that `check` and a strict build both pass."""
        write(self.root, files)
        self.run("sync")
        self.run("check", "--only", "links")
        self.run("build", "--strict", *options)

    def translate_parameter(self) -> None:
        self.run("sync")
        for catalog in (self.root / "locales/uk/LC_MESSAGES").glob("*.po"):
            text = catalog.read_text(encoding="utf-8")
            translated = text.replace('msgid "How many."\nmsgstr ""', f'msgid "How many."\nmsgstr "{TRANSLATION}"')
            catalog.write_text(translated, encoding="utf-8")

    def read(self, path: str) -> str:
        return (self.site / path).read_text(encoding="utf-8")

    def select(self, url: str, xpath: str) -> list[Any]:
        return list(lxml.html.fromstring(self.read(f"{url}index.html")).xpath(xpath))

    def list_leaks(self) -> list[str]:
        return [path for path, content in contents(self.site).items() if b"UNPUBLISHED" in content]


@pytest.fixture
def library(tmp_path: Path, apiglot: Apiglot) -> Library:
    return Library(tmp_path, apiglot)


def test_an_untranslated_page_is_part_of_the_readers_language(library: Library):
    library.translate_parameter()
    fees = f"{LIBRARY['docs/en/fees.md']}\n{INCLUDE}"
    library.build({"docs/en/fees.md": fees}, "--site-url", "https://example.org/api/")

    def language_of(xpath: str, url: str = "uk/fees/") -> set[str]:
        return set(library.select(url, f"{xpath}/ancestor-or-self::*[@lang][1]/@lang"))

    assert library.select("uk/loans/", "//article//a[.='Плата']/@href | //article//img/@src") == [
        "../fees/",
        "../logo.svg",
    ]
    assert library.read("uk/logo.svg") == SVG
    assert library.select("uk/reference/operations/books/", "//article//a[.='fees']/@href") == ["../../../fees/"]
    assert "[fees](../../../../uk/fees/)" in library.read("uk/reference/operations/books/index.md")
    assert library.select("uk/fees/", "//link[@rel='canonical']/@href") == ["https://example.org/api/en/fees/"]
    assert "ще не перекладено" in library.select("uk/fees/", "//p[@class='notice']/text()")[0]
    assert language_of("//p[@class='notice']") == language_of(f"//*[contains(text(), '{TRANSLATION}')]") == {"uk"}
    assert language_of("//h1") == language_of("//nav//*[text()='Overdue']") == {"en"}
    assert language_of("//nav//*[text()='Fees']", "uk/loans/") == {"en"}
    assert "uk/fees/" in library.select("en/fees/", "//a[@hreflang='uk']/@href")[0]
    assert "uk/fees/" not in library.read("sitemap.xml")
    assert "fees/" in [page[0] for page in json.loads(library.read("uk/search/index.json"))["pages"]]
    assert TRANSLATION in library.read("uk/fees/index.md")


def test_without_the_setting_nothing_is_borrowed(library: Library):
    library.build({"apiglot.yml": "locales: [en, uk]\n", "docs/uk/loans.md": "# Позики\n"})

    assert not [path for path in contents(library.site / "uk") if "fees" in path or path == "logo.svg"]


def test_nothing_is_published_that_the_source_language_withholds(library: Library, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("LIBRARY_DRAFTS", "soon.md")
    others = ("adr/1.md", "notes.md", "assets/plan.txt", "fr/plan.md")
    withheld = (".notes.md", "staff.md", "staff/plan.txt", "soon.md", "templates/a.md", "_partials/own.md", "README.md")
    files = dict.fromkeys((*(f"docs/{path}" for path in others), *(f"docs/en/{path}" for path in withheld)), PRIVATE)
    files["mkdocs.en.yml"] = "exclude_docs: |\n  staff*\n  README.md\ndraft_docs: !ENV LIBRARY_DRAFTS\n"
    files["docs/en/all.md"] = "# All\n\n[Soon](soon.md)\n"

    library.build(files, "--locale", "uk")

    assert library.list_leaks() == []
    assert (library.site / "uk/all/index.html").is_file()


def test_a_description_does_not_link_to_a_draft_that_only_the_build_knows(library: Library):
    library.build({"mkdocs.en.yml": "draft_docs: !ENV [LIBRARY_DRAFTS, fees.md]\n"}, "--locale", "uk")

    assert library.select("uk/reference/operations/books/", "//article//a[.='fees']/@href") == []
    assert "See the fees." in library.read("uk/reference/operations/books/index.md")


def test_a_cached_build_follows_the_source_language(library: Library, monkeypatch: pytest.MonkeyPatch):
    library.build({"docs/en/soon.md": PRIVATE, "mkdocs.en.yml": "draft_docs: !ENV LIBRARY_DRAFTS\n"})
    assert "uk/soon/index.html" in library.list_leaks()

    monkeypatch.setenv("LIBRARY_DRAFTS", "soon.md")
    library.build({})
    assert library.list_leaks() == []

    library.build({"docs/en/fees.md": "# Fees\n\nRaised.\n"})
    assert "Raised." in library.read("uk/fees/index.html")

    library.build({"docs/en/logo.svg": f"{SVG}\n"})
    assert library.read("uk/logo.svg") == f"{SVG}\n"


def test_a_blog_builds_with_its_authors_and_without_its_drafts(library: Library):
    author = "authors:\n  {0}: {{name: The {0}, description: Us, avatar: logo.svg}}\n"
    library.build(
        {
            "mkdocs.yml": BASE + BLOG,
            "mkdocs.uk.yml": "plugins: {blog: {archive_name: Архів}}\n",
            "docs/en/blog/index.md": "# News\n",
            "docs/en/blog/.authors.yml": author.format("team"),
            "docs/uk/blog/.authors.yml": author.format("translators"),
            "docs/en/blog/posts/open.md": post("authors: [team]", "# Open\n"),
            "docs/en/blog/posts/draft.md": post("draft: true"),
            "docs/en/blog/posts/ready.md": post(text="# Ready\n"),
            "docs/uk/blog/posts/ready.md": post("draft: true"),
            "docs/en/blog/posts/later/.meta.yml": "draft: true\n",
            "docs/uk/blog/posts/later/.meta.yml": "tags: [a]\n",
            "docs/en/blog/posts/later/plan.md": post(),
        }
    )

    assert library.list_leaks() == []
    assert not (library.site / "uk/blog/2024/01/01/ready").exists()
    assert "The team" in library.read("uk/blog/2024/01/01/open/index.html")
    assert library.select("uk/blog/2024/01/01/open/", "//link[@rel='canonical']/@href") == [
        "../../../../../../en/blog/2024/01/01/open/"
    ]


@pytest.mark.parametrize("setting", ["true", "false"])
def test_links_to_a_post_use_its_url_in_each_language(library: Library, setting: str):
    library.build(
        {
            "apiglot.yml": f"locales: [en, uk]\npage_fallback: {setting}\n",
            "mkdocs.yml": BASE + BLOG,
            "mkdocs.uk.yml": "plugins: {blog: {post_url_format: '{slug}'}}\n",
            "model/discovery.yaml": LIBRARY["model/discovery.yaml"].replace("fees.md", "blog/posts/b.md"),
            "docs/uk/loans.md": "# Позики\n",
            "docs/en/blog/posts/a.md": post("categories: [News, API]", "# Open\n"),
            "docs/uk/blog/posts/a.md": post("categories: [Новини, API]\ntranslated_from: v00000000", "# Так\n"),
            "docs/en/blog/posts/b.md": post(text="# Old\n").replace("2024", "2020"),
        }
    )

    def follow(url: str, xpath: str = "//a[@class='md-select__link'][not(@aria-current)]/@href") -> str:
        (link,) = set(library.select(url, xpath))
        return unquote(urljoin(url, link))

    original, books = "en/blog/2024/01/01/open/", "uk/reference/operations/books/"
    assert follow("uk/blog/так/") == follow("uk/blog/так/", "//p[@class='notice']/a/@href") == original
    assert follow(original) == "uk/blog/так/"
    untranslated = "uk/blog/old/" if setting == "true" else "en/blog/2020/01/01/old/"
    assert follow(books, "//a[.='fees']/@href") == untranslated
    assert f"/{untranslated})" in library.read(f"{books}index.md")
    assert follow("en/blog/category/api/") == "uk/blog/category/api/"
    assert follow("en/blog/category/news/") == "uk/"
    assert follow("en/blog/archive/2020/") == ("uk/blog/archive/2020/" if setting == "true" else "uk/")
    if setting == "true":
        assert library.select("uk/blog/old/", "//link[@rel='canonical']/@href") == ["../../../en/blog/2020/01/01/old/"]


def test_a_plugin_of_the_source_language_alone_turns_the_fallback_off(library: Library):
    files = {
        "mkdocs.en.yml": "plugins: {blog: {draft_if_future_date: true}}\n",
        "docs/uk/loans.md": "# Позики\n",
        "docs/en/blog/index.md": "# News\n",
        "docs/en/blog/posts/a.md": post().replace("2024", "2999"),
    }
    library.build(files)

    assert library.list_leaks() == []
    assert "uk gets no pages or files from en, because they differ in the plugin blog" in library.run("check")


def test_a_shared_hook_sees_the_borrowed_files(library: Library):
    hook = """\
from mkdocs.plugins import event_priority

@event_priority(100)
def on_files(files, config):
    files.remove(files.get_file_from_path("staff.md"))
"""
    library.build({"mkdocs.yml": f"{BASE}{PLUGINS}hooks: [hook.py]\n", "hook.py": hook, "docs/en/staff.md": PRIVATE})

    assert library.list_leaks() == []


def test_a_page_finds_the_snippets_of_the_source_language(library: Library):
    bases = "[samples, !relative $docs_dir/notes, !relative ]"
    library.build(
        {
            "mkdocs.en.yml": f"markdown_extensions:\n  pymdownx.snippets: {{check_paths: true, base_path: {bases}}}\n",
            "mkdocs.uk.yml": "plugins: {search: {lang: de}}\nmarkdown_extensions: {toc: {title: Зміст}}\n",
            "samples/a.txt": "Apples.\n",
            "docs/en/notes/b.txt": "Berries.\n",
            "docs/en/c.txt": "Cherries.\n",
            "docs/en/fees.md": '# Fees\n\n--8<-- "a.txt"\n--8<-- "b.txt"\n--8<-- "c.txt"\n',
        }
    )

    assert all(word in library.read("uk/fees/index.html") for word in ("Apples.", "Berries.", "Cherries."))


def test_one_language_builds_in_a_fresh_clone(library: Library):
    write(library.root, {"apiglot.yml": f"{LIBRARY['apiglot.yml']}commit_pages: false\n"})
    library.translate_parameter()
    for folder in (*library.root.glob("docs/*/reference"), *library.root.glob("docs/*/_partials")):
        shutil.rmtree(folder)
    write(library.root, {"docs/en/fees.md": '# Fees\n\n--8<-- "shared/size.md"\n', "docs/shared/size.md": INCLUDE})
    write(library.root, {"docs/en/all.md": "# All\n\n`size`\n--8<--\nen/_partials/size.md\n--8<--\n"})

    library.run("build", "--strict", "--locale", "uk")

    assert TRANSLATION in library.read("uk/fees/index.html")
    assert TRANSLATION in library.read("uk/all/index.html")


def test_a_languages_own_page_or_redirect_keeps_its_url(library: Library):
    library.build(
        {
            "mkdocs.yml": f"{BASE}{PLUGINS}nav: [index.md, loans.md, fees.md, cards.md, all.md]\n",
            "docs/uk/fees/index.md": "# Плата\n",
            "docs/en/cards.md": "# Cards\n",
            "docs/uk/kartky.md": "---\nredirect_from: [cards.md]\n---\n# Картки\n",
            "docs/en/all.md": "# All\n\n[A](cards.md), [B](fees.md)\n",
            "docs/en/llms.txt": PRIVATE,
            "docs/en/coverage.md": PRIVATE,
        }
    )

    assert library.select("uk/fees/", "//h1/text()") == ["Плата"]
    assert library.select("uk/cards/", "//a/@href") == ["../kartky/"]
    assert library.select("uk/all/", "//article//a[.='A' or .='B']/@href") == ["../kartky/", "../fees/"]
    sidebar = library.select("uk/loans/", "//nav[contains(@class, 'primary')]//li/a[not(starts-with(@href, '#'))]")
    assert [link.text_content().strip() for link in sidebar] == ["Домівка", "Позики", "Плата", "Картки", "All"]
    assert not [path for path in library.list_leaks() if path.startswith("uk/")]


def test_a_languages_own_nav_need_not_list_borrowed_pages(library: Library):
    nav = 'nav: [index.md, {Усе про позики: loans.md}]\nnot_in_nav: "reference/\\ncoverage.md"\n'
    library.build({"mkdocs.uk.yml": f"{nav}validation: {{omitted_files: warn}}\n"})

    assert not library.select("uk/loans/", "//nav//a[contains(@href, 'fees')]")
    assert library.select("uk/fees/", "//h1/text()") == ["Fees"]


def test_a_page_outside_the_sidebar_of_the_source_language_stays_outside(library: Library):
    library.build({"mkdocs.en.yml": "not_in_nav: fees.md\n"}, "--locale", "uk")

    assert not library.select("uk/loans/", "//nav//a[contains(@href, 'fees')]")
    assert library.select("uk/fees/", "//h1/text()") == ["Fees"]


def test_links_to_a_page_that_one_language_excludes_lead_to_the_source(library: Library):
    library.build({"mkdocs.uk.yml": "exclude_docs: fees.md\n"})

    assert not (library.site / "uk/fees").exists()
    assert library.select("uk/loans/", "//a[.='Плата']/@href") == ["../../en/fees/"]
    assert "[Плата](../../en/fees/)" in library.read("uk/loans/index.md")
    assert library.select("en/fees/", "//a[@hreflang='uk']/@href") == ["../../uk/"]


def test_a_source_in_another_language_gets_its_own_notice(library: Library):
    (library.root / "docs/en").rename(library.root / "docs/ja")
    library.build({"apiglot.yml": "locales: [ja, uk]\npage_fallback: true\n"})

    assert "мовою оригіналу" in library.select("uk/fees/", "//div[@lang='ja']/p[@class='notice']/text()")[0]


def test_a_page_with_a_ukrainian_name_keeps_its_copy_and_its_urls(library: Library):
    name = "початок роботи з бібліотекою для нових читачів"
    page = "---\nredirect_from: [старт.md]\n---\n# Початок\n"
    library.build({f"docs/uk/{name}.md": page}, "--site-url", "https://example.org/")

    assert library.read(f"uk/{name}/index.md") == library.read("uk/старт/index.md") == "# Початок\n"
    assert "%25" not in library.read("sitemap.xml") + library.read("uk/старт/index.html")


def test_the_links_of_a_markdown_copy_lead_where_those_of_its_page_do(library: Library):
    links = '![A](logo.svg "A") [B](<late fees.md>) [C](blog/posts/open.md#x) [D](../fees/) ![E][e]\n\n[e]: logo.svg\n'
    library.build(
        {
            "mkdocs.yml": BASE + BLOG,
            "docs/en/all.md": f"---\nredirect_from: old/all.md\n---\n{links}",
            "docs/en/late fees.md": "# Late fees\n",
            "docs/en/blog/posts/open.md": post(text="# Open\n\n## X\n\n[Fees](../../fees.md)\n"),
        }
    )

    assert library.read("uk/all/index.md") == (
        '![A](../logo.svg "A") [B](../late%20fees/) [C](../blog/2024/01/01/open/#x) [D](../fees/) ![E][e]\n'
        "\n[e]: ../logo.svg\n"
    )
    assert "![A](../../logo.svg " in library.read("uk/old/all/index.md")
    assert "[Fees](../../../../../fees/)" in library.read("uk/blog/2024/01/01/open/index.md")


@pytest.mark.parametrize(("rule", "url"), [("relative_to_docs", "../logo.svg"), ("info", "/logo.svg")])
def test_a_markdown_copy_resolves_an_absolute_path_if_its_page_does(library: Library, rule: str, url: str):
    settings = BASE.replace("anchors: warn", f"links: {{absolute_links: {rule}}}") + PLUGINS
    library.build({"mkdocs.yml": settings, "docs/en/a.md": "![A](/logo.svg)\n"})

    assert library.select("uk/a/", "//article//img/@src") == [url]
    assert library.read("uk/a/index.md") == f"![A]({url})\n"


def test_no_notice_links_to_an_excluded_translators_guide(library: Library):
    library.run("sync")
    for catalog in (library.root / "locales/uk/LC_MESSAGES").glob("*.po"):
        draft = f'#, fuzzy\nmsgid "How many."\nmsgstr "{TRANSLATION}"'
        text = catalog.read_text(encoding="utf-8")
        catalog.write_text(text.replace('msgid "How many."\nmsgstr ""', draft), encoding="utf-8")
    settings = f"{LIBRARY['apiglot.yml']}translations: {{publish_drafts: true}}\n"
    links = "//p[@class='notice']/a[contains(@href, 'translating')]"

    library.build({"apiglot.yml": settings, "docs/uk/guides/translating.md": "# Переклад\n"})
    assert library.select("uk/reference/operations/books/", links)

    library.build({"mkdocs.yml": f"{BASE}{PLUGINS}exclude_docs: guides/\n"})
    assert not library.select("uk/reference/operations/books/", links)
