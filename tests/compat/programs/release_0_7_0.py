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
OWN_SET = """\
sets:
  looks:
    values: {group_version: KitchenV1}
    all: {method: GET}
    add:
      one:
        id: see<<group_version>><<namespaced>><<kind>>
        path: <<base>>/<<collection>>/one
        when: always
        responses: [{code: 200, description: OK, type: <<type>>}]
      level:
        id: seeLevel
        path: <<base>>/<<collection>>/level
        when: status
        responses: [{code: 200, description: OK, type: <<list_type>>}]
      size: {id: seeSize, path: <<base>>/<<collection>>/size, when: scale}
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


def expand_own_set():
    """Use the conditions and placeholders that the frozen project lacks."""
    Path("kettles/model/operations.yaml").write_text(OWN_SET, encoding="utf-8")
    kettle = KETTLE.replace("Cluster", "Namespaced").replace("standard", "looks\nstatus_subresource: true")
    Path("kettles/model/kitchen/kettle-v1.yaml").write_text(kettle, encoding="utf-8")

    (resource,) = Project.load("kettles").api.resources

    returned = {operation.id: operation.responses[0].type.name for operation in resource.operations}
    assert returned == {
        "seeKitchenV1NamespacedKettle": "com.example.kitchen.v1.Kettle",
        "seeLevel": "com.example.kitchen.v1.KettleList",
    }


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
    expand_own_set()
    compare_renamed_type(*sys.argv[1:])
