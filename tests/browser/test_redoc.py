"""Redoc shows the texts of a translated document as written. Redoc 2, which does not sanitize, runs nothing from it."""

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random

import pytest
from apiglot.text.blocks import iter_texts
from apiglot.text.description import parse_description
from apiglot.text.translated.heading_slugs import create_redoc_slug
from apiglot.text.translated.inserting import insert_translations, insert_unsegmented
from playwright.sync_api import Browser, Page, expect

from tests.browser.chromium import serving
from tests.security.hostile import LOCALE
from tests.security.payloads import HONEST, TEXTS
from tests.security.reading import squeezed
from tests.security.source_markup import MISREAD_CODE, SURROUNDINGS, make_translation
from tests.security.translated_api import (
    MARKDOWN_PLACES,
    PLAIN_PLACES,
    TRANSLATED,
    describe_fields,
    start_project,
    translate,
)
from tests.support.small_sources import write

REDOC = Path(__file__).parents[2] / "build/redoc/node_modules/redoc/bundles/redoc.standalone.js"
PAGE = """<!doctype html><meta charset="utf-8"><div id="api"></div><script src="redoc.standalone.js"></script>
<script>
  const ran = [], pwned = (number) => ran.push(number);
  Redoc.init("api.json", {}, document.getElementById("api"), (error) => { window.loaded = String(error ?? "yes"); });
</script>"""
REDOC_3 = Path(__file__).parents[2] / "build/redoc3/package/bundles/redoc.standalone.js"
PAGE_3 = """<!doctype html><meta charset="utf-8"><redoc spec-url="api.json" disable-telemetry="true"></redoc>
<script type="module" src="redoc.standalone.js"></script>"""
FIND_ACTIVE = """() => [...document.querySelectorAll("#api *")]
  .filter((each) => each.matches("td img, script, iframe, style, math, link, [onerror], [onclick], [onload]")
    || /^javascript:|^data:/i.test(each.getAttribute("href") ?? ""))
  .map((each) => each.outerHTML)"""
IMAGE = "<img src=x onerror=pwned(1)>"
TITLES = ("Größe & Maße", "Обмеження частоти", "Ще їх (два)", "速率限制", "API 概要", "요청 한도", "Όρια", "Giới hạn")
READABLE_TEXTS = (*HONEST, *(payload.text for payload in TEXTS if payload.kind in ("html", "attribute", "link")))


@contextmanager
def open_page(browser: Browser, folder: Path, fragment: str = "") -> Iterator[Page]:
    with serving(folder) as address, browser.new_context() as context:
        # Redoc asks another host for its logo.
        context.route(lambda url: not url.startswith((address, "blob:")), lambda route: route.abort())
        page = context.new_page()
        page.goto(address + fragment)
        yield page


@contextmanager
def open_redoc(browser: Browser, folder: Path, document: str) -> Iterator[Page]:
    if not REDOC.is_file():
        pytest.skip("no Redoc; `npm install --prefix build/redoc redoc@2` brings it")
    write(folder, {"index.html": PAGE, "404.html": "", "api.json": document})
    shutil.copy(REDOC, folder)
    with open_page(browser, folder) as page:
        assert page.wait_for_function("window.loaded").json_value() == "yes"
        page.wait_for_function("[...document.images].every((image) => image.complete)")
        yield page


@contextmanager
def open_redoc_3(browser: Browser, folder: Path, document: str, fragment: str = "") -> Iterator[Page]:
    if not REDOC_3.is_file():
        pytest.skip("no Redoc 3; unpack the archive of `npm pack redoc@3` in build/redoc3")
    write(folder, {"index.html": PAGE_3, "404.html": "", "api.json": document})
    shutil.copy(REDOC_3, folder)
    with open_page(browser, folder, fragment) as page:
        yield page


def translate_fields(folder: Path, places: dict[str, str]) -> str:
    """Return a translated document with a field for each of `READABLE_TEXTS`."""
    fields = {f"Field number {number}.": text for number, text in enumerate(READABLE_TEXTS)}
    project = start_project(folder, describe_fields(list(fields)))
    translate(project, fields | places)
    TRANSLATED.produce(project)
    (document,) = TRANSLATED.list_files(project, LOCALE)
    return document.read_text(encoding="utf-8")


