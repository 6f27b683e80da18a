"""Single changes to raw CRD schemas, and objects to probe them with. Nothing here uses Apiglot's own code."""

import contextlib
import re

RULES = "x-kubernetes-validations"
LIST_TYPE = "x-kubernetes-list-type"
PRESERVE = "x-kubernetes-preserve-unknown-fields"
STRING = {"type": "string"}
ABSENT = object()
STRINGS = ["abc", "1", "A", "", "1s", "/a", "a.io/b", "A b", "a" * 60, "2026-01-31T12:00:00Z"]
NUMBERS = [1, 0, -1, 2, 7, 100, 70000]


def walk(schema, path=()):
    """Yield each subschema with its path. An integer step is a list item."""
    yield path, schema
    for name, inner in schema.get("properties", {}).items():
        yield from walk(inner, (*path, name))
    for keyword, step in (("items", 0), ("additionalProperties", "key")):
        if isinstance(schema.get(keyword), dict):
            yield from walk(schema[keyword], (*path, step))


def list_mutations(node, random):
    """Return updates to a schema by name. `safe:` ones only loosen or respell, and None removes a keyword."""
    found = {"type": dict.fromkeys(node) | {"type": "string" if node.get("type") == "boolean" else "boolean"}}
    for keyword in ("pattern", "enum", "format", "required", "oneOf", "multipleOf", RULES):
        if keyword in node:
            found[f"safe: remove {keyword}"] = {keyword: None}
    for keyword in (each for each in node if each.startswith(("min", "max"))):
        step = 1 if keyword.startswith("max") else -1
        found[f"tighten {keyword}"] = {keyword: node[keyword] - step}
        found[f"safe: loosen {keyword}"] = {keyword: node[keyword] + step}
    found |= {f"remove {each}": {each: None} for each in ("default", "nullable", PRESERVE) if each in node}
    found["nullable enum" if "enum" in node else "nullable"] = {"nullable": True}
    found["immutable"] = _add_rule(node, "self == oldSelf")
    if len(node.get("enum", ())) > 1:
        found["remove enum value"] = {"enum": random.sample(node["enum"], len(node["enum"]) - 1)}
        found["safe: reorder enum"] = {"enum": node["enum"][::-1]}
        found["safe: add enum value"] = {"enum": [*node["enum"], node["enum"][0] * 2]}
    if RULES in node:
        first, *others = node[RULES]
        found["safe: respell rule"] = {RULES: [first | {"rule": f"( {first['rule']} )"}, *others]}
        found["negate rule"] = {RULES: [first | {"rule": f"!({first['rule']})"}, *others]}
    by_type = {"string": _for_string, "integer": _for_number, "number": _for_number, "array": _for_list}
    found |= by_type.get(node.get("type"), _for_object)(node, random)
    return {name: update for name, update in found.items() if any(node.get(key) != update[key] for key in update)}


def _add_rule(node, rule):
    return {RULES: [*node.get(RULES, ()), {"rule": rule}]}


def _for_string(node, random):
    return {
        "maxLength": {"maxLength": random.choice([2, 20, 50])},
        "minLength": {"minLength": random.choice([1, 4])},
        "pattern": {"pattern": random.choice(["^[a-z]+$", "^[^A-Z]*$", "^.{0,9}$", r"^\S*$"])},
        "enum": {"enum": ["abc", "a"]},
        "format": {"format": random.choice(["date-time", "ipv4", "uuid"])},
        "not": {"not": {"enum": ["abc"]}},
        "string rule": _add_rule(node, random.choice(["self.size() < 9", "self != 'abc'", "!self.startsWith('A')"])),
        "safe: minLength 0": {"minLength": 0},
        "safe: match anything": {"pattern": ".*"},
    }


def _for_number(node, random):
    found = {
        "maximum": {"maximum": random.choice([5, 99])},
        "minimum": {"minimum": random.choice([0, 2])},
        "multipleOf": {"multipleOf": random.choice([2, 5])},
        "integer": {"type": "integer", "format": None},
        "number rule": _add_rule(node, random.choice(["self < 50", "self > 1"])),
    }
    if node["type"] == "integer":
        found |= {"safe: int64": {"format": "int64"}, "safe: number": {"type": "number", "format": None}}
        found["int32"] = {"format": "int32"}
    if "minimum" in node:
        found["exclusive"] = {"exclusiveMinimum": True}
        found["safe: exclusive below"] = {"minimum": node["minimum"] - 1, "exclusiveMinimum": True}
    return found


