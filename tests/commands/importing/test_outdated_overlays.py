"""A key of `patch` or `badges` stops overriding a fact that the source changes, until its author confirms it."""

import json
import shutil

import pytest
import yaml
from apiglot.model.overlays.outdated import PatchedKey
from apiglot.model.overlays.patches import to_data
from apiglot.model.types import Json
from apiglot.project import Project

from tests.commands.importing.workspace import PAGE, Workspace
from tests.rest.pages import json_body, ref
from tests.sources.build import SPECS

OVERLAY = "model/overlay/light/lamp-v1.yaml"
SPEC = "com.example.light.v1.Lamp.spec"
COLOUR = "description: The colour of the bulb."
INDENT = "\n" + " " * 16


@pytest.fixture
def lamp(project, apiglot):
    shutil.copy(SPECS / "edits/lamp.yaml", project)
    lamp = Workspace(project, apiglot)
    lamp.edit("lamp.yaml", COLOUR, f"{COLOUR}{INDENT}enum: [red, blue]")
    lamp.run("import", project / "lamp.yaml")
    return lamp


def patch_fields(lamp, fields):
    lamp.write(OVERLAY, f"patch: {{definitions: {{{SPEC}: {{fields: {{{fields}}}}}}}}}\n")


def change_source(lamp, old, new, *options):
    lamp.edit("lamp.yaml", old, new)
    return lamp.run("import", lamp.root / "lamp.yaml", *options)


def confirm(workspace, overlay=OVERLAY):
    workspace.write(overlay, workspace.read(overlay).partition("based_on:")[0])


def list_fields(lamp):
    spec = next(type_ for type_ in Project(lamp.root).api.definitions() if type_.name == SPEC)
    return [field.name for field in spec.fields]


def test_pages_follow_the_source_until_the_patch_is_confirmed(lamp):
    patch_fields(lamp, "watts: {maximum: 60, exclusive_maximum: true, minimum: 5}")

    assert f"outdated: {OVERLAY}" in change_source(lamp, "1500", "40")

    watts = lamp.field("watts")
    assert (40, False, 5) == (watts.maximum, watts.exclusive_maximum, watts.minimum)
    assert f"the source changed the maximum of {SPEC}.watts; pages follow" in lamp.check()["overlay-outdated"]
    assert lamp.read(OVERLAY).endswith(
        f"format: 2\nbased_on:\n  /patch/definitions/{SPEC}/fields/watts/maximum: 1500\n"
    )

    confirm(lamp)
    assert "outdated" not in change_source(lamp, "7.5", "9")
    assert (60, {}) == (lamp.field("watts").maximum, lamp.check())

    change_source(lamp, "maximum: 40", "maximum: 30")
    assert 30 == lamp.field("watts").maximum


@pytest.mark.parametrize("last", [1500, 60])
def test_the_review_ends_when_the_source_goes_back_or_agrees(lamp, last):
    patch_fields(lamp, "watts: {maximum: 60}")
    change_source(lamp, "1500", "40")
    assert "outdated" not in change_source(lamp, "maximum: 40", "maximum: 30")
    assert 30 == lamp.field("watts").maximum

    change_source(lamp, "maximum: 30", f"maximum: {last}")

    assert (60, {}) == (lamp.field("watts").maximum, lamp.check())


@pytest.mark.parametrize(
    ("fields", "old", "new", "shown"),
    [
        ("watts: {default: null}", "7.5", "9", "9"),
        ("watts: {maximum: 60}", "maximum: 1500", "minimum: 1", "None"),
        ("watts: {minimum: 5}", "maximum: 1500", "minimum: 1", "1"),
        ("watts: {type: integer}", "type: number", "type: string", "string"),
        ("watts: {required: false}", "- colour", "- watts", "True"),
        ("watts: {internal: false}", "7.5", f"7.5{INDENT}x-internal: true", "True"),
        ("watts: {pattern: ours}", "maximum: 1500", "pattern: theirs", "theirs"),
    ],
)
def test_a_changed_fact_is_shown(lamp, fields, old, new, shown):
    patch_fields(lamp, fields)
    change_source(lamp, old, new)
    attribute = next(iter(yaml.safe_load(fields)["watts"]))
    assert shown == str(getattr(lamp.field("watts"), attribute))


def test_a_key_of_the_page_follows_the_source(lamp):
    lamp.write(OVERLAY, "patch: {short_names: [lp]}\n")
    change_source(lamp, "plural: lamps", "plural: lamps\n    shortNames: [la]")
    assert ("la", "lp") == Project(lamp.root).api.resources[0].short_names


