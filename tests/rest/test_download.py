"""Readers download the document in their language, as one file that reveals nothing more than the pages."""

import json
import re
import shutil

import pytest
import yaml
from apiglot.cli import main
from apiglot.project import Project
from apiglot.sources.prose.comments import remove_comments
from apiglot.sources.prose.public_keys import remove_notes
from click.testing import CliRunner

from tests.rest import internal_parts
from tests.rest.downloads import (
    PLAIN,
    PLOT,
    STRING,
    create_project,
    open_sources,
    read_copy,
    render,
    translate,
    write_sources,
)
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.support.small_sources import write

SECRET = re.compile("zq", re.IGNORECASE)


def test_a_plain_document_is_copied_as_it_is(tmp_path):
    assert read_copy(open_sources(tmp_path, PLAIN)) == PLAIN


def test_a_copy_has_no_comment_unknown_key_or_unused_component(tmp_path):
    note = {"x-zq": "zq"}
    data = {"x-kept": {"description": "<!-- kept -->", "$ref": "kept"}}
    plot = {
        "$comment": "zq",
        "description": "A plot.<!-- zq -->",
        "properties": {"x-kept": note, "$comment": STRING},
        "default": data,
        "xml": {"name": "plot", **note},
        **note,
    }
    operation = {
        "description": "<!-- zq\n\nzq -->\nPlants `<!-- kept -->`.",
        "zqNote": "zq",
        "x-codeSamples": [{"lang": "Go", "source": "plant()", **note}],
        "requestBody": json_body(ref("Plot"), example=data, **note),
        "responses": {"200": {"description": "OK", "headers": {"x-kept": {"schema": STRING}}}, **note},
    }
    document = describe_api({"/plots": {"post": operation, **note}, **note}, {"Plot": plot}, **note)
    document["info"] |= {"contact": {"name": "Orchard", **note}, **note}
    document["components"] |= {"examples": {"zq": {"value": "zq"}}, **note}

    copy = read_copy(open_sources(tmp_path, f"# zq\n{yaml.safe_dump(document)}"))

    copied, schema = copy["paths"]["/plots"]["post"], copy["components"]["schemas"]["Plot"]
    assert not SECRET.search(json.dumps(copy))
    assert copied["description"] == "Plants `<!-- kept -->`."
    assert copied["x-codeSamples"] == [{"lang": "Go", "source": "plant()"}]
    assert copied["requestBody"]["content"]["application/json"]["example"] == schema["default"] == data
    assert [*schema["properties"], *copied["responses"]["200"]["headers"]] == ["$comment", "x-kept", "x-kept"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Ціна <!-- zq --> `<!-- а -->`", "Ціна  `<!-- а -->`"),
        ("```xml\n<!-- a -->\n```\n<!-- `zq` -->", "```xml\n<!-- a -->\n```"),
        ("[A]\n\n[//]: # (zq)\n\n[a]: https://example.com", "[A]\n\n\n\n[a]: https://example.com"),
        ("Ціна\n\n[zq]: https://example.com/zq 'zq'\n[b]: /zq", "Ціна"),
        ("Text\n[a]: https://example.com", "Text\n[a]: https://example.com"),
        ("[Beta]: Experimental.\n\n```\n[a]: /b\n```", "[Beta]: Experimental.\n\n```\n[a]: /b\n```"),
        ("Text\n\n<!-- zq\n\nzq", "Text"),
        ("Starts with <!-- only", "Starts with <!-- only"),
    ],
)
def test_comments_are_removed_except_in_code(text, expected):
    assert remove_comments(text) == expected


def test_a_copy_has_no_internal_part_unless_the_pages_do(tmp_path):
    document = json.loads(json.dumps(internal_parts.DOCUMENT))
    document["components"]["schemas"]["Plot"]["not"] = {"required": ["zqField", "trees"]}
    document["paths"]["/zq-path"]["get"]["responses"]["200"]["description"] = "zq"
    post = document["paths"]["/plots"]["post"]
    post["responses"]["200"]["links"] = {"zq": {"operationRef": "#/paths/~1zq-path/get"}}
    post["requestBody"] = json_body(
        ref("Plot"), example={"$ref": "plot.json"}, encoding={"zqField": {"contentType": "text/zq"}}
    )
    others = {"plot.json": json.dumps(internal_parts.EXAMPLE)}

    public = json.dumps(read_copy(open_sources(tmp_path, document, others)))
    whole = json.dumps(read_copy(open_sources(tmp_path, document, others, show_internal=True)))

    assert not SECRET.search(public)
    assert all(word in public for word in ("Plant a plot", "Pears", "Standalone"))
    assert all(word in whole for word in ("zqField", "zqFlag", "/zq-path"))


