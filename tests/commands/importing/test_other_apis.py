"""Two REST APIs never replace each other unasked, and the advice that an import prints works when it is followed."""

import re
import shlex
from contextlib import chdir

import pytest
from apiglot import Project, SourceError

from tests.support.small_sources import FAN, LAMP, rest_document, snapshot, write

V1 = "https://api.example.com/v1"


def orders(*more_paths, title="Orders", version="1", servers=(V1,), **more):
    info, urls = {"title": title, "version": version}, [{"url": url} for url in servers]
    return rest_document("/orders", "/orders/{id}", "/carts", *more_paths, info=info, servers=urls, **more)


def with_error_type(field, path, title):
    schema = {"type": "object", "properties": {field: {"type": "string"}}}
    return rest_document(path, title=title, components={"schemas": {"Error": schema}})


def list_paths(project):
    return {operation.path: operation.source for operation in Project.load(project).imported.standalone_operations}


@pytest.fixture
def run(apiglot, project):
    def import_files(*words, files=None, **options):
        write(project, files or {})
        with chdir(project):
            return apiglot("import", *words, **options)

    return import_files


@pytest.mark.parametrize(
    "other", [{"servers": ["https://api.example.com/v2"]}, {"title": "Ledger"}], ids=["server", "title"]
)
@pytest.mark.parametrize(
    "words", ["orders-v2.json", "orders-2.0.json", "b/orders-v1.json", "orders-v2.json --source two", "-"]
)
def test_another_api_with_the_same_paths_is_refused_and_the_advice_replaces_the_source(run, project, other, words):
    first = ("-",) if words == "-" else ("orders-v1.json",)
    run(*first, files={"orders-v1.json": orders("/old")}, stdin=orders("/old"))
    file, second = words.split()[0], orders("/new", version="2", **other)
    before = snapshot(project / "model")

    refusal = run(*words.split(), files={file: second}, stdin=second)

    assert refusal.exit_code == 3
    assert "would replace GET /carts, GET /orders" in refusal.stderr
    assert "To keep both, give each its own project." in refusal.stderr
    assert snapshot(project / "model") == before

    option, name = shlex.split(re.search(r"import it with (.*)\.$", refusal.stderr)[1])
    assert run(file, option, name, stdin=second).exit_code == 0
    assert list_paths(project) == dict.fromkeys(("/carts", "/new", "/orders", "/orders/{id}"), name)


def test_a_project_for_each_keeps_both(run, project, tmp_path):
    files = {"v1.json": orders("/old"), "v2.json": orders("/new", servers=["https://api.example.com/v2"])}
    assert "give each API its own project" in run("v1.json", "v2.json", "--check", files=files).stderr

    run("v1.json")
    Project.create(tmp_path / "v2", locales=["en"]).import_sources(project / "v2.json")

    assert (len(list_paths(project)), len(list_paths(tmp_path / "v2"))) == (4, 4)


def test_the_advice_for_a_source_of_the_settings_is_to_change_them(run, project):
    settings = (project / "apiglot.yml").read_text()
    run(files={"a.json": orders("/old"), "apiglot.yml": settings + "sources: {shop: a.json}\n"})

    refusal = run("b.json", files={"b.json": orders("/new", title="Sales")})
    assert "change the path of shop in `sources`" in refusal.stderr
    refusal = run(files={"apiglot.yml": settings + "sources: {sales: b.json}\n"})
    assert "list it alone under the name shop in `sources`" in refusal.stderr

    assert run(files={"apiglot.yml": settings + "sources: {shop: b.json}\n"}).exit_code == 0
    assert list_paths(project).keys() == {"/carts", "/new", "/orders", "/orders/{id}"}


def test_another_api_does_not_replace_a_type_of_the_same_name(project):
    write(project, {"a.json": with_error_type("code", "/a", "A"), "b.json": with_error_type("text", "/b", "B")})
    Project.load(project).import_sources(project / "a.json")

    with pytest.raises(SourceError, match=r"another title \('B', not 'A'\), but would replace Error of the source"):
        Project.load(project).import_sources(project / "b.json")


def with_status_type(schema, path, title):
    return rest_document(path, title=title, components={"schemas": {"Status": schema}})


