"""Subtypes that a discriminator selects, as each framework writes them."""

from dataclasses import replace

import pytest
from apiglot.changes.diff import find_changes

from tests.changes.capped import open_comparer
from tests.changes.rest.hierarchies import PLACES, SUBTYPES, Hierarchy, refer
from tests.changes.verdict_cases import schema, worst_effect
from tests.sources.build import api, document

STRICT_CAT = SUBTYPES | {"Cat": "properties: {lives: INT}, required: [lives]"}
WITH_HEN = SUBTYPES | {"Hen": "properties: {}"}


def judge(old, new, direction="request"):
    return worst_effect(find_changes(old.build(direction), new.build(direction)))


def list_errors(old, new):
    changes = find_changes(api(document(old)), api(document(new)))
    return [(change.rule, change.path) for change in changes if change.level == "error"]


def test_a_parent_that_starts_to_list_its_subtypes_is_compared_to_the_end():
    single = Hierarchy("single")
    pairs = [(single, Hierarchy("listing", subtypes)) for subtypes in (SUBTYPES, STRICT_CAT)]
    friendly = replace(single, has_friend=True)
    pairs.append((friendly, replace(friendly, style="listing", parent="Animal")))

    with open_comparer() as compare:
        effects = [worst_effect(compare(old.build("both"), new.build("both"))) for old, new in pairs]

    assert ["compatible", "breaking", "compatible"] == effects


def test_unions_that_select_each_other_are_compared_to_the_end():
    old, new = (Hierarchy("single").write_document("request") for _ in range(2))
    types = new["components"]["schemas"]
    by_kind = {"discriminator": {"propertyName": "kind", "mapping": {"Cat": refer("Pet")["$ref"]}}}
    types["Dog"] = types["Pet"] | {"anyOf": [refer("Pet")]} | by_kind
    types["Pet"] = types["Pet"] | {"anyOf": [refer("Pet"), refer("Dog")]} | by_kind

    with open_comparer() as compare:
        assert "compatible" == worst_effect(compare(api(document(old)), api(document(new))))


@pytest.mark.parametrize("is_mapped", [False, True])
@pytest.mark.parametrize("style", ["springdoc", "fastapi"])
@pytest.mark.parametrize("place", ["body", "list"])
def test_a_split_follows_the_discriminator(style, place, is_mapped):
    old = Hierarchy("single", place=place, is_mapped=is_mapped)

    assert "compatible" == judge(old, replace(old, style=style))
    assert "breaking" == judge(old, replace(old, style=style, subtypes=STRICT_CAT))
    assert "breaking" == judge(replace(old, kinds=()), replace(old, style=style, kinds=()))


@pytest.mark.parametrize("style", ["springdoc", "listing"])
def test_subtypes_that_overlap_without_any_discriminator_block(style):
    new = Hierarchy(style).write_document("request")
    del new["components"]["schemas"]["Pet"]["discriminator"]

    assert ["type-changed"] == [rule for rule, _ in list_errors(Hierarchy("single").write_document("request"), new)]


@pytest.mark.parametrize("direction", ["request", "response"])
def test_a_reference_to_the_parent_equals_a_union_of_its_subtypes(direction):
    strict = STRICT_CAT | {"Dog": "properties: {bark: STR}, required: [bark]"}
    parent, union = Hierarchy("parent", strict, kinds=()), Hierarchy("springdoc", strict, kinds=())

    assert "compatible" == judge(parent, union, direction) == judge(union, parent, direction)


@pytest.mark.parametrize("style", ["parent", "springdoc", "listing", "fastapi"])
@pytest.mark.parametrize("place", PLACES)
def test_a_request_may_gain_a_subtype_but_not_lose_one(style, place):
    two, three = (Hierarchy(style, subtypes, kinds=(), place=place) for subtypes in (SUBTYPES, WITH_HEN))

    assert ("compatible", "breaking") == (judge(two, three), judge(three, two))


def test_a_renamed_list_still_reports_a_renamed_value():
    def write(name, value):
        written = Hierarchy("springdoc", kinds=()).write_document("request")
        content = written["paths"]["/pets"]["post"]["requestBody"]["content"]["application/json"]
        mapping = {"discriminator": {"propertyName": "kind", "mapping": {value: refer("Cat")["$ref"]}}}
        written["components"]["schemas"][name] = PLACES["list"](content["schema"] | mapping)
        content["schema"] = refer(name)
        return written

    errors = list_errors(write("Pets", "cat"), write("Animals", "feline"))

    assert [("discriminator-value-removed", "POST /pets body[]")] == errors


@pytest.mark.parametrize(
    ("direction", "effects"), [("request", ("breaking", "compatible")), ("response", ("compatible", "breaking"))]
)
def test_a_subtype_that_nothing_refers_to_has_the_direction_of_its_parent(direction, effects):
    lax, strict = Hierarchy("parent"), Hierarchy("parent", STRICT_CAT)

    assert effects == (judge(lax, strict, direction), judge(strict, lax, direction))


def test_so_has_a_subtype_of_that_subtype():
    old, new = (Hierarchy("parent", kinds=()).write_document("response") for _ in range(2))
    for written, required in ((old, "required: [toy]"), (new, "-")):
        written["components"]["schemas"]["Kitten"] = {
            "allOf": [refer("Cat"), schema("properties: {toy: STR}", required)]
        }

    assert [("field-became-optional", "Kitten.toy")] == list_errors(old, new)


def test_a_request_for_one_subtype_does_not_send_its_siblings():
    old, new = (Hierarchy("parent", subtypes).write_document("response") for subtypes in (SUBTYPES, STRICT_CAT))
    for written in (old, new):
        written["paths"]["/dogs"] = {
            "put": {"requestBody": {"content": {"application/json": {"schema": refer("Dog")}}}}
        }

    assert [] == list_errors(old, new)


def test_a_subtype_that_may_only_be_renamed_is_no_error():
    old = Hierarchy("parent", kinds=())

    assert "may-break" == judge(old, replace(old, subtypes={"Feline": SUBTYPES["Cat"], "Dog": SUBTYPES["Dog"]}))


def test_a_value_that_the_parent_loses_is_no_second_error_of_the_union():
    old = Hierarchy("springdoc", kinds=(), is_mapped=True)
    new = replace(old, subtypes={"Feline": SUBTYPES["Cat"], "Dog": SUBTYPES["Dog"]})

    errors = list_errors(old.write_document("request"), new.write_document("request"))

    assert ["discriminator-value-removed"] == [rule for rule, _ in errors]
    assert "breaking" == judge(old, replace(new, parent="Animal"))


def test_a_type_between_a_parent_and_its_subtype_may_be_merged_into_that_subtype():
    old, new = (Hierarchy("parent", kinds=()).write_document("request") for _ in range(2))
    types = old["components"]["schemas"]
    types["Feline"] = types["Cat"]
    types["Cat"] = {"allOf": [refer("Feline"), schema("type: object", SUBTYPES["Cat"])]}

    assert [] == list_errors(old, new)
