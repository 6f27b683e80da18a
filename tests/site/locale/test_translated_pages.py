"""Readers and translators see which translated pages are behind their originals."""

import shutil
from pathlib import Path
from typing import Any

import lxml.html
import pytest
from apiglot import Project
from apiglot.listing.translated_pages import compute_checksum

from tests.site.projects import write_files
from tests.support.installed_commands import serving, wait_for_text

pytestmark = pytest.mark.slow

OLD, NEW = "# Loans\n\nA loan lasts 10 days.\n", "# Loans\n\nA loan lasts 30 days.\n"
UNTRANSLATED = "Цю сторінку ще не перекладено"
NOTICE = "Після перекладу цієї сторінки оригінал змінився."


def line_for(original: str) -> str:
    return f"translated_from: {compute_checksum(original.encode())}"


def translation_of(original: str) -> str:
    return f"---\n{line_for(original)}\n---\n\n# Позики\n"


@pytest.fixture
def project(tmp_path: Path) -> Path:
    Project.create(tmp_path, locales=("en", "uk"))
    model = "operations: [{summary: List books, method: GET, path: /books, tag: Books, responses: [{code: 204}]}]\n"
    write_files(
        tmp_path, {"model/discovery.yaml": model, "docs/en/loans.md": OLD, "docs/uk/loans.md": translation_of(OLD)}
    )
    Project.load(tmp_path).update_catalogs()
    return tmp_path


def build_page(project: Path, url: str, files: dict[str, str]) -> Any:
    write_files(project, files)
    Project.load(project).build(strict=True)
    return lxml.html.fromstring((project / "site" / url / "index.html").read_text(encoding="utf-8"))


def list_rows(page: Any) -> list[list[str]]:
    (table,) = page.xpath("//h2[@id='pages']/following-sibling::table")
    return [[cell.text_content() for cell in row] for row in table.xpath("tbody/tr")]


@pytest.mark.parametrize("setting", ["true", "false"])
def test_the_notice_comes_and_goes_in_cached_strict_builds(project: Path, setting: str):
    settings = {"apiglot.yml": f"locales: [en, uk]\npage_fallback: {setting}\n"}
    assert [] == build_page(project, "uk/loans", settings).find_class("notice")

    (notice,) = build_page(project, "uk/loans", {"docs/en/loans.md": NEW}).find_class("notice")
    assert f"{NOTICE} Оригінал" == notice.text_content()
    assert ["../../en/loans/"] == notice.xpath("a/@href")

    assert [] == build_page(project, "uk/loans", {"docs/uk/loans.md": translation_of(NEW)}).find_class("notice")
    assert (setting == "true") == ('id="pages"' in (project / "site/uk/coverage/index.html").read_text("utf-8"))


def test_an_unpublished_original_is_neither_linked_nor_listed(project: Path):
    files = {"docs/en/loans.md": NEW, "mkdocs.en.yml": "draft_docs: !ENV [APIGLOT_UNSET, loans.md]\n"}

    assert [] == build_page(project, "uk/loans", files).find_class("notice")
    assert "loans.md" not in (project / "site/uk/coverage/index.html").read_text(encoding="utf-8")


def test_a_link_to_an_original_that_has_a_checksum_gets_no_notice(project: Path):
    (project / "docs/uk/fees.md").symlink_to("../en/fees.md")

    assert [] == build_page(project, "uk/fees", {"docs/en/fees.md": translation_of(OLD)}).find_class("notice")


def test_a_page_that_a_hook_withholds_is_not_listed(project: Path):
    hook = "def on_files(files, config):\n    files.remove(files.get_file_from_path('merger.md'))\n"
    settings = (project / "mkdocs.yml").read_text(encoding="utf-8") + "hooks: [withhold.py]\n"
    page = build_page(project, "uk/coverage", {"docs/en/merger.md": OLD, "withhold.py": hook, "mkdocs.yml": settings})

    assert ["loans.md"] == [name for name, _, _ in list_rows(page)]
    assert [] == [path for path in project.glob("site/*/coverage/*") if b"merger" in path.read_bytes()]


def test_the_status_page_lists_the_work_first_and_follows_another_language(project: Path):
    pages = {"docs/en/a.md": OLD, "docs/uk/a.md": "# Так\n", "docs/en/b (1)#_c_.md": OLD, "docs/en/loans.md": NEW}
    page = build_page(project, "en/coverage", pages)

    assert [
        ["loans.md", "Original changed", line_for(NEW)],
        ["b (1)#_c_.md", "Not translated", line_for(OLD)],
        ["a.md", "No checksum", line_for(OLD)],
    ] == list_rows(page)
    page = build_page(project, "en/coverage", {"docs/uk/loans.md": translation_of(NEW)})
    assert ["loans.md", "Up to date", line_for(NEW)] == list_rows(page)[-1]


