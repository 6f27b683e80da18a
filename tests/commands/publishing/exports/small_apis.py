"""The smallest Kubernetes documents whose types refer to each other."""

import json

PREFIX = "io.k8s.api."
GROUPS = {"core": "", "harbour": "ports.k8s.io", "discovery": "discovery.k8s.io"}


def describe_api(types, *, listable, creatable=()):
    """Return a Kubernetes document. `types` maps names such as `core.v1.Pod` to the types of their fields."""
    definitions, paths = {}, {"/version/": {"get": {"operationId": "getVersion", "responses": {}}}}
    for name, used in types.items():
        fields = {f"field{number}": {"$ref": f"#/definitions/{PREFIX}{each}"} for number, each in enumerate(used)}
        definitions[PREFIX + name] = {"type": "object", "properties": fields | {"note": {"type": "string"}}}
    for name in (*listable, *creatable):
        package, version, kind = name.split(".")
        gvk = {"group": GROUPS[package], "version": version, "kind": kind}
        definitions[PREFIX + name]["x-kubernetes-group-version-kind"] = [gvk]
        actions = {"post": "post", "get": "list"} if name in listable else {"post": "post"}
        base = f"/apis/{GROUPS[package]}" if GROUPS[package] else "/api"
        paths[f"{base}/{version}/{kind.lower()}s"] = {
            method: {
                "operationId": f"{action}{name}",
                "responses": {"200": {"description": "OK", "schema": {"$ref": f"#/definitions/{PREFIX}{name}"}}},
                "x-kubernetes-action": action,
                "x-kubernetes-group-version-kind": gvk,
            }
            for method, action in actions.items()
        }
    info = {"title": "Kubernetes", "version": "v1"}
    return json.dumps({"swagger": "2.0", "info": info, "definitions": definitions, "paths": paths})
