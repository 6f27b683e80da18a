"""The `apiglot stubs` command."""

import pytest
from apiglot.cli import main
from click.testing import CliRunner

from tests.guest.hosts import CRDS, write_files
from tests.support.pottery import write_large_crd

TOML = (
    '[project]\nsite_name = "Site"\n[project.markdown_extensions."apiglot.guest"]\nsources = ["crds"]\npath = "api"\n'
)


@pytest.fixture(autouse=True)
def site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_files(tmp_path, {"zensical.toml": TOML, "crds/a.yaml": CRDS.read_text(encoding="utf-8")})
    return tmp_path


def stubs(*arguments):
    return CliRunner().invoke(main, ["stubs", *arguments], catch_exceptions=False)


def test_it_writes_pages_and_assets_and_names_the_missing_settings(site):
    assert stubs("--check").exit_code == 1
    assert not (site / "docs").exists()
    output = stubs().output
    assert (site / "docs/api/lights/lamp-v1.md").read_text().endswith("\n::: apiglot page:lights/lamp-v1\n")
    assert {"apiglot.css", "apiglot.js"} == {path.name for path in (site / "docs/assets/apiglot").iterdir()}
    assert "add crds to `watch`" in output
    assert "add assets/apiglot/apiglot.css to `extra_css`" in output
    assert stubs("--check").exit_code == 0


@pytest.mark.slow
def test_a_split_kind_keeps_the_url_and_the_edit_of_its_index_page(site):
    firing = write_large_crd("Firing", branches=("bisque", "glaze", "raku"), description="Heat. " * 80)
    kind, edited = site / "docs/api/pottery/firing-v1", "Ask us.\n\n::: apiglot page:pottery/firing-v1/index\n"
    settings = TOML.replace("[project]\n", "[project]\nuse_directory_urls = false\n")
    write_files(site, {"zensical.toml": settings, "crds/firing.json": firing, kind / "index.md": edited})
    assert "is now api/pottery/firing-v1.md; move it there" in stubs().output

    (kind / "index.md").rename(kind.with_suffix(".md"))

    assert (0, 0) == (stubs().exit_code, stubs("--check").exit_code)
    assert edited == kind.with_suffix(".md").read_text()
    assert 'url=../firing-v1.html"' in (kind / "index.html").read_text()


def test_it_removes_obsolete_stubs_and_keeps_what_users_wrote(site):
    stubs()
    own = {
        "docs/api/notes.md": "# Notes",
        "docs/api/export.md": "---\ngenerated_by: apiglot\n---\n# Exported",
        "docs/api/index.md": (site / "docs/api/index.md").read_text() + "\nAsk us.\n",
    }
    write_files(site, own | {"crds/a.yaml": CRDS.read_text(encoding="utf-8").partition("\n---")[0]})
    assert "removed docs/api/lights/sunset-timer-v1.md" in stubs().output
    assert own == {name: (site / name).read_text() for name in own}


def test_it_removes_an_obsolete_stub_that_its_list_lacks_but_not_a_copy(site):
    stubs()
    file_list, stub = site / "docs/.apiglot-stubs", site / "docs/api/lights/sunset-timer-v1.md"
    file_list.write_text(
        "".join(line for line in file_list.read_text().splitlines(keepends=True) if "sunset" not in line)
    )
    first_kind = CRDS.read_text(encoding="utf-8").partition("\n---")[0]
    write_files(site, {"docs/api/timer.md": stub.read_text(), "crds/a.yaml": first_kind})

    stubs()

    assert not stub.exists()
    assert (site / "docs/api/timer.md").exists()


def test_it_writes_nothing_if_a_page_is_in_the_way(site):
    write_files(site, {"docs/api/index.md": "# Mine"})
    result = stubs()
    assert result.exit_code == 3
    assert "api/index.md" in result.output
    assert ["index.md"] == [path.name for path in (site / "docs").rglob("*.*")]


def test_it_reads_an_inherited_mkdocs_configuration_from_elsewhere(site):
    base = "markdown_extensions:\n- toc\n- apiglot.guest: {sources: ../crds, pages: false}\n"
    write_files(site, {"web/base.yml": base, "web/mkdocs.yml": "INHERIT: base.yml\ndocs_dir: !ENV [UNSET, content]\n"})
    assert "add ../crds to `watch`" in stubs("-f", "web/mkdocs.yml").output
    assert {".apiglot-stubs", "assets"} == {path.name for path in (site / "web/content").iterdir()}


@pytest.mark.parametrize(
    ("name", "text", "message"),
    [
        ("zensical.toml", "[project]", 'Add [project.markdown_extensions."apiglot.guest"]'),
        ("zensical.toml", "[project\n", "line 1"),
        ("mkdocs.yml", "", "Add `apiglot.guest:"),
        ("mkdocs.yml", "a: [", "parsing"),
        ("mkdocs.yml", "5", "mkdocs.yml: "),
        ("mkdocs.yml", "watch: 5", "watch"),
    ],
)
def test_a_bad_configuration_is_one_line(site, name, text, message):
    write_files(site, {name: text})
    result = stubs("-f", name)
    assert (3, 1) == (result.exit_code, result.output.count("\n"))
    assert message in result.output