@pytest.mark.ci_cases(command=["apiglot serve --locale uk --port {port}"])
@pytest.mark.parametrize("command", ["apiglot serve --locale uk --port {port}", "mkdocs serve -a 127.0.0.1:{port}"])
def test_a_preview_follows_an_edit_of_the_original(project: Path, command: str):
    with serving(*command.split(), cwd=project) as url:
        wait_for_text(f"{url}uk/coverage/", line_for(OLD))
        write_files(project, {"docs/en/loans.md": NEW})
        wait_for_text(f"{url}uk/loans/", NOTICE)

        # The notice stays, so no full build refreshes the status page.
        write_files(project, {"docs/en/loans.md": f"{NEW}\nOr longer.\n"})
        wait_for_text(f"{url}uk/coverage/", line_for(f"{NEW}\nOr longer.\n"))

        write_files(project, {"docs/en/index.md": HOME})
        wait_for_text(f"{url}uk/", NOTICE)
        (project / "docs/uk/index.md").unlink()
        wait_for_text(f"{url}uk/", "Get a card.")


HOME = "---\ngroups: true\n---\n\n# Library\n\n## Cards\n\nGet a card.\n\n<!-- kinds -->\n\nGoodbye.\n"


def find_language(page: Any, path: str) -> str:
    return str(page.xpath(path)[0].xpath("ancestor-or-self::*/@lang")[-1])


def test_a_written_home_page_reaches_a_language_with_and_without_its_starter(project: Path):
    model = (project / "model/discovery.yaml").read_text("utf-8")
    files = {
        "mkdocs.yml": (project / "mkdocs.yml").read_text("utf-8") + "site_url: https://example.org/\n",
        "model/discovery.yaml": f"{model}title: Books\ndescription: Lends books.\nservers: [https://example.org]\n",
    }
    assert NOTICE not in build_page(project, "uk", files).text_content()

    status = build_page(project, "en/coverage", {"docs/en/index.md": HOME})
    state = "Not translated · This is still the starter page: translate it, or delete it."
    assert ["index.md", state, line_for(HOME)] == list_rows(status)[0]
    starter = lxml.html.parse(project / "site/uk/index.html")
    assert ["../en/"] == starter.xpath("//p[@class='notice']/a[@hreflang]/@href")
    assert UNTRANSLATED not in starter.xpath("string(//article)")
    assert "показано англійською" in starter.xpath("string(//article)")

    shutil.rmtree(project / "docs/uk")
    page = build_page(project, "uk", {})
    assert not (project / "docs/uk/index.md").exists()
    assert 1 == page.text_content().count(UNTRANSLATED)
    assert "overview -->" not in (project / "site/uk/index.md").read_text("utf-8")
    assert ["https://example.org/uk/"] == page.xpath("//link[@rel='canonical']/@href")
    assert "<loc>https://example.org/uk/</loc>" in (project / "site/uk/sitemap.xml").read_text("utf-8")
    for path in ("//h1", "//p[.='Get a card.']", "//p[.='Goodbye.']", "//nav//span[text()='Cards']"):
        assert "en" == find_language(page, path), path
    for path in ("//article//a[@download]", "//article//*[text()='Сервери']", "//*[@class='kind-cards']"):
        assert "uk" == find_language(page, path), path


@pytest.mark.ci_cases(host=["gitlab.com"])
@pytest.mark.parametrize("host", ["github.com", "gitlab.com"])
def test_the_status_page_links_to_translations_and_to_the_history_of_changed_originals(project: Path, host: str):
    files = {"docs/en/loans.md": NEW, "docs/en/a (1).md": OLD, "docs/uk/a (1).md": "# Так\n", "docs/en/b.md": OLD}
    files["apiglot.yml"] = f"locales: [en, uk]\npage_fallback: true\nrepo_url: https://{host}/team/api.git\n"

    page = build_page(project, "uk/coverage", files)

    views = f"https://{host}/team/api" + ("/-" if host == "gitlab.com" else "")
    assert [
        f"{views}/commits/HEAD/docs/en/loans.md",
        f"{views}/blob/HEAD/docs/uk/loans.md",
        f"{views}/blob/HEAD/docs/uk/a%20%281%29.md",
    ] == page.xpath("//h2[@id='pages']/following-sibling::table//td[2]/a/@href")


def test_a_borrowed_home_page_keeps_the_element_around_its_generated_part(project: Path):
    (project / "docs/uk/index.md").unlink()
    home = HOME.replace("<!-- kinds -->", '<div id="box">\n<!-- kinds -->\n</div>')

    page = build_page(project, "uk", {"docs/en/index.md": home})

    assert "uk" == find_language(page, "//div[@id='box']//a")
    assert "en" == find_language(page, "//p[.='Goodbye.']")


def test_a_page_that_a_repeated_nav_lacks_is_published_outside_the_sidebar(project: Path):
    files = {
        "mkdocs.yml": (project / "mkdocs.yml").read_text("utf-8") + "nav: [index.md, Handbook: [loans.md, fees.md]]\n",
        "mkdocs.uk.yml": "nav: [index.md, Посібник: [loans.md]]\n",
        "docs/en/fees.md": "# Fees\n",
    }

    assert "../fees/" not in build_page(project, "uk/loans", files).xpath("//nav//@href")
    assert "../fees/" in lxml.html.parse(project / "site/en/loans/index.html").xpath("//nav//@href")
    assert (project / "site/uk/fees/index.html").is_file()
