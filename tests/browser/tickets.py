"""A REST document with one large operation, and a choice of servers and credentials."""

from tests.rest.pages import OK, describe_api, json_body, ref

STRING = {"type": "string"}


def describe_tickets():
    schemas = {
        f"Method{number}": {"title": f"Wallet {letter}", "required": ["id"], "properties": {"a": STRING, "id": STRING}}
        for number, letter in enumerate("ABCDE")
    }
    fields = {f"note{number}": STRING for number in range(40)} | {"method": {"oneOf": list(map(ref, schemas))}}
    formats = {"application/json": {"example": {"seat": 7}}, "text/csv": {"example": "seat"}}
    buy = {
        "tags": ["Tickets"],
        "requestBody": json_body({"required": ["method"], "properties": fields}),
        "responses": {"200": {"content": formats}, "409": {"description": "Sold out."}},
    }
    piers = {"tags": ["Piers"], "parameters": [{"name": "port", "in": "query", "schema": STRING}], "responses": OK}
    stage = {"stage": {"default": "sandbox", "enum": ["sandbox", "rehearsal"]}}
    document = describe_api(
        {"/tickets": {"post": buy}, "/piers": {"get": piers}, "/ports": {"get": {"tags": ["Ports"], "responses": OK}}},
        schemas,
        servers=[
            {"url": "https://ferry.example", "description": "Production"},
            {"url": "https://{stage}.ferry.example", "variables": stage},
        ],
        security=[{"basic": []}, {"key": []}, {}],
    )
    document["components"]["securitySchemes"] = {
        "basic": {"type": "http", "scheme": "basic"},
        "key": {"type": "apiKey", "in": "query", "name": "key"},
    }
    return document
