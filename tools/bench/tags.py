"""Measure what 300 release tags add to a `diff` that blocks a pull request."""

import json
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tools.bench import scaled
from tools.bench.project import Workspace
from tools.bench.report import Figure, compare

_TAGS = 300
_TYPES = 200
_PATCHES_PER_MINOR = 3
_DAY_SECONDS = 24 * 60 * 60


def measure_tag_search(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Time `diff` of a pull request that removes a released field, with and without `--released`."""
    project = workspace.new_project(workspace.apiglot)
    source = scaled.write_rest_api(project.root, types=_TYPES, operations=_TYPES // 2)
    last_release = _write_history(source)

    words = ("diff", "main", source.name, "--api-only")
    pairs = []
    for _ in range(rounds):
        searching = project.run(*words, exit_code=1)
        named = project.run(*words, "--released", last_release, exit_code=1)
        pairs.append((searching.cpu_seconds, named.cpu_seconds))
    yield compare(f"A blocking diff with {_TAGS} tags, relative to the same with `--released`", pairs, 2)


def _write_history(source: Path) -> str:
    """Commit a release a day, remove a field of every release from the working tree, and return the last tag."""
    document = json.loads(source.read_text("utf-8"))
    types = document["components"]["schemas"]
    commands = []
    for number in range(_TAGS):
        types[f"Thing{number % _TYPES}"]["properties"][f"added{number}"] = {"type": "string"}
        minor, patch = divmod(number, _PATCHES_PER_MINOR)
        commands.append(_format_commit(source.name, document, days_ago=_TAGS - number))
        tag = f"v1.{minor}.{patch}"
        commands.append(f"reset refs/tags/{tag}\nfrom refs/heads/main\n")
    types["Thing0"]["properties"]["unreleased"] = {"type": "string"}
    commands.append(_format_commit(source.name, document, days_ago=0))
    del types["Thing0"]["properties"]["field0"]
    source.write_text(json.dumps(document, indent=2), "utf-8")

    _run_git(source.parent, "init", "-q", "-b", "main")
    _run_git(source.parent, "fast-import", "--quiet", stdin="".join(commands))
    _run_git(source.parent, "reset", "-q")
    _run_git(source.parent, "repack", "-adfq")
    return tag


def _run_git(folder: Path, *words: str, stdin: str = "") -> None:
    command = ("git", *words)
    subprocess.run(command, cwd=folder, input=stdin.encode(), check=True)


def _format_commit(name: str, document: dict[str, Any], *, days_ago: int) -> str:
    text = json.dumps(document, indent=2)
    signature = f"A <a@example.org> {int(time.time()) - days_ago * _DAY_SECONDS} +0000"
    return f"commit refs/heads/main\ncommitter {signature}\ndata 0\nM 100644 inline {name}\ndata {len(text)}\n{text}\n"
