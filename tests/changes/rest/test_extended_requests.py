"""A response that extends a request, whose fields are relaxed."""

import pytest

from tests.changes.schemas.families import SHAPES, define, family, field, import_model, list_findings, ref, write_model

TEXT, COUNT = {"type": "string"}, {"type": "integer"}


def deck(schema=TEXT, *, required=False, **rules):
    return {"type": "object", "properties": {"port": TEXT, "deck": schema}, "required": ["deck"] * required} | rules


def tickets(request, own, *, parents=("Stored", "Request"), body="Request", response="Ticket", **more):
    schemas = {
        "Stored": {"type": "object", "properties": {"id": TEXT}},
        "Request": request,
        "Ticket": {"allOf": [*map(ref, parents), own]},
        "Batch": {"type": "object", "properties": {"tickets": {"type": "array", "items": ref("Request")}}},
        "Rush": {"allOf": [ref("Request"), {"type": "object", "properties": {"fee": COUNT}}]},
        "Both": {"type": "object", "properties": {"ticket": ref("Ticket"), "request": ref("Request")}},
        "Sale": {"type": "object", "properties": {"ticket": ref("Ticket"), "rush": ref("Rush")}},
    }
    return import_model(schemas, body, response, **more)


def list_risks(old, new):
    return sorted({change.path.split()[0] for change in list_findings(old, new) if change.effect != "compatible"})


PRICE = {"type": "object", "properties": {"price": COUNT}}
RELAXED = {
    "optional": (deck(required=True), deck()),
    "a wider type": (deck(COUNT), deck({"type": "number"})),
    "a higher limit": (deck(COUNT | {"maximum": 3}), deck(COUNT | {"maximum": 9})),
    "another value": (deck(TEXT | {"enum": ["a"]}), deck(TEXT | {"enum": ["a", "b"]})),
    "in a nested object": (deck(deck(required=True)), deck(deck())),
}
USES = {
    "second parent": {},
    "first parent": {"parents": ["Request"]},
    "field of the body": {"body": "Batch"},
    "parent of the body": {"body": "Rush"},
}


@pytest.mark.parametrize("use", USES.values(), ids=USES)
@pytest.mark.parametrize(("strict", "lax"), RELAXED.values(), ids=RELAXED)
def test_a_relaxed_request_passes_only_if_the_response_keeps_its_guarantee(strict, lax, use):
    assert [] == list_risks(tickets(strict, strict, **use), tickets(lax, strict, **use))
    assert list_risks(tickets(strict, PRICE, **use), tickets(lax, PRICE, **use))
    assert list_risks(tickets(lax, strict, **use), tickets(strict, strict, **use))


def test_a_requirement_can_move_from_the_request_to_the_response():
    old, new = tickets(deck(required=True), PRICE), tickets(deck(), PRICE | {"required": ["deck"]})

    assert ("Request.deck", "info") in [(change.path, change.level) for change in list_findings(old, new)]
    assert [] == list_risks(old, new)


@pytest.mark.parametrize("response", ["Both", "Sale"])
def test_every_response_must_keep_the_guarantee(response):
    old, new = (tickets(request, deck(required=True), response=response) for request in RELAXED["optional"])

    assert "Request.deck" in list_risks(old, new)


def test_a_rule_for_the_whole_object_still_counts_in_responses():
    assert ["Request"] == list_risks(tickets(deck(minProperties=2), PRICE), tickets(deck(), PRICE))


def test_a_nested_guarantee_that_the_response_does_not_restate_still_counts():
    old, new = (tickets(request, deck(PRICE)) for request in RELAXED["in a nested object"])

    assert ["Request.deck.deck"] == list_risks(old, new)


@pytest.mark.parametrize(
    ("strict", "lax"),
    [
        (TEXT | {"format": "uuid"}, TEXT),
        ({"type": "array", "items": COUNT}, {"type": "array", "items": {"type": "number"}}),
        ({"type": "object", "additionalProperties": COUNT}, {"type": "object", "additionalProperties": True}),
    ],
)
def test_a_response_that_restates_only_part_of_a_type_loses_the_rest(strict, lax):
    own = deck({"type": strict["type"], "description": "The assigned deck."})

    assert "Request.deck" in list_risks(tickets(deck(strict), own), tickets(deck(lax), own))


@pytest.mark.parametrize("tight", [deck(required=True), deck(minProperties=1), deck(additionalProperties=False)])
def test_a_request_blocks_if_the_response_that_it_extends_is_tightened(tight):
    old, new = (tickets(parent, PRICE, body="Ticket", response="Request") for parent in (deck(), tight))

    assert "error" in {change.level for change in list_findings(old, new)}


@pytest.mark.parametrize("shape", SHAPES[::2])
def test_hand_written_types_are_judged_alike(shape):
    required = {"required": True}
    old, kept, lost = (
        write_model(family(inherited, declared, shape), request="Parent", response="Child")
        for inherited, declared in ((required, None), ({}, required), ({}, None))
    )

    assert ([], ["Parent.x"]) == (list_risks(old, kept), list_risks(old, lost))


@pytest.mark.parametrize(
    "strict",
    [{"required": True}, {"max_length": 3}, {"enum": ["a"]}, {"pattern": "^a"}, {"type": "string(uuid)"}],
    ids=str,
)
def test_a_copy_of_a_field_of_bases_keeps_only_the_guarantees_that_it_states(strict):
    def relax(copied):
        child = define("Child", field("x", **copied), bases=["Parent"])
        families = ([child, define("Parent", field("x", **keys))] for keys in (strict, {}))
        return list_risks(*(write_model(types, request="Parent", response="Child") for types in families))

    assert ([], ["Parent.x"]) == (relax(strict), relax({}))


@pytest.mark.parametrize(
    ("strict", "lax", "own"),
    [
        [{"type": "array", "items": TEXT | limits} for limits in ({"maxLength": 3}, {}, {"minLength": 1})],
        [COUNT | limits for limits in ({"multipleOf": 2}, {}, {"multipleOf": 3})],
    ],
    ids=["items", "multipleOf"],
)
def test_a_response_with_another_value_for_a_keyword_loses_that_of_the_request(strict, lax, own):
    risks = list_risks(tickets(deck(strict), deck(own)), tickets(deck(lax), deck(own)))

    assert {"Request.deck", "Request.deck[]"} & set(risks)


def test_a_response_with_a_tighter_limit_keeps_its_guarantee():
    strict, lax, own = (deck(COUNT | {"maximum": limit}) for limit in (5, 9, 3))

    assert [] == list_risks(tickets(strict, own), tickets(lax, own))
