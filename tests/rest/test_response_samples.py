"""A response sample shows the payload: the author's example, or else every top-level field."""

import json
import re

import pytest
from apiglot.document.rest.bodies.choices import MORE, find_side
from apiglot.document.rest.bodies.labels import list_labels
from apiglot.sources import InputFile

from tests.rest import oracle
from tests.rest.bodies import INTEGER, STRING, XML, build_samples, load, ref, requiring
from tests.rest.documents import CORE_DOCUMENTS, SMALL_DOCUMENTS
from tests.rest.pages import describe_api, json_body, render, text_of


def describe_record(count, **more):
    return requiring(id=STRING, **{f"reading{number}": STRING for number in range(count)}, **more)


def list_of(items, **more):
    return {"type": "array", "items": items, **more}


def respond(schema, media_type="application/json", **schemas):
    return build_samples(schema, media_type, schemas)[1]


def read_labels(sample):
    return " ".join(map(str, list_labels(sample)))


def test_a_page_of_results_has_its_list_with_one_shortened_item():
    page = {"properties": {"content": list_of(ref("Firing")), "size": INTEGER, "totalPages": INTEGER}}

    sample = respond(page, Firing=describe_record(60))

    (item,) = sample.value["content"]
    assert ["content", "size", "totalPages"] == list(sample.value)
    assert ("id", MORE) == (next(iter(item)), list(item)[-1])
    assert '"string"\n      // …\n    }\n  ],' in sample.text
    assert "Fields are left out" in read_labels(sample)


def test_a_nested_page_of_results_keeps_its_list():
    page = describe_record(9, labels=list_of(STRING), items=list_of(ref("Firing")))
    found = {"properties": {f"kind{number}": ref("Page") for number in range(7)}}

    sample = respond(found, Page=page, Firing=describe_record(60))

    assert all("items" in each and MORE in each for each in sample.value.values())


def test_a_stale_example_opens_first_with_its_warning():
    firing = describe_record(320)
    example = [dict.fromkeys(firing["required"][:-1], "seen")]
    operation = {"tags": ["Kilns"], "responses": {"200": json_body(list_of(ref("Firing")), example=example)}}

    page = render(describe_api({"/firings": {"get": operation}}, {"Firing": firing}), "operations/kilns")

    (default,) = page.find_class("default")
    assert "required: reading319" in text_of(default.find_class("wrong")[0])
    assert example == json.loads(default.find(".//pre").text_content())


def test_a_request_opens_with_a_valid_body_if_only_its_type_has_a_wrong_example():
    request, response = build_samples(ref("A"), schemas={"A": requiring(id=INTEGER) | {"example": {"id": "seven"}}})

    assert ({"id": 0}, {"id": "seven"}) == (request.value, response.value)


@pytest.mark.parametrize(
    "wrap",
    [
        lambda each: each,
        list_of,
        lambda each: {"additionalProperties": each},
        lambda each: {"type": "object", "patternProperties": {"^[a-z]+$": each}},
        lambda each: {"type": "array", "prefixItems": [STRING, each]},
    ],
)
def test_no_number_of_top_level_fields_is_too_large(wrap):
    wide = describe_record(400, old=STRING | {"deprecated": True}, parts=list_of(describe_record(90)))

    sample = respond(wrap(ref("Wide")), Wide=wide)

    assert all(f'"{name}":' in sample.text for name in wide["properties"])
    assert len(sample.text.splitlines()) < 480


def test_the_example_of_an_item_gets_the_fields_that_it_lacks():
    pet = {
        "properties": {"name": STRING, "toys": list_of(STRING), "age": INTEGER},
        "example": {"name": "Rex", "toys": []},
    }

    assert [{"name": "Rex", "toys": ["string"], "age": 0}] == respond(list_of(ref("Pet")), Pet=pet).value


def test_without_its_comments_an_abridged_sample_is_json():
    node = requiring(parent=ref("Node"), children=list_of(ref("Node")), last=describe_record(90))

    text = respond(ref("Node"), Node=node).text

    assert "{ /* … */ }" in text
    assert 1 == len(json.loads(re.sub(r"// …|/\* … \*/", "", text))["children"])


def test_a_field_that_has_no_valid_value_does_not_hide_the_others():
    never = {"type": "integer", "minimum": 2, "maximum": 1}

    assert ["a", "b", "c"] == list(respond(requiring(a=ref("Missing"), b=never, c=STRING)).value)


def test_a_list_of_itself_ends():
    assert MORE in respond(ref("Nest"), Nest=list_of(ref("Nest"))).text


def test_fields_that_exclude_each_other_are_labelled_at_the_top_and_chosen_below():
    either = {"properties": {"a": STRING, "b": STRING}, "oneOf": [{"required": ["a"]}, {"required": ["b"]}]}

    assert "never occur together" in read_labels(respond(either))
    assert ["a", MORE] == list(respond(requiring(inner=either)).value["inner"])


def test_xml_marks_an_omission_with_a_comment():
    sample = respond(ref("Kiln"), XML, Kiln=requiring(last=describe_record(90)))

    assert "<!-- … -->\n  </last>" in sample.text


def list_top_level_fields(schema):
    """Return the properties of a raw schema, or of its items, that a response can have in every alternative."""
    schema = oracle.follow(schema)
    if not isinstance(schema, dict):
        return set()
    properties = schema.get("properties") or {}
    own = {name for name, each in properties.items() if not oracle.has_flag(each, "writeOnly")}
    parts = map(list_top_level_fields, (schema.get("items"), *schema.get("allOf", ())))
    options = [list_top_level_fields(each) for each in (*schema.get("oneOf", ()), *schema.get("anyOf", ()))]
    return own.union(*parts, set.intersection(*options) if options else ())


def check_responses(path):
    """Return the number of generated JSON samples of responses and webhooks, and the faults in all samples."""
    operations, samples = load(InputFile(name=path.name, source="test", data=path.read_bytes(), path=path))
    count, faults = 0, []
    for operation in operations.values():
        for code, payload in ((None, operation.body), *((each.code, each) for each in operation.responses)):
            if not payload or find_side(operation, payload) != "response":
                continue
            choices = samples.list_choices(operation, payload)
            if any(each.text for each in samples.list_examples(operation, payload)):
                faults += [(operation.request, code, "replaced")] if choices.default.origin != "author" else []
            for sample in choices.samples:
                if sample.origin == "author" or sample.language != "json":
                    continue
                count += 1
                value = sample.value
                while isinstance(value, list) and value:
                    value = value[0]
                wanted = list_top_level_fields(oracle.find_schema(path, operation, code, sample.media_type) or {})
                faults += [(operation.request, code, name) for name in wanted if name not in value]
    return count, faults


@pytest.mark.slow
@pytest.mark.data
@pytest.mark.parametrize("name", CORE_DOCUMENTS)
@pytest.mark.ci_cases(name=SMALL_DOCUMENTS)
def test_no_real_response_lacks_a_top_level_field_or_its_authors_example(data, name):
    count, faults = check_responses(data / name)

    assert count
    assert [] == faults
