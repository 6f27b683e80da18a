"""Small APIs in the shapes that operators have: embedded Kubernetes types, shared specs, and Crossplane's repeats."""

import json
from pathlib import Path
from typing import Any

from apiglot.kubernetes.originals import load_original_fields
from apiglot.kubernetes.stages.tables import load_tables

Schema = dict[str, Any]
POD_TEMPLATE = "io.k8s.api.core.v1.PodTemplateSpec"
SAMPLE = """\
apiVersion: pottery.example.org/v1
kind: Firing
metadata: {name: bisque}
spec:
  template:
    spec:
      containers: [{name: burner, image: example.org/burner}]
"""


def text(description: str = "") -> Schema:
    return {"type": "string", "description": description}


def obj(description: str = "", required: tuple[str, ...] = (), /, **fields: Schema) -> Schema:
    return {"type": "object", "description": description, "properties": fields, "required": list(required)}


def crd(kind: str, spec: Schema, group: str = "pottery.example.org") -> Schema:
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": obj(f"{kind} is a sample.", ("spec",), spec=spec)}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": plural},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
        },
    }


def embed(name: str, description: str = "") -> Schema:
    """Inline a Kubernetes type without its descriptions."""
    known = load_tables().types.get(name)
    if name.endswith(".ObjectMeta") or not (known and known.fields):
        return {"type": "object" if name.endswith(".ObjectMeta") else "string"}
    originals = load_original_fields()[name]
    names = sorted(known.list_fields(36))
    fields = {field: _embed_value(originals[field].shape, known.targets.get(field, "")) for field in names}
    return obj(description, tuple(field for field in names if originals[field].required == "always"), **fields)


def _embed_value(shape: str, target: str) -> Schema:
    if shape.startswith("[]"):
        return {"type": "array", "items": _embed_value(shape[2:], target)}
    if shape.startswith("{}"):
        return {"type": "object", "additionalProperties": _embed_value(shape[2:], target)}
    return embed(target) if target else {"type": shape}


def firing() -> Schema:
    """A kind with two fields, one of which is a pod template."""
    template = embed(POD_TEMPLATE, "The pod that tends the fire.")
    return crd("Firing", obj("What to fire.", ("template",), cone=text("The cone."), template=template))


def kiln() -> Schema:
    shelves = {"type": "array", "description": "The shelves.", "items": obj(height=text("The height."))}
    return crd("Kiln", obj("What to fire.", door=obj("The door.", hinge=text("The hinge.")), shelves=shelves))


def wheel(group: str = "studio.pottery.crossplane.io") -> Schema:
    """A managed resource of Crossplane."""
    reference = {"name": text("Name of the referenced object."), "policy": obj("Policies.", resolve=text("When."))}
    settings = {name: text(f"The {name} of the wheel.") for name in ("brand", "height", "speed")}
    settings |= {f"{name}Ref": obj(f"Reference to the {name}.", **reference) for name in ("motor", "pedal")}
    provider = obj("", ("region",), region=text("The region."), **settings)
    return crd("Wheel", obj("The settings.", forProvider=provider, initProvider=obj(**settings)), group)


def glazes(spec: str = "CoatingSpec") -> Schema:
    """An OpenAPI document in which Glaze and ClusterGlaze have the same spec, and Pot shares one of its types."""
    package = "org.example.pottery.v1"

    def ref(name: str, description: str = "") -> Schema:
        return {"$ref": f"#/definitions/{package}.{name}", "description": description}

    definitions = {
        spec: obj("How to glaze.", colour=text("The colour of the glaze."), brush=ref("Brush"), clay=ref("Clay")),
        "Brush": obj("A brush.", bristles=text("What the bristles are made of.")),
        "Clay": obj("A clay.", grit=text("The size of the grit.")),
        "PotSpec": obj("A pot.", clay=ref("Clay")),
    }
    paths = {}
    for kind, own in (("Glaze", spec), ("ClusterGlaze", spec), ("Pot", "PotSpec")):
        gvk = {"group": "pottery.example.org", "version": "v1", "kind": kind}
        definitions[kind] = obj(f"{kind} is a sample.", spec=ref(own)) | {"x-kubernetes-group-version-kind": [gvk]}
        read = {
            "operationId": f"read{kind}",
            "x-kubernetes-action": "get",
            "x-kubernetes-group-version-kind": gvk,
            "parameters": [{"name": "name", "in": "path", "required": True, "type": "string"}],
            "responses": {"200": {"description": "OK", "schema": {"$ref": ref(kind)["$ref"]}}},
        }
        paths[f"/apis/pottery.example.org/v1/{kind.lower()}s/{{name}}"] = {"get": read}
    named = {f"{package}.{name}": schema for name, schema in definitions.items()}
    return {"swagger": "2.0", "info": {"title": "Pottery", "version": "1"}, "paths": paths, "definitions": named}


def write_sources(folder: Path, *documents: Schema) -> Path:
    """Write documents into a new folder, and return it."""
    folder.mkdir(parents=True)
    for number, document in enumerate(documents):
        (folder / f"{number}.json").write_text(json.dumps(document), encoding="utf-8")
    return folder
