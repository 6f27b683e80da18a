"""The README's examples work, and its figures and links match the manual."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from tests.guide_runner import ROOT, Block, Reader, parse_blocks, read_blocks

GUIDES = ROOT / "docs/en/guides"
README = (ROOT / "README.md").read_text(encoding="utf-8")
SETUP = read_blocks(ROOT / "README.md")[0]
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


def read_job(heading: str) -> list[Block]:
    """Return the code blocks under a heading of the README."""
    section = re.split(r"\n###? ", README.partition(f"\n### {heading}\n")[2])[0]
    return parse_blocks(section)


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


def test_the_first_block_installs_and_tests():
    commands = [line.partition("#")[0].strip() for line in SETUP.text.splitlines()]

    assert ["make site", "make test", ". .venv/bin/activate"] == commands


@pytest.mark.slow
def test_the_downloaded_document_is_built_in_three_languages(tmp_path: Path):
    download, build = read_job("Read all of Kubernetes in three languages")[0].text.splitlines()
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
    start, publish = read_job("Publish a translated reference")

    reader.run(start.text.replace("crds/", source))
    translate(reader.folder, msgid, "Das ist die deutsche Beschreibung.")
    reader.follow(publish)

    assert "Das ist die deutsche Beschreibung." in (reader.folder / "site/de" / page).read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_site_is_built_without_a_project(reader: Reader):
    for block in read_job("Build a site without a project"):
        reader.follow(block)

    assert 'id="Greenhouse.spec-climate"' in (reader.folder / "out/en" / GREENHOUSE).read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_plugin_adds_the_kind_and_the_directive_embeds_the_field(reader: Reader):
    for block in read_job("Add the reference to your MkDocs site"):
        reader.follow(block)
    site = reader.folder / "site"

    assert 'id="Greenhouse.spec-climate"' in (site / GREENHOUSE).read_text(encoding="utf-8")
    assert 'id="Greenhouse.spec.climate-heating"' in (site / "index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_diff_fails_on_a_removed_field(reader: Reader):
    (diff,) = read_job("Catch breaking changes in pull requests")
    crds = reader.folder / "crds/greenhouse.yaml"
    reader.run("git init -q -b main; git add crds; git -c user.name=A -c user.email=a@example.org commit -qm Start")
    reader.follow(diff)

    crds.write_text(crds.read_text(encoding="utf-8").replace(" notes:\n", " remarks:\n"), encoding="utf-8")

    with pytest.raises(AssertionError, match=r"Breaking: Greenhouse\.spec\.notes was removed"):
        reader.follow(diff)


@pytest.mark.slow
def test_a_translated_description_reaches_the_openapi_document(reader: Reader):
    blocks = read_job("Translate the document, and keep your renderer")
    for block in blocks:
        reader.follow(block)

    translate(reader.folder, "Returns every lamp in the house.", "Gibt jede Lampe im Haus aus.")
    reader.follow(blocks[-1])

    assert "Gibt jede Lampe im Haus aus." in (reader.folder / "openapi.de.yaml").read_text(encoding="utf-8")


def test_the_figures_come_from_the_measurements():
    section = README.partition("\n## Performance\n")[2].partition("\n## ")[0]
    figures = set(re.findall(r"(\d+(?:\.\d+)?) (?:s|kB|MiB)\b", section))

    assert figures
    assert figures <= set(re.findall(r"\d+(?:\.\d+)?", (ROOT / "MEASUREMENTS.md").read_text(encoding="utf-8")))


def test_the_table_links_to_every_guide():
    linked = re.findall(r"\(docs/en/guides/([\w-]+\.md)\)", README.partition("\n## Documentation\n")[2])

    assert sorted(path.name for path in GUIDES.glob("*.md")) == sorted(linked)
