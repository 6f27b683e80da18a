"""The sidebar of a REST API, and the size of its pages."""

import json
import re

import lxml.html
import pytest
from apiglot.site.locale.adapters.navigation import MAX_LISTED

from tests.rest.pages import OK, describe_api, text_of
from tests.site.projects import write_files

pytestmark = pytest.mark.slow


def describe_things(count):
    schemas = {f"Thing{number}": {"properties": {"name": {"type": "string"}}} for number in range(count)}
    paths = {
        "/lamps": {"post": {"tags": ["Lamps"], "summary": "Add a lamp", "responses": OK}},
        "/rooms": {"get": {"tags": ["Rooms"], "responses": OK}},
    }
    return describe_api(paths, schemas, **{"x-tagGroups": [{"name": "House", "tags": ["Rooms"]}]})


def build(apiglot, folder, count):
    source = folder / "things.json"
    source.write_text(json.dumps(describe_things(count)))
    assert apiglot("build", source, "--site", folder / str(count), "--strict").exit_code == 0
    return folder / str(count) / "en"


@pytest.fixture(scope="module")
def site(apiglot, tmp_path_factory):
    return build(apiglot, tmp_path_factory.mktemp("things"), MAX_LISTED + 1)


def test_the_size_of_a_page_does_not_depend_on_the_number_of_types(apiglot, site, tmp_path):
    larger = build(apiglot, tmp_path, 2 * MAX_LISTED)

    for page in ("definitions/thing1", "operations/lamps"):
        assert len({len((each / "reference" / page / "index.html").read_bytes()) for each in (site, larger)}) == 1


def test_a_type_that_the_sidebar_omits_is_in_the_index_and_in_llms_txt(site):
    assert 'href="thing7/"' in (site / "reference/definitions/index.html").read_text()
    assert "reference/definitions/thing7/index.md" in (site / "llms.txt").read_text()


def test_the_sidebar_has_tags_groups_and_the_operations_of_the_page(site):
    (sidebar,) = lxml.html.parse(site / "reference/operations/lamps/index.html").getroot().find_class("md-nav--primary")

    links = {text_of(link): link.get("href") for link in sidebar.iter("a")}

    assert links["POST Add a lamp"] == "#post-lamps"
    assert links["House"] == "../rooms/"
    assert "Operations" not in links


def test_the_shared_frame_is_the_one_that_the_theme_renders(apiglot, project):
    (project / "api.json").write_text(json.dumps(describe_things(MAX_LISTED + 1)))
    apiglot("--project", project, "import", project / "api.json")
    settings = project / "mkdocs.yml"

    def build_pages():
        assert apiglot("--project", project, "build").exit_code == 0
        return {path: path.read_text() for path in (project / "site").glob("*/reference/**/index.html")}

    cached = build_pages()
    # Any override of the navigation turns both caches off.
    (project / "theme/partials").mkdir(parents=True)
    (project / "theme/partials/nav-unused.html").touch()
    settings.write_text(settings.read_text("utf-8").replace("# custom_dir", "custom_dir"), "utf-8")

    assert len(cached) > MAX_LISTED
    assert build_pages() == cached


@pytest.mark.parametrize(
    ("path", "content", "setting"),
    [
        ("theme/base.html", "{% block scripts %}{{ page.title }}.js{% endblock %}", ("# custom_dir", "custom_dir")),
        (
            "theme/main.html",
            "{% extends 'base.html' %}{% set x = page and config.update(extra_javascript=[page.title ~ '.js']) %}",
            ("# custom_dir", "custom_dir"),
        ),
        (
            "hook.py",
            "def on_page_context(context, page, config, nav):\n    config.extra_javascript = [f'{page.title}.js']\n",
            ("site_name:", "hooks: [hook.py]\nsite_name:"),
        ),
    ],
)
def test_a_project_can_give_each_page_its_own_scripts(apiglot, project, path, content, setting):
    (project / "api.json").write_text(json.dumps(describe_things(2)))
    apiglot("--project", project, "import", project / "api.json")
    (project / path).parent.mkdir(exist_ok=True)
    (project / path).write_text(content)
    settings = project / "mkdocs.yml"
    settings.write_text(settings.read_text("utf-8").replace(*setting), "utf-8")

    assert apiglot("--project", project, "build", "--locale", "en").exit_code == 0

    for name in ("Thing0", "Thing1"):
        assert f"{name}.js" in (project / f"site/en/reference/definitions/{name.lower()}/index.html").read_text()


@pytest.mark.parametrize(
    ("name", "setting"),
    [
        ("beside.js", ("extra_javascript:", "extra_javascript:\n  - {}")),
        ("beside.svg", ("  font:", "  logo: {}\n  font:")),
    ],
)
def test_a_file_among_the_reference_pages_is_linked_from_other_folders(apiglot, project, name, setting):
    (project / "api.json").write_text(json.dumps(describe_things(2)))
    apiglot("--project", project, "import", project / "api.json")
    path = f"reference/definitions/{name}"
    write_files(project / "docs/en", {path: ""})
    settings = project / "mkdocs.yml"
    settings.write_text(settings.read_text("utf-8").replace(setting[0], setting[1].format(path)), "utf-8")

    assert apiglot("--project", project, "build", "--locale", "en").exit_code == 0

    site = (project / "site/en").resolve()
    targets = set()
    for page in site.glob("reference/**/index.html"):
        for link in re.findall(rf'src="([^"]*{name})"', page.read_text("utf-8")):
            targets.add((page.parent / link).resolve())
    assert {site / path} == targets