def _for_list(node, random):
    found = {"maxItems": {"maxItems": random.choice([1, 2])}, "minItems": {"minItems": random.choice([1, 2])}}
    found["safe: minItems 0"] = {"minItems": 0}
    if node.get(LIST_TYPE, "atomic") == "atomic":
        found["safe: atomic"] = {LIST_TYPE: None if LIST_TYPE in node else "atomic"}
        if keys := node["items"].get("required"):
            found["map"] = {LIST_TYPE: "map", "x-kubernetes-list-map-keys": keys[:1]}
        elif node["items"].get("type") != "object":
            found["set"] = {LIST_TYPE: "set"}
    return found


def _for_object(node, random):
    if node.get("type") != "object":
        return {}
    found = {"maxProperties": {"maxProperties": 1}, "minProperties": {"minProperties": 1}}
    if not (fields := node.get("properties")):
        return found
    first, second = random.choices(sorted(fields), k=2)
    required, safe = node.get("required", []), "" if PRESERVE in node else "safe: "
    added = {"properties": fields | {"fresh": STRING}}
    defaulted = {"properties": fields | {"fresh": STRING | {"default": "x"}}}
    return found | {
        "remove field": {
            "properties": {name: fields[name] for name in fields if name != first},
            "required": [name for name in required if name != first],
        },
        "require": {"required": sorted({*required, first})},
        "new required field": added | {"required": [*required, "fresh"]},
        "oneOf": {"oneOf": [{"required": [name]} for name in sorted({first, second})]},
        "object rule": _add_rule(node, f"!(has(self.{first}) && has(self.{second}))"),
        f"{safe}new field": added,
        f"{safe}new defaulted field": defaulted | {"required": [*required, "fresh"]},
        f"{safe}rule on new field": added | _add_rule(node, f"!(has(self.{first}) && has(self.fresh))"),
    }


def guess_value(node, member=""):
    """Return a value that is probably valid. `member` is the preferred member of a union."""
    if "enum" in node:
        return node["enum"][0]
    if node.get("type") == "object":
        names = [*node.get("required", ()), *node.get("oneOf", [{}])[0].get("required", ())]
        fields = node.get("properties", {})
        # Gateway API has unions whose `type` names a field, and its references need a port.
        types = {each.lower(): each for each in fields.get("type", {}).get("enum", ())}
        chosen = [name for name in (member, *fields) if name.lower() in types][:1]
        value = {name: guess_value(fields[name]) for name in (*names, *chosen, "port", "service") if name in fields}
        return value | {"type": types[chosen[0].lower()]} if chosen else value
    if node.get("type") == "array":
        return [guess_value(node["items"])]
    if node.get("type") == "string":
        with contextlib.suppress(re.error, StopIteration):
            return (
                STRINGS[-1] if "format" in node else next(filter(re.compile(node.get("pattern", "")).search, STRINGS))
            )
    return True if node.get("type") == "boolean" else node.get("minimum", 1)


def list_probes(node):
    """Return values to try at a schema."""
    value = guess_value(node)
    probes = [value, None, ABSENT, *node.get("enum", ())]
    if isinstance(value, dict):
        fields = {name: guess_value(inner) for name, inner in node.get("properties", {}).items()}
        probes += [
            fields,
            value | {"fresh": 1},
            {"k": "a", "l": "a"},
            *(value | {name: fields[name]} for name in fields),
        ]
    elif isinstance(value, list):
        probes += [value * size for size in (0, 2, 3, node.get("maxItems", 9))]
    elif isinstance(value, str):
        probes += [] if "enum" in node else [*STRINGS, "a" * node.get("maxLength", 1)]
    else:
        probes += [*NUMBERS, 1.5, node.get("maximum", 2**31)]
    return probes


def embed(schema, path, value):
    """Return a value for `schema` that has `value` at `path`."""
    if not path:
        return value
    step = path[0]
    child = schema.get("items") or schema.get("additionalProperties") or schema["properties"][step]
    inner = embed(child, path[1:], value)
    if step == 0:
        return [] if inner is ABSENT else [inner]
    result = guess_value(schema, member=step) | {step: inner}
    return {key: each for key, each in result.items() if each is not ABSENT}
