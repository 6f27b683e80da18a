"""Write inputs of a chosen size. Their texts are all different, so that caches cannot make the copies free."""

import json
from collections.abc import Callable
from pathlib import Path

LOCALES = tuple("uk ko de fr es it pl pt ja zh nl sv cs tr fi da hu ro el".split())  # noqa: SIM905
_GROUP_SIZE = 10
"""Kinds per group, and operations per tag."""
_FIELDS = 8
_NESTED_LISTS = 50


def write_crds(parent: Path, count: int, certificate: str) -> Path:
    """Write renamed copies of cert-manager's Certificate, and return their folder."""
    folder = parent / f"{count}-crds"
    folder.mkdir()
    for number in range(count):
        text = certificate.replace("ertificate", f"ertificate{number}x").replace(" the ", f" the {number} ")
        text = text.replace("cert-manager.io", f"group{number // _GROUP_SIZE}.io")
        (folder / f"{number}.yaml").write_text(text, "utf-8")
    return folder


def write_rest_api(folder: Path, *, types: int, operations: int) -> Path:
    """Write an OpenAPI document in which every type is reachable from an operation, and return its path."""
    document = {
        "openapi": "3.0.3",
        "info": {"title": "Things", "version": "1"},
        "paths": {f"/things{number}": _describe_path(number, number % types) for number in range(operations)},
        "components": {"schemas": {f"Thing{number}": _describe_type(number, types) for number in range(types)}},
    }
    path = folder / f"{types}-types-{operations}-operations.json"
    path.write_text(json.dumps(document), "utf-8")
    return path


def write_rest_model(folder: Path, operations: int) -> None:
    """Write a project whose hand-written operations each have a type and a parameter."""
    discovery: list[object] = []
    parameters: list[object] = []
    files: dict[str, object] = {}
    for number in range(operations):
        name = f"Thing{number}"
        fields = [
            {"name": f"field{index}", "type": "string", "description": f"Field {index} of thing {number}."}
            for index in range(_FIELDS)
        ]
        files[f"definitions/thing{number}"] = {"definitions": [{"name": name, "fields": fields}]}
        key = f"mode{number}"
        parameters.append({"key": key, "name": key, "in": "query", "type": "string", "description": f"Mode {number}."})
        discovery.append(
            {
                "tag": f"Group {number // _GROUP_SIZE}",
                "summary": f"Store thing {number}",
                "method": "PUT",
                "path": f"/things{number}",
                "parameters": [key],
                "body": {"type": name},
                "responses": [{"code": 200, "description": f"Thing {number}.", "type": name}],
            }
        )
    shared = {"consumes": ["application/json"], "produces": ["application/json"]}
    files["discovery"] = {"title": "Things", "all": shared, "operations": discovery}
    files["parameters"] = {"parameters": parameters}

    (folder / "model/definitions").mkdir(parents=True)
    (folder / "apiglot.yml").write_text("locales: [en]\n", "utf-8")
    for stem, content in files.items():
        (folder / f"model/{stem}.yaml").write_text(json.dumps(content), "utf-8")  # JSON is also YAML.


def write_guides(docs: Path, count: int) -> None:
    """Write English guides that link to each other, in folders of ten, and a Ukrainian translation of every fifth."""
    for number in range(count):
        following = (number + 1) % count
        link = f"[the next guide](../topic{following // _GROUP_SIZE}/guide{following}.md)"
        sections = [f"## Step {step}\n\nDo step {step} of guide {number}, then read {link}." for step in range(_FIELDS)]
        for locale in ("en", "uk") if number % 5 == 0 else ("en",):
            path = docs / locale / f"topic{number // _GROUP_SIZE}/guide{number}.md"
            path.parent.mkdir(exist_ok=True)
            path.write_text("\n\n".join((f"# Guide {number} ({locale})", *sections)), "utf-8")


