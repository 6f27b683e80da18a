"""A differential test: `diff` and jsonschema judge the same random changes to request and response schemas.

The tests change a keyword, split an object into subtypes, and edit subtypes that a discriminator selects.
APIGLOT_DIFF_CHANGES sets the number of changes, and APIGLOT_DIFF_SEED the seed. `-s` prints the counts.
"""

import json
import os
from collections import Counter
from dataclasses import replace
from itertools import product
from random import Random

import pytest
from apiglot.changes.diff import find_changes
from jsonschema import Draft202012Validator

from tests.changes.capped import open_comparer
from tests.changes.rest.hierarchies import PLACES, STYLES, Hierarchy, refer
from tests.changes.verdict_cases import schema, worst_effect
from tests.sources.build import api, document

FEW = 20
COUNT = int(os.environ.get("APIGLOT_DIFF_CHANGES", "80"))
SEED = int(os.environ.get("APIGLOT_DIFF_SEED", "1"))

KEYWORDS = {
    "string": """
        minLength: 1 | minLength: 2
        maxLength: 2 | maxLength: 3
        enum: [a, ab] | enum: [a, ab, b] | const: a | const: b | type: [string, 'null'] | type: [string, integer]
        not: {const: a} | not: {enum: [a, b]}""",
    "integer": """
        minimum: 0 | minimum: 2 | exclusiveMinimum: 1
        maximum: 4 | maximum: 6 | exclusiveMaximum: 5
        multipleOf: 2 | multipleOf: 4
        type: number | type: [integer, 'null'] | type: string""",
    "array": """
        prefixItems: [STR] | prefixItems: [INT] | prefixItems: [STR, INT] | prefixItems: [{type: number}]
        items: STR | items: INT | items: {type: number} | items: {type: string, maxLength: 1}
        minItems: 1 | minItems: 2
        maxItems: 2 | uniqueItems: true
        contains: STR | contains: {const: a}""",
    "object": """
        required: [a] | required: [a, b] | required: [c]
        dependentRequired: {a: [b]} | dependentRequired: {a: [b, c]} | dependentRequired: {b: [c]}
        patternProperties: {^x: STR} | patternProperties: {^x: INT} | patternProperties: {^x: {type: number}}
        propertyNames: {maxLength: 1} | propertyNames: {maxLength: 2} | propertyNames: {pattern: '^[a-c]$'}
        IF, then: {required: [b]} | IF, then: {required: [b, c]} | IF, then: {properties: {b: {minimum: 2}}}
        dependentSchemas: {c: {required: [a]}} | dependentSchemas: {c: {properties: {a: {maxLength: 1}}}}
        additionalProperties: false""",
}
"""For each type, a line per keyword with the forms that it can take."""
SCALARS = [None, True, "", "a", "b", "c", "ab", "abc", "abcd", -4, -1, *range(9), 0.5, 1.5, 2.5, 4.5, 6.5]
ITEMS = ["a", "b", "ab", 1, 2, 1.5, None]
FIELDS = {"a": ["a", "ab"], "b": [1, 2], "c": ["a"], "d": [1], "x": ["a", 1, 1.5, None], "x1": ["a", 1], "other": [1]}
VALUES = {
    "string": SCALARS,
    "integer": SCALARS,
    "array": [None, *(list(items) for size in range(4) for items in product(ITEMS, repeat=size))],
    "object": [
        None,
        *(
            {name: value for name, value in zip(FIELDS, values, strict=True) if value is not ...}
            for values in product(*([..., *each] for each in FIELDS.values()))
        ),
    ],
}
GUARANTEES = {"type", "required", "dependentRequired"}


def draw_pair(random):
    """Return a type and two schemas of it that differ in one keyword, or in whether they allow null."""
    kind = random.choice([*KEYWORDS, "array", "object"])
    lines = [line.strip().split(" | ") for line in KEYWORDS[kind].strip().splitlines()]
    old = [random.choice(forms) if random.random() < 0.3 else "-" for forms in lines]
    new, position = list(old), random.randrange(len(lines) + 1)
    is_nullable = [random.random() < 0.2] * 2
    if position == len(lines):
        is_nullable[1] = not is_nullable[0]
    else:
        new[position] = random.choice([each for each in ("-", *lines[position]) if each != old[position]])
    base = f"type: {kind}" + (", properties: {a: STR, b: INT, c: STR}" if kind == "object" else "")
    condition = "if: {required: [a], properties: {a: {const: a}}}"
    schemas = (schema(base, *(each.replace("IF", condition) for each in forms)) for forms in (old, new))
    return kind, list(zip(schemas, is_nullable, strict=True))