def test_a_copy_has_nothing_that_hide_names(tmp_path):
    example = {"name": "Pears", "zqField": 1}
    schemas = {
        "Plot": {"required": ["name", "zqField"], "properties": {"name": STRING, "zqField": {}, "soil": ref("Soil")}},
        "Soil": {"description": "zq", "properties": {"zq": STRING}},
        "ZqType": {"properties": {"a": STRING}},
    }
    parameters = [{"name": name, "in": "query", "schema": STRING} for name in ("zqFlag", "limit")]
    post = {"parameters": parameters, "requestBody": json_body(ref("Plot"), example=example), "responses": OK}
    paths = {
        "/plots": {"parameters": [parameters[0] | {"name": "zqShared"}], "post": post},
        "/purge": {"post": {"operationId": "zq", "tags": ["Zq"], "responses": OK}},
    }

    copy = read_copy(open_sources(tmp_path, describe_api(paths, schemas), hide=["*zq*", "Zq*", "Soil"]))

    assert not SECRET.search(json.dumps(copy))
    assert list(copy["paths"]) == ["/plots"]
    assert copy["paths"]["/plots"]["post"]["parameters"] == parameters[1:]
    assert copy["components"]["schemas"] == {
        "Plot": {"required": ["name"], "properties": {"name": STRING, "soil": ref("Soil")}},
        "Soil": {},
    }


def test_a_field_that_is_hidden_only_where_it_is_inherited_prevents_a_copy(tmp_path):
    schemas = {
        "Land": {"properties": {"price": STRING}},
        "Plot": {"allOf": [ref("Land"), {"properties": {"name": STRING}}]},
    }

    downloads = render(open_sources(tmp_path, describe_api(PLAIN["paths"], schemas), hide=["Plot.price"]))

    assert downloads.files == ()
    assert "Plot cannot be copied as the pages show it" in downloads.notices[0]


def test_a_withheld_path_parameter_or_response_leaves_a_valid_document(tmp_path):
    mark = internal_parts.MARK
    parameter = mark | {"name": "id", "in": "path", "required": True, "description": "zq", "type": "integer"}
    get = {"parameters": [parameter], "responses": {"200": mark | {"description": "zq"}}}
    document = {"swagger": "2.0", "info": PLAIN["info"], "paths": {"/plots/{id}": {"get": get}}}

    assert not SECRET.search(json.dumps(read_copy(open_sources(tmp_path, document))))


def test_the_settings_for_texts_apply_to_a_copy(tmp_path):
    text = "See https://old.example/a\nTODO: zq"
    document = describe_api(PLAIN["paths"], {"Plot": PLOT | {"description": text}})
    links = {"https://old.example/a": "https://new.example/a"}

    copy = read_copy(open_sources(tmp_path, document, texts={"drop_internal": True}, links=links))

    assert copy["components"]["schemas"]["Plot"]["description"] == "See https://new.example/a"


SPLIT = {
    "paths/plots.yaml": {
        "post": {
            "description": {"$ref": "../planting.md"},
            "parameters": [{"$ref": "../shared.yaml#/limit"}],
            "x-codeSamples": [{"lang": "Go", "source": {"$ref": "../plant.go"}}],
            "requestBody": json_body({"$ref": "../schemas/plot.yaml"}),
            "responses": OK,
        }
    },
    "planting.md": "Plants trees.<!-- zq -->\n",
    "plant.go": "plant()\n",
    "shared.yaml": {"limit": {"name": "limit", "in": "query", "schema": STRING}, "zq": {"name": "zq"}},
    "schemas/plot.yaml": {
        "properties": {"parent": {"$ref": "plot.yaml"}, "tree": {"$ref": "tree.yaml"}},
        "discriminator": {"propertyName": "kind", "mapping": {"tree": "tree.yaml"}},
    },
    "schemas/tree.yaml": {"description": "A tree.", "properties": {"age": STRING, "price": STRING}},
}
SPLIT_ROOT = describe_api({"/plots": {"$ref": "paths/plots.yaml"}}, {"Plot": {"$ref": "schemas/plot.yaml"}})