STATUS = {"type": "string", "enum": ["open", "paid"], "description": "The state of an invoice."}


@pytest.mark.parametrize(
    "change", [{"enum": ["packed", "sent"]}, {"maxLength": 4}, {"description": "The state of a parcel."}], ids=str
)
def test_another_api_does_not_replace_a_type_that_differs_outside_its_fields(run, project, change):
    run("a.json", files={"a.json": with_status_type(STATUS, "/a", "A")})
    before = snapshot(project / "model")

    refusal = run("b.json", files={"b.json": with_status_type(STATUS | change, "/b", "B")})

    assert "would replace Status of the source a.json" in refusal.stderr
    assert snapshot(project / "model") == before


def test_two_apis_can_share_a_type(run, project):
    run("a.json", files={"a.json": with_status_type(STATUS, "/a", "A")})

    result = run("b.json", files={"b.json": with_status_type(STATUS, "/b", "B")})

    assert "replaced:" not in result.stderr
    assert list_paths(project).keys() == {"/a", "/b"}


def test_a_new_release_does_not_take_the_paths_of_another_api(run):
    run("a.json", files={"a.json": orders()})
    assert run("b.json", files={"b.json": rest_document("/users", title="Users")}).exit_code == 0

    assert run("b.json", files={"b.json": rest_document("/users", "/carts", title="Users")}).exit_code == 3


def test_apis_that_share_only_a_health_check_stand_side_by_side(run, project):
    run("s3.json", files={"s3.json": rest_document("/health", "/buckets", title="Storage")})
    run("s4.json", files={"s4.json": rest_document("/health", "/entries", title="Ledger")})

    assert list_paths(project).keys() == {"/health", "/buckets", "/entries"}


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ({}, {}),
        ({"title": "Orders API 1.8"}, {"title": "Orders api v1.9.0"}),
        ({}, {"servers": ["https://test.example.com/v1", "http://API.example.com/v1/"]}),
        ({"servers": []}, {}),
        ({"servers": ["/v1.41"]}, {"servers": ["/v1.42"]}),
        ({"servers": ["https://example.com/2026-01-01"]}, {"servers": ["https://example.com/2026-06-01"]}),
    ],
)
def test_a_new_release_replaces_the_old_one(run, project, old, new):
    run("api-1.8.json", files={"api-1.8.json": orders("/old", **old)})

    result = run("api-1.9.json", files={"api-1.9.json": orders("/new", version="2", **new)})

    assert "replaced: the source api-1.8.json with api-1.9.json" in result.stderr
    assert "/old" not in list_paths(project)


def test_a_file_can_change_its_own_title_and_server(run, project):
    run("api.json", files={"api.json": orders("/old")})

    assert run("api.json", files={"api.json": orders(title="Sales", servers=["https://example.org"])}).exit_code == 0
    assert "/old" not in list_paths(project)


def test_the_advice_about_a_kept_source_replaces_it(run, project):
    run("a.json", files={"a.json": rest_document("/a", title="A")})
    notices = run("b.json", files={"b.json": rest_document("/b", title="B")}).stderr

    run("b.json", *re.search(r"if this document replaces it, import it with (.*)", notices)[1].split())

    assert list_paths(project) == {"/b": "a.json"}
    assert [source.name for source in Project.load(project).imported.sources] == ["a.json"]


def test_the_advice_about_standard_input_adds_a_source(run, project):
    run("-", stdin=rest_document("/a", title="A"))
    other = rest_document("/b", title="B")
    assert "pass --source NAME to add this one" in run("-", stdin=other).stderr

    run("-", "--source", "b", stdin=other)

    assert list_paths(project) == {"/a": "stdin", "/b": "b"}


def test_the_advice_about_removed_kinds_keeps_both(run, project):
    run("all.yaml", files={"all.yaml": LAMP, "lamp.yaml": LAMP})
    assert "import each under its own --source name" in run("all.yaml", files={"all.yaml": FAN}).stderr

    run("lamp.yaml", "--source", "lamps")
    run("all.yaml", "--source", "fans")

    assert {page.kind for page in Project.load(project).imported.resources} == {"Lamp", "Fan"}