def test_a_field_that_the_source_removes_is_not_brought_back(lamp):
    patch_fields(lamp, "watts: {type: integer, minimum: 1}")
    change_source(lamp, "watts:", "lumens:")

    assert ["colour", "lumens"] == list_fields(lamp)
    assert f"no longer has {SPEC}.watts" in lamp.check()["overlay-outdated"]
    confirm(lamp)
    assert "watts" in list_fields(lamp)


def test_an_import_names_the_patched_type_that_the_source_removes(lamp):
    patch_fields(lamp, "watts: {type: integer}")
    assert f"{SPEC!r} is not among the definitions" in change_source(lamp, "          spec:", "          status:")


def test_a_patched_list_keeps_only_its_additions_when_the_source_drops_the_list(lamp):
    change_source(lamp, "plural: lamps", "plural: lamps\n    shortNames: [la]")
    lamp.write(OVERLAY, "patch: {short_names: [la, lp]}\n")
    change_source(lamp, "shortNames: [la]", "")
    assert ("lp",) == Project(lamp.root).api.resources[0].short_names


def test_an_added_field_takes_the_facts_of_the_source_that_now_has_it(lamp):
    patch_fields(lamp, "lumens: {type: string, description: Ours.}")
    change_source(lamp, "watts:", "lumens:")
    assert ("number", "Ours.") == (str(lamp.field("lumens").type), lamp.field("lumens").description)


@pytest.mark.parametrize(
    ("patched", "stated", "shown"),
    [
        ("[red]", "[blue, green]", []),
        ("[red, ours]", "[blue, secret, covert]", ["ours"]),
        ("[red]", "[red, blue, secret]", ["red"]),
        ("[red]", "[red, secret]", ["red"]),
        ("[red, blue]", "[red, blue, secret]", ["red", "blue"]),
        ("[red, blue]", "[red, secret]", ["red"]),
        ("[red, blue, green]", "[red, blue, green, secret]", ["red", "blue", "green"]),
        ("[red, blue, ours]", "[red, blue, green]", ["red", "blue", "green", "ours"]),
        ("[red, blue, null]", "[red]", ["red", None]),
        ("[red, blue, ours]", "[]", []),
    ],
)
def test_an_enum_follows_the_source_and_keeps_additions_and_omissions(lamp, patched, stated, shown):
    patch_fields(lamp, f"colour: {{enum: {patched}}}")
    change_source(lamp, "[red, blue]", stated)
    assert shown == [value.value for value in lamp.field("colour").enum]


def test_the_first_enum_of_the_source_adds_nothing_to_a_patch_that_limits_the_values(api):
    import_schema(api, {"land": {"type": "string"}})
    patch_land(api, {"enum": ["DK", "SU"]})

    import_schema(api, {"land": {"type": "string", "enum": ["DK", "staff"]}})

    assert (Json("DK"),) == api.field("land").enum


def test_a_value_that_a_patch_leaves_out_loses_the_meaning_that_the_source_gives_it(api):
    def import_values(*values):
        meanings = [f"Means {value}." for value in values]
        import_schema(api, {"land": {"type": "string", "enum": values, "x-enum-descriptions": meanings}})

    import_values("DK", "staff")
    patch_land(api, {"enum": ["DK"]})
    assert ["Means DK."] == [meaning.description for meaning in api.field("land").values]

    import_values("DK", "staff", "crew")
    assert ["Means DK."] == [meaning.description for meaning in api.field("land").values]


@pytest.mark.parametrize(
    ("patched", "stated", "enum", "described"),
    [
        ("title: Hue", "enum: [red]", "red", "red"),
        ("title: Hue", "minLength: 1", "", "blue red ours"),
        ("enum: [red, blue, ours]", "enum: [red]", "red ours", "red ours"),
        ("default: red", f"enum: [red, blue]{INDENT}default: blue", "red blue", "blue red ours"),
    ],
)
def test_only_a_removed_value_loses_the_meaning_that_a_patch_gives_it(lamp, patched, stated, enum, described):
    meanings = [{"value": value, "description": "Ours."} for value in ("blue", "red", "ours")]
    patch_fields(lamp, f"colour: {{values: {json.dumps(meanings)}, {patched}}}")

    change_source(lamp, "enum: [red, blue]", stated)

    colour = lamp.field("colour")
    assert enum.split() == [value.value for value in colour.enum]
    assert described.split() == [meaning.value.value for meaning in colour.values]


@pytest.mark.parametrize(
    ("stated", "patched", "may_omit"), [("staff", None, True), ("red", "blue", False), (60, None, False)]
)
def test_a_patched_default_omits_something_only_if_it_removes_a_text(stated, patched, may_omit):
    assert may_omit == PatchedKey((), "default", patched, {"default": stated}).may_omit_items(stated)


