"""Changes to how a body is written: the names in XML, and the encoding of a form's fields."""

import pytest
from apiglot.changes.diff import find_changes
from apiglot.model.api import Omission
from msgspec.structs import replace

from tests.changes.verdict_cases import parse_table, schema, worst_effect
from tests.sources.build import api, v2, v3

FORM = schema(
    "properties: {name: STR, tags: {type: array, items: STR}, size: {properties: {width: INT}},"
    " images: {anyOf: [STR, {type: array, items: STR}]}}"
)


def parse(text):
    return schema(text.replace("@", "#/components/schemas/"))


def import_body(body, types="", *, media_type="application/xml", in_response=False):
    message = {"content": {media_type: {"schema": parse(body)}}}
    operation = {"responses": {"200": message}} if in_response else {"requestBody": message}
    return api(v3(parse(types or "-"), {"/pets": {"post": operation}}))


def import_pet(pet, *, name="Pet", **options):
    return import_body(f"$ref: '@{name}'", f"{name}: {{{pet}}}, Tag: {{type: string, xml: {{name: tag}}}}", **options)


def import_field(field, **options):
    return import_pet(f"properties: {{id: {{{field}}}, parent: {{$ref: '@Pet'}}}}", **options)


def import_form(encoding, form=FORM, **operation):
    content = {"multipart/form-data": {"schema": form, "encoding": schema(encoding)}}
    return api(v3({}, {"/pets": {"post": {"requestBody": {"content": content}, **operation}}}))


def list_encodings(base, revision):
    changes = find_changes(base, revision)
    return [(change.base, change.revision) for change in changes if change.rule == "serialization-changed"]


def list_paths(base, revision):
    return [change.path for change in find_changes(base, revision) if change.rule == "serialization-changed"]


XML_CHANGES = """
xml: {name: a} | xml: {name: b} | <a> | <b>
type: string | type: string, xml: {name: b} | <id> | <b>
type: string | type: string, xml: {attribute: true} | <id> | @id
xml: {namespace: 'urn:a'} | xml: {namespace: 'urn:b'} | <{urn:a}id> | <{urn:b}id>
type: array, items: STR | type: array, items: STR, xml: {wrapped: true} | <id> | <id><id>
type: array, items: STR | type: array, items: {$ref: '@Tag'} | <id> | <tag>
properties: {a: STR} | properties: {a: {type: string, xml: {name: b}}} | <a> | <b>
oneOf: [{properties: {a: STR}}, INT] | oneOf: [{properties: {a: {type: string, xml: {name: b}}}}, INT] | <a> | <b>
"""
SAME_XML = """
type: string | type: string, xml: {name: id}
type: array, items: STR | type: array, items: STR, xml: {name: unwrapped}
xml: {namespace: 'urn:a', prefix: a} | xml: {namespace: 'urn:a', prefix: b}
type: string, xml: {name: tag} | $ref: '@Tag'
type: string | type: array, items: STR, xml: {wrapped: true}
"""


@pytest.mark.parametrize("in_response", [False, True])
@pytest.mark.parametrize(("old", "new", "old_name", "new_name"), parse_table(XML_CHANGES))
def test_another_name_in_xml_is_breaking(old, new, old_name, new_name, in_response):
    models = [import_field(field, in_response=in_response) for field in (old, new)]

    assert list_encodings(*models) == [(old_name, new_name)]
    assert worst_effect(find_changes(*models)) == "breaking"


@pytest.mark.parametrize(("old", "new"), parse_table(SAME_XML))
def test_another_spelling_of_the_same_xml_is_no_change(old, new):
    assert list_encodings(import_field(old), import_field(new)) == []