def build_api(value, is_nullable, direction, random):
    """Write a schema as a field of a payload: inline or named, and with any idiom for null."""
    types = {}
    if random.random() < 0.3:
        types["Value"], value = value, {"$ref": "#/components/schemas/Value"}
    if is_nullable:
        value = {"anyOf": [value, random.choice([{"type": "null"}, {"nullable": True}, {"enum": [None]}])]}
    message = {"description": "OK", "content": {"application/json": {"schema": {"properties": {"x": value}}}}}
    operation = {"requestBody": message} if direction == "request" else {"responses": {"200": message}}
    return api(document({"openapi": "3.1.0", "paths": {"/x": {"post": operation}}, "components": {"schemas": types}}))


def list_failures(kind, source, target):
    """Return the keywords by which the target refuses sampled values that the source accepts."""
    (accepting, had_null), (refusing, has_null) = (
        (Draft202012Validator(each), null) for each, null in (source, target)
    )
    values = [each for each in VALUES[kind] if accepting.is_valid(each) or (each is None and had_null)]
    errors = (error for each in values if each is not None or not has_null for error in refusing.iter_errors(each))
    return {error.validator for error in errors}, bool(values)


@pytest.mark.slow
@pytest.mark.parametrize("direction", ["request", "response"])
@pytest.mark.parametrize("count", [FEW, COUNT])
@pytest.mark.ci_cases(count=[FEW])
def test_verdicts_agree_with_jsonschema(direction, count):
    random, counts, faults = Random(SEED), Counter(), []
    while counts.total() < count:
        kind, (old, new) = draw_pair(random)
        (refused, had_values), (unexpected, has_values) = list_failures(kind, old, new), list_failures(kind, new, old)
        # A named type is judged by itself, even if its only use already allows null.
        is_null_twice = any(nullable and "null" in each["type"] for each, nullable in (old, new))
        if is_null_twice or not (had_values and has_values):
            continue
        effect = worst_effect(find_changes(*(build_api(*each, direction, random) for each in (old, new))))
        failures = refused if direction == "request" else unexpected
        if not failures:
            expected = {"compatible", "may-break"}
        elif direction == "request" or failures & GUARANTEES:
            expected = {"breaking"}
        else:
            expected = {"breaking", "may-break"}
        counts["harmless" if not failures else "harmful", effect] += 1
        if effect not in expected:
            faults.append(f"{effect} {sorted(failures)}: {json.dumps(old)} to {json.dumps(new)}".replace('"', ""))

    print(direction, sorted(counts.items()))  # noqa: T201
    assert not faults, "\n".join(faults)
    assert counts["harmless", "compatible"] > counts["harmless", "may-break"]


PET_FIELDS = schema("kind: {type: string, enum: [cat, dog, fish]}, age: INT, name: STR")
PET_EDITS = """
    kind: {type: string, enum: [cat, bird]} | kind: STR | age: {type: integer, maximum: 5} | age: {type: number}
    | name: INT | name: {type: [string, 'null']} | tail: STR"""
PET_VALUES = {"kind": ["cat", "dog", "fish", "bird", 1], "age": [1, 9, 1.5, "a"], "name": ["a", 1, None]}
PET_VALUES |= {"cut": ["0", "1", "2"]}
PETS = [
    {name: value for name, value in zip(PET_VALUES, values, strict=True) if value is not ...}
    for values in product(*([..., *each] for each in PET_VALUES.values()))
]


def draw_subtype(random, old, number, kinds):
    """Return a copy of an object for some kinds, perhaps with a tag of its own, and perhaps with one more edit."""
    fields, required = dict(old["properties"]), set(old["required"])
    if kinds:
        fields["kind"] = {"type": "string", "enum": kinds}
    elif number or random.random() < 0.3:
        fields["cut"] = {"type": "string", "enum": [str(number)]}
        required |= {"cut"} if random.random() < 0.9 else set()
    edit, name = random.random(), random.choice(list(PET_FIELDS))
    if edit < 0.15:
        fields |= schema(random.choice(PET_EDITS.split("|")).strip())
    elif edit < 0.25:
        required ^= {name}
    elif edit < 0.3:
        del fields[name]
        required.discard(name)
    return {"type": "object", "properties": fields, "required": sorted(required)}