def test_a_new_value_does_not_outdate_a_patch_of_other_keys(lamp):
    patch_fields(lamp, "colour: {max_length: 9}")
    assert "outdated" not in change_source(lamp, "[red, blue]", "[red, blue, green]")


def test_the_review_of_an_enum_says_that_its_field_is_gone(lamp):
    patch_fields(lamp, "colour: {type: string, enum: [red]}")
    change_source(lamp, "[red, blue]", "[red, green]")
    change_source(lamp, "colour:", "hue:")

    assert "lack its new items" not in lamp.run("check", "--verbose", "--only", "model")


def test_a_type_whose_fields_a_patch_removes_can_be_imported_again(lamp):
    lamp.write(OVERLAY, f"patch: {{definitions: {{{SPEC}: {{fields: null}}}}}}\n")
    change_source(lamp, "1500", "40")
    assert [] == list_fields(lamp)


@pytest.mark.parametrize(
    ("patched", "shown"),
    [("{rule: a, message: Ours.}, {rule: b}", ["new", "a", "b"]), ("{rule: a, message: Ours.}", ["a"])],
    ids=["adds a message", "also omits a rule"],
)
def test_a_new_rule_waits_unless_the_patch_only_adds(lamp, patched, shown):
    change_source(lamp, "maximum: 1500", "x-kubernetes-validations: [{rule: a}, {rule: b}]")
    patch_fields(lamp, f"watts: {{validations: [{patched}]}}")

    change_source(lamp, "{rule: b}", "{rule: b}, {rule: new}")

    assert sorted(shown) == sorted(validation.rule for validation in lamp.field("watts").validations)


def test_a_removal_and_an_internal_mark_always_apply(lamp):
    patch_fields(lamp, "watts: {internal: true}, colour: null")
    overlay = lamp.read(OVERLAY)
    change_source(lamp, "[red, blue]", "[red]")
    change_source(lamp, "7.5", f"9{INDENT}x-internal: true")
    change_source(lamp, "x-internal: true", "x-internal: false")

    assert (["watts"], True, overlay) == (list_fields(lamp), lamp.field("watts").internal, lamp.read(OVERLAY))


@pytest.mark.parametrize(
    ("key", "patched"), [("default", "null"), ("example", "public"), ("example", "null"), ("title", "Public")]
)
def test_a_patch_keeps_withholding_a_text_and_asks_for_a_review(lamp, key, patched):
    change_source(lamp, "enum: [red, blue]", f"{key}: secret")
    patch_fields(lamp, f"colour: {{{key}: {patched}}}")
    change_source(lamp, "secret", "secret2")

    assert "secret" not in repr(lamp.field("colour"))
    assert "review your value" in lamp.check()["overlay-outdated"]


def test_other_changes_of_the_source_and_manual_edits_leave_the_patch_in_force(lamp):
    patch_fields(lamp, "watts: {minimum: 1}")
    lamp.edit(PAGE, "maximum: 1500", "maximum: 100")
    change_source(lamp, "7.5", "9", "--keep-edits")

    assert (1, 100, {}) == (lamp.field("watts").minimum, lamp.field("watts").maximum, lamp.check())


def test_a_kept_edit_follows_a_source_that_changed_at_the_same_time(lamp):
    lamp.edit(PAGE, "maximum: 1500", "maximum: 100")
    change_source(lamp, "1500", "40", "--keep-edits")
    assert 40 == lamp.field("watts").maximum


def test_a_first_import_outdates_nothing(lamp):
    patch_fields(lamp, "watts: {maximum: 60}")
    lamp.downgrade()
    lamp.run("import", lamp.root / "lamp.yaml")
    assert (60, False) == (lamp.field("watts").maximum, "based_on" in lamp.read(OVERLAY))


@pytest.mark.parametrize("broken", ["colour: {max_length: 9}", "colour: 9", "colour: [type]"])
def test_a_patch_that_no_longer_applies_does_not_hide_another(lamp, broken):
    patch_fields(lamp, f"{broken}, watts: {{maximum: 60}}")
    lamp.edit("lamp.yaml", "colour:", "hue:")

    assert "colour" in change_source(lamp, "1500", "2000")
    assert "/watts/maximum: 1500" in lamp.read(OVERLAY)