CAT = "Cat: {type: object, xml: {name: NAME}}"
LIVES = "properties: {lives: {type: integer, xml: {name: NAME}}}"
PARENT = "Pet: {properties: {kind: STR}, discriminator: {propertyName: kind}}"
RENAMES = [
    ("type: array, items: {$ref: '@Cat'}", CAT, "Cat"),
    ("oneOf: [{$ref: '@Cat'}, STR]", CAT, "Cat"),
    ("properties: {pet: {oneOf: [{$ref: '@Cat'}, STR]}}", CAT, "Cat"),
    ("properties: {a: {$ref: '@Cat'}, b: {type: array, items: {$ref: '@Cat'}}}", CAT, "Cat"),
    ("additionalProperties: {$ref: '@Cat'}", f"Cat: {{{LIVES}}}", "Cat.lives"),
    ("$ref: '@Pet'", f"{PARENT}, Cat: {{allOf: [{{$ref: '@Pet'}}, {{{LIVES}}}]}}", "Cat.lives"),
    (
        "properties: {a: {$ref: '@Pet'}, b: {$ref: '@Cat'}}",
        f"Pet: {{{LIVES}}}, Cat: {{allOf: [{{$ref: '@Pet'}}, {{properties: {{id: STR}}}}]}}",
        "Pet.lives",
    ),
    ("$ref: '@Cat'", f"Cat: {{oneOf: [{{type: array, items: {{$ref: '@Cat'}}}}, {{{LIVES}}}]}}", "Cat.option2.lives"),
    ("$ref: '@Cat'", "Cat: {type: array, items: {$ref: '@Cat'}, xml: {name: NAME, wrapped: true}}", "Cat"),
    ("type: array, items: STR, xml: {name: NAME, wrapped: true}", "", "POST /pets body"),
]


@pytest.mark.parametrize(("body", "types", "path"), RENAMES)
def test_a_new_name_is_reported_once_where_it_is_stated(body, types, path):
    models = [import_body(body.replace("NAME", name), types.replace("NAME", name)) for name in "ab"]

    assert list_paths(*models) == [path]


def test_a_type_that_many_bodies_use_has_one_change():
    def import_pets(name):
        content = {media: {"schema": parse("$ref: '@Cat'")} for media in ("application/xml", "text/xml")}
        operation = {"requestBody": {"content": content}, "responses": {"200": {"content": content}}}
        types = parse(f"Cat: {{{LIVES}, xml: {{name: NAME}}}}".replace("NAME", name))
        return api(v3(types, {"/pets": {"post": operation, "put": operation}}))

    assert list_paths(import_pets("a"), import_pets("b")) == ["Cat", "Cat.lives"]


def test_the_names_inside_a_renamed_alternative_are_compared():
    base = import_body("oneOf: [{$ref: '@Cat'}, STR]", f"Cat: {{{LIVES}, xml: {{name: cat}}}}")
    revision = import_body("oneOf: [STR, {$ref: '@Kitten'}]", "Kitten: {properties: {lives: INT}, xml: {name: cat}}")

    assert list_paths(base, revision) == ["Kitten.lives"]


@pytest.mark.parametrize("child", ["prefix: b", "prefix: b, namespace: 'urn:a'"])
def test_a_prefix_stands_for_the_namespace_that_the_document_gives_it(child):
    base = import_pet("xml: {prefix: a, namespace: 'urn:a'}, properties: {id: {xml: {prefix: a}}}")
    revision = import_pet(f"xml: {{prefix: b, namespace: 'urn:a'}}, properties: {{id: {{xml: {{{child}}}}}}}")

    assert list_encodings(base, revision) == []


def test_the_name_of_a_field_that_is_never_sent_does_not_matter():
    assert list_encodings(*(import_field(f"readOnly: true, xml: {{name: {name}}}") for name in "ab")) == []


def test_the_names_in_an_xml_part_of_a_form_are_compared():
    forms = [schema(f"properties: {{cat: {{{LIVES}}}}}".replace("NAME", name)) for name in "ab"]

    assert list_encodings(*(import_form("cat: {contentType: text/xml}", form) for form in forms)) == [("<a>", "<b>")]


def test_xml_names_do_not_matter_in_json():
    models = [import_field(f"xml: {{name: {name}}}", media_type="application/json") for name in "ab"]

    assert list(find_changes(*models)) == []


@pytest.mark.parametrize(
    ("old", "new", "effect"),
    [
        ("xml: {name: pet}", "xml: {name: animal}", "breaking"),
        ("", "xml: {name: Pet}", "compatible"),
        ("", "", "may-break"),
    ],
)
def test_the_root_element_has_the_name_of_its_type_unless_it_states_one(old, new, effect):
    base, revision = import_pet(f"type: object, {old}"), import_pet(f"type: object, {new}", name="Animal")

    assert worst_effect(find_changes(base, revision)) == effect


