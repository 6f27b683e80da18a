"""Measure what it costs to prove that none of 300 tags has a field."""

from __future__ import annotations

import json
import subprocess
import textwrap
import time
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from bench import scaled
from bench.project import Workspace
from bench.report import Figure, compare

_TAGS = 300
_TYPES = 200
_PATCHES_PER_MINOR = 3
_DAY_SECONDS = 24 * 60 * 60
_CASES = {"new name": ("colour", ".json"), "common name": ("part3", ".json"), "common name in YAML": ("part3", ".yaml")}
"""Names that the first type lacks. Every release has the common one in another type."""


def measure_tag_search(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `diff` of a pull request that removes an unreleased field, with and without reading the tags."""
    for subject, (field, suffix) in _CASES.items():
        project = workspace.new_project(workspace.apiglot)
        source = scaled.write_rest_api(project.root, types=_TYPES, operations=_TYPES // 2)
        source = source.rename(source.with_suffix(suffix))
        _write_history(source, field)
        (project.root / "strict.yml").write_text("diff: {unreleased: error}\n")

        words = ("diff", "main", source.name, "--api-only")
        pairs = []
        for _ in range(rounds):
            whole = project.run(*words).cpu_seconds  # This fails unless the field counts as unreleased.
            alone = project.run(*words, "--settings", "strict.yml", "--fail-on", "none").cpu_seconds
            pairs.append((whole - alone, alone))
        yield compare(f"Searching {_TAGS} tags for a {subject}, relative to the diff itself", pairs, 1)


def _write_history(source: Path, field: str) -> None:
    """Commit a release a day, and then the field. The working tree keeps the last release's document."""
    document = json.loads(source.read_text("utf-8"))
    types = document["components"]["schemas"]
    commands = []
    for number in range(_TAGS):
        types[f"Thing{number % _TYPES}"]["properties"][f"added{number}"] = {"type": "string"}
        minor, patch = divmod(number, _PATCHES_PER_MINOR)
        commands.append(_format_commit(source.name, document, days_ago=_TAGS - number))
        commands.append(f"reset refs/tags/v1.{minor}.{patch}\nfrom refs/heads/main\n")
    source.write_text(_format_document(source.name, document), "utf-8")
    types["Thing0"]["properties"][field] = {"type": "string"}
    commands.append(_format_commit(source.name, document, days_ago=0))

    _run_git(source.parent, "init", "-q", "-b", "main")
    _run_git(source.parent, "fast-import", "--quiet", stdin="".join(commands))
    _run_git(source.parent, "reset", "-q")
    _run_git(source.parent, "repack", "-adfq")


def _run_git(folder: Path, *words: str, stdin: str = "") -> None:
    command = ("git", *words)
    subprocess.run(command, cwd=folder, input=stdin.encode(), check=True)


def _format_document(name: str, document: dict[str, Any]) -> str:
    if name.endswith(".json"):
        return json.dumps(document, indent=2)
    head = {key: value for key, value in document.items() if key != "components"}
    types = (_convert_to_yaml(json.dumps(dict([item]))) for item in document["components"]["schemas"].items())
    return f"{_convert_to_yaml(json.dumps(head))}components:\n  schemas:\n{textwrap.indent(''.join(types), '    ')}"


@cache
def _convert_to_yaml(text: str) -> str:
    return yaml.safe_dump(json.loads(text), sort_keys=False)


def _format_commit(name: str, document: dict[str, Any], *, days_ago: int) -> str:
    text = _format_document(name, document)
    signature = f"A <a@example.org> {int(time.time()) - days_ago * _DAY_SECONDS} +0000"
    return f"commit refs/heads/main\ncommitter {signature}\ndata 0\nM 100644 inline {name}\ndata {len(text)}\n{text}\n"
