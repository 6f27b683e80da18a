"""The README's examples work, and its figures and links match the manual."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from tests.guide_runner import ROOT, Reader, read_blocks

GUIDES = ROOT / "docs/en/guides"
README = (ROOT / "README.md").read_text(encoding="utf-8")
SETUP, KUBERNETES, *EXAMPLES = read_blocks(ROOT / "README.md")


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder in which every example of the README has run."""
    folder = tmp_path_factory.mktemp("readme")
    (folder / "crds").mkdir()
    shutil.copy(GUIDES / "greenhouse.yaml", folder / "crds")
    reader = Reader(folder)
    for block in EXAMPLES:
        reader.follow(block)
    return folder


def test_the_first_block_installs_and_tests():
    commands = [line.partition("#")[0].strip() for line in SETUP.text.splitlines()]

    assert ["make site", "make test", ". .venv/bin/activate"] == commands


@pytest.mark.slow
def test_the_downloaded_document_is_built_in_three_languages(tmp_path: Path):
    download, build = KUBERNETES.text.splitlines()
    shutil.copy(ROOT / "tests/specs/one-kind.json", tmp_path / download.rpartition("/")[2])

    Reader(tmp_path).run(build)

    assert all((tmp_path / "kubernetes" / locale / "index.html").is_file() for locale in ("en", "uk", "ko"))


@pytest.mark.slow
@pytest.mark.parametrize("site", ["out/en", "site", "api/site/en", "api/site/de"])
def test_each_example_publishes_the_kind(folder: Path, site: str):
    page = (folder / site / "reference/garden/greenhouse-v1/index.html").read_text(encoding="utf-8")

    assert 'id="Greenhouse.spec-climate"' in page


@pytest.mark.slow
def test_the_directive_embeds_the_field(folder: Path):
    assert 'id="Greenhouse.spec.climate-heating"' in (folder / "site/index.html").read_text(encoding="utf-8")


def test_the_figures_come_from_the_measurements():
    section = README.partition("\n## Performance\n")[2].partition("\n## ")[0]
    figures = set(re.findall(r"(\d+(?:\.\d+)?) (?:s|kB|MiB)\b", section))

    assert figures
    assert figures <= set(re.findall(r"\d+(?:\.\d+)?", (ROOT / "MEASUREMENTS.md").read_text(encoding="utf-8")))


def test_the_table_links_to_every_guide():
    linked = re.findall(r"\(docs/en/guides/([\w-]+\.md)\)", README.partition("\n## Documentation\n")[2])

    assert sorted(path.name for path in GUIDES.glob("*.md")) == sorted(linked)
