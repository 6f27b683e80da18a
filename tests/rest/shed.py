"""An operation whose reader must supply values, and the notes on encoding them."""

from tests.rest.bodies import FILE, MULTIPART, STRING, requiring
from tests.rest.pages import OK, describe_api

PREFIX = 'Put "token" and a space before the key.'
ENCODE = "For curl, URL-encode the values in the path."
ENCODE_QUERY = "For curl, URL-encode these query values:"


def describe_shed():
    content = {"application/json": {"schema": requiring(note=STRING)}, MULTIPART: {"schema": requiring(photo=FILE)}}
    paths = {
        "/tools": {"get": {"tags": ["Shed"], "responses": OK}},
        "/tools/{id}": {"put": {"tags": ["Shed"], "requestBody": {"content": content}, "responses": OK}},
    }
    document = describe_api(paths, servers=[{"url": "/v1"}], security=[{"Key": []}, {"Login": []}, {}])
    document["components"]["securitySchemes"] = {
        "Key": {"type": "apiKey", "in": "header", "name": "Authorization", "description": PREFIX},
        "Login": {"type": "http", "scheme": "basic", "description": "Use your **member** number."},
        "Unused": {"type": "http", "scheme": "bearer", "description": "For the staff."},
    }
    return document
