"""A file has several types, and its first one is withheld: by the author, or because nothing public uses it."""

import json

import pytest

from tests.rest.seeds import Seeds, post
from tests.support.command_line import run_apiglot
from tests.support.small_sources import rest_document, write

pytestmark = pytest.mark.slow

SEED = "{name: Seed, fields: [{name: species, type: string}]}"
ORDER = "{name: Order, fields: [{name: depth, type: Depth, required: true}]}"
DEPTH = "{name: Depth, type: integer, example: deep}"
DRAFT = "{name: Draft, fields: [{name: note, type: string}]}"
HIDDEN = (post("audit", "Seed") + post("sow", "Order"), "hide: [audit]")
INTERNAL = (post("audit", "Seed", ", internal: true") + post("sow", "Order"), "")


@pytest.mark.parametrize(("operations", "settings"), [HIDDEN, INTERNAL], ids=["hide", "internal"])
def test_the_first_reached_type_names_the_page(tmp_path, operations, settings):
    types = "".join(f"- {entry}\n" for entry in (SEED, DRAFT, ORDER, DEPTH))
    text = f"slug: seed\nlinks: [{{text: Lab notes, url: 'https://lab.example'}}]\ndefinitions:\n{types}"
    seeds = Seeds(tmp_path, operations, [], settings=settings, files={"model/definitions/seed.yaml": text})

    assert ["order"] == seeds.list_type_pages()
    assert "{#post-sow-body-fields-depth" in seeds.read("operations/seeds")
    assert ["Depth", "Order"] == list(seeds.document["components"]["schemas"])
    assert not any(word in seeds.published for word in ("`Seed`", "/seed.md", "species", "Draft", "Lab notes"))
    # A mistake is still reported in the file that has it.
    assert "model/definitions/seed.yaml:7: Depth: the example" in seeds.output


@pytest.mark.parametrize(
    ("operation", "first"),
    [
        ("responses: [{code: 200, type: string, content: [{name: application/json, type: Order}]}]", SEED),
        ("body: {type: '[]object', facts: {items: {other_rules: [{not: {$ref: '#/definitions/Order'}}]}}}", SEED),
        ("body: {type: Order}", "{name: Seed, type: '[]Secret'}"),
    ],
    ids=["media type", "raw rule", "list of an internal type"],
)
def test_any_published_use_keeps_a_type(tmp_path, operation, first):
    operations = post("audit", "Seed", ", internal: true") + f"- {{method: PUT, path: /beds, {operation}}}"
    secret = {"model/definitions/secret.yaml": "definitions: [{name: Secret, type: string, internal: true}]"}

    assert ["order"] == Seeds(tmp_path, operations, [first, ORDER, DEPTH], files=secret).list_type_pages()


def test_a_discriminator_keeps_the_subtypes_that_it_selects_by_name(tmp_path):
    plant = "{name: Plant, discriminator: {field: sort}, fields: [{name: sort, type: string}]}"
    bulb = "{name: Bulb, type: Plant, fields: [{name: width, type: integer}]}"
    # Only a hidden operation names this subtype.
    clone = "{name: Clone, type: Plant, fields: [{name: lab, type: string}]}"
    operations = post("audit", "Seed") + post("clone", "Clone") + post("sow", "Plant")
    seeds = Seeds(tmp_path, operations, [SEED, plant, bulb, clone], settings="hide: [audit, clone]")

    assert ["Bulb", "Plant"] == list(seeds.document["components"]["schemas"])


@pytest.mark.parametrize(("operations", "settings"), [HIDDEN, INTERNAL], ids=["hide", "internal"])
def test_a_hidden_field_does_not_keep_its_type(tmp_path, operations, settings):
    settings = "hide: [Order.depth" + (", audit]" if settings else "]")
    seeds = Seeds(tmp_path, operations, [SEED, DEPTH, ORDER], settings=settings)

    assert ["order"] == seeds.list_type_pages()
    assert "Depth" not in seeds.published


