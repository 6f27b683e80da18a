"""A REST API with one tag that is too large for a page, and a small one."""

from tests.rest.pages import OK, describe_api, json_body, ref

CEILING = 900_000
OPERATIONS = 24
TEXT = "The reading of one sensor, in the unit that the kiln was set up with. " * 12


def describe_object(count, text=TEXT, prefix="reading"):
    return {"properties": {f"{prefix}{n}": {"type": "string", "description": f"{n}: {text}"} for n in range(count)}}


def describe_kilns(count=OPERATIONS):
    paths = {}
    for number in range(count):
        operation = {"tags": ["Kilns"], "summary": f"Read part {number}", "operationId": f"readPart{number}"}
        paths[f"/part{number}"] = {"get": operation | {"responses": {"200": json_body(ref("Firing"))}}}
    body = json_body({"properties": {"door": {"properties": {"latch": {"type": "string"}}}}})
    callback = {"onDone": {"{$request.query.url}": {"post": {"summary": "Firing ended", "responses": OK}}}}
    fire = {"tags": ["Kilns", "Clay"], "summary": "Fire a kiln", "requestBody": body, "callbacks": callback}
    paths["/fire"] = {"post": fire | {"responses": OK}}
    links = "See [one](#operation/readPart1) and [all](#tag/Kilns)."
    paths["/clay"] = {"get": {"tags": ["Clay"], "summary": "List clay", "description": links, "responses": OK}}
    return describe_api(paths, {"Firing": describe_object(20)})
