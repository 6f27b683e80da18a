"""A REST document whose operations share parameters."""

import json


def describe_shop(*parameter_lists):
    paths = {}
    for number, parameters in enumerate(parameter_lists):
        operation = {"tags": [f"T{number}"], "parameters": parameters, "responses": {"204": {"description": "Done."}}}
        paths[f"/p{number}"] = {"get": operation}
    components = {"parameters": {"page": query("page", "The page to return.")}}
    info = {"title": "Shop", "version": "1"}
    return json.dumps({"openapi": "3.0.3", "info": info, "paths": paths, "components": components})


def query(name, description):
    return {"name": name, "in": "query", "description": description, "schema": {"type": "string"}}
