"""Commands ask for the response that the page shows, and the author's code is beside them."""

import json

import polib
import pytest
from apiglot.config import Output
from apiglot.project import Project

from tests.rest.bodies import STRING, requiring
from tests.rest.pages import OK, describe_api, json_body, render, text_of

JSON = {"application/json": {"schema": requiring(peak={"type": "integer"})}}
STALE_JSON = {"application/json": JSON["application/json"] | {"example": {"peak": "high"}}}
CSV = {"text/csv": {"schema": STRING, "example": "peak\n1200\n"}}
PYTHON = {"lang": "Python", "label": "With the SDK", "source": "kilns.report()"}


def describe_report(**operation):
    return describe_api({"/report": {"get": {"tags": ["Kilns"], "responses": OK, **operation}}})


def show_report(**operation):
    return render(describe_report(**operation), "operations/kilns")


def answer(**contents):
    return {code.lstrip("_"): {"description": "", "content": content} for code, content in contents.items()}


@pytest.mark.parametrize(
    ("responses", "header"),
    [
        (answer(_200=JSON | CSV), "text/csv"),
        (answer(_200=CSV | STALE_JSON), "application/json"),
        (answer(_200={"application/pdf": {}} | JSON), "application/json"),
        (answer(_200={"image/png": {}, "*/*": {}}), "image/png"),
        (answer(_200=JSON, _206=CSV), "application/json"),
        (answer(_200=JSON), None),
        (answer(_200=JSON, _404=CSV), None),
    ],
)
def test_a_command_asks_for_the_first_response_if_there_is_a_choice(responses, header):
    command = text_of(show_report(responses=responses).find_class("cmd")[0])

    assert f'-H "Accept: {header}"' in command if header else "Accept" not in command


@pytest.mark.parametrize("name", ["text/csv", "application/vnd.ms-excel"])
def test_the_page_and_the_command_open_with_an_example_that_is_only_data(name):
    page = show_report(responses=answer(_200={"application/pdf": {}, name: {"example": [{"peak": 9}]}}))

    assert f'"Accept: {name}"' in text_of(page.find_class("cmd")[0])
    assert name in text_of(page.find_class("default")[0])


def test_a_required_accept_parameter_is_not_repeated():
    accept = {"name": "accept", "in": "header", "required": True, "schema": {"enum": ["text/x-own"]}}

    command = text_of(show_report(responses=answer(_200=JSON | CSV), parameters=[accept]).find_class("cmd")[0])

    assert 1 == command.lower().count("accept:")


def test_a_format_without_a_sample_can_be_chosen():
    page = show_report(responses=answer(_200=JSON | {"text/csv": JSON["application/json"]}))

    assert "text/csv No sample is available." in text_of(page.find_class("sample")[1])


@pytest.mark.parametrize(
    ("content", "is_json"),
    [
        ({"text/csv": {}}, False),
        ({"application/pdf": {"schema": {}}}, False),
        ({"application/json": {}, "text/csv": {}}, False),
        ({"application/json": {"schema": {}}}, True),
    ],
)
def test_a_body_without_a_schema_is_called_json_only_if_it_is_json(content, is_json):
    page = text_of(show_report(requestBody={"content": content}, responses=answer(_200=content)))

    assert ("any JSON" in page) == is_json
    assert all(name in page for name in content)


def test_data_that_stands_for_another_format_is_labelled():
    page = show_report(responses=answer(_200={"text/csv": {"example": [{"peak": 9}]}}))

    assert "not the text of the body" in text_of(page.find_class("sample")[0])


def test_generated_xml_without_a_root_name_has_a_placeholder_that_no_command_sends():
    content = {"application/xml": JSON["application/json"]}

    page = show_report(requestBody={"content": content}, responses=answer(_200=content))

    request, response = map(text_of, page.find_class("samples"))
    assert all(
        "<root> <peak>0</peak> </root>" in side and "root is a placeholder" in side for side in (request, response)
    )
    assert "--data-binary @body.xml" in request


@pytest.mark.parametrize(
    ("example", "shown"),
    [({"peak": 9}, "<root> <peak>9</peak> </root>"), ([{"peak": 9}], "<peak>9</peak>"), ({"a b": 9}, "No sample")],
)
def test_xml_without_a_root_name_is_never_shown_as_json(example, shown):
    body = {"content": {"application/xml": {"schema": {}, "example": example}}}

    page = show_report(requestBody=body, responses={"200": body})

    assert all(shown in text_of(side) and "{" not in text_of(side) for side in page.find_class("samples"))
    assert "--data-binary @body.xml" in text_of(page)


def test_an_xml_example_without_a_root_name_needs_no_generated_sample_beside_it():
    page = show_report(responses=answer(_200={"application/xml": JSON["application/json"] | {"example": {"peak": 9}}}))

    assert 1 == len(page.find_class("sample"))


@pytest.mark.parametrize("key", ["x-codeSamples", "x-code-samples"])
def test_the_authors_code_follows_the_command(key):
    page = show_report(**{key: [PYTHON, {"lang": "C#", "source": "```\n{{ x }}"}]}, requestBody=json_body(STRING))

    boxes = page.find_class("samples")[0].findall("details")

    assert "curl" in text_of(boxes[0])
    assert ["With the SDK kilns.report()", "C# ``` {{ x }}"] == [text_of(box) for box in boxes[1:]]


def import_code(folder, *samples):
    (folder / "api.json").write_text(json.dumps(describe_report(**{"x-codeSamples": list(samples)})))
    project = Project.load(folder)
    left_out = project.import_sources(folder / "api.json", strict=True).result.left_out
    return project, [each.explanation for each in left_out]


@pytest.mark.slow
def test_code_comes_from_a_file_and_its_label_is_translated_in_every_output(project):
    (project / "report.py").write_text("if True: kilns.report()\n")
    loaded, left_out = import_code(project, PYTHON | {"source": {"$ref": "report.py"}})
    loaded.update_catalogs()
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/common.po"))
    catalog.find("With the SDK").msgstr = "Через SDK"
    catalog.save()
    loaded.reload()

    assert [] == left_out
    for name in ("markdown", "hugo", "source"):
        loaded.generate(locales=["uk"], output=Output(format=name, folder=name))
        text = "".join(path.read_text() for path in (project / name).rglob("*.*") if path.is_file())
        assert "Через SDK" in text
        assert "kilns.report()" in text or name == "source"


@pytest.mark.slow
def test_an_export_has_the_commands_of_an_operation_without_responses(project):
    document = describe_report(responses={}, description="Lists the peaks.", **{"x-codeSamples": [PYTHON]})
    (project / "api.json").write_text(json.dumps(document))
    loaded = Project.load(project)
    loaded.import_sources(project / "api.json")

    for name in ("markdown", "hugo"):
        loaded.generate(locales=["en"], output=Output(format=name, folder=name))
        text = next((project / name).rglob("kilns.md")).read_text()
        assert all(each in text for each in ("Lists the peaks", 'curl "$APISERVER/report"', "kilns.report()"))
        assert "Response" not in text


@pytest.mark.parametrize(
    ("source", "explanation"),
    [
        (None, "needs its code"),
        ({"$ref": "missing.py"}, "does not exist"),
        ({"$ref": ".hidden"}, "hidden file"),
    ],
)
def test_a_faulty_code_sample_is_reported_and_the_others_stay(project, source, explanation):
    (project / ".hidden").write_text("private")

    _, (reason,) = import_code(project, {"lang": "Go", "source": source}, PYTHON)

    model = (project / "model/discovery.yaml").read_text()
    assert explanation in reason
    assert "kilns.report()" in model
    assert "private" not in model
