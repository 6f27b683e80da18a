"""The schemas and tags that model format 3 did not keep come with the next import, and break nothing.

Version 0.3.0 wrote `rest` in its archive from tests/specs/rest/open-schemas.yaml.
"""

import json
import shutil

import pytest

from tests.compat.archives import unpack
from tests.compat.editing import replace_text
from tests.compat.upgrading import run
from tests.sources.build import SPECS

STORED = "0.3.0/rest/model"


@pytest.mark.parametrize("sides", ["model source.yaml", "source.yaml model"], ids=["upgrade", "back"])
def test_an_old_model_and_its_new_import_differ_in_nothing_that_breaks(tmp_path, sides):
    unpack(STORED, tmp_path / "model")
    shutil.copy(SPECS / "rest/open-schemas.yaml", tmp_path / "source.yaml")

    changes = json.loads(run(tmp_path, f"diff {sides} --format json"))["changes"]

    assert [] == [each for each in changes if each["level"] in {"error", "warning"}]


@pytest.mark.slow
def test_an_old_model_still_shows_its_patterns_as_rules(tmp_path):
    run(tmp_path, "init . --locales en,uk")
    replace_text(tmp_path / "apiglot.yml", "layout: compact", "layout: full")
    unpack(STORED, tmp_path / "model")

    run(tmp_path, "generate")

    assert '"patternProperties"' in (tmp_path / "docs/en/reference/definitions/notes.md").read_text()
