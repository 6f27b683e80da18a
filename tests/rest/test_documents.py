"""Whole REST documents: import, translate, build, compare, and run the printed commands."""

import json
import os
import re
import shutil
import socket
import subprocess
import textwrap
import threading

import lxml.html
import markdown
import polib
import pytest
import uvicorn
import yaml
from apiglot.config import Output
from apiglot.project import Project

from tests.rest.app import create_app
from tests.rest.documents import generate
from tests.sources.build import SPECS


def letters(text):
    """The visible letters of Markdown or plain text, without the marker of translations."""
    return re.sub(r"\]\(\S+?\)|Ж|[\W_]", "", text)


def walk_texts(value, path=()):
    """Yield every description in raw data, knowing nothing of the importer."""
    for key, child in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        if isinstance(child, str) and (key in ("description", "summary") or path[-1:] == ("scopes",)):
            yield from ((path, line) for line in re.split(r"\n|\. ", child) if letters(line))
        elif key not in ("value", "example"):
            yield from walk_texts(child, (*path, key))


def assert_nothing_is_lost(folder, source):
    project = Project.load(folder)
    omitted = {each.what for each in project.import_sources(source, strict=True).result.left_out}
    project.update_catalogs()
    catalog = polib.pofile(str(folder / "locales/uk/LC_MESSAGES/common.po"))
    for entry in catalog:
        entry.msgstr = re.sub(r"\.?$", " Ж.", entry.msgid, count=1)
    catalog.save()
    project.reload()
    report = project.build(strict=True)
    assert report.published, report.warnings
    for name in ("markdown", "hugo"):
        project.generate(locales=["uk"], output=Output(format=name, folder=name))
    pages = [path for path in (folder / "site/uk/reference").rglob("index.html") if "print" not in path.parts]
    site = "".join(each.text_content() for path in pages for each in lxml.html.parse(path).iter("article"))
    outputs = {"site": letters(site), "catalog": letters("".join(entry.msgid for entry in catalog))}
    for name in ("markdown", "hugo", "site/uk"):
        text = "".join(path.read_text() for path in (folder / name).rglob("*.md"))
        outputs[f"{name}/*.md"] = letters(re.sub(r'<a href="[^>]*>}}">|</?[a-z]+(?: [^>]*)?/?>|&#?\w+;', "", text))
    files = source.rglob("*.yaml") if source.is_dir() else [source]
    texts = {
        text
        for file in files
        for path, text in walk_texts(yaml.safe_load(file.read_text()))
        if omitted.isdisjoint(path)
    }
    assert len(texts) > 15
    assert [] == [(name, text) for name, output in outputs.items() for text in texts if letters(text) not in output]
    marked = re.sub(r"[\W_]", "", site)
    assert [] == [each.msgid for each in catalog if f"{letters(each.msgid)[-8:]}Ж" not in marked]
    assert "more rule" not in "".join(path.read_text() for path in (folder / "docs/en").rglob("*.md"))
    assert () == project.diff(source).changes
    # The document is outside the project, so `check` cannot compare the model with it.
    assert {each.check for each in project.check(only=["model"])} <= {"source-unchecked"}
    assert not project.import_sources(source).plan


@pytest.mark.slow
@pytest.mark.parametrize("name", ["museum.yaml", "petstore.yaml", "starter"])
@pytest.mark.ci_cases(name=["starter"])
def test_every_description_of_a_real_document_is_published_and_translated(project, data, name):
    assert_nothing_is_lost(project, data / "rest" / name)


@pytest.mark.slow
def test_every_description_of_a_fastapi_document_is_published_and_translated(project):
    (project / "openapi.json").write_text(json.dumps(create_app().openapi()))

    assert_nothing_is_lost(project, project / "openapi.json")


def find_commands(pages):
    return [
        textwrap.dedent(each).strip() for each in re.findall(r"```sh\n(.*?)```", "".join(pages.values()), re.DOTALL)
    ]


