"""A small repository whose CRDs are written as people write them: YAML, one property on each line."""

import json
from pathlib import Path
from typing import Any

from tests.commands.comparing.bakery import read_report
from tests.commands.comparing.pages.lamps import commit, write
from tests.support.git_commands import git

SPEC_LINE = 17
"""The line of the schema's `spec`. Its first property is three lines below."""
_CRD = """\
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {plural}.{group}
spec:
  group: {group}
  scope: Namespaced
  names: {{kind: {kind}, plural: {plural}}}
  versions:
    - name: {version}
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
"""


def format_crd(*fields: str, kind: str = "Oven", version: str = "v1", group: str = "bakery.example.org") -> str:
    """Return a CRD. A field is a line of YAML, or the name of a string."""
    lines = (field if ":" in field else f"{field}: {{type: string}}" for field in fields)
    head = _CRD.format(kind=kind, plural=f"{kind.lower()}s", version=version, group=group)
    return head + "".join(f"                {line}\n" for line in lines)


def format_template(*fields: str) -> str:
    return f"{{{{- if .Values.installCRDs }}}}\n{format_crd(*fields)}{{{{- end }}}}\n"


def format_rest(name: str, **operation: Any) -> str:
    paths = {f"/{name}": {"get": {"responses": {"200": {"description": "OK"}}, **operation}}}
    return json.dumps({"openapi": "3.0.3", "info": {"title": name, "version": "1"}, "paths": paths}, indent="\t")


def save_oven(top: Path, *fields: str, tag: str = "", version: str = "v1") -> None:
    write(top, "crds/oven.yaml", format_crd(*fields, version=version))
    commit(top)
    if tag:
        git(top, "tag", tag)


def start_branch(top: Path) -> None:
    git(top, "add", "-A")
    git(top, "commit", "-qm", "Start", "--allow-empty")
    git(top, "switch", "-qc", "topic")


def diff_branch(*words: object) -> dict[str, Any]:
    return read_report("main...", *(words or ["crds"]), "--api-only")


def list_breaks(report: dict[str, Any], *keys: str) -> list[tuple[Any, ...]]:
    """Return the label, the level and further keys of each change that may break clients."""
    changes = (each for each in report["changes"] if each["effect"] != "compatible" and not each["cause"])
    return [tuple(change[key] for key in ("label", "level", *keys)) for change in changes]