@pytest.mark.parametrize(
    ("badge", "old", "new"),
    [
        ("default: 40", "7.5", "60"),
        ("default: null", "7.5", "60"),
        ("required: false", "- colour", "- watts"),
        ("deprecated: false", "The power of the bulb.", "'Deprecated: use lumens.'"),
        ("immutable: false", "maximum: 1500", "x-kubernetes-validations: [{rule: self == oldSelf}]"),
        ("stage: alpha", "The power of the bulb.", "This is a beta field."),
    ],
)
def test_a_badge_follows_the_source_until_it_is_confirmed(lamp, badge, old, new):
    lamp.write(OVERLAY, f"badges:\n  Lamp.spec.watts: {{{badge}, read_only: true}}\n")
    written = lamp.field("watts").badges
    change_source(lamp, old, new)

    assert type(written)(read_only=True) == lamp.field("watts").badges
    assert f"the source changed the {badge.partition(':')[0]} of Lamp.spec.watts" in lamp.check()["overlay-outdated"]
    confirm(lamp)
    assert written == lamp.field("watts").badges


def test_a_badge_of_a_kind_follows_its_deprecation(lamp):
    lamp.write(OVERLAY, "badges: {Lamp: {deprecated: false}}\n")
    change_source(lamp, "served: true", "served: true\n    deprecated: true")
    assert Project(lamp.root).api.resources[0].definitions[0].badges.deprecated is None


def test_a_badge_stays_when_the_source_changes_something_else(lamp):
    lamp.write(OVERLAY, "badges: {Lamp.spec.watts: {default: 40, stage: beta}}\n")
    change_source(lamp, "The power of the bulb.", "The wattage.")
    assert ("40", {}) == (str(lamp.field("watts").badges.default), lamp.check())


@pytest.mark.parametrize("pointer", ["/badges/Lamp.spec.watts/default", f"/patch/definitions/{SPEC}/fields/watts/type"])
def test_a_record_without_its_key_is_reported(lamp, pointer):
    lamp.write(OVERLAY, f"format: 2\nbased_on: {{{pointer}: 5}}\n")
    assert f"no longer has {pointer}; delete its `based_on` entry" in lamp.check()["overlay-outdated"]


LAYOUT = f"""\
examples:

texts:
    Lamp.spec.watts: >-
        The power,
        in watts.

patch:
    definitions:
        {SPEC}:
            fields:
                watts: {{maximum: 60}}

                colour:
                    example: 2.10
                    enum:
                        - red    # warm
                        # - green
                        - blue   # cold
"""


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_a_review_leaves_the_layout_of_an_overlay_alone(lamp, newline):
    file, written = lamp.root / OVERLAY, LAYOUT.replace("\n", newline).encode()
    lamp.write(OVERLAY, "")
    file.write_bytes(written)

    for old, new in [("1500", "40"), ("[red, blue]", "[red]"), ("maximum: 40", "maximum: 1500")]:
        change_source(lamp, old, new)
        assert file.read_bytes().startswith(written + f"format: 2{newline}based_on:{newline}".encode())
    change_source(lamp, "[red]", "[red, blue]")

    assert written == file.read_bytes()


def test_a_review_keeps_the_comments_and_sections_around_its_record(lamp):
    lamp.write(OVERLAY, LAYOUT)
    change_source(lamp, "1500", "40")
    later = "\n# Badges\nbadges:   {Lamp: {deprecated: true}}\n"
    lamp.write(OVERLAY, lamp.read(OVERLAY).replace("based_on:\n", "based_on:\n# Ask the lab.\n") + later)

    change_source(lamp, "The power of the bulb.", "The wattage.")
    assert lamp.read(OVERLAY).startswith(f"{LAYOUT}{later}format: 2\nbased_on:\n  # Ask the lab.\n")
    change_source(lamp, "maximum: 40", "maximum: 1500")
    record = "based_on:\n  Lamp.spec.watts: The power of the bulb.\n"
    assert f"{LAYOUT}{later}# Ask the lab.\n{record}" == lamp.read(OVERLAY)


@pytest.mark.parametrize(("entry", "fields"), [("lumens: null", ["colour"]), ("", ["colour", "lumens"])])
def test_an_import_stops_if_it_may_rename_a_removed_field(lamp, entry, fields):
    patch_fields(lamp, "watts: null")
    lamp.edit("lamp.yaml", "watts:", "lumens:")

    assert "no longer has watts, and adds lumens" in lamp.run("sync", code=3)
    assert ["colour"] == list_fields(lamp)
    assert "source-changed" in lamp.check()

    patch_fields(lamp, entry)
    lamp.run("sync")
    assert (fields, {}) == (list_fields(lamp), lamp.check())


def test_an_import_passes_if_a_removed_field_has_no_public_successor(lamp):
    patch_fields(lamp, "watts: null")
    change_source(lamp, "watts:", f"lumens:{INDENT}x-internal: true")
    assert lamp.field("lumens").internal


def test_an_overlay_of_a_newer_format_is_refused(lamp):
    lamp.write(OVERLAY, "format: 3\nnovelty: {}\n")
    assert "upgrade Apiglot" in lamp.run("update", code=3)


