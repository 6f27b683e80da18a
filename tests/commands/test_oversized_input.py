"""Oversized input is refused in one line, and the largest correct input still works."""

import json
import os

import pytest
from apiglot.model.storage.oversized import MAX_MEBIBYTES, read_project_file
from apiglot.model.storage.type_chains import MAX_ALIAS_CHAIN

from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

LINKS = {
    "alias": lambda reference: reference,
    "list": lambda reference: {"type": "array", "items": reference},
    "choice": lambda reference: {"oneOf": [reference, {"type": "string"}]},
}


def write_chain(folder, length, link):
    schemas = {f"S{number}": link({"$ref": f"#/components/schemas/S{number + 1}"}) for number in range(length)}
    schemas[f"S{length}"] = {"type": "object", "properties": {"a": {"type": "string"}}}
    response = {"description": "OK", "content": {"application/json": {"schema": {"$ref": "#/components/schemas/S0"}}}}
    document = {"openapi": "3.0.3", "info": {"title": "Lamps", "version": "1"}, "components": {"schemas": schemas}}
    document["paths"] = {"/lamps": {"get": {"responses": {"200": response}}}}
    (folder / "api.json").write_text(json.dumps(document))


def enlarge(file):
    """Make a sparse file that exceeds the limit."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    os.truncate(file, MAX_MEBIBYTES * 2**20 + 1)


@pytest.fixture
def site(tmp_path):
    write_chain(tmp_path, 1, LINKS["alias"])
    run_apiglot("init", ".", "api.json", "--locales", "en,uk", cwd=tmp_path)
    return tmp_path


@pytest.mark.slow
@pytest.mark.parametrize("link", LINKS)
@pytest.mark.parametrize(("length", "code"), [(MAX_ALIAS_CHAIN, 0), (MAX_ALIAS_CHAIN + 1, 3)])
def test_a_chain_of_references_is_limited(tmp_path, link, length, code):
    write_chain(tmp_path, length, LINKS[link])

    result = run_apiglot("generate", "api.json", "--single-file", "--output", "api.md", cwd=tmp_path, exit_code=code)

    assert bool(code) == ("api.json: S0 starts a chain" in result.output)
    if code:
        write_chain(tmp_path, 1, LINKS[link])
        run_apiglot("generate", "api.json", "--single-file", "--output", "api.md", cwd=tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "apiglot.yml",
        "mkdocs.yml",
        "model/overlay/discovery.yaml",
        "locales/uk/LC_MESSAGES/archive.po",
        "locales/uk/glossary.csv",
        "templates/resource.md.j2",
        "docs/en/fees.md",
    ],
)
def test_a_huge_file_is_refused(site, name):
    file = site / name
    content = file.read_bytes() if file.exists() else None
    enlarge(file)

    result = run_apiglot("check", cwd=site, exit_code=3)

    assert f"apiglot: {name}: larger than 256 MiB; split or remove it\n" == result.output
    file.unlink()
    if content:
        file.write_bytes(content)
    run_apiglot("check", cwd=site)


def test_a_file_that_is_only_copied_can_have_any_size(tmp_path):
    enlarge(tmp_path / "tour.mp4")
    assert len(read_project_file(tmp_path / "tour.mp4")) > MAX_MEBIBYTES * 2**20


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "build"])
@pytest.mark.parametrize("value", ["[" * 100_000 + "]" * 100_000, "- " * 100_000], ids=["brackets", "dashes"])
@pytest.mark.ci_each_value
def test_deeply_nested_front_matter_is_refused(site, command, value):
    (site / "docs/en/fees.md").write_text(f"---\na:\n {value}\n---\n# Fees\n")

    result = run_apiglot(command, cwd=site, exit_code=3)

    assert "docs/en/fees.md: its front matter is nested more than 100 deep" in result.output
    (site / "docs/en/fees.md").write_text("---\na: []\n---\n# Fees\n")
    run_apiglot(command, cwd=site)


@pytest.mark.parametrize(
    "page",
    [
        "---\ntags: [" + "[a], " * 1000 + "]\n---\n" + "[" * 2000,
        "---\r\ntitle: Fees\r\n---\r\n" + "- " * 200,
        "---\n\nA rule: then: text.\n",
    ],
    ids=["long", "crlf", "rule"],
)
def test_other_pages_are_read(tmp_path, page):
    (tmp_path / "fees.md").write_bytes(page.encode())
    assert page.encode() == read_project_file(tmp_path / "fees.md")


@pytest.mark.slow
def test_an_oversized_page_fails_the_diff(site):
    for words in (("init", "-q"), ("add", "-A"), ("commit", "-qm", "Save")):
        git(site, *words)
    enlarge(site / "docs/en/fees.md")

    assert "docs/en/fees.md: larger than 256 MiB" in run_apiglot("diff", "HEAD", cwd=site, exit_code=1).output
    (site / "docs/en/fees.md").unlink()
    run_apiglot("diff", "HEAD", cwd=site)
