"""The smallest sources that tests of files and imports need."""

import json
from pathlib import Path

LAMP = (Path(__file__).parents[1] / "specs/lamp.yaml").read_text(encoding="utf-8")
HENHOUSE = (Path(__file__).parents[1] / "specs/henhouse.yaml").read_text(encoding="utf-8")
FAN = LAMP.replace("Lamp", "Fan").replace("lamp", "fan").replace("light.ex", "air.ex")


def rest_document(*paths, title="Shop", **more):
    operations = {path: {"get": {"responses": {"200": {"description": "OK"}}}} for path in paths}
    return json.dumps({"openapi": "3.1.0", "info": {"title": title, "version": "1"}, "paths": operations, **more})


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")
    return root


def snapshot(root):
    return {path.relative_to(root).as_posix(): path.read_bytes() for path in root.rglob("*") if path.is_file()}


def use_full_layout(project):
    """Make a new project describe everything, for tests that need the parameters of a CRD's operations or its List."""
    settings = project / "apiglot.yml"
    text = settings.read_text(encoding="utf-8")
    settings.write_text(text.replace("layout: compact", "layout: full"), encoding="utf-8")
