"""The commands of the everyday guides print what the guides show. test_tutorial.py has the tutorial."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.guide_runner import ROOT, Block, Reader, blocks

# An untranslated label would change the counts in the outputs.
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("all_labels")]

ROBOTS = {"uk": "Скільки роботів поливають грядки.", "ko": "화단에 물을 주는 로봇의 수이다."}
WITH_NUMBER = {"uk": "Скільки роботів поливають 2 грядки.", "ko": "화단 2개에 물을 주는 로봇의 수이다."}


def list_steps(guide: str, locale: str = "en", files: tuple[str, ...] = ()) -> list[Block]:
    """Return the sessions and edits of a guide, and the named files."""
    return [block for block in blocks(guide, locale) if block.language in ("console", "diff") or block.title in files]


def translate(reader: Reader, locale: str, old: str, new: str) -> None:
    edit = f' msgid "How many robots water the beds."\n-msgstr "{old}"\n+msgstr "{new}"\n'
    reader.follow(Block("diff", f"locales/{locale}/LC_MESSAGES/garden.po", edit))


@pytest.fixture(scope="module")
def started(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of the tutorial, with one message translated."""
    folder = tmp_path_factory.mktemp("everyday")
    shutil.copy(ROOT / "docs/en/guides/greenhouse.yaml", folder)
    reader = Reader(folder, in_process=True)
    reader.follow(list_steps("tutorial")[0])
    for locale, text in ROBOTS.items():
        translate(reader, locale, "", text)
    return folder


@pytest.fixture
def reader(started: Path, tmp_path: Path) -> Reader:
    """A shell in a committed copy of the tutorial's project."""
    reader = Reader(tmp_path, in_process=True)
    shutil.copytree(started, tmp_path, dirs_exist_ok=True)
    reader.commit()
    reader.run("cd garden")
    return reader


def test_a_first_site_is_built_without_a_project(tmp_path: Path):
    reader = Reader(tmp_path, in_process=True)
    reader.follow(Block("yaml", "crds/greenhouse.yaml", (ROOT / "docs/en/guides/greenhouse.yaml").read_text("utf-8")))
    (build,) = list_steps("installation")

    reader.follow(build)

    assert (tmp_path / "out/index.html").is_file()


def test_a_model_is_written_from_scratch(tmp_path: Path):
    reader = Reader(tmp_path, in_process=True)
    reader.run("apiglot init lamps --locales en,uk; cd lamps")

    for step in list_steps("model", files=("model/light/lamp-v1.yaml",)):
        reader.follow(step)

    assert (reader.folder / "site/en/reference/light/lamp-v1/index.html").is_file()


def test_the_plugin_adds_the_kind_and_the_directive_embeds_the_field(tmp_path: Path):
    plugin, *others = blocks("existing-site")
    directive = next(block for block in others if block.language == "markdown")
    reader = Reader(tmp_path, in_process=True)
    reader.follow(Block("yaml", "crds/greenhouse.yaml", (ROOT / "docs/en/guides/greenhouse.yaml").read_text("utf-8")))
    reader.follow(Block("yaml", "mkdocs.yml", f"site_name: Garden\n{plugin.text}"))
    reader.follow(
        Block("markdown", "docs/index.md", directive.text.replace("Lamp.spec.tls", "Greenhouse.spec.climate"))
    )

    reader.run("mkdocs build --strict")

    site = tmp_path / "site"
    assert 'id="Greenhouse.spec-climate"' in (site / "reference/garden/greenhouse-v1/index.html").read_text("utf-8")
    assert 'id="Greenhouse.spec.climate-heating"' in (site / "index.html").read_text("utf-8")


def test_a_footer_shows_in_the_page_diff(reader: Reader):
    copy, footer, diff = list_steps("templates", files=("templates/resource.md.j2",))

    for step in (copy, footer, diff):
        reader.follow(step)


def test_a_renamed_field_fails_ci_until_it_is_acknowledged(reader: Reader):
    rename, check, acknowledge, diff = list_steps("ci", files=("acknowledgements.yml",))

    for step in (rename, check, acknowledge, diff):
        reader.follow(step)
    reader.run("apiglot diff main... --api-only", exit_code=1)


def test_a_renamed_field_is_reported_without_a_project(reader: Reader):
    report, acknowledge = list_steps("diff", files=("acknowledgements.yml",))
    reader.follow(list_steps("ci")[0])
    reader.run("cd ..")

    reader.follow(report)
    reader.follow(acknowledge)
    reader.run("apiglot diff main... greenhouse.yaml --api-only --ack acknowledgements.yml")


@pytest.mark.parametrize(("page", "locale"), [("en", "uk"), ("ko", "ko")])
def test_a_translator_finds_a_sentence_and_a_mistake(reader: Reader, page: str, locale: str):
    *steps, finding = list_steps("translating", page)
    for step in steps:
        reader.follow(step)

    translate(reader, locale, ROBOTS[locale], WITH_NUMBER[locale])
    reader.follow(finding)


@pytest.mark.parametrize("page", ["en", "ko"])
def test_a_reworded_sentence_keeps_its_translations(reader: Reader, page: str):
    (reword,) = (step for step in list_steps("tutorial") if step.title == "../greenhouse.yaml")
    reader.follow(reword)
    reader.run("apiglot sync")

    reader.follow(list_steps("reviewing", page)[-1])


@pytest.mark.data
@pytest.mark.parametrize(("page", "locale"), [("en", "uk"), ("ko", "ko")])
def test_the_built_in_translations_of_a_kind_are_reviewed(data: Path, tmp_path: Path, page: str, locale: str):
    review, accept, _ = list_steps("reviewing", page)
    reader = Reader(tmp_path, in_process=True)
    reader.run(f"apiglot init . --locales en,{locale}")
    reader.run(f"apiglot import '{data}/openapi/kubernetes-1.36-swagger.json' --only apps/v1 --only core/v1/Pod")

    reader.follow(review)
    reader.follow(accept)


@pytest.mark.release
@pytest.mark.parametrize("guide", ["translating", "reviewing"])
def test_the_ukrainian_guide_has_the_sessions_of_the_english_one(guide: str):
    assert list_steps(guide) == list_steps(guide, "uk")
