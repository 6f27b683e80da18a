"""An entry of `$defs` has one page, unless it is private."""

import pytest
import yaml
from apiglot.project import Project

from tests.commands.privacy.projects import configure
from tests.rest.internal_parts import MARK, create_project
from tests.rest.pages import describe_api, json_body, ref
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

pytestmark = pytest.mark.slow


def describe(text):
    return {"type": "object", "properties": {"size": {"type": "integer", "description": text}}}


def describe_trips(**schemas):
    return describe_api({"/trips": {"get": {"responses": {"200": json_body(ref("Trip"))}}}}, schemas)


def index_pages(project):
    """Return the page of each text of the form `About X.`."""
    Project.load(project).generate(locales=["en"])
    pages = sorted((project / "docs/en/reference/definitions").glob("*.md"))
    return {
        page.stem: page.read_text().partition("About ")[2].partition(".")[0] for page in pages if page.stem != "index"
    }


LEG = {
    "properties": {"quay": ref("Trip/allOf/0/properties/leg/$defs/quay")},
    "$defs": {"quay": describe("About quay.")},
}
MERGED = describe_trips(Trip={"allOf": [{"properties": {"leg": LEG}}]})


@pytest.mark.parametrize("wrap", [lambda schema: schema, lambda schema: {"allOf": [schema]}], ids=["plain", "allOf"])
@pytest.mark.parametrize("user", [{}, {"prefixItems": [ref("Trip/$defs/Part")]}], ids=["unused", "prefixItems"])
def test_a_definition_of_a_public_type_needs_no_reference(tmp_path, wrap, user):
    trip = wrap({"properties": {"legs": {"type": "array"} | user}, "$defs": {"Part": describe("About part.")}})

    assert index_pages(create_project(tmp_path, describe_trips(Trip=trip)))["part"] == "part"


@pytest.mark.parametrize("mark", [{}, MARK])
def test_namesakes_keep_their_urls_if_one_is_private(tmp_path, mark):
    schemas = {name: {"$defs": {"Part": describe(f"About {name}.")}} for name in ("Audit", "Boat", "Trip")}
    schemas["Audit"] |= mark

    pages = index_pages(create_project(tmp_path, describe_trips(**schemas)))

    assert (pages.get("part"), pages["boat-part"], pages["trip-part"]) == (None if mark else "Audit", "Boat", "Trip")


@pytest.mark.parametrize("mark", [{}, MARK])
def test_hide_can_name_an_unused_definition(tmp_path, mark):
    document = describe_trips(Trip=describe("Public."), Audit=mark | {"$defs": {"Part": describe("About part.")}})
    project = create_project(tmp_path, document, "hide: [Part]\n")

    run_apiglot("sync", cwd=project)
    run_apiglot("build", "--strict", "--locale", "en", cwd=project)

    assert "part" not in index_pages(project)


def test_another_document_can_use_a_definition_of_a_marked_type(tmp_path):
    audits = describe_api({}, {"Audit": MARK | {"$defs": {"Part": describe("About part.")}}})
    trips = describe_trips(Trip={"properties": {"part": {"$ref": "a.yaml#/components/schemas/Audit/$defs/Part"}}})
    write(tmp_path, {"api/a.yaml": yaml.safe_dump(audits), "api/b.yaml": yaml.safe_dump(trips)})

    run_apiglot("init", ".", "api", "--locales", "en", cwd=tmp_path)

    assert index_pages(tmp_path)["part"] == "part"


def test_the_url_of_a_duplicate_forwards_to_the_only_page(tmp_path):
    project = create_project(tmp_path, MERGED)

    Project.load(project).build(locales=["en"])

    assert index_pages(project) == {"leg-quay": "quay", "trip": ""}
    assert "leg-quay/" in (project / "site/en/reference/definitions/quay/index.html").read_text()


@pytest.mark.parametrize("has_overlay", [False, True])
def test_hide_and_overlays_can_still_name_a_duplicate(tmp_path, has_overlay):
    # With a declared type of that name, the model is that of 0.20.0, which read the definition twice.
    project = create_project(tmp_path, describe_trips(**MERGED["components"]["schemas"], Quay=describe("")))
    if has_overlay:
        write(project, {"model/overlay/definitions/quay.yaml": "texts: {Quay.size: About the length.}"})
    else:
        configure(project, hide=["Quay"])
    run_apiglot("sync", cwd=project)
    write(project, {"api.yaml": yaml.safe_dump(MERGED)})

    assert "x-internal" not in run_apiglot("sync", cwd=project).output

    run_apiglot("build", "--strict", "--locale", "en", cwd=project)
    assert index_pages(project) == {"leg-quay": "quay", "trip": ""}
    assert (project / "site/en/openapi.json").is_file()


def test_the_redirect_of_a_duplicate_survives_the_import_of_another_source(tmp_path):
    project = create_project(tmp_path, MERGED)
    write(project, {"boats.yaml": yaml.safe_dump(describe_api({}, {"Boat": describe("")}))})

    run_apiglot("import", "boats.yaml", cwd=project)

    assert [(page.stem, page.type) for page in Project.load(project).api.former] == [("definitions/quay", "LegQuay")]