FORM_CHANGES = """
- | tags: {explode: false} | breaking
tags: {style: pipeDelimited} | tags: {style: spaceDelimited} | breaking
size: {style: deepObject, explode: true} | - | breaking
- | images: {explode: false} | breaking
- | size: {style: form, explode: true} | may-break
size: {style: deepObject} | size: {style: deepObject, explode: false} | compatible
- | tags: {style: pipeDelimited, explode: true} | compatible
name: {contentType: text/csv} | name: {contentType: text/html} | may-break
- | size: {contentType: application/xml} | may-break
name: {contentType: image/png} | name: {contentType: 'text/csv, image/*'} | compatible
- | tags: {style: form, explode: true}, name: {explode: false} | compatible
- | size: {contentType: application/json}, name: {contentType: text/plain} | compatible
"""


@pytest.mark.parametrize(("old", "new", "effect"), parse_table(FORM_CHANGES))
def test_the_encoding_of_a_form_field_is_compared_with_its_defaults(old, new, effect):
    assert worst_effect(find_changes(import_form(old), import_form(new))) == effect


def test_the_fields_of_a_form_with_alternatives_are_compared():
    form = {"oneOf": [FORM, schema("properties: {url: STR}")]}

    assert list_paths(import_form("-", form), import_form("tags: {explode: false}", form)) == [
        "POST /pets body (multipart/form-data).tags"
    ]


def test_a_field_that_becomes_a_list_has_only_a_new_type():
    base = import_form("-", schema("properties: {tags: STR}"))

    assert list_encodings(base, import_form("tags: {explode: false}")) == []


def test_a_misplaced_keyword_does_not_stop_the_comparison():
    responses = {"200": {"content": {"multipart/mixed": {"encoding": {}, "xml": {}}}}}
    forms = [schema(f"properties: {{cat: {{{LIVES}}}}}".replace("NAME", name)) for name in "ab"]
    models = [import_form("cat: {contentType: text/xml}", form, responses=responses) for form in forms]

    assert list_encodings(*models) == [("<a>", "<b>")]


@pytest.mark.parametrize("stray", [{"collectionFormat": "multi"}, {"xml": "name"}, {"encoding": "utf-8"}])
def test_a_stray_keyword_does_not_hide_the_first_encoding_of_a_document(stray):
    parameters = [{"name": "colour", "in": "query", "schema": {"type": "array", "items": {"type": "string"}} | stray}]
    responses = {"200": {"content": {"application/json": stray}}}
    base, revision = (
        import_form(encoding, parameters=parameters, responses=responses)
        for encoding in ("-", "tags: {style: pipeDelimited}")
    )

    assert base.sources[0].misplaced_keywords == tuple(stray)
    unrecorded = replace(base, sources=(replace(base.sources[0], misplaced_keywords=()),))
    for model in (base, unrecorded):
        assert list_encodings(model, revision) == [("form, exploded", "pipeDelimited")]


def import_swagger(collection):
    field = {"in": "formData", "name": "ids", "type": "array", "items": {"type": "string"}}
    consumes = ["application/x-www-form-urlencoded", "multipart/form-data"]
    operation = {"consumes": consumes, "parameters": [field | {"collectionFormat": collection}]}
    return api(v2({}, {"/pets": {"post": operation}}))


@pytest.mark.parametrize(("collection", "shown"), [("pipes", "pipeDelimited"), ("multi", "form, exploded")])
def test_the_collection_format_of_a_swagger_form_is_compared(collection, shown):
    (change,) = find_changes(import_swagger("csv"), import_swagger(collection))

    assert (change.path, change.base, change.revision) == ("POST /pets body.ids", "form", shown)


def strip_to_format_2(model):
    (operation,) = model.standalone_operations
    return replace(
        model, standalone_operations=(replace(operation, body=replace(operation.body, content=(), encoding=())),)
    )


