"""Add a release to the table of the fields of Kubernetes' types."""

import json
from pathlib import Path
from typing import Any

from apiglot.kubernetes.originals import OriginalField, digest_words, load_original_fields
from apiglot.model.types import stability

Schema = dict[str, Any]
_SEVERAL_TYPES = (".IntOrString", ".Quantity", ".JSON", "OrBool", "OrArray")


def render_table(document: Path) -> str:
    """Return the table with the fields of one more release. CRDs still embed the types of earlier ones."""
    types = {name: dict(fields) for name, fields in load_original_fields().items()}
    definitions = json.loads(document.read_bytes())["definitions"]
    for name, schema in definitions.items():
        if "x-kubernetes-group-version-kind" in schema or stability(name.split(".")[-2]):
            continue
        for field, value in schema.get("properties", {}).items():
            new = OriginalField(
                shape=_describe_shape(value, definitions),
                required="always" if field in schema.get("required", ()) else "",
                texts=(digest_words(value["description"].split()),) if "description" in value else (),
            )
            fields = types.setdefault(name, {})
            fields[field] = _merge(fields.get(field, new), new)
    lines = ["type\tfield\tshape\trequired\ttexts"]
    for name, fields in sorted(types.items()):
        lines.append(name)
        for field, original in sorted(fields.items()):
            lines.append(f"\t{field}\t{original.shape}\t{original.required}\t{' '.join(original.texts)}".rstrip())
    return "\n".join(lines) + "\n"


def _merge(old: OriginalField, new: OriginalField) -> OriginalField:
    return OriginalField(
        shape=new.shape if new.shape == old.shape else "",
        required=new.required if new.required == old.required else "sometimes",
        texts=tuple(sorted({*old.texts, *new.texts})),
    )


def _describe_shape(schema: Schema, definitions: dict[str, Schema]) -> str:
    if name := schema.get("$ref", "").rpartition("/")[2]:
        return "" if name.endswith(_SEVERAL_TYPES) else str(definitions[name].get("type", ""))
    for key, prefix in (("items", "[]"), ("additionalProperties", "{}")):
        if key in schema:
            return prefix + _describe_shape(schema[key], definitions)
    return str(schema["type"])
