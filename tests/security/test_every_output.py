"""A translation is text in every output."""

import json
import shutil

import polib
import pytest
import yaml

from tests.security.hostile import LOCALE
from tests.security.payloads import HONEST, TEXTS
from tests.security.reading import PageReader, squeezed
from tests.security.rendering import COMMONMARK, list_values, render
from tests.security.translated_api import (
    MARKDOWN_PLACES,
    PLAIN_PLACES,
    TRANSLATED,
    describe_fields,
    start_project,
    translate,
)
from tests.sources.build import crd_data
from tests.support.command_line import run_apiglot
from tests.support.outputs import OUTPUTS, WRITTEN_OPENAPI
from tests.support.small_sources import write
from tests.writers.openapi.takeover import take_over

pytestmark = pytest.mark.slow

ACTING = [payload.text for payload in TEXTS if payload.kind in ("html", "attribute", "link")]
TRANSLATIONS = {f"Field number {number}.": f"{text} слово" for number, text in enumerate((*ACTING, *HONEST))}


@pytest.fixture
def project(once, tmp_path):
    def start(folder):
        translate(start_project(folder / "project", describe_fields(list(TRANSLATIONS))), TRANSLATIONS)

    return shutil.copytree(once("translated-api", start)[0] / "project", tmp_path / "project")


@pytest.fixture
def kubernetes_project(tmp_path):
    """Schemas are written only for kinds."""
    fields = {f"f{number}": {"type": "string", "description": text} for number, text in enumerate(TRANSLATIONS)}
    project = start_project(tmp_path / "kinds", crd_data({"type": "object", "properties": fields}))
    translate(project, TRANSLATIONS)
    return project


@pytest.mark.parametrize("output", OUTPUTS, ids=str)
def test_no_translation_acts_and_each_reads_as_written(request, output):
    project = request.getfixturevalue("kubernetes_project" if output.writer == "schemas" else "project")
    output.produce(project)

    files = output.list_files(project, LOCALE)
    pages = [PageReader(html) for file in files for html in render(output, file)]
    shown = squeezed("".join(text for page in pages for text in page.text))

    assert files
    assert [fault for page in pages for fault in page.faults if "pwned" in fault or "element" in fault] == []
    assert [code for page in pages for _, code in page.scripts if "pwned" in code] == []
    if output.has_descriptions:
        # Pages shorten addresses, and a schema's hover text lets a number start a list.
        expected = ACTING[:3] if output.writer == "schemas" else (*ACTING[:3], *HONEST)
        assert [text for text in expected if squeezed(f"{text} слово") not in shown] == []
    else:
        assert [file for file in files if b"pwned" in file.read_bytes()] == []


def test_no_translation_acts_in_the_document_of_a_hand_written_api(project, tmp_path):
    written = tmp_path / "written"
    run_apiglot("init", written, "--locales", f"en,{LOCALE}")
    take_over(project / "api.json", written)
    run_apiglot("--project", written, "sync")
    translate(written, TRANSLATIONS)

    for output in WRITTEN_OPENAPI:
        output.produce(written)
        (file,) = output.list_files(written, LOCALE)
        texts = list_values(yaml.safe_load(file.read_bytes()), "description")
        pages = [PageReader(COMMONMARK.render(text)) for text in texts]
        shown = squeezed("".join(text for page in pages for text in page.text))
        assert [fault for page in pages for fault in page.faults if "pwned" in fault or "element" in fault] == []
        assert [text for text in (*ACTING[:3], *HONEST) if squeezed(f"{text} слово") not in shown] == []


def test_a_crd_has_its_translations_as_they_are(kubernetes_project):
    TRANSLATED.produce(kubernetes_project)

    (file,) = TRANSLATED.list_files(kubernetes_project, LOCALE)
    assert list(map(squeezed, list_values(json.loads(file.read_bytes()), "description"))) == [
        squeezed(text) for text in TRANSLATIONS.values()
    ]


def test_an_exported_document_is_harvested_as_the_same_translations(project, tmp_path):
    TRANSLATED.produce(project)
    copy = shutil.copy(*TRANSLATED.list_files(project, LOCALE), tmp_path / "uk.json")
    other = start_project(tmp_path / "other", describe_fields(list(TRANSLATIONS)))

    run_apiglot("--project", other, "harvest", "--locale", LOCALE, copy, "--source-pages", other / "api.json")

    entries = [entry for path in other.glob("locales/uk/*/*.po") for entry in polib.pofile(str(path))]
    harvested = {entry.msgid: squeezed(entry.msgstr) for entry in entries if entry.msgid in TRANSLATIONS}
    assert harvested == {english: squeezed(text) for english, text in TRANSLATIONS.items()}


def test_a_withheld_translation_is_reported_at_its_entry(project):
    translate(project, {"Link title": "<img src=x onerror=pwned(1)> посилання"})

    generated = run_apiglot("--project", project, "generate")
    report = json.loads(run_apiglot("--project", project, "check", "--format", "json", exit_code=None).stdout)

    (finding,) = [each for each in report["findings"] if each["check"] == "markup-withheld"]
    lines = (project / finding["file"]).read_text(encoding="utf-8").split("\n")
    assert lines[finding["line"] - 1] == 'msgid "Link title"'
    assert "a translation of POST /berths externalDocs.description is left out" in generated.stderr
    assert '"Link title"' in (project / "out/api.uk.yaml").read_text(encoding="utf-8")


def test_the_notice_is_text_too(project):
    credit = {"credit": "<img src=x onerror=pwned(1)>", "url": "https://example.org/team_a"}
    write(project, {"locales/uk/attribution.yaml": yaml.safe_dump([credit])})
    TRANSLATED.produce(project)

    description = json.loads((project / "out/api.uk.yaml").read_bytes())["info"]["description"]
    page = PageReader(COMMONMARK.render(description))
    assert page.faults == []
    assert credit["credit"] in "".join(page.text)
    assert credit["url"] in description


def test_an_unsegmented_description_acts_at_no_place_of_any_output(tmp_path):
    source = describe_fields(["Field text"])
    project, translation = start_project(tmp_path / "project", source), json.dumps(source)
    for place in {*MARKDOWN_PLACES, *PLAIN_PLACES, "Field text"} - {"Tag name"}:
        translation = translation.replace(
            f'"{place}"', json.dumps(f"- один\n- два {ACTING[0]}\n\n[три](javascript:pwned(1))")
        )
    write(tmp_path, {"uk.json": translation})
    pages = (tmp_path / "uk.json", "--source-pages", project / "api.json")
    run_apiglot("--project", project, "harvest", "--locale", LOCALE, *pages, "--accept")

    for output in (output for output in OUTPUTS if output.writer != "schemas" and output.has_descriptions):
        copy = shutil.copytree(project, tmp_path / "outputs" / output.name)
        output.produce(copy)

        read = [PageReader(html) for file in output.list_files(copy, LOCALE) for html in render(output, file)]
        assert "один" in "".join(text for page in read for text in page.text), output
        assert [fault for page in read for fault in page.faults if "pwned" in fault] == [], output
        assert [code for page in read for _, code in page.scripts if "pwned" in code] == [], output
