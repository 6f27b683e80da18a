"""Readers and translators see which translated pages are behind their originals."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import lxml.html
import pytest
from apiglot import Project
from apiglot.listing.translated_pages import compute_checksum

from tests.installed_commands import serving, wait_for_text
from tests.site.projects import write_files

pytestmark = pytest.mark.slow

OLD, NEW = "# Loans\n\nA loan lasts 10 days.\n", "# Loans\n\nA loan lasts 30 days.\n"
NOTICE = "Після перекладу цієї сторінки оригінал змінився."


def line_for(original: str) -> str:
    return f"translated_from: {compute_checksum(original.encode())}"


def copy_of(original: str) -> str:
    return f"---\n{line_for(original)}\n---\n\n# Позики\n"


@pytest.fixture
def project(tmp_path: Path) -> Path:
    Project.create(tmp_path, locales=("en", "uk"))
    model = "operations: [{summary: List books, method: GET, path: /books, tag: Books, responses: [{code: 204}]}]\n"
    write_files(tmp_path, {"model/discovery.yaml": model, "docs/en/loans.md": OLD, "docs/uk/loans.md": copy_of(OLD)})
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

    assert [] == build_page(project, "uk/loans", {"docs/uk/loans.md": copy_of(NEW)}).find_class("notice")
    assert (setting == "true") == ('id="pages"' in (project / "site/uk/coverage/index.html").read_text("utf-8"))


def test_an_unpublished_original_is_neither_linked_nor_listed(project: Path):
    files = {"docs/en/loans.md": NEW, "mkdocs.en.yml": "draft_docs: !ENV [APIGLOT_UNSET, loans.md]\n"}

    assert [] == build_page(project, "uk/loans", files).find_class("notice")
    assert "loans.md" not in (project / "site/uk/coverage/index.html").read_text(encoding="utf-8")


def test_a_link_to_an_original_that_has_a_checksum_gets_no_notice(project: Path):
    (project / "docs/uk/fees.md").symlink_to("../en/fees.md")

    assert [] == build_page(project, "uk/fees", {"docs/en/fees.md": copy_of(OLD)}).find_class("notice")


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
    page = build_page(project, "en/coverage", {"docs/uk/loans.md": copy_of(NEW)})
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
