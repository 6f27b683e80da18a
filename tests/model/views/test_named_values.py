"""A named scalar says as much at the field as an inline one."""

from apiglot.model.views.named_values import copy_named_values

from tests.sources.build import api, definition, v3

HEAT = {"type": "string", "enum": ["low", "high"], "default": "low", "description": "How hot."}


def ref(name):
    return {"$ref": f"#/components/schemas/{name}"}


def complete(schema, **schemas):
    return definition(
        copy_named_values(api(v3({"Heat": HEAT, "Oven": {"properties": {"a": schema}}} | schemas))), "Oven"
    ).fields[0]


def summarize(facts):
    return facts.description, [each.value for each in facts.enum], facts.default.value


def test_a_field_gets_the_description_values_and_default_through_aliases():
    assert ("How hot.", ["low", "high"], "low") == summarize(complete(ref("Alias"), Alias=ref("Heat")))


def test_the_facts_of_the_field_itself_win():
    field = complete({"allOf": [ref("Heat")], "description": "Grill.", "default": "high"})

    assert ("Grill.", ["low", "high"], "high") == summarize(field)


def test_the_items_of_a_list_get_them():
    assert ("How hot.", ["low", "high"], "low") == summarize(complete({"type": "array", "items": ref("Heat")}).items)


def test_a_parameter_gets_them():
    paths = {"/a": {"get": {"parameters": [{"name": "heat", "in": "query", "schema": ref("Heat")}]}}}

    (parameter,) = copy_named_values(api(v3({"Heat": HEAT}, paths))).parameters

    assert ("How hot.", ["low", "high"], "low") == summarize(parameter)


def test_objects_and_kubernetes_types_are_not_copied():
    door = {"description": "A door.", "properties": {"open": {"type": "boolean"}}}

    assert "" == complete(ref("Door"), Door=door).description
    assert "" == complete(ref("io.k8s.Quantity"), **{"io.k8s.Quantity": HEAT}).description
