"""Run the tutorial: its commands, its files and the outputs that it shows."""

import re
from pathlib import Path

import pytest

from tests.support.guide_runner import ROOT, Reader, blocks, read_section

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("all_labels")]

GUIDE = "tutorial"
LOCALES = ("en", "uk", "ko")


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The project of someone who followed the English page and its sequel to their end."""
    reader = Reader(tmp_path_factory.mktemp("tutorial"))
    for_other_projects = read_section("customizing", "internal")
    for block in blocks(GUIDE) + blocks("customizing"):
        if block not in for_other_projects:
            reader.follow(block)
    return reader.folder


@pytest.fixture(scope="module")
def page(project: Path) -> str:
    """The page of the example's kind."""
    return (project / "docs/en/reference/garden/greenhouse-v1.md").read_text(encoding="utf-8")


def test_the_end_of_the_tutorial_is_a_site(project: Path):
    for locale in LOCALES:
        assert (project / "site" / locale / "reference/garden/greenhouse-v1/index.html").is_file()


def test_texts_examples_and_links_of_the_overlay_show(page: str):
    assert "Settings of the controller itself." in page
    assert "Example: `mary@example.org`" in page
    assert "  name: tomatoes" in page
    assert "(https://garden.example.org/manual)" in page


def test_what_the_settings_hide_and_drop_is_gone(page: str):
    assert "Greenhouse.spec-notesRef" not in page
    assert "Greenhouse.spec-notes}" in page
    assert "kubebuilder" not in page


def test_links_lead_where_the_settings_say(page: str):
    assert "(https://example.org/kubernetes/object-meta)" in page
    assert "[the manual](https://example.org/manual/2/heating)" in page


def test_a_template_of_the_project_shapes_the_page_and_its_sentence_is_translated(project: Path, page: str):
    assert "apply it with `kubectl apply -f`" in page
    assert "apply it with `kubectl apply -f`" in (project / "locales" / "ui.pot").read_text(encoding="utf-8")


def test_the_ukrainian_page_has_the_same_code():
    assert blocks(GUIDE) == blocks(GUIDE, "uk")


def test_the_korean_page_takes_the_same_steps_with_a_korean_translation(tmp_path: Path):
    reader = Reader(tmp_path, in_process=True)
    for english, korean in zip(blocks(GUIDE), blocks(GUIDE, "ko"), strict=True):
        assert re.findall(r"(?m)^\$ .*", english.text) == re.findall(r"(?m)^\$ .*", korean.text)
        reader.follow(korean)


def test_the_example_is_the_one_of_the_tests():
    assert (ROOT / "tests/specs/greenhouse.yaml").read_bytes() in {
        block.text.encode() for block in blocks(GUIDE) if block.title == "greenhouse.yaml"
    }
