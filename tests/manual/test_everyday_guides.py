"""The commands of the everyday guides print what the guides show. The tutorials have their own tests."""

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.guide_runner import ROOT, Block, Reader, blocks, read_section

# An untranslated label would change the counts in the outputs.
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("all_labels")]

ROBOTS = {"uk": "Скільки роботів поливають грядки.", "ko": "화단에 물을 주는 로봇의 수이다."}
WITH_NUMBER = {"uk": "Скільки роботів поливають 2 грядки.", "ko": "화단 2개에 물을 주는 로봇의 수이다."}


def list_steps(guide: str, locale: str = "en", files: tuple[str, ...] = ()) -> list[Block]:
    """Return the sessions and edits of a guide, and the named files."""
    return [block for block in blocks(guide, locale) if block.language in ("console", "diff") or block.title in files]


def read_session(guide: str, anchor: str, locale: str = "en") -> Block:
    """Return the first console session after a heading."""
    return next(block for block in read_section(guide, anchor, locale) if block.language == "console")


def translate(reader: Reader, locale: str, old: str, new: str) -> None:
    edit = f' msgid "How many robots water the beds."\n-msgstr "{old}"\n+msgstr "{new}"\n'
    reader.follow(Block("diff", f"locales/{locale}/LC_MESSAGES/garden.po", edit))


def pop_sources(path: Path) -> Any:
    """Delete the key `sources` from a YAML file, and return its value."""
    content = yaml.safe_load(path.read_text("utf-8"))
    sources = content.pop("sources")
    path.write_text(yaml.safe_dump(content), "utf-8")
    return sources