def write_settings_api(folder: Path, operations: int) -> Path:
    """Write an OpenAPI document whose operations share one page and have four code blocks each."""

    def describe_body(field: str) -> dict[str, object]:
        schema = {"type": "object", "properties": {"name": {"type": "string"}, field: {"type": "integer"}}}
        return {"content": {"application/json": {"schema": schema}}}

    body = describe_body("size")
    responses = {"200": {"description": "Fine.", **body}, "401": {"description": "No.", **describe_body("code")}}
    paths = {
        f"/settings/s{number}": {"put": {"summary": f"Set {number}", "requestBody": body, "responses": responses}}
        for number in range(1, operations + 1)
    }
    document = {"openapi": "3.0.3", "info": {"title": "Shop", "version": "1"}, "paths": paths}
    path = folder / "settings.json"
    path.write_text(json.dumps(document), "utf-8")
    return path


def _refer_to(number: int) -> dict[str, object]:
    return {"$ref": f"#/components/schemas/Thing{number}"}


def _describe_type(number: int, types: int) -> dict[str, object]:
    """Return a type that refers to two later ones, so that all types form a binary tree."""
    fields: dict[str, object] = {
        f"field{field}": {"type": "string", "description": f"Property {field} of thing {number}."}
        for field in range(_FIELDS)
    }
    fields |= {f"part{part}": _refer_to(part) for part in (2 * number + 1, 2 * number + 2) if part < types}
    return {"type": "object", "description": f"The thing with number {number}.", "properties": fields}


def _describe_path(number: int, type_number: int) -> dict[str, object]:
    content = {"application/json": {"schema": _refer_to(type_number)}}
    operation = {
        "operationId": f"replaceThing{number}",
        "summary": f"Replace thing {number}",
        "tags": [f"group{number // _GROUP_SIZE}"],
        "requestBody": {"content": content},
        "responses": {"200": {"description": f"The new thing {number}.", "content": content}},
    }
    return {"put": operation}


def write_long_description(folder: Path, blocks: int) -> Path:
    """Write a REST API whose description has this many paragraphs, lists, quotations and code blocks."""
    forms = ("Paragraph {0} has `code` and *emphasis*.", "- Item {0}\n- Other item {0}", "> Quote {0}", "```\n{0}\n```")
    description = "\n\n".join(forms[number % len(forms)].format(number) for number in range(blocks))
    return _write_description(folder / f"{blocks}-blocks.json", description)


def write_deep_description(folder: Path, depth: int) -> Path:
    """Write a REST API whose description has lists of this depth."""
    lines = []
    for number in range(_NESTED_LISTS):
        lines += ["", f"List {number}:", ""]
        lines += [f"{'  ' * level}- Level {level} of list {number}" for level in range(depth)]
    return _write_description(folder / f"{depth}-levels.json", "\n".join(lines))


def _write_description(path: Path, description: str) -> Path:
    document = json.loads(write_rest_api(path.parent, types=1, operations=1).read_text("utf-8"))
    document["info"]["description"] = description
    path.write_text(json.dumps(document), "utf-8")
    return path


def write_enums(folder: Path, count: int) -> list[Path]:
    """Write two revisions of a CRD with one long enum, and return their paths."""
    return _write_revisions(folder / f"{count}-values", count, lambda numbers: {"enum": [f"v{n}" for n in numbers]})


def write_rules(folder: Path, count: int) -> list[Path]:
    """Write two revisions of a CRD with many CEL rules on one field, and return their paths."""

    def describe(numbers: range) -> dict[str, object]:
        return {"x-kubernetes-validations": [{"rule": f"self != 'v{number}'"} for number in numbers]}

    return _write_revisions(folder / f"{count}-rules", count, describe)


def _write_revisions(stem: Path, count: int, describe: Callable[[range], dict[str, object]]) -> list[Path]:
    """Write two CRDs whose only field has `count` items, of which they share half."""
    paths = []
    for start in (0, count // 2):
        field = {"type": "string", **describe(range(start, start + count))}
        schema = {"openAPIV3Schema": {"type": "object", "properties": {"mode": field}}}
        crd = {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": "things.example.org"},
            "spec": {
                "group": "example.org",
                "scope": "Namespaced",
                "names": {"kind": "Thing", "plural": "things"},
                "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
            },
        }
        paths.append(stem.with_name(f"{stem.name}-from-{start}.json"))
        paths[-1].write_text(json.dumps(crd), "utf-8")
    return paths
