"""An export puts a forwarding page in the place of an adopted one."""

import pytest
from apiglot import Project

from tests.pottery import CRDOC, KILN_CRD
from tests.small_sources import write


@pytest.fixture
def export(apiglot, tmp_path, monkeypatch):
    """Adopts docs/old/api.md, and returns a function that exports."""
    monkeypatch.chdir(write(tmp_path, {"kiln.json": KILN_CRD, "docs/old/api.md": CRDOC}))
    apiglot("adopt", "docs/old/api.md", "kiln.json")

    def run(folder="docs/api", *options, form="markdown"):
        result = apiglot("generate", "kiln.json", "--format", form, "--output", folder, *options)
        assert result.exit_code == 0, result.output
        return result.output

    return run


@pytest.fixture
def old_page(export, tmp_path):  # noqa: ARG001 - it writes the page
    (tmp_path / "docs/old/api.md").unlink()
    return tmp_path / "docs/old/api.md"


@pytest.mark.parametrize(
    ("form", "arguments", "link"),
    [
        ("markdown", ["docs/api"], "(../api/pottery/kiln-v1.md#Kiln.spec.door)"),
        ("markdown", ["docs/old"], "(pottery/kiln-v1.md#Kiln.spec.door)"),
        ("markdown", ["docs", "--single-file"], "(../reference.md#pottery-kiln-v1--Kiln.spec.door)"),
        ("hugo", ["docs/api"], 'ref "../api/pottery/kiln-v1#Kiln.spec.door"'),
    ],
)
def test_an_old_anchor_links_to_its_field(export, old_page, form, arguments, link):
    export(*arguments, form=form)
    second = export(*arguments, form=form)

    assert link in next(line for line in old_page.read_text().splitlines() if 'id="kilnspecdoor"' in line)
    assert "warning" not in second


def test_in_a_sphinx_site_the_script_adds_the_anchor(export, old_page, tmp_path):
    write(tmp_path, {"docs/conf.py": ""})

    export()

    assert 'forward="#Kiln.spec.door"></a>[kilnspecdoor](../api/pottery/kiln-v1.md)' in old_page.read_text()


def test_the_old_page_is_never_overwritten(export, tmp_path):
    output = export()

    assert "docs/old/api.md: its links are not forwarded, because the old page is still there" in output
    assert (tmp_path / "docs/old/api.md").read_text() == CRDOC


@pytest.mark.parametrize("form", ["markdown", "hugo"])
def test_an_export_at_the_old_url_is_reported(export, old_page, form):
    assert "a page of the export has the same URL" in export("docs/old/api", form=form)
    assert not old_page.exists()


def test_an_export_outside_the_docs_leaves_them_alone(export, old_page):
    export("preview")

    assert not old_page.exists()


def test_the_page_goes_when_the_adoption_does(export, old_page, tmp_path):
    export()
    (tmp_path / "apiglot-adopted.yaml").unlink()
    export()

    assert not old_page.exists()
    assert not (tmp_path / "docs/.apiglot-forwarding").exists()


def test_each_language_of_a_project_forwards_and_is_checked(tmp_path):
    page = "content/en/docs/api.md"
    write(tmp_path, {"kiln.json": KILN_CRD, page: CRDOC})
    project = Project.create(tmp_path / "api", tmp_path / "kiln.json", locales=["en", "de"], site=False)
    with (tmp_path / "api/apiglot.yml").open("a") as settings:
        settings.write('outputs: [{format: hugo, folder: "../content/{locale}/docs/reference"}]\n')
    project.reload()
    project.adopt(tmp_path / page)
    (tmp_path / page).unlink()

    project.generate()
    assert "Referenz" in (tmp_path / "content/de/docs/api.md").read_text()
    (tmp_path / page).unlink()

    findings = project.check(only=["pages"])
    assert [(each.check, each.file) for each in findings] == [("page-missing", f"../{page}")]