def select_fields(value, names):
    fields = {name: field for name, field in value["properties"].items() if name in names}
    return {"type": "object", "properties": fields, "required": [name for name in value["required"] if name in names]}


def draw_split(random):
    """Return the types before and after a split of `Pet`, and whether a subtype lacks one of its fields."""
    required = [name for name in PET_FIELDS if random.random() < 0.7]
    old = {"type": "object", "properties": PET_FIELDS, "required": required}
    divisions = [[[], []], [[], [], []], [["cat"], ["dog", "fish"]], [["cat"], ["dog"], ["fish"]], [["cat"], ["dog"]]]
    subtypes = [draw_subtype(random, old, *each) for each in enumerate(random.choice(divisions))]
    drops_field = any(PET_FIELDS.keys() - each["properties"].keys() for each in subtypes)

    # The fields that no subtype changed are copied, inherited, or stated beside the alternatives.
    common = {
        name
        for name in PET_FIELDS
        if all(select_fields(each, {name}) == select_fields(old, {name}) for each in subtypes)
    }
    style, types, union = random.choice(["copied", "inherited", "beside"]), {}, {}
    if common and style != "copied":
        subtypes = [select_fields(each, each["properties"].keys() - common) for each in subtypes]
        if style == "beside":
            union = select_fields(old, common)
        else:
            types["Base"] = select_fields(old, common)
            subtypes = [{"allOf": [refer("Base"), each]} for each in subtypes]
    if random.random() < 0.7:
        types |= {f"Sub{number}": each for number, each in enumerate(subtypes)}
        subtypes = [refer(f"Sub{number}") for number in range(len(subtypes))]
    return {"Pet": old}, types | {"Pet": union | {random.choice(["oneOf", "oneOf", "anyOf"]): subtypes}}, drops_field


def build_pet_api(types, direction):
    message = {"description": "OK", "content": {"application/json": {"schema": refer("Pet")}}}
    operation = {} if direction == "response" else {"requestBody": message}
    operation |= {} if direction == "request" else {"responses": {"200": message}}
    return api(document({"openapi": "3.1.0", "paths": {"/x": {"post": operation}}, "components": {"schemas": types}}))


@pytest.mark.slow
@pytest.mark.parametrize("count", [FEW, COUNT])
@pytest.mark.ci_cases(count=[FEW])
def test_verdicts_on_a_split_into_subtypes_agree_with_jsonschema(count):
    random, counts, faults = Random(SEED), Counter(), []
    for _ in range(count):
        old, new, drops_field = draw_split(random)
        before, after = (Draft202012Validator(refer("Pet") | {"components": {"schemas": each}}) for each in (old, new))
        # A server may send any subtype, even a value that happens to fit another one too.
        sent = Draft202012Validator(json.loads(json.dumps(after.schema).replace("oneOf", "anyOf")))
        valid = [pet for pet in PETS if before.is_valid(pet)]
        harms = {
            "request": any("cut" not in pet and not after.is_valid(pet) for pet in valid),
            "response": any(pet not in valid and sent.is_valid(pet) for pet in PETS),
        }
        harms["both"] = any(harms.values())
        for direction, is_harmful in harms.items():
            effect = worst_effect(find_changes(build_pet_api(old, direction), build_pet_api(new, direction)))
            counts["harmful" if is_harmful else "harmless", effect] += 1
            # A validator accepts a field that it does not know, but the server no longer reads it.
            if (effect == "breaking") != (is_harmful or drops_field):
                faults.append(f"{effect} {direction}: {json.dumps(old)} to {json.dumps(new)}".replace('"', ""))

    print(sorted(counts.items()))  # noqa: T201
    assert not faults, "\n".join(faults)
    assert counts["harmless", "compatible"] > count // 2


