"""One operation with a chosen method, body and media types."""

from tests.rest.bodies import STRING
from tests.rest.pages import OK, describe_api

JSON = "application/json"
FLAG = {"type": "boolean"}
WARNING = "These values are placeholders and will overwrite the stored ones."


def offering(**fields):
    return {"type": "object", "properties": fields}


def describe(method, schema=None, media_types=(JSON,), **media):
    code = {"name": "code", "in": "path", "required": True, "schema": STRING, "example": "basic"}
    operation = {"tags": ["Club"], "parameters": [code], "responses": OK}
    if schema:
        operation["requestBody"] = {"content": {name: {"schema": schema, **media} for name in media_types}}
    return describe_api({"/plans/{code}": {method: operation}}, servers=[{"url": "https://club.example"}])