@pytest.mark.parametrize("patch", [{"servers": ["https://public.example"]}, {"tag": "Staff"}, {"summary": "Ours"}])
def test_a_patched_text_or_address_of_an_operation_stays(api, patch):
    def import_version(word):
        keys = {"summary": word, "tags": [word], "servers": [{"url": f"https://{word}.example"}]}
        import_operations(api, {"/lamps": keys})

    import_version("one")
    patch_operation(api, patch)
    (key,) = patch
    patched = getattr(read_operation(api), key)

    import_version("two")

    assert patched == getattr(read_operation(api), key)
    assert "review your value" in api.check()["overlay-outdated"]


def test_updating_the_record_confirms_a_patch_as_it_confirms_a_text(lamp):
    patch_fields(lamp, "watts: {maximum: 60}")
    change_source(lamp, "1500", "40")
    lamp.edit(OVERLAY, "maximum: 1500", "maximum: 40")
    assert (60, {}) == (lamp.field("watts").maximum, lamp.check())

    assert "outdated" in change_source(lamp, "maximum: 40", "maximum: 30")
    assert 30 == lamp.field("watts").maximum


@pytest.fixture
def api(project, apiglot):
    return Workspace(project, apiglot)


def import_schema(api, fields):
    schemas = {"Lamp": {"type": "object", "required": ["land"], "properties": fields}}
    schemas |= {name: {"type": "object", "properties": {"pin": {"type": "string"}}} for name in ("Key", "Token")}
    content = {"application/json": {"schema": {"$ref": "#/components/schemas/Lamp"}}}
    document = {"openapi": "3.0.3", "info": {"title": "Lamps", "version": "1"}, "components": {"schemas": schemas}}
    document["paths"] = {"/lamps": {"get": {"responses": {"200": {"description": "Fine.", "content": content}}}}}
    api.write("api.json", json.dumps(document))
    api.run("import", api.root / "api.json")


def patch_land(api, changes):
    patch = {"patch": {"definitions": {"Lamp": {"fields": {"land": changes}}}}}
    api.write("model/overlay/definitions/lamp.yaml", json.dumps(patch))


@pytest.mark.parametrize(
    ("read_before", "read_now", "patch", "is_before_format_10"),
    [
        ({"type": "string", "enum": [False, "DK"]}, {"enum": ["NO", "DK"]}, {"enum": ["DK"]}, False),
        ({"type": "string", "default": 2.1}, {"default": "2.10"}, {"default": "3.0"}, False),
        ({"type": "integer"}, {"default": 0}, {"default": 5}, True),
    ],
)
def test_an_upgrade_that_reads_the_same_source_better_outdates_nothing(
    api, read_before, read_now, patch, is_before_format_10
):
    import_schema(api, {"land": read_before})
    if is_before_format_10:
        api.edit("model/api.yaml", "keeps_zero_defaults: true", "keeps_zero_defaults: false")
    patch_land(api, patch)
    patched = api.field("land")

    import_schema(api, {"land": read_before | read_now})

    assert (patched, False) == (api.field("land"), "overlay-outdated" in api.check())


@pytest.mark.parametrize(
    ("before", "after", "shown"),
    [
        (ref("Key"), ref("Token"), "string"),
        (ref("Key"), {"type": "integer"}, "integer"),
        ({"type": "integer"}, ref("Token"), 'ref("Token")'),
    ],
)
def test_a_patched_type_follows_the_source_unless_that_may_have_renamed_a_withheld_one(api, before, after, shown):
    import_schema(api, {"land": before})
    patch_land(api, {"type": "string"})

    import_schema(api, {"land": after})

    assert (shown, True) == (str(api.field("land").type), "overlay-outdated" in api.check())


def test_an_added_field_takes_the_named_type_of_the_source_that_now_has_it(api):
    import_schema(api, {"id": {"type": "string"}})
    patch_land(api, {"type": "string"})

    import_schema(api, {"land": ref("Token")})

    assert 'ref("Token")' == str(api.field("land").type)


def test_objects_of_one_name_are_different_values_of_an_enum(api):
    public, private = {"name": "plan", "level": 1}, {"name": "plan", "level": 9}
    import_schema(api, {"land": {"enum": [public, "staff"]}})
    patch_land(api, {"enum": [public]})

    import_schema(api, {"land": {"enum": [public, private]}})

    assert (Json(public),) == api.field("land").enum


def query(name, description="A filter.", **keys):
    return {"name": name, "in": "query", "description": description, "schema": {"type": "string"}, **keys}


