"""`apiglot serve` rebuilds the pages that show data of other pages."""

import pytest

from tests.site.projects import write_files
from tests.support.installed_commands import create_lanterns, serving, translate, wait_for_text


@pytest.mark.slow
def test_home_page_follows_the_translated_summary_of_a_kind(tmp_path):
    project = create_lanterns(tmp_path)
    with serving("apiglot", "serve", "--locale", "uk", "--port", "{port}", cwd=project) as url:
        wait_for_text(f"{url}uk/", "kind-cards")
        translate(project, "Свіже")

        wait_for_text(f"{url}uk/", "Свіже")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "prefix"),
    [
        ("apiglot serve --locale uk --port {port}", "uk/"),
        ("mkdocs serve --livereload --dev-addr 127.0.0.1:{port}", "uk/"),
        ("mkdocs serve --livereload --dev-addr 127.0.0.1:{port} --config-file only.yml", ""),
    ],
    ids=["apiglot", "mkdocs", "mkdocs with one language"],
)
@pytest.mark.ci_cases(prefix=["uk/"])
def test_an_untranslated_page_follows_its_source(tmp_path, command, prefix):
    project = create_lanterns(tmp_path)
    write_files(
        project, {"docs/en/care.md": "# Care\n\nWeekly.\n", "only.yml": "INHERIT: mkdocs.yml\ndocs_dir: docs/uk\n"}
    )
    with serving(*command.split(), cwd=project) as url:
        wait_for_text(f"{url}{prefix}care/", "Weekly.")

        write_files(project, {"docs/en/care.md": "# Care\n\nDaily.\n"})
        wait_for_text(f"{url}{prefix}care/", "Daily.")

        write_files(project, {"docs/en/repair.md": "# Repair\n\nNever.\n"})
        wait_for_text(f"{url}{prefix}repair/", "Never.")

        write_files(project, {"docs/uk/care.md": "# Догляд\n\nЩодня.\n"})
        wait_for_text(f"{url}{prefix}care/", "Щодня.")
