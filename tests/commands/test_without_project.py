"""`build`, `serve` and `generate` take sources directly, and write only their output."""

import shutil

import pytest

from tests.support.installed_commands import LANTERNS, serving, wait_for_text


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    shutil.copy(LANTERNS, tmp_path / "api.json")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def names(folder):
    return sorted(path.name for path in folder.iterdir())


@pytest.mark.slow
def test_build_writes_only_the_site(folder, apiglot):
    options = ("--site", "out", "--locale", "uk", "--title", "Lights", "--site-url", "https://example.org/x")

    assert 0 == apiglot("build", ".", "--strict", *options).exit_code

    assert ["api.json", "out"] == names(folder)
    assert "Lights" in (folder / "out/en/reference/light/lantern-v1/index.html").read_text(encoding="utf-8")
    assert "https://example.org/x/uk/reference/light/lantern-v1/" in (folder / "out/sitemap.xml").read_text()


@pytest.mark.slow
def test_an_english_rest_site_has_the_title_of_its_api_and_no_language_switcher(folder, apiglot):
    paths = "{/pots: {get: {responses: {'200': {description: OK}}}}}"
    (folder / "tea.yaml").write_text(f"openapi: 3.0.0\ninfo: {{title: Tea shop, version: '1'}}\npaths: {paths}")

    assert 0 == apiglot("build", "tea.yaml", "--strict").exit_code

    home, index = ((folder / "site/en" / page / "index.html").read_text("utf-8") for page in (".", "reference"))
    assert "Tea shop</title>" in home
    assert "md-select" not in home
    assert "their kinds" not in home + index


def test_generate_writes_only_the_export(folder, apiglot):
    assert 0 == apiglot("generate", "api.json", "--format", "markdown", "--output", "docs/api").exit_code

    assert (["api.json", "docs"], ["api"]) == (names(folder), names(folder / "docs"))
    assert list(folder.glob("docs/api/**/lantern-v1.md"))


@pytest.mark.slow
def test_serve_follows_a_source_that_an_editor_replaces(folder):
    with serving("apiglot", "serve", "api.json", "--port", "{port}", cwd=folder) as url:
        for field in ("oil", "wax", "gas"):
            (folder / "new").write_text(LANTERNS.read_text().replace('"oil"', f'"{field}"'))
            (folder / "new").replace(folder / "api.json")
            wait_for_text(f"{url}en/reference/light/lantern-v1/", f"LanternSpec-{field}")

    assert ["api.json"] == names(folder)


@pytest.mark.parametrize(
    ("words", "status", "message"),
    [
        (("build",), 3, "name a SOURCE"),
        (("build", "gone"), 3, "gone: no such file"),
        (("build", ""), 2, "SOURCE is empty"),
        (("build", "api.json", "--locale", "ua"), 2, "did you mean uk"),
        (("build", "api.json", "--project", "."), 2, "not both"),
        (("build", "api.json", "--site-url", "example.org"), 2, "https://"),
        (("build", "api.json", "--site", "."), 3, "not from a previous build"),
        (("generate", "api.json"), 2, "--output"),
    ],
)
def test_bad_arguments_write_nothing(folder, apiglot, words, status, message):
    result = apiglot(*words)

    assert (status, ["api.json"]) == (result.exit_code, names(folder))
    assert message in result.stderr
