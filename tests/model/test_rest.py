"""A hand-written type is a REST type unless a kind reaches it."""

import polib
import pytest
from apiglot.model.overlays.overlay import apply_overlays
from apiglot.model.rest import find_rest_pages
from apiglot.model.storage.files import load_model
from apiglot.project import Project
from msgspec.structs import replace

from tests.compat.upgrading import run
from tests.model.short_forms.lamp import LAMP, PAGE
from tests.support.small_sources import write

DISCOVERY = "operations: [{id: getBox, tag: Boxes, method: GET, path: /box, responses: [{code: 200, type: Box}]}]"
BOX = """\
definitions:
- name: Box
  description: One box,<br>which is flat.
  fields:
  - {name: width, type: integer, description: The width.}
  - {name: depth, type: integer, description: The depth.}
"""
DOCUMENT = """\
openapi: 3.0.3
info: {title: Shop, version: '1'}
paths:
  /box:
    get:
      tags: [Boxes]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Box'}}}}
components:
  schemas:
    Box:
      description: "One box.\\\\\\nIt is *flat*."
      properties: {width: {type: integer}, depth: {type: integer}}
"""
SHOP = {"discovery.yaml": DISCOVERY, "definitions/box.yaml": BOX}
SOCKET = {
    PAGE: LAMP.replace("'[]string'", "'[]Socket'"),
    "definitions/socket.yaml": "definitions: [{name: Socket, fields: [{name: pin, type: Pin}]}]",
    "definitions/pin.yaml": "definitions: [{name: Pin, fields: [{name: width, type: integer}]}]",
}


def list_rest_types(api):
    return [page.definitions[0].name for page in find_rest_pages(api)]


def write_model(root, files, locales="en"):
    root.mkdir(exist_ok=True)
    run(root, f"init . --locales {locales}")
    write(root / "model", files)


def read_box_page(root):
    run(root, "sync")
    return (root / "docs/en/reference/definitions/box.md").read_text()


@pytest.mark.parametrize("others", [{}, {PAGE: LAMP}, SOCKET])
def test_only_the_types_that_a_kind_reaches_belong_to_kubernetes(others):
    assert ["Box"] == list_rest_types(load_model(SHOP | others))


def test_a_type_stays_what_it_is_when_its_kind_is_hidden():
    api = apply_overlays(load_model(SHOP | SOCKET), ())

    assert ["Box"] == list_rest_types(replace(api, resources=()))


def test_a_kind_does_not_change_the_page_of_a_rest_type(tmp_path):
    write_model(tmp_path, SHOP)
    alone = read_box_page(tmp_path)
    write(tmp_path / "model", {PAGE: LAMP})

    assert alone == read_box_page(tmp_path)
    assert alone.index("`width`") < alone.index("`depth`")


def test_taking_over_an_imported_type_does_not_change_its_page(tmp_path):
    write_model(tmp_path, {})
    write(tmp_path, {"shop.yaml": DOCUMENT})
    run(tmp_path, "import shop.yaml")
    imported = read_box_page(tmp_path)
    file = tmp_path / "model/definitions/box.yaml"
    file.write_text(file.read_text().replace("source: shop.yaml\n", ""))

    assert imported == read_box_page(tmp_path)
    assert "source:" not in file.read_text()


@pytest.mark.parametrize(("others", "first"), [({}, "The width."), ({PAGE: LAMP}, "The depth.")])
def test_the_entries_of_a_rest_type_stay_where_version_0_9_put_them(tmp_path, others, first):
    write_model(tmp_path, SHOP | others)

    msgids = [message.msgid for message in Project(tmp_path).languages.api_messages]

    assert first == next(msgid for msgid in msgids if msgid in ("The width.", "The depth."))


def translate_as_version_0_9(tmp_path):
    """Two paragraphs give the msgids that the parser of Go comments made of the line break."""
    write_model(tmp_path, SHOP | {PAGE: LAMP}, locales="en,de")
    write(
        tmp_path / "model",
        {"definitions/box.yaml": BOX.replace("One box,<br>which is flat.", '"One box,\\n\\nwhich is flat."')},
    )
    run(tmp_path, "sync")
    catalog = polib.pofile(str(tmp_path / "locales/de/LC_MESSAGES/common.po"), wrapwidth=0)
    catalog.find("One box,").msgstr = "Eine Kiste,"
    catalog.find("which is flat.").msgstr = "die flach ist."
    catalog.save()
    write(tmp_path / "model", {"definitions/box.yaml": BOX})
    return catalog


def test_a_description_that_version_0_9_read_as_a_go_comment_stays_translated(tmp_path):
    catalog = translate_as_version_0_9(tmp_path)

    run(tmp_path, "sync")

    entry = polib.pofile(catalog.fpath).find("One box,<br>which is flat.")
    assert ("Eine Kiste,<br>die flach ist.", False) == (entry.msgstr, entry.fuzzy)


def test_such_a_description_stays_translated_in_a_project_that_shares_the_catalogs(tmp_path):
    translate_as_version_0_9(tmp_path / "lender")
    write_model(tmp_path / "shop", SHOP | {PAGE: LAMP}, locales="en,de")
    with (tmp_path / "shop/apiglot.yml").open("a") as settings:
        settings.write("translations: {shared: [../lender]}\n")

    run(tmp_path / "shop", "sync")

    assert "die flach ist." in (tmp_path / "shop/docs/de/reference/definitions/box.md").read_text()