@pytest.fixture
def running_app():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        app = create_app(f"http://127.0.0.1:{listener.getsockname()[1]}")
        server = uvicorn.Server(uvicorn.Config(app, log_config=None, ws="none"))
        thread = threading.Thread(target=server.run, args=([listener],))
        thread.start()
        yield app
        server.should_exit = True
        thread.join()


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("curl"), reason="needs curl")
def test_the_printed_commands_succeed(project, running_app):
    (project / "openapi.json").write_text(json.dumps(running_app.openapi()))
    (project / "photo.png").write_bytes(b"123")
    names = ("ROOM", "X_HOUSE", "SESSION", "X_KEY", "KEY", "TOKEN", "API_PASSWORD")
    env = {name: name.lower() for name in names} | {
        "PATH": os.environ["PATH"],
        "LAMP_ID": "7",
        "NAME": "desk%20lamp",
        "PHOTO": "photo.png",
        "API_USER": "a&b",
        "FORM_USER": "a&b",
    }

    responses = [
        json.loads(subprocess.run(["sh", "-uc", command], cwd=project, env=env, capture_output=True, check=True).stdout)
        for command in find_commands(generate(project, project / "openapi.json"))
    ]

    assert [
        "ok",
        ["room", [0, 1], "x_house", "session"],
        {"name": "Ann's $HOME lamp", "power": {"kind": "mains", "volts": 230}, "spare": None},
        [7, 3, "@night"],
        "desk lamp",
        "a&b",
    ] == responses


def test_a_page_shows_the_summary_server_and_authentication(project):
    pages = generate(project, SPECS / "rest/curl.yaml")

    lines = ('curl "https://api.example.com/v2/lamps"', '-G --data-urlencode "room=$ROOM"', '-H "X-Key: $X_KEY"')
    assert [" \\\n  ".join(lines)] == find_commands(pages)
    assert all(
        each in pages["lamps"]
        for each in ("## List lamps", "`listLamps`", "All that shines.", "about-lamps.md#scheme-key")
    )
    assert "Header: `X-Key`" in pages["about-lamps"]


def test_the_index_of_an_api_without_groups_lists_its_tags_as_text(project):
    generate(project, SPECS / "rest/curl.yaml")
    index = (project / "docs/en/reference/index.md").read_text()

    assert "# Contents\n" in index
    assert "API groups" not in index
    assert "[lamps](operations/lamps.md)" in index


@pytest.mark.parametrize("tag", ["see https://example.org/x", "a] b", "[c", "[d](e", "f] [g", "[h] i"])
def test_the_index_shows_any_tag_as_one_link(project, tag):
    paths = {"/lamps": {"get": {"tags": [tag], "responses": {}}}}
    (project / "api.json").write_text(json.dumps({"openapi": "3.1.0", "paths": paths}))
    generate(project, project / "api.json")

    html = markdown.markdown((project / "docs/en/reference/index.md").read_text(), extensions=["def_list"])

    (entry,) = lxml.html.fromstring(html).xpath("//dt[starts-with(., 'Operations')]/following-sibling::dd[1]")
    assert [tag, tag] == [each.text_content().strip() for each in (entry, *entry.iter("a"))]


def test_a_command_of_a_kind_has_its_required_query_parameters(project):
    *_, command = find_commands(generate(project, SPECS / "rest/required-query.json"))

    assert '/bulbs/NAME?room=ROOM"' in command


def test_composed_schemas_are_text(project):
    pages = generate(project, SPECS / "rest/composition.yaml")

    assert all(each in pages["lamp"] for each in ("`id`", "`watts`", "`room`", "powered.md"))
    assert all(each in pages["order"] for each in ("number of the card.", "account to charge.", "number on the label."))
    assert "```json" not in "".join(pages.values())


def test_the_alternatives_of_a_type_are_separate_code_spans(project):
    options = [{"$ref": "#/components/schemas/Lamp"}, {"type": "string"}, {"type": "boolean"}]
    schemas = {"Lamp": {"properties": {"spare": {"anyOf": options}}}}
    (project / "api.json").write_text(json.dumps({"openapi": "3.1.0", "components": {"schemas": schemas}}))

    assert "[`Lamp`](#Lamp) `| string | boolean`" in generate(project, project / "api.json")["lamp"]


def test_types_are_listed_by_package_and_namesakes_are_told_apart(project):
    definitions = {f"com.example.{name}.v1.Network": {"type": "object"} for name in ("config", "operator")}
    (project / "api.json").write_text(json.dumps({"swagger": "2.0", "definitions": definitions}))

    assert "(config.v1)" in generate(project, project / "api.json")["config-v1-network"].replace("\\", "")
    assert "## operator.v1" in (project / "docs/en/reference/definitions/index.md").read_text()


def test_diff_sees_into_referenced_files(apiglot):
    result = apiglot("diff", SPECS / "rest/split-a", SPECS / "rest/split-b")

    assert (1, True) == (result.exit_code, "Lamp." in result.stdout)
