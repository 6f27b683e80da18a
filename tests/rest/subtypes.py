"""A REST document whose discriminator selects subtypes."""

from tests.rest.pages import OK, describe_api, json_body, ref


def extend(parent, field):
    return {"allOf": [ref(parent), {"required": [field], "properties": {field: {"type": "integer"}}}]}


def describe_tools(body, mapped=()):
    discriminator = {"propertyName": "kind", "mapping": {name: ref(name)["$ref"] for name in mapped}}
    schemas = {
        "Tool": {"required": ["kind"], "properties": {"kind": {"type": "string"}}, "discriminator": discriminator},
        "Hose": extend("Tool", "metres"),
        "Rake": extend("Tool", "tines"),
        "LeafRake": extend("Rake", "width"),
        "Stick": {"allOf": [ref("Tool")]},
        "Secret": {**extend("Tool", "code"), "x-internal": True},
    }
    operation = {"tags": ["tools"], "requestBody": json_body(body), "responses": OK}
    return describe_api({"/tools": {"post": operation}}, schemas)
