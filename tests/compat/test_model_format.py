"""A model with a new key has a new format number, so that an earlier release asks for an upgrade."""

import json
from pathlib import Path

import pytest
from apiglot.model.storage.files import FORMAT, read_format

from tests.compat.archives import RELEASES, unpack


def list_keys(model: Path) -> set[str]:
    """Return the keys of each record in the JSON Schemas of a model's imported files, as `Field.pattern`."""
    keys = set()
    for path in (model / ".schema").iterdir():
        if path.stem not in {"apiglot", "overlay"}:
            schema = json.loads(path.read_bytes())
            for name, record in {path.stem: schema, **schema.get("$defs", {})}.items():
                keys.update(f"{name}.{key}" for key in record.get("properties", ()))
    return keys


@pytest.mark.parametrize("release", RELEASES)
def test_a_key_that_a_release_does_not_know_needs_a_higher_format(sample: Path, release: str, tmp_path: Path):
    model = unpack(f"{release}/project/model", tmp_path)
    released_format = read_format((model / "api.yaml").read_text(encoding="utf-8"), "api.yaml")

    new_keys = list_keys(sample / "model") - list_keys(model)

    assert released_format < FORMAT or not new_keys, f"raise FORMAT in model/storage/files.py for {sorted(new_keys)}"
