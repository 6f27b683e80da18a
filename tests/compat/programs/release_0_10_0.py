"""A program written against release 0.10.0. Run it in an empty directory."""

import json
from pathlib import Path

from apiglot import Project

API = """\
title: Shed
version: '1.0'
tags: [{name: Tools, description: The tools.}]
operations: [{id: listTools, tag: Tools, method: GET, path: /tools, responses: [{code: 204}]}]
"""


def export_handwritten_api():
    Project.create("shed", locales=["en"])
    Path("shed/model").mkdir()
    Path("shed/model/discovery.yaml").write_text(API, encoding="utf-8")
    with Path("shed/apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("outputs: [{format: source, folder: 'openapi.{locale}.json'}]\n")

    project = Project.load("shed")
    project.update_catalogs()
    project.generate()

    document = json.loads(Path("shed/openapi.en.json").read_bytes())
    assert document["info"]["version"] == "1.0"
    assert document["paths"]["/tools"]["get"]["operationId"] == "listTools"


if __name__ == "__main__":
    export_handwritten_api()