def test_a_document_in_several_files_becomes_one_translated_file(tmp_path):
    create_project(tmp_path, SPLIT_ROOT, SPLIT)

    copy = read_copy(translate(tmp_path, {"A tree.": "Дерево <script>x</script>."}), "uk")

    post, schemas = copy["paths"]["/plots"]["post"], copy["components"]["schemas"]
    assert not SECRET.search(json.dumps(copy))
    assert (post["description"], post["x-codeSamples"][0]["source"]) == ("Plants trees.", "plant()\n")
    assert post["parameters"] == [SPLIT["shared.yaml"]["limit"]]
    assert post["requestBody"] == json_body(ref("Plot"))
    assert schemas["Plot"]["properties"] == {"parent": ref("Plot"), "tree": ref("tree")}
    assert schemas["Plot"]["discriminator"]["mapping"] == {"tree": ref("tree")["$ref"]}
    assert re.fullmatch("Дерево [^<]+", schemas["tree"]["description"])


def test_a_whole_section_can_be_in_another_file(tmp_path):
    document = PLAIN | {"components": {"schemas": {"$ref": "schemas.yaml"}}}

    assert read_copy(open_sources(tmp_path, document, {"schemas.yaml": {"Plot": PLOT}})) == PLAIN


def test_hide_reaches_a_field_in_another_file(tmp_path):
    copy = read_copy(open_sources(tmp_path, SPLIT_ROOT, SPLIT, hide=["*.price"]))

    assert list(copy["components"]["schemas"]["tree"]["properties"]) == ["age"]


@pytest.mark.parametrize("target", ["https://example.com/plot.yaml", "missing.yaml", "../outside.yaml"])
def test_an_unresolved_reference_prevents_a_copy(tmp_path, target):
    write_sources(tmp_path, {"outside.yaml": PLOT})
    document = describe_api(PLAIN["paths"], {"Plot": {"properties": {"a": {"$ref": target}}}})

    downloads = render(open_sources(tmp_path / "api", document))

    assert downloads.files == ()
    assert re.match(f"readers cannot download api.yaml: .*{target}.*`download: false`", downloads.notices[0])


def test_a_hidden_file_is_never_copied_as_a_code_sample(tmp_path):
    get = {"x-codeSamples": [{"lang": "sh", "source": {"$ref": ".env"}}], "responses": OK}

    copy = read_copy(open_sources(tmp_path, describe_api({"/plots": {"get": get}}), {".env": "zq"}))

    assert copy["paths"]["/plots"]["get"] == {"responses": OK}


def test_an_overlay_corrects_the_texts_of_a_copy_and_any_other_patch_prevents_it(tmp_path):
    create_project(tmp_path)
    (page,) = (path.relative_to(tmp_path / "model") for path in (tmp_path / "model").glob("*/plot*.yaml"))
    overlay = f"model/overlay/{page.as_posix()}"

    write_sources(tmp_path, {overlay: {"texts": {"Plot": "A field."}}})
    corrected = read_copy(Project.load(tmp_path))
    write_sources(tmp_path, {overlay: {"patch": {"definitions": {"Plot": {"fields": {"name": None}}}}}})
    refused = render(Project.load(tmp_path))

    assert corrected["components"]["schemas"]["Plot"]["description"] == "A field."
    assert refused.files == ()
    assert f"{overlay}: changes more than texts" in refused.notices[0]


def test_each_of_several_documents_has_a_file_of_its_own(tmp_path):
    other = describe_api({"/bees": {"get": {"responses": OK}}}) | {"info": {"title": "../Hive API", "version": "1"}}
    write_sources(tmp_path, {"a.yaml": PLAIN | {"info": {"title": "Сад", "version": "1"}}, "b.yaml": other})

    files = render(Project.from_sources(tmp_path / "a.yaml", tmp_path / "b.yaml")).files

    assert [each.path for each in files] == ["openapi-api.json", "openapi-hive-api.json"]