def import_operations(api, operations, code=0):
    """Import a document with the given keys in the `get` of each path."""
    paths = {
        path: {"get": {"responses": {"200": {"description": "Fine."}}, **keys}} for path, keys in operations.items()
    }
    schemes = {name: {"type": "apiKey", "in": "header", "name": name} for name in ("key", "token", "staff")}
    document = {"openapi": "3.0.3", "info": {"title": "Lamps", "version": "1"}, "paths": paths}
    api.write("api.json", json.dumps(document | {"components": {"securitySchemes": schemes}}))
    return api.run("import", api.root / "api.json", code=code)


def test_an_import_stops_if_it_may_rename_a_removed_operation(api):
    import_operations(api, {"/lamps": {}, "/admin": {}, "/debug": {}})
    api.write("model/overlay/discovery.yaml", "patch: {operations: {GET /admin: null, GET /debug: null}}")

    import_operations(api, {"/lamps": {}, "/admin": {}})
    assert "and adds GET /staff" in import_operations(api, {"/lamps": {}, "/staff": {}}, code=3)


def test_an_operation_that_the_source_removes_is_not_brought_back(api):
    import_operations(api, {"/lamps": {}, "/bulbs": {}})
    patch_operation(api, {"id": "listLamps"})

    import_operations(api, {"/bulbs": {}})

    assert ["/bulbs"] == [operation.path for operation in Project(api.root).api.standalone_operations]


@pytest.mark.parametrize("by_hand", [False, True])
def test_an_internal_mark_follows_a_parameter_to_its_new_key(api, by_hand):
    operations = {path: {"parameters": [query("debug")]} for path in ("/a", "/b", "/c")}
    import_operations(api, operations)
    if by_hand:
        api.edit("model/parameters.yaml", "  name: debug\n", "  name: debug\n  internal: true\n")
    else:
        api.write("model/overlay/parameters.yaml", "patch: {parameters: {debug: {internal: true}}}")
    api.edit("api.json", "A filter.", "Reworded.")

    output = api.run("import", api.root / "api.json", "--keep-edits")

    assert "`internal`, for the changed parameter debug." in output
    assert [True, True] == [parameter.internal for parameter in Project(api.root).api.parameters]
    assert "review:" not in output


def test_an_internal_mark_does_not_spread_to_an_equal_public_parameter(api):
    def import_version(*texts):
        import_operations(api, {f"/{n}": {"parameters": [query("debug", text)]} for n, text in enumerate(texts)})
        return Project(api.root).internal.parameters

    import_version("Private.", "Private.", "Public.")
    api.write("model/overlay/parameters.yaml", "patch: {parameters: {debug: {internal: true}}}")

    for _ in range(2):
        assert import_version("Private.", "Public.", "Public.") == ("GET /0 debug", "GET /1 debug")


def patch_operation(api, changes):
    api.write("model/overlay/discovery.yaml", yaml.safe_dump({"patch": {"operations": {"GET /lamps": changes}}}))


def read_operation(api):
    """Return `GET /lamps` as it is published."""
    operations = Project(api.root).internal.api.standalone_operations
    return next(operation for operation in operations if operation.path == "/lamps")


def copy_responses(operation):
    return Json(to_data(operation)["responses"]).value


def parse_responses(text):
    """Read `201:Made 409!` as two responses, of which the second is internal and has the description `Text`."""
    for word in text.split():
        code, _, description = word.removesuffix("!").partition(":")
        yield code, description or "Text", word.endswith("!")


def import_responses(api, text):
    responses = {code: {"description": words, "x-internal": mark} for code, words, mark in parse_responses(text)}
    import_operations(api, {"/lamps": {"responses": responses}})


@pytest.mark.parametrize(
    ("patched", "stated", "shown"),
    [
        ("201 409 429", "201:Fixed 409", "201:Fixed 409 429"),
        ("201 409 503", "201:Fixed", "201:Fixed 503"),
        ("201 409 503", "201 404 409", "201 404 409 503"),
        ("201 409 503", "201 409!", "201 503"),
        ("201 409 503:Ours", "201 409 503", "201 409 503:Ours"),
        ("201 409 503:Ours", "201 409 503!", "201 409"),
        ("201 503", "201:Fixed 409 418", "201:Fixed 503"),
        ("201 503", "201! 409", "503"),
        ("201", "200 409", ""),
        ("201", "201 410", "201"),
        ("201 409!", "201:Fixed 409:Fixed", "201:Fixed"),
        ("201 409! 503", "201 410", "201 503"),
        ("201 409:Ours", "201:Fixed 409:Fixed", "201:Fixed 409:Ours"),
        ("201 409:Ours", "201 409!", "201"),
    ],
)
def test_patched_responses_follow_the_source_one_by_one(api, patched, stated, shown):
    import_responses(api, "201 409")
    responses = [
        {"code": code, "description": words, "internal": mark} for code, words, mark in parse_responses(patched)
    ]
    patch_operation(api, {"responses": [{key: value for key, value in each.items() if value} for each in responses]})

    import_responses(api, stated)

    published = [(response.code, response.description, False) for response in read_operation(api).responses]
    assert list(parse_responses(shown)) == published
    assert "pages may lack its new items" in api.check()["overlay-outdated"]


