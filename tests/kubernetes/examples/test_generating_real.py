"""Every example of the real documents is accepted by the schema that the document itself holds, rules included."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from apiglot.kubernetes.cel import evaluation
from apiglot.kubernetes.examples.generating import generate_example
from apiglot.model.api import Resource
from jsonschema import Draft4Validator

from tests.sources.real import document, imported, kubernetes_releases
from tests.support.data_folder import list_data

CRDS = list_data("crds/*.yaml")


def examples(relative: str) -> Iterator[tuple[Resource, Any]]:
    """The kinds of a document that have an example, and the example."""
    api = imported(relative).api
    definitions = {definition.name: definition for definition in api.definitions()}
    for resource in api.resources:
        if text := generate_example(resource, definitions):
            yield resource, yaml.safe_load(text)


def apply_defaults(schema: dict[str, Any], value: Any) -> Any:
    """The value with its defaults at every depth, as the server has it before it evaluates any rule."""
    if isinstance(value, list):
        return [apply_defaults(schema.get("items", {}), item) for item in value]
    if not isinstance(value, dict):
        return value
    properties = schema.get("properties", {})
    value = {name: each["default"] for name, each in properties.items() if "default" in each} | value
    return {name: apply_defaults(properties.get(name, {}), inner) for name, inner in value.items()}


def broken_rules(schema: dict[str, Any], value: Any, path: str = "") -> Iterator[str]:
    """The CEL rules that a value breaks, and the fields that its schema does not have."""
    for each in schema.get("x-kubernetes-validations", ()):
        if "oldSelf" not in each["rule"] and evaluation.evaluate(each["rule"], {"self": value}) is not True:
            yield f"{path}: {each['rule']}"
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from broken_rules(schema["items"], item, f"{path}[{index}]")
    elif isinstance(value, dict) and "properties" in schema:
        for name, inner in value.items():
            if name in schema["properties"]:
                yield from broken_rules(schema["properties"][name], inner, f"{path}.{name}")
            elif path or name not in {"apiVersion", "kind", "metadata"}:
                yield f"{path}.{name}: unknown"


@pytest.mark.parametrize("relative", CRDS or ["crds"])
def test_examples_of_custom_resources_are_valid(data: Path, relative: str):
    crds = {crd["spec"]["names"]["kind"]: crd["spec"]["versions"] for crd in _documents(data / relative)}
    for resource, manifest in examples(relative):
        (version,) = (each for each in crds[resource.kind] if each["name"] == resource.version)
        schema = version["schema"]["openAPIV3Schema"]

        assert [] == [error.message for error in Draft4Validator(schema).iter_errors(manifest)]
        assert [] == list(broken_rules(schema, apply_defaults(schema, manifest)))


def _documents(path: Path) -> Iterator[dict[str, Any]]:
    class Loader(yaml.CSafeLoader):
        """Reads `=`, which YAML 1.1 has a type for, as a text."""

    Loader.add_constructor("tag:yaml.org,2002:value", lambda loader, node: loader.construct_scalar(node))
    yield from filter(None, yaml.load_all(path.read_bytes(), Loader))


@pytest.mark.parametrize("release", kubernetes_releases())
@pytest.mark.usefixtures("data")
@pytest.mark.ci_cases(release=[max(kubernetes_releases())])
def test_examples_of_the_whole_api_are_valid(release: str):
    relative = kubernetes_releases()[release]
    swagger = yaml.load(document(relative).data, yaml.CSafeLoader)
    # Swagger 2.0 has no unions, so Kubernetes declares this type as a string.
    swagger["definitions"]["io.k8s.apimachinery.pkg.util.intstr.IntOrString"]["type"] = ["integer", "string"]
    checked = set()
    for resource, manifest in examples(relative):
        schema = {"$ref": f"#/definitions/{resource.definitions[0].name}", "definitions": swagger["definitions"]}

        assert [] == [error.message for error in Draft4Validator(schema).iter_errors(manifest)]
        checked.add(resource.kind)

    assert {"Deployment", "HorizontalPodAutoscaler", "StorageClass", "RoleBinding"} <= checked


@pytest.mark.usefixtures("data")
def test_nearly_every_kind_has_an_example():
    """A generator that gives up at once would pass the tests above."""
    kinds = [resource for relative in CRDS for resource in imported(relative).api.resources]
    shown = [resource for relative in CRDS for resource, _ in examples(relative)]

    assert len(shown) >= 0.95 * len(kinds)


def has_value(value: Any) -> bool:
    if isinstance(value, dict):
        value = list(value.values())
    return any(map(has_value, value)) if isinstance(value, list) else True


def test_nearly_every_spec_with_fields_shows_a_value(data: Path):
    shown = {}
    for folder in ("crds", "cnpg/crds", "bench/external-secrets"):
        for path in sorted((data / folder).glob("*.yaml")):
            relative = f"{folder}/{path.name}"
            specs = {(each.kind, each.version): manifest.get("spec", {}) for each, manifest in examples(relative)}
            for key in _list_kinds_with_spec_fields(path):
                shown[relative, *key] = has_value(specs.get(key, {}))

    assert len(shown) >= 70
    assert sum(shown.values()) >= 0.95 * len(shown), [key for key in shown if not shown[key]]


def _list_kinds_with_spec_fields(path: Path) -> Iterator[tuple[str, str]]:
    for crd in _documents(path):
        for version in crd["spec"]["versions"]:
            spec = version["schema"]["openAPIV3Schema"]["properties"].get("spec", {})
            if version["served"] and spec.get("properties"):
                yield crd["spec"]["names"]["kind"], version["name"]
