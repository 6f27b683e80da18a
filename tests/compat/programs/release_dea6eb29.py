"""A program written against release 0.7.0. Run it in an empty directory, with two versions of a REST API."""

import shutil
import sys
from pathlib import Path

from apiglot import Project

KETTLE = """\
group: kitchen.example.com
version: v1
kind: Kettle
plural: kettles
scope: Cluster
operations: standard
definitions:
- {name: Kettle, description: A kettle boils water., fields: []}
"""


def sync_hand_written_kind():
    project = Project.create("kettles", locales=["en", "uk"])
    Path("kettles/model/api.yaml").unlink(missing_ok=True)
    Path("kettles/model/kitchen").mkdir(parents=True)
    Path("kettles/model/kitchen/kettle-v1.yaml").write_text(KETTLE, encoding="utf-8")
    project.reload()

    intake = project.import_and_update(if_present=True)

    assert intake.imported is None
    assert "A kettle boils water." in [entry.msgid for _, entry in project.list_untranslated("uk")]
    page = Path("kettles/docs/en/reference/kitchen/kettle-v1.md").read_text(encoding="utf-8")
    assert "/apis/kitchen.example.com/v1/kettles" in page


def compare_renamed_type(before, after):
    shutil.copy(after, "api.yaml")
    project = Project.create("stoves", "api.yaml", locales=["en"])
    with Path("stoves/apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("servers: [https://stoves.example.com/v1/]\n")
    project.reload()

    assert project.config.get_servers("api") == ("https://stoves.example.com/v1",)
    (removal,) = [change for change in project.diff(before, api_only=True).changes if change.level == "error"]
    assert removal.replacement.rule == "type-changed"
    assert "bark" in removal.inner_field


if __name__ == "__main__":
    sync_hand_written_kind()
    compare_renamed_type(*sys.argv[1:])