def list_links(site, locale):
    """Return the target of the download link of each page that has one."""
    links = {}
    for page in (site / locale).rglob("*.html"):
        for href in re.findall(r'<a href="([^"]+)" download=', page.read_text()):
            links[page.relative_to(site / locale).as_posix()] = (page.parent / href).resolve()
    return links


@pytest.mark.slow
def test_a_build_offers_the_copy_only_while_it_is_faithful_and_wanted(tmp_path):
    create_project(tmp_path, PLAIN | {"info": {"title": "Orchard", "version": "1", "description": "Trees."}})
    site, file = tmp_path / "site", tmp_path / "site/uk/openapi.json"

    def build():
        report = Project.load(tmp_path).build(strict=True)
        assert report.published
        assert set(list_links(site, "uk").values()) == ({file} if file.exists() else set())
        return " ".join(each for each in report.notices if "download" in each)

    assert build() == ""
    assert sorted(list_links(site, "uk")) == ["index.html", "reference/operations/about-orchard/index.html"]
    assert "Завантажити документ OpenAPI" in (site / "uk/index.html").read_text()
    assert "(openapi.json)" in (site / "uk/llms.txt").read_text()

    translate(tmp_path, {"Plant a plot": "Засадити ділянку"})
    build()
    incremental = file.read_bytes()
    shutil.rmtree(tmp_path / ".apiglot")
    build()
    assert file.read_bytes() == incremental
    assert ["Засадити ділянку" in (site / code / "openapi.json").read_text() for code in ("en", "uk")] == [False, True]

    source = (tmp_path / "api.yaml").read_text()
    write(tmp_path, {"api.yaml": source.replace("/plots", "/zq")})
    assert "readers cannot download api: the model does not match the sources" in build()
    assert not file.exists()

    (tmp_path / "api.yaml").unlink()
    assert "api.yaml does not exist" in build()

    write(tmp_path, {"api.yaml": source, "apiglot.yml": (tmp_path / "apiglot.yml").read_text() + "download: false\n"})
    assert (build(), file.exists()) == ("", False)


@pytest.mark.slow
def test_a_file_of_the_user_is_not_replaced(tmp_path):
    create_project(tmp_path)
    write(tmp_path, {"docs/en/openapi.json": "mine"})

    report = Project.load(tmp_path).build(locales=["en"])

    assert (tmp_path / "site/en/openapi.json").read_text() == "mine"
    assert list_links(tmp_path / "site", "en") == {}
    assert "has a file of that name" in report.notices[0]


@pytest.mark.slow
def test_a_build_from_standard_input_offers_a_copy_although_the_api_has_no_overview(tmp_path):
    result = CliRunner().invoke(main, ["build", "-", "--site", str(tmp_path / "site")], input=json.dumps(PLAIN))

    assert result.exit_code == 0, result.output
    assert json.loads((tmp_path / "site/en/openapi.json").read_text()) == PLAIN
    assert sorted(list_links(tmp_path / "site", "en")) == ["index.html", "reference/index.html"]


@pytest.mark.data
@pytest.mark.slow
@pytest.mark.parametrize("name", ["rest/museum.yaml", "rest/petstore.yaml", "rest-wide/netlify.yaml", "rest/starter"])
@pytest.mark.ci_cases(name=["rest/museum.yaml", "rest/starter"])
def test_the_copy_of_a_real_document_is_valid_and_has_its_operations(data, tmp_path, name):
    project = Project.from_sources(data / name)

    (tmp_path / "copy.json").write_text(json.dumps(read_copy(project)))

    copied = Project.from_sources(tmp_path / "copy.json").api
    assert [each.request for each in copied.standalone_operations] == [
        each.request for each in project.visible.api.standalone_operations
    ]
    assert list_fields(copied) == list_fields(project.internal.api)


def list_fields(api):
    return {tuple(field.name for field in each.fields) for each in api.definitions()}


@pytest.mark.parametrize(
    "text",
    ["- Pears\n  <!-- zq -->\n\nPlums", " <!-- zq --> Pears Plums", "- Pears\n\n  > [//]: # (zq)\n\nPlums"],
)
def test_an_indented_comment_takes_no_other_text_with_it(text):
    assert re.findall(r"\w+", remove_comments(text)) == ["Pears", "Plums"]