def test_an_earlier_import_that_left_nothing_out_has_the_default_collection_format():
    earlier = strip_to_format_2(import_swagger("csv"))

    assert list_encodings(earlier, import_swagger("csv")) == list_encodings(import_swagger("csv"), earlier) == []
    assert list_encodings(earlier, import_swagger("multi")) == [("form", "form, exploded")]


def test_an_earlier_import_that_left_nothing_out_has_the_default_xml_names():
    earlier = strip_to_format_2(import_body("$ref: '@Cat'", "Cat: {type: object}"))

    assert list_encodings(earlier, import_body("$ref: '@Cat'", "Cat: {type: object}")) == []
    assert list_encodings(earlier, import_body("$ref: '@Cat'", CAT)) == [("<Cat>", "<NAME>")]


@pytest.mark.parametrize("keyword", ["xml", "encoding", "collectionFormat"])
def test_a_keyword_that_an_earlier_import_left_out_is_no_change(keyword):
    earlier, current = import_form("-"), import_form("tags: {explode: false}")
    if keyword == "xml":
        earlier, current = import_body("$ref: '@Cat'", "Cat: {type: object}"), import_body("$ref: '@Cat'", CAT)
    omission = Omission(reason="annotation", what=keyword, explanation="not supported")
    earlier = replace(earlier, sources=(replace(earlier.sources[0], left_out=(omission,)),))

    assert list_encodings(earlier, current) == list_encodings(current, earlier) == []


def test_a_response_that_becomes_xml_had_no_xml_names():
    paths = {"/cats": {"get": {"responses": {"200": {"schema": {"$ref": "#/definitions/Cat"}}}}}}
    base, revision = v2(schema("Cat: {type: object}"), paths), v2(schema(CAT), paths, produces=["application/xml"])

    assert list_encodings(api(base), api(revision)) == []


PICTURE = "{type: string, contentMediaType: image/png}"


@pytest.mark.parametrize(
    ("field", "encoding", "expected"),
    [
        (PICTURE, "-", ["image/png"]),
        (f"{{type: array, items: {PICTURE}}}", "-", ["image/png"]),
        ("{allOf: [{$ref: '@Picture'}]}", "-", ["image/png"]),
        (f"{{anyOf: [{PICTURE}, {{contentMediaType: image/gif}}]}}", "-", ["image/gif, image/png"]),
        (PICTURE, "file: {explode: true}", ["image/png"]),
        (PICTURE, "file: {contentType: image/gif}", ["image/gif"]),
        ("{type: string, contentMediaType: application/octet-stream}", "-", []),
        ("{type: string, contentMediaType: image/png, contentEncoding: base64}", "-", []),
        ("{type: string, contentMediaType: image/png, x-internal: true}", "-", []),
    ],
)
def test_the_media_type_of_a_file_is_its_encoding(field, encoding, expected):
    types = parse(f"Picture: {PICTURE}, Form: {{allOf: [{{properties: {{file: {field}}}}}]}}")
    content = {"multipart/form-data": {"schema": parse("$ref: '@Form'"), "encoding": schema(encoding)}}

    (operation,) = api(v3(types, {"/pets": {"post": {"requestBody": {"content": content}}}})).standalone_operations

    assert [encoding.content_type for encoding in operation.body.encoding] == expected


def test_the_media_type_of_a_file_is_compared_unless_an_import_dropped_it():
    png, gif = (schema(f"properties: {{file: {PICTURE.replace('png', name)}}}") for name in ("png", "gif"))
    current = import_form("-", png)
    (operation,) = current.standalone_operations
    older = replace(current, standalone_operations=(replace(operation, body=replace(operation.body, encoding=())),))
    older = replace(older, sources=(replace(older.sources[0], misplaced_keywords=()),))

    assert list_encodings(older, current) == list_encodings(current, older) == []
    assert list_encodings(current, import_form("-", gif)) == [("image/png", "image/gif")]


def test_a_file_without_a_media_type_is_compared_beside_one_that_has_it():
    form = schema(f"properties: {{file: {PICTURE}, scan: {{type: string, format: binary}}}}")
    base, revision = import_form("-", form), import_form("scan: {contentType: application/pdf}", form)

    assert list_encodings(base, revision) == [("application/octet-stream", "application/pdf")]
