"""Pages and downloads name the server that a reader should call."""

import pytest
from apiglot.config import parse_config
from apiglot.errors import ConfigError
from apiglot.project import Project

from tests.rest.downloads import open_sources, read_copy, write_sources
from tests.rest.pages import OK, describe_api

GET = {"get": {"responses": OK}}
LOCAL, PUBLIC, FILES = "http://localhost:8080", "https://seeds.example/v1", "https://files.example"


def list_servers(*urls):
    return [{"url": url} for url in urls]


def describe_swagger(**more):
    return {"swagger": "2.0", "info": {"title": "Seeds", "version": "1"}, "paths": {"/packets": GET}, **more}


def find_section(project, path="/packets"):
    sections = (each for page in project.outline.pages for each in getattr(page, "operations", ()))
    return next(each for each in sections if each.path == path)


def find_command(project, path="/packets"):
    return find_section(project, path).commands[0]


@pytest.mark.parametrize(
    ("host", "schemes", "expected"),
    [
        ("localhost:8080", [], "http"),
        ("127.0.0.1", [], "http"),
        ("[::1]:8080", [], "http"),
        ("localhost", ["https", "http"], "http"),
        ("localhost", ["https"], "https"),
        ("localhost.example", [], "https"),
        ("seeds.example", ["http", "https"], "https"),
        ("seeds.example", ["http"], "http"),
    ],
)
def test_https_is_preferred_except_on_loopback(tmp_path, host, schemes, expected):
    project = open_sources(tmp_path, describe_swagger(host=host, basePath="/v1", schemes=schemes))
    assert f"{expected}://{host}/v1/packets" in find_command(project)


def test_only_the_schemes_of_one_server_change_places_and_only_on_pages(tmp_path):
    urls = ("http://sandbox.example", "http://seeds.example", "https://seeds.example")
    project = open_sources(tmp_path, describe_api({"/packets": GET}, servers=list_servers(*urls)))
    assert project.visible.api.standalone_operations[0].servers == (urls[0], urls[2], urls[1])
    assert project.api.standalone_operations[0].servers == urls


@pytest.mark.parametrize(
    "declared", [[], list_servers(LOCAL), [{"url": "http://localhost:1", "x-internal": True}, {"url": LOCAL}]]
)
def test_the_setting_replaces_the_servers_of_the_document_but_not_of_an_operation(tmp_path, declared):
    paths = {"/packets": GET, "/labels": {**GET, "servers": list_servers(FILES)}}
    document = describe_api(paths, servers=declared, webhooks={"sown": GET})
    project = open_sources(tmp_path, document, servers=[f"{PUBLIC}/"])

    copy = read_copy(project)
    assert f"{PUBLIC}/packets" in find_command(project)
    assert f"{FILES}/labels" in find_command(project, "/labels")
    assert PUBLIC not in repr(find_section(project, "sown"))
    assert (copy["servers"], copy["paths"]) == (list_servers(PUBLIC), paths)
    assert "localhost" not in repr(project.outline.pages)
    assert PUBLIC not in repr(project.api)


def test_an_operation_that_repeats_the_first_server_follows_the_setting(tmp_path):
    public = {"url": PUBLIC, "description": "Production"}
    paths = {"/packets": {"get": {"responses": OK, "servers": list_servers(LOCAL)}}}
    project = open_sources(tmp_path, describe_api(paths, servers=[{"url": LOCAL}, public]), servers=[PUBLIC])

    assert PUBLIC in find_command(project)
    assert [each.description for each in project.visible.api.sources[0].servers] == ["Production"]
    assert read_copy(project)["paths"]["/packets"]["get"]["servers"] == [public]


def test_a_swagger_download_gets_the_first_server(tmp_path):
    document = describe_swagger(host="localhost", paths={"/packets": {"get": {"responses": OK, "schemes": ["https"]}}})
    project = open_sources(tmp_path, document, servers=[PUBLIC, FILES])
    assert PUBLIC in find_command(project)
    assert read_copy(project) == describe_swagger(host="seeds.example", basePath="/v1", schemes=["https"])


def test_each_source_can_have_its_servers(tmp_path):
    names = ("packets", "labels")
    write_sources(
        tmp_path, {f"{name}.yaml": describe_api({f"/{name}": GET}, servers=list_servers(LOCAL)) for name in names}
    )
    sources = {name: str(tmp_path / f"{name}.yaml") for name in names}

    project = Project.from_sources(settings={"sources": sources, "servers": {"packets": [PUBLIC]}})
    assert PUBLIC in find_command(project)
    assert LOCAL in find_command(project, "/labels")
    with pytest.raises(ConfigError, match=r"'pakets'.*labels, packets"):
        find_command(Project.from_sources(settings={"sources": sources, "servers": {"pakets": [PUBLIC]}}))


@pytest.mark.parametrize(
    "url",
    [
        "seeds.example",
        "/v1",
        "https://",
        "https://a:b@seeds.example",
        "https://{host}",
        f"{PUBLIC}?key=1",
        "http://a b",
    ],
)
def test_a_server_must_be_a_plain_url(url):
    with pytest.raises(ConfigError, match="must be a base URL"):
        parse_config(f"servers: ['{url}']")


def test_application_json_is_preferred_to_a_shorter_name(tmp_path):
    media = {"schema": {"type": "object", "properties": {"variety": {"type": "string"}}}}
    body = {"description": "", "content": dict.fromkeys(("text/json", "application/json", "application/*+json"), media)}
    document = describe_api({"/packets": {"post": {"requestBody": body, "responses": {"200": body}}}})
    command = find_command(open_sources(tmp_path, document))
    assert "Content-Type: application/json" in command
    assert "Accept: application/json" in command


def test_path_parameters_are_in_the_order_of_the_path(tmp_path):
    path = "/shelves/{shelf}/packets/{name}"
    parameters = [{"name": name, "in": "path", "required": True, "type": "string"} for name in ("name", "shelf")]
    project = open_sources(tmp_path, describe_swagger(paths={path: {**GET, "parameters": parameters}}))
    assert [entry.name for entry in find_section(project, path).groups[0].entries] == ["shelf", "name"]