def assert_no_secret(folder, paths, schemas=None, settings="", **more):
    internal_parts.create_project(folder, describe_api(paths, schemas, **more), settings)
    for text in (internal_parts.read_pages(folder), json.dumps(read_copy(Project.load(folder)))):
        assert re.findall(r"(?i).{0,40}zq.{0,20}", text) == []
        assert "Pears" in text


def test_an_internal_callback_or_link_of_a_published_operation_is_withheld(tmp_path):
    mark, event = internal_parts.MARK, {"post": {"responses": OK}}
    links = {
        "zq": mark | {"operationId": "plant"},
        "again": {"operationId": "plant", "parameters": {"zq": 1, "query.zq": 1}},
    }
    post = {
        "operationId": "plant",
        "summary": "Pears",
        "parameters": [mark | {"name": "zq", "in": "query", "schema": STRING}],
        "responses": {"200": {"description": "OK", "links": links}},
        "callbacks": {"zq1": {"/a": mark | event}, "zq2": {"/b": {"post": mark | event["post"]}}},
    }

    assert_no_secret(tmp_path, {"/plots": {"post": post}})


def test_no_example_has_a_withheld_field_however_it_is_nested(tmp_path):
    tree = {"name": "Pears", "zq": 1}
    fields = {
        "tree": ref("Tree"),
        "zqHidden": STRING,
        "kind": {"allOf": [ref("Tree")], "enum": [tree]},
        "pair": {"type": "array", "prefixItems": [ref("Tree")]},
        "rows": {"type": "object", "patternProperties": {"^r": ref("Tree")}},
    }
    schemas = {"Plot": {"properties": fields}, "Tree": {"properties": {"name": STRING, "zq": internal_parts.MARK}}}
    body = json_body(ref("Plot"), example={"zqHidden": "a", "pair": [tree], "rows": {"r1": tree}})
    body["content"]["application/xml"] = {"schema": ref("Plot"), "example": "<p><tree><zq>1</zq></tree></p>"}

    paths = {"/plots": {"post": {"requestBody": body, "responses": OK}}}
    assert_no_secret(tmp_path, paths, schemas, "hide: [Plot.zqHidden]\n")


def test_a_rule_that_is_shown_as_json_has_no_comment_or_extension(tmp_path):
    notes = {"$comment": "zq", "x-zq": 1, "description": "Pears<!-- zq -->"}
    plot = PLOT | {"not": notes | {"properties": {"a": notes}}}

    assert_no_secret(tmp_path, PLAIN["paths"], {"Plot": plot})


@pytest.mark.parametrize("tags", [["Zq", "Plots"], ["Plots", "Zq"]])
def test_an_internal_tag_of_a_published_operation_is_withheld(tmp_path, tags):
    paths = {"/plots": {"get": {"summary": "Pears", "tags": tags, "responses": OK}}}

    assert_no_secret(tmp_path, paths, tags=[internal_parts.MARK | {"name": "Zq", "description": "zq"}])


def test_a_copy_keeps_sunset_dates_and_the_names_of_values(tmp_path):
    sunset = {"deprecated": True, "x-sunset": "2031-06-01"}
    size = {"type": "integer", "enum": [0], "x-enumNames": ["Small"], "x-enum-varnames": ["SizeSmall"]} | sunset
    operation = {
        "parameters": [{"name": "size", "in": "query", "schema": size} | sunset],
        "requestBody": json_body({"type": "object", "properties": {"size": size}}),
        "responses": {"200": {"description": "OK", "headers": {"Size": {"schema": STRING} | sunset}}},
    }
    document = describe_api({"/plots": {"post": operation | sunset}})

    assert read_copy(open_sources(tmp_path, document))["paths"] == document["paths"]


def test_a_raw_rule_has_no_sunset_date_or_names_of_values():
    size = {"enum": [0], "x-enumNames": ["Small"], "x-sunset": "2031-06-01"}

    assert remove_notes({"properties": {"x-sunset": size}}) == {"properties": {"x-sunset": {"enum": [0]}}}