def test_a_patch_keeps_its_copy_of_a_mark_that_the_source_removes(api):
    import_responses(api, "201 409!")
    patch_operation(api, {"responses": copy_responses(Project(api.root).api.standalone_operations[0])})

    import_responses(api, "201 409")

    assert ["201"] == [response.code for response in read_operation(api).responses]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ([query("filter.age"), query("debug")], [query("filter.staff"), query("debug")]),
        ([query("id"), query("id", **{"in": "header"})], [query("id", "New.", **{"in": "header"})]),
    ],
    ids=["a dot in the name", "a namesake"],
)
def test_a_parameter_does_not_take_the_place_of_one_with_a_similar_key(api, before, after):
    import_operations(api, {"/lamps": {"parameters": before}})
    patch_operation(api, {"parameters": list(read_operation(api).parameters[:1])})

    import_operations(api, {"/lamps": {"parameters": after}})

    assert () == read_operation(api).parameters


@pytest.mark.parametrize(
    ("patched", "stated", "shown"),
    [
        ("room debug page", [query("room"), query("debug"), query("floor", required=True)], "room debug floor page"),
        ("room debug page", [query("room"), query("debug"), query("page", "Its own.")], "room debug page"),
        ("room", [query("room", "Reworded."), query("debug", "Reworded.")], "room.lamps"),
        ("room", [query("area"), query("debug")], ""),
        ("room", [query("area"), query("trace")], ""),
        ("room debug page", [], "page"),
    ],
)
def test_patched_parameters_follow_the_source_one_by_one(api, patched, stated, shown):
    def import_version(parameters):
        others = {"parameters": [query("room"), query("debug"), query("page")]}
        import_operations(api, {"/lamps": {"tags": ["lamps"], "parameters": parameters}, "/bulbs": others})

    import_version([query("room"), query("debug")])
    patch_operation(api, {"parameters": patched.split()})

    import_version(stated)

    assert sorted(shown.split()) == sorted(read_operation(api).parameters)


def respond(*headers, **keys):
    described = {name: {"schema": {"type": "string"}} for name in headers}
    return {"responses": {"200": {"description": "Fine.", "headers": described, **keys}}}


def accept(**examples):
    return {"requestBody": {"content": {"text/plain": {"schema": {"type": "string"}, "examples": examples}}}}


@pytest.mark.parametrize(
    ("key", "public", "private"),
    [
        ("parameters", {"parameters": [query("room")]}, {"parameters": [query("room"), query("staff")]}),
        ("parameters", {}, {"parameters": [query("staff")]}),
        ("security", {"security": [{"key": []}]}, {"security": [{"key": []}, {"staff": []}]}),
        ("responses", respond(), {"responses": respond()["responses"] | {"418": {"description": "For staff."}}}),
        ("responses", respond("rate"), respond("rate", "staff")),
        ("responses", respond(), respond("staff")),
        ("body", accept(one={"value": "a"}), accept(one={"value": "a"}, two={"value": "staff"})),
    ],
)
def test_a_part_that_a_patch_leaves_out_stays_out_when_the_source_drops_it_and_brings_it_back(
    api, key, public, private
):
    import_operations(api, {"/lamps": public})
    patch_operation(api, {key: Json(to_data(read_operation(api)).get(key, [])).value})

    for version in (private, public, private):
        import_operations(api, {"/lamps": version})
        assert "staff" not in repr(read_operation(api))


def test_a_header_that_a_patch_leaves_out_stays_out_when_the_source_renames_it_and_a_response(api):
    def import_version(header, code):
        import_operations(
            api, {"/lamps": {"responses": respond("rate", header)["responses"] | {code: {"description": "No."}}}}
        )

    import_version("staff", "409")
    fine, refused = copy_responses(read_operation(api))
    patch_operation(api, {"responses": [fine | {"headers": fine["headers"][:1]}, refused]})

    import_version("crew", "410")

    shown = {response.code: [header.name for header in response.headers] for response in read_operation(api).responses}
    assert {"200": ["rate"]} == shown


def test_a_header_that_takes_the_place_of_another_waits_in_a_patch_that_omits_a_response(api):
    def import_version(header):
        import_operations(
            api, {"/lamps": {"responses": respond(header)["responses"] | {"409": {"description": "No."}}}}
        )

    import_version("rate")
    patch_operation(api, {"responses": copy_responses(read_operation(api))[:1]})

    import_version("staff")

    assert [()] == [response.headers for response in read_operation(api).responses]


