"""An override that uses a name which Apiglot does not have stops the build, and the error names its file and line."""

import pytest
from apiglot import Project, RenderError

from tests.site.projects import write_files
from tests.support.command_line import run_apiglot
from tests.support.small_sources import LAMP

pytestmark = pytest.mark.slow


def build(folder, files):
    write_files(folder, {"lamp.yaml": LAMP})
    run_apiglot("init", ".", "lamp.yaml", cwd=folder)
    settings = (folder / "mkdocs.yml").read_text().replace("# custom_dir", "custom_dir")
    write_files(folder, {"mkdocs.yml": settings, "theme/.keep": "", **files})
    return Project.load(folder).build(strict=True)


@pytest.mark.parametrize(
    ("name", "text", "missing"),
    [
        ("theme/main.html", "\n{{ page_links.twin if page }}", "twin"),
        ("theme/partials/footer.html", "\n{% if page and page_links.twin %}Markdown{% endif %}", "twin"),
        ("templates/parts/term.md.j2", "{% macro term(md, entry) %}\n{{ entry.says.marks }}{% endmacro %}", "says"),
        ("templates/parts/term.md.j2", "{% macro term(md, entry) %}\n{{ md.term(entry) }}{% endmacro %}", "term"),
        # The built-in macro fails, but the override has passed the wrong value.
        ("templates/resource.md.j2", "{% from 'parts/entry.md.j2' import entry %}\n{{ entry(md, page) }}", ""),
    ],
)
def test_the_error_names_the_override(tmp_path, name, text, missing):
    with pytest.raises(RenderError, match=f"has no attribute '{missing}") as raised:
        build(tmp_path, {name: text})

    assert raised.value.where == f"{name}:2"


def test_the_variables_of_mkdocs_may_be_undefined(tmp_path):
    footer = "{{ page.meta.owner if page }}{{ config.extra.team }}{{ nothing }}{{ page.nothing }}"

    assert build(tmp_path, {"theme/partials/footer.html": footer}).published
