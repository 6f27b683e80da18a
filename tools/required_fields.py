"""Add to the table of the fields that Kubernetes' types require: `python -m tools.required_fields swagger.json`."""

from __future__ import annotations

import json
import sys
from pathlib import Path

from apiglot.kubernetes.originals import REQUIRED_FIELDS, load_required_fields
from apiglot.model.types import stability


def render_table(document: Path) -> str:
    """Return the table with the fields of one more release. CRDs still embed the types of earlier ones."""
    required = {name: set(fields) for name, fields in load_required_fields().items()}
    for name, schema in json.loads(document.read_bytes())["definitions"].items():
        is_kind = "x-kubernetes-group-version-kind" in schema
        if "required" in schema and not is_kind and not stability(name.split(".")[-2]):
            required.setdefault(name, set()).update(schema["required"])
    lines = [f"{name}\t{' '.join(sorted(fields))}\n" for name, fields in sorted(required.items())]
    return "".join(["type\tfields\n", *lines])


if __name__ == "__main__":
    REQUIRED_FIELDS.write_text(render_table(Path(sys.argv[1])), encoding="utf-8")
