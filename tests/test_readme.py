"""The README's examples work, and its figures and links match the manual."""

from __future__ import annotations

import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.guide_runner import ROOT, Block, Reader, parse_blocks

GUIDES = ROOT / "docs/en/guides"
README = (ROOT / "README.md").read_text(encoding="utf-8")
OPENAPI = """\
openapi: 3.0.3
info: {title: Lamps, version: "1"}
paths:
  /lamps:
    get:
      tags: [Lamps]
      description: Returns every lamp in the house.
      responses: {"200": {description: The lamps.}}
"""
GREENHOUSE = "reference/garden/greenhouse-v1/index.html"


def read_job(command: str) -> list[Block]:
    """Return the code blocks of the first section of the README that shows a command."""
    for section in re.split(r"\n###? ", README):
        blocks = parse_blocks(section)
        if any(command in block.text for block in blocks):
            return blocks
    pytest.fail(f"no code block of the README has `{command}`")


def translate(project: Path, msgid: str, msgstr: str) -> None:
    """Fill in a German entry, as a translator does in a text editor."""
    empty = f'msgid "{msgid}"\nmsgstr ""'
    (catalog,) = (path for path in project.glob("locales/de/LC_MESSAGES/*.po") if empty in path.read_text("utf-8"))
    catalog.write_text(catalog.read_text("utf-8").replace(empty, f'msgid "{msgid}"\nmsgstr "{msgstr}"'), "utf-8")


@pytest.fixture
def reader(tmp_path: Path) -> Reader:
    """A shell in a folder that has CRDs and an OpenAPI document."""
    (tmp_path / "crds").mkdir()
    shutil.copy(GUIDES / "greenhouse.yaml", tmp_path / "crds")
    (tmp_path / "openapi.yaml").write_text(OPENAPI, encoding="utf-8")
    return Reader(tmp_path)


def test_make_accepts_the_commands_that_install_and_test():
    lines = [line for block in parse_blocks(README) for line in block.text.splitlines()]
    commands = [shlex.split(line, comments=True) for line in lines if line.startswith("make ")]

    assert ["make", "test"] in commands
    for command in commands:
        subprocess.run([*command, "--dry-run"], cwd=ROOT, capture_output=True, check=True)


@pytest.mark.slow
def test_the_downloaded_document_is_built_in_three_languages(tmp_path: Path):
    download, build = read_job("apiglot build swagger.json")[0].text.splitlines()
    shutil.copy(ROOT / "tests/specs/one-kind.json", tmp_path / download.rpartition("/")[2])

    Reader(tmp_path).run(build)

    assert all((tmp_path / "kubernetes" / locale / "index.html").is_file() for locale in ("en", "uk", "ko"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "msgid", "page"),
    [
        ("crds/", "How many robots water the beds.", GREENHOUSE),
        ("openapi.yaml", "Returns every lamp in the house.", "reference/operations/lamps/index.html"),
    ],
)
def test_a_translated_description_reaches_the_site(reader: Reader, source: str, msgid: str, page: str):
    start, publish = read_job("apiglot stats")

    reader.run(start.text.replace("crds/", source))
    translate(reader.folder, msgid, "Das ist die deutsche Beschreibung.")
    reader.follow(publish)

    assert "Das ist die deutsche Beschreibung." in (reader.folder / "site/de" / page).read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_site_is_built_without_a_project(reader: Reader):
    for block in read_job("apiglot build crds/"):
        reader.follow(block)

    assert 'id="Greenhouse.spec-climate"' in (reader.folder / "out/en" / GREENHOUSE).read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_plugin_adds_the_kind_and_the_directive_embeds_the_field(reader: Reader):
    for block in read_job("mkdocs build"):
        reader.follow(block)
    site = reader.folder / "site"

    assert 'id="Greenhouse.spec-climate"' in (site / GREENHOUSE).read_text(encoding="utf-8")
    assert 'id="Greenhouse.spec.climate-heating"' in (site / "index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_diff_fails_on_a_removed_field(reader: Reader):
    (diff,) = read_job("apiglot diff")
    crds = reader.folder / "crds/greenhouse.yaml"
    reader.run("git init -q -b main; git add crds; git -c user.name=A -c user.email=a@example.org commit -qm Start")
    reader.follow(diff)

    crds.write_text(crds.read_text(encoding="utf-8").replace(" notes:\n", " remarks:\n"), encoding="utf-8")

    with pytest.raises(AssertionError, match=r"Breaking: Greenhouse\.spec\.notes was removed"):
        reader.follow(diff)


@pytest.mark.slow
def test_a_translated_description_reaches_the_openapi_document(reader: Reader):
    blocks = read_job("--no-site")
    for block in blocks:
        reader.follow(block)

    translate(reader.folder, "Returns every lamp in the house.", "Gibt jede Lampe im Haus aus.")
    reader.follow(blocks[-1])

    assert "Gibt jede Lampe im Haus aus." in (reader.folder / "openapi.de.yaml").read_text(encoding="utf-8")


def list_figures(row: str) -> set[tuple[float, str]]:
    """Return the times and sizes in a row of a table. In "3.95 / 10.18 s", both numbers have the unit."""
    figures = set()
    for numbers, unit in re.findall(r"((?:[\d.]+ / )?[\d.]+)\s(s|kB|MiB)\b", row):
        figures.update((float(number), unit) for number in numbers.split(" / "))
    return figures


def test_each_row_of_figures_repeats_one_row_of_the_measurements():
    measurements = (ROOT / "MEASUREMENTS.md").read_text(encoding="utf-8")
    measured = [line for line in measurements.splitlines() if line.startswith("|")]
    quoted = [line for line in README.splitlines() if line.startswith("|") and list_figures(line)]

    assert quoted
    for row in quoted:
        assert any(list_figures(row) <= list_figures(source) for source in measured), row


def test_the_readme_links_to_every_guide():
    linked = re.findall(r"\(docs/en/guides/([\w-]+\.md)[#)]", README)

    assert {path.name for path in GUIDES.glob("*.md")} == set(linked)