@pytest.fixture(scope="module")
def started(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of the tutorial, with one message translated."""
    folder = tmp_path_factory.mktemp("everyday")
    shutil.copy(ROOT / "docs/en/guides/greenhouse.yaml", folder)
    reader = Reader(folder, in_process=True)
    reader.follow(read_session("tutorial", "start"))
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


@pytest.mark.maintainer
def test_the_make_targets_for_this_repository_exist():
    commands, *_ = read_section("installation", "clone")

    Reader(ROOT).run(commands.text.replace("make ", "make --dry-run "))


def test_a_first_site_is_built_without_a_project(tmp_path: Path):
    reader = Reader(tmp_path, in_process=True)
    reader.follow(Block("yaml", "crds/greenhouse.yaml", (ROOT / "docs/en/guides/greenhouse.yaml").read_text("utf-8")))

    reader.follow(read_session("installation", "first-site"))

    assert (tmp_path / "out/index.html").is_file()


def test_an_imported_rest_api_is_taken_over_with_its_texts_and_translations(tmp_path: Path):
    remove_marks, compare = read_section("overlays", "take-over")
    reader = Reader(tmp_path, in_process=True)
    reader.follow(read_section("rest", "curl")[0])
    reader.run("apiglot init . lamps.yaml --locales en,de")
    translation = ' msgid "List the lamps"\n-msgstr ""\n+msgstr "Lampen auflisten"\n'
    reader.follow(Block("diff", "locales/de/LC_MESSAGES/common.po", translation))
    reader.run("apiglot sync")
    reader.commit()

    pop_sources(tmp_path / "apiglot.yml")
    reader.follow(remove_marks)
    (source,) = pop_sources(tmp_path / "model/api.yaml")
    api_keys = {key: value for key, value in source.items() if key not in ("name", "format", "keeps_zero_defaults")}
    discovery = tmp_path / "model/discovery.yaml"
    discovery.write_text(yaml.safe_dump(api_keys) + discovery.read_text("utf-8"), "utf-8")
    reader.follow(compare)

    reader.follow(Block("text", "", "...\n...: no API changes...\n"))
    assert "source:" not in discovery.read_text("utf-8")
    assert "Lampen auflisten" in (tmp_path / "docs/de/reference/operations/lamps.md").read_text("utf-8")


def test_the_plugin_adds_the_kind_and_the_directive_embeds_the_field(tmp_path: Path):
    (plugin,) = (block for block in blocks("existing-site") if "apiglot: {sources:" in block.text)
    directive, _ = read_section("existing-site", "directive")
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
    (copy,) = (step for step in list_steps("templates") if "--copy" in step.text)
    footer, diff = read_section("templates", "extend")

    for step in (copy, footer, diff):
        reader.follow(step)


def test_a_renamed_field_fails_ci_until_it_is_acknowledged(reader: Reader):
    for step in (*read_section("ci", "gate"), *read_section("diff", "acknowledgements")):
        reader.follow(step)

    reader.run("apiglot diff main... --api-only --ack acknowledgements.yml")
    reader.run("apiglot diff main... --api-only", exit_code=1)


def test_a_renamed_field_is_reported_without_a_project(reader: Reader):
    rename, _ = read_section("ci", "gate")
    *_, acknowledge = read_section("diff", "acknowledgements")
    reader.follow(rename)
    reader.run("cd ..")

    reader.follow(read_session("diff", "report"))
    reader.follow(acknowledge)
    reader.run("apiglot diff main... greenhouse.yaml --api-only --ack acknowledgements.yml")


def test_a_lower_maximum_is_not_checked_in_the_project_and_has_a_counterexample_in_the_source(reader: Reader):
    reader.follow(Block("diff", "../greenhouse.yaml", "-maximum: 100\n+maximum: 90\n"))

    reader.follow(read_session("diff-details", "not-checked"))
    reader.run("cd ..")
    reader.follow(read_session("diff-details", "search"))


def test_a_narrower_enum_breaks_only_the_request(tmp_path: Path):
    report = read_session("diff-details", "direction")
    schema = {"type": "object", "properties": {"color": {"type": "string", "enum": ["red", "blue"]}}}
    body = {"description": "The lamp.", "content": {"application/json": {"schema": schema}}}
    operations = {"get": {"responses": {"200": body}}, "put": {"requestBody": body, "responses": {}}}
    document = json.dumps({"openapi": "3.0.3", "info": {"title": "Lamps"}, "paths": {"/lamps": operations}}, indent=2)
    reader = Reader(tmp_path, in_process=True)
    reader.follow(Block("yaml", "lamps.yaml", document))
    reader.commit()

    reader.follow(Block("yaml", "lamps.yaml", re.sub(r',\s+"blue"', "", document)))

    reader.follow(report)


def test_an_unreleased_field_can_be_removed(reader: Reader):
    report = read_session("diff-details", "unreleased")
    reader.run("cd ..; git tag v1.0.0")
    indent = " " * 20
    add_lights = f"+{indent}lights: {{type: boolean}}\n {indent}humidity:\n"
    reader.follow(Block("diff", "greenhouse.yaml", add_lights))
    reader.commit()

    reader.run("git checkout v1.0.0 greenhouse.yaml")

    reader.follow(report)


def test_a_rest_operation_gets_its_sample_and_an_internal_one_is_withheld(tmp_path: Path):
    document, sample, *_ = read_section("rest", "curl")
    _, add_internal, sync = read_section("customizing", "internal")
    build = read_session("rest", "download")
    reader = Reader(tmp_path, in_process=True)
    reader.follow(document)
    reader.run("apiglot init . lamps.yaml --locales en")

    reader.follow(add_internal)
    reader.follow(sync)
    reader.follow(Block("diff", "lamps.yaml", "-List the lamps\n+List all lamps\n"))
    reader.follow(build)

    page = (tmp_path / "site/en/reference/operations/lamps/index.md").read_text("utf-8")
    assert sample.text in page
    assert "DELETE" not in page


def test_a_doubt_takes_a_translation_off_its_page(reader: Reader):
    (example,) = read_section("translating", "withdraw")
    marks, _, _ = example.text.partition("msgid ")
    added = "".join(f"+{line}\n" for line in marks.splitlines())
    page = reader.folder / "docs/uk/reference/garden/greenhouse-v1.md"
    reader.run("apiglot sync")
    assert ROBOTS["uk"] in page.read_text("utf-8")

    reader.follow(
        Block("diff", "locales/uk/LC_MESSAGES/garden.po", f'{added} msgid "How many robots water the beds."\n')
    )
    reader.run("apiglot sync")

    assert ROBOTS["uk"] not in page.read_text("utf-8")
    reader.run("apiglot check\napiglot diff main...")


@pytest.mark.parametrize(("page", "locale"), [("en", "uk"), ("ko", "ko")])
def test_a_translator_finds_a_sentence_and_a_mistake(reader: Reader, page: str, locale: str):
    for anchor in ("correct", "start", "send"):
        reader.follow(read_session("translating", anchor, page))

    translate(reader, locale, ROBOTS[locale], WITH_NUMBER[locale])
    reader.follow(read_session("translating", "checks", page))


@pytest.mark.parametrize("page", ["en", "ko"])
def test_a_reworded_sentence_keeps_its_translations(reader: Reader, page: str):
    (reword,) = (block for block in read_section("tutorial", "keep") if block.language == "diff")
    reader.follow(reword)
    reader.run("apiglot sync")

    reader.follow(read_session("reviewing", "release", page))


@pytest.mark.data
@pytest.mark.parametrize(("page", "locale"), [("en", "uk"), ("ko", "ko")])
@pytest.mark.ci_cases(page=["en"])
def test_the_built_in_translations_of_a_kind_are_reviewed(data: Path, tmp_path: Path, page: str, locale: str):
    review, accept = read_section("reviewing", "review", page)
    reader = Reader(tmp_path, in_process=True)
    reader.run(f"apiglot init . --locales en,{locale}")
    reader.run(f"apiglot import '{data}/openapi/kubernetes-1.36-swagger.json' --only apps/v1 --only core/v1/Pod")

    reader.follow(review)
    reader.follow(accept)


@pytest.mark.release
@pytest.mark.parametrize("guide", ["translating", "reviewing"])
def test_the_ukrainian_guide_has_the_sessions_of_the_english_one(guide: str):
    assert list_steps(guide) == list_steps(guide, "uk")