def test_the_catalog_refers_to_the_folder_of_a_renamed_page(tmp_path):
    """No file has the page's name, and that of the real file is private."""
    Seeds(tmp_path, INTERNAL[0], [SEED, "{name: Order, type: string, description: What to sow.}"])

    catalog = (tmp_path / "locales/uk/LC_MESSAGES/common.po").read_text(encoding="utf-8")
    assert "#. Order\n#: model/definitions/ " in catalog


def test_a_renamed_page_does_not_take_the_url_of_another(tmp_path):
    other = {"model/definitions/order.yaml": "slug: order\ndefinitions: [{name: Invoice, type: string}]"}
    seeds = Seeds(tmp_path, INTERNAL[0], [SEED, ORDER, DEPTH], files=other)

    assert ["order", "order-2"] == seeds.list_type_pages()
    assert "Invoice" in seeds.read("definitions/order")


def test_an_inline_type_loses_the_name_of_its_private_owner(tmp_path):
    coat = "{name: Seed.coat, heading: Seed.coat, fields: [{name: hardness, type: integer}]}"
    operations = post("audit", "Seed") + post("sow", "Seed.coat")
    seeds = Seeds(tmp_path, operations, [SEED, coat], settings="hide: [audit]")

    assert ["coat"] == seeds.list_type_pages()
    assert "Seed.coat" not in seeds.read("definitions/coat") + seeds.read("operations/seeds")


@pytest.mark.parametrize(
    ("operations", "settings", "first"),
    [
        (HIDDEN[0], "hide: [Seed]", SEED),
        (HIDDEN[0], "hide: [Seed, audit]", SEED),
        (INTERNAL[0], "hide: [Seed]", SEED),
        (INTERNAL[0], "", SEED.replace("Seed,", "Seed, internal: true,")),
    ],
)
def test_a_withheld_first_type_takes_its_file_with_a_warning(tmp_path, operations, settings, first):
    seeds = Seeds(tmp_path, operations, [first, DRAFT, ORDER, DEPTH], settings=settings)

    assert [] == seeds.list_type_pages()
    assert "depth" not in seeds.published
    assert [
        "type-withheld model/definitions/seed.yaml:4: Order is withheld with Seed",
        "type-withheld model/definitions/seed.yaml:5: Depth is withheld with Seed",
    ] == sorted(warning.partition(",")[0] for warning in seeds.list_warnings())


def test_a_type_that_is_withheld_itself_gets_no_warning(tmp_path):
    assert [] == Seeds(tmp_path, HIDDEN[0], [SEED, ORDER, DEPTH], settings="hide: [Seed, Order]").list_warnings()


@pytest.mark.parametrize("settings", ["", "hide: [audit]\nshow_internal: true"])
def test_a_tag_without_operations_is_published_unless_it_is_internal(tmp_path, settings):
    tags = (
        "tags: [{name: Notes, description: For all.}, {name: Rentals, description: For staff., internal: true}]\n"
        "tag_groups: [{name: Launch, tags: [Rentals]}]"
    )
    seeds = Seeds(tmp_path, HIDDEN[0] + tags, [SEED, ORDER, DEPTH], settings=settings)

    assert "For all." in seeds.published
    assert {bool(settings)} == {word in seeds.published for word in ("For staff.", "Rentals", "Launch")}


def test_an_import_withholds_an_internal_tag_and_a_hidden_operation_from_its_export(tmp_path):
    tags = [{"name": "Rentals", "description": "For staff.", "x-internal": True}]
    write(tmp_path, {"shop.json": rest_document("/tools", "/audits", tags=tags)})
    root = tmp_path / "project"
    run_apiglot("init", root, tmp_path / "shop.json", "--locales", "en")
    with (root / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("hide: [GET /audits]\n")
    run_apiglot("sync", "--project", root)
    run_apiglot("generate", "--project", root, "--format", "source", "--output", tmp_path / "out.json")

    pages = "".join(path.read_text(encoding="utf-8") for path in root.glob("docs/en/**/*.md"))
    exported = json.loads((tmp_path / "out.json").read_text(encoding="utf-8"))
    assert ("/tools" in pages, "/audits" in pages, "For staff." in pages) == (True, False, False)
    assert (["/tools"], False) == (list(exported["paths"]), "For staff." in str(exported))
