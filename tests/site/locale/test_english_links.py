"""A theme can override the link from a translated section to its English."""

import pytest
from apiglot import Project, RenderError

from tests.site.projects import write_files
from tests.support.small_sources import use_full_layout

pytestmark = pytest.mark.slow


def build_with_override(root, folder, template):
    Project.create(folder, locales=("en", "uk"))
    use_full_layout(folder)
    project = Project.load(folder)
    project.import_sources(root / "tests/specs/lamp.yaml")
    write_files(folder, {"theme/partials/english_section.html": template})
    settings = folder / "mkdocs.yml"
    settings.write_text(settings.read_text().replace("\ntheme:\n", "\ntheme:\n  custom_dir: theme\n"))
    project.build()


def test_an_override_of_the_macro_is_used(root, tmp_path):
    build_with_override(root, tmp_path, '{% macro link(url) %}<a class="mine" href="{{ url }}"></a>{% endmacro %}')

    page = (tmp_path / "site/uk/reference/light/lamp-v1/index.html").read_text(encoding="utf-8")
    assert '<a class="mine" href="../../../../en/reference/light/lamp-v1/#Lamp">' in page


def test_an_override_without_the_macro_is_named(root, tmp_path):
    with pytest.raises(RenderError, match=r"partials/english_section\.html: must define the macro link\(url\)"):
        build_with_override(root, tmp_path, '<a href="{{ url }}"></a>')