OWN_FIELDS = {
    "Cat": "properties: {lives: INT} | properties: {lives: INT}, required: [lives] | properties: {lives: STR}",
    "Dog": "properties: {bark: STR} | properties: {bark: {type: [string, 'null']}} | properties: {bark: INT}",
    "Hen": "properties: {eggs: INT} | properties: {eggs: INT}, required: [eggs] | properties: {}",
}


def draw_hierarchies(random):
    """Return two hierarchies that differ in their style, in one subtype or in both."""
    names = ["Cat", "Dog", "Hen"][: random.choice([2, 3])]
    subtypes = {name: random.choice(OWN_FIELDS[name].split(" | ")) for name in names}
    has_enum, is_mapped, has_friend = (random.random() < share for share in (0.7, 0.4, 0.4))
    style, place = random.choice(list(STYLES)), random.choice(list(PLACES))
    old = new = Hierarchy(style, subtypes, tuple(names) * has_enum, is_mapped, place, has_friend)
    if style == "single" or random.random() < 0.3:
        new = replace(new, style=random.choice(["springdoc", "listing", "fastapi"]))
    if random.random() < 0.2:
        new = replace(new, parent="Animal")

    edit, name = random.random(), random.choice(list(OWN_FIELDS))
    if edit < 0.6:
        subtypes = subtypes | {name: random.choice(OWN_FIELDS[name].split(" | "))}
    elif edit < 0.8:
        subtypes = {other: keywords for other, keywords in subtypes.items() if other != name}
    kinds = tuple(subtypes) * has_enum if random.random() < 0.7 else old.kinds
    return old, replace(new, subtypes=subtypes, kinds=kinds)


def list_pets(hierarchy):
    """Return sample values of a hierarchy. Each has only the fields of its own type."""
    pets = []
    for name in (*OWN_FIELDS, "Yak"):
        own = "-" if hierarchy.style == "single" else hierarchy.subtypes.get(name, "-")
        pets.append({"kind": hierarchy.select(name)})
        for key, value in product(schema(own).get("properties", ()), (1, "a", None)):
            pets.append({"kind": hierarchy.select(name), key: value})
    return list(filter(Draft202012Validator(hierarchy.write_meaning()).is_valid, pets))


def find_harms(old, new):
    """Return for each direction whether an old request fails, or a known kind of pet is unreadable."""
    before, after = (Draft202012Validator(each.write_meaning()) for each in (old, new))
    kinds = {pet["kind"] for pet in list_pets(old)}
    unexpected = {pet["kind"] for pet in list_pets(new) if not before.is_valid(pet)}
    harms = {"request": not all(map(after.is_valid, list_pets(old))), "response": bool(unexpected & kinds)}
    return harms | {"both": any(harms.values())}


def must_pass(old, new, direction):
    """Return whether a change that no validator notices is also harmless by the documented rules.

    A lost field is always breaking, and so is a new alternative in a response. A change of framework can block.
    """
    if old.style == "single":
        return direction == "request" or new.subtypes.keys() <= old.subtypes.keys()
    pairs = [(old.subtypes[name], new.subtypes[name]) for name in old.subtypes.keys() & new.subtypes.keys()]
    loses_field = any(schema(before)["properties"] and not schema(after)["properties"] for before, after in pairs)
    gains_subtype = direction != "request" and new.subtypes.keys() - old.subtypes.keys()
    return old.style == new.style and not (loses_field or gains_subtype)


@pytest.mark.slow
@pytest.mark.parametrize("count", [FEW, COUNT])
@pytest.mark.ci_cases(count=[FEW])
def test_verdicts_on_inheritance_and_discriminators_agree_with_jsonschema(count):
    random, counts, faults = Random(SEED), Counter(), []
    with open_comparer() as compare:
        for _ in range(count):
            old, new = draw_hierarchies(random)
            for direction, is_harmful in find_harms(old, new).items():
                effect = worst_effect(compare(old.build(direction), new.build(direction)))
                counts["harmful" if is_harmful else "harmless", effect] += 1
                is_miss = is_harmful and effect != "breaking"
                is_false_alarm = not is_harmful and effect == "breaking" and must_pass(old, new, direction)
                if is_miss or is_false_alarm:
                    faults.append(f"{effect} {direction}: {old} to {new}")

    print(sorted(counts.items()))  # noqa: T201
    assert not faults, "\n".join(faults)
    assert counts["harmless", "compatible"] > count // 2