@pytest.mark.parametrize(
    ("changes", "is_shown"),
    [
        ({}, True),
        ({"facts": {"max_length": 9}}, True),
        ({"type": "integer"}, True),
        ({"type": None}, False),
        ({"examples": None}, False),
        ({"examples": [{"value": {"a": 1}, "media_type": "application/json"}]}, False),
        ({"examples": [{"value": ["a"], "media_type": "application/json"}]}, False),
        ({"headers": [{"name": "ours", "type": "string", "internal": True}]}, False),
    ],
    ids=str,
)
def test_the_first_header_of_a_response_waits_unless_the_patch_only_adds(api, changes, is_shown):
    def import_version(example, *headers):
        import_operations(api, {"/lamps": respond(*headers, **json_body({"type": "string"}, example=example))})

    import_version(7)
    (fine,) = copy_responses(read_operation(api))
    fine = {key: value for key, value in (fine | changes).items() if value}
    patch_operation(api, {"responses": [fine, {"code": "429", "description": "Slow down."}]})

    import_version(8, "rate")

    assert is_shown == bool(read_operation(api).responses[0].headers)


@pytest.mark.parametrize(("before", "shown"), [({}, "integer"), (json_body({"type": "string"}), "None")])
def test_a_response_gets_its_first_type_but_not_one_that_the_patch_leaves_out(api, before, shown):
    import_operations(api, {"/lamps": respond("staff", **before)})
    patch_operation(api, {"responses": [{"code": "200", "description": "Ours."}]})

    import_operations(api, {"/lamps": respond("staff", **json_body({"type": "integer"}))})

    assert shown == str(read_operation(api).responses[0].type)


def test_a_patch_that_adds_a_credential_follows_a_change_of_security(api):
    import_operations(api, {"/lamps": {"security": [{"key": []}]}})
    patch_operation(api, {"security": [[{"scheme": "key"}], [{"scheme": "staff"}]]})

    import_operations(api, {"/lamps": {"security": [{"token": []}]}})

    assert ["token", "staff"] == [credential.scheme for (credential,) in read_operation(api).security]


@pytest.mark.parametrize(("security", "shown"), [([{"token": []}, {"staff": []}], ["key"]), ([], [])])
def test_an_operation_needs_a_credential_while_its_new_one_waits(api, security, shown):
    import_operations(api, {"/lamps": {"security": [{"key": []}, {"staff": []}]}})
    patch_operation(api, {"security": [[{"scheme": "key"}]]})

    import_operations(api, {"/lamps": {"security": security}})

    assert shown == [credential.scheme for (credential,) in read_operation(api).security]


def test_a_patched_body_follows_the_mark_of_an_example(api):
    import_operations(api, {"/lamps": accept(one={"value": "a"}, two={"value": "staff"})})
    patch_operation(api, {"body": Json(to_data(read_operation(api))["body"] | {"description": "Ours."}).value})

    import_operations(api, {"/lamps": accept(one={"value": "b"}, two={"value": "staff", "x-internal": True})})

    body = read_operation(api).body
    assert ("Ours.", ["b"]) == (body.description, [example.value.value for example in body.examples])


def test_a_patched_body_goes_when_the_source_removes_it(api):
    import_operations(api, {"/lamps": accept()})
    patch_operation(api, {"body": {"type": "string", "description": "Ours."}})

    import_operations(api, {"/lamps": {}})

    assert read_operation(api).body is None


def test_patched_items_follow_a_lower_limit_and_a_new_value(api):
    def import_items(**keywords):
        import_schema(api, {"land": {"type": "array", "items": {"type": "integer", **keywords}}})

    import_items(maximum=300, enum=[1, 2])
    patch_land(api, {"items": {"maximum": 254, "minimum": 1, "enum": [1, 2, 9]}})

    import_items(maximum=10, enum=[1, 2, 3])

    items = api.field("land").items
    assert (10, 1, [1, 2, 3, 9]) == (items.maximum, items.minimum, [value.value for value in items.enum])


@pytest.mark.parametrize(
    ("stated", "shown"),
    [({"maximum": 300, "format": "int32"}, (254, "")), ({}, (None, ""))],
    ids=["another keyword is added", "all keywords are removed"],
)
def test_patched_items_keep_what_the_source_has_not_changed(api, stated, shown):
    def import_items(**keywords):
        import_schema(api, {"land": {"type": "array", "items": {"type": "integer", **keywords}}})

    import_items(maximum=300, title="Size of one")
    patch_land(api, {"items": {"maximum": 254, "minimum": 1, "title": "Size of one"}})

    import_items(**stated)

    items = api.field("land").items
    assert (1, *shown) == (items.minimum, items.maximum, items.title)