def list_misread(descriptions: list[str]) -> list[str]:
    """Return the texts that are not shown as written. A link to a web address works, as on the site."""
    shown = set(map(squeezed, descriptions))
    return [text for text in READABLE_TEXTS if squeezed(text) not in shown and "https://" not in text]


def describe_headings() -> str:
    info = {"title": "Kiln", "version": "1", "description": "\n\n".join(f"# {title}\n\nText." for title in TITLES)}
    return json.dumps({"openapi": "3.0.3", "info": info, "paths": {}})


def test_redoc_runs_what_is_not_escaped(browser: Browser, tmp_path: Path):
    """This shows that the other tests can fail, and that each case of `MISREAD_CODE` is a real one."""
    with open_redoc(browser, tmp_path, json.dumps(describe_fields([IMAGE, *MISREAD_CODE]))) as page:
        page.wait_for_function("(count) => ran.length >= count", arg=1 + len(MISREAD_CODE))

        assert len(page.evaluate(FIND_ACTIVE)) == 1 + len(MISREAD_CODE)


def test_translations_run_nothing_and_read_as_written(browser: Browser, tmp_path: Path):
    places = {name: f"1. <Zeit> {name} {IMAGE}" for name in (*MARKDOWN_PLACES, *PLAIN_PLACES)}
    places["Link title"] = "1. Klasse & > 2 m"

    with open_redoc(browser, tmp_path / "site", translate_fields(tmp_path / "project", places)) as page:
        page.get_by_text("Authorizations:").click()
        page.get_by_role("button", name="/berths").click()
        shown = page.locator("#api").text_content()

        assert page.evaluate(FIND_ACTIVE) == page.evaluate("ran") == []
        assert list_misread(page.locator("td p").all_text_contents()) == []
        assert [name for name, text in places.items() if text not in shown] == ["Schema title"]  # Redoc omits it.


def test_translations_read_as_written_in_redoc_3(browser: Browser, tmp_path: Path):
    document = translate_fields(tmp_path / "project", {})

    with open_redoc_3(browser, tmp_path / "site", document, "#/tag-name") as page:
        page.locator(f"[id$='path=f{len(READABLE_TEXTS) - 1}']").wait_for(state="attached")

        assert list_misread(page.locator("[data-component-name='Markdown/Markdown']").all_text_contents()) == []


def test_a_link_to_a_translated_heading_has_the_address_that_redoc_gives_it(browser: Browser, tmp_path: Path):
    with open_redoc(browser, tmp_path, describe_headings()) as page:
        ids = page.locator("[data-section-id]").evaluate_all("(all) => all.map((each) => each.dataset.sectionId)")

    assert set(ids) == {f"section/{create_redoc_slug(title)}" for title in TITLES}


def test_redoc_3_gives_a_heading_the_same_address_in_lower_case(browser: Browser, tmp_path: Path):
    with open_redoc_3(browser, tmp_path, describe_headings()) as page:
        sections = page.locator("[id^='section/']")
        expect(sections).to_have_count(len(TITLES), timeout=30_000)
        ids = sections.evaluate_all("(all) => all.map((each) => each.id)")

    assert set(ids) == {f"section/{create_redoc_slug(title).lower()}" for title in TITLES}


def test_no_markup_gets_past_redocs_own_parser(browser: Browser, tmp_path: Path):
    chance = Random(74)
    cases = [(description, (text,)) for description in SURROUNDINGS[2:4] for text in MISREAD_CODE]
    for description in SURROUNDINGS * 40:
        texts = tuple(make_translation(chance) for _ in iter_texts(parse_description(description).blocks))
        cases.append((description, texts))
    translated = [insert_translations(*case, "commonmark", ("en", "de")).text for case in cases]
    unsegmented = [*MISREAD_CODE, *("\n".join(make_translation(chance) for _ in range(3)) for _ in range(200))]
    translated += [insert_unsegmented("Text.", text, "commonmark", ("en", "de")).text for text in unsegmented]

    with open_redoc(browser, tmp_path, json.dumps(describe_fields(translated))) as page:
        assert page.locator("td").filter(has_text="Wort").count() > len(cases) / 2
        assert page.evaluate(FIND_ACTIVE) == page.evaluate("ran") == []
