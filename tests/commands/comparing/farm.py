"""A small REST API in a repository."""

import json
from pathlib import Path
from typing import Any

from tests.commands.comparing.bakery import read_report
from tests.commands.comparing.pages.lamps import commit, write
from tests.support.git_commands import git

HOST = "https://farm.example.org"


def get(code: str = "200", schema: Any = None, **operation: Any) -> dict[str, Any]:
    """Return a path item with one operation."""
    content = {"content": {"application/json": {"schema": schema}}} if schema else {}
    return {"get": {"responses": {code: {"description": "The list.", **content}}, **operation}}


def write_api(top: Path, paths: dict[str, Any], **document: Any) -> None:
    version = {} if "swagger" in document else {"openapi": "3.0.3"}
    whole = {**version, "info": {"title": "Farm", "version": "1"}, **document, "paths": paths}
    write(top, "api.json", json.dumps(whole, indent=1))


def save_api(top: Path, paths: dict[str, Any], *, tag: str = "", **document: Any) -> None:
    write_api(top, paths, **document)
    commit(top)
    if tag:
        git(top, "tag", tag)


def check_edit(*words: object) -> dict[str, Any]:
    """Return the report on the uncommitted edit."""
    return read_report("HEAD", "api.json", "--api-only", *words)


def list_errors(report: dict[str, Any]) -> list[tuple[str, ...]]:
    """Return the rule and the operations of each error."""
    return [(change["rule"], *change["operations"]) for change in report["changes"] if change["level"] == "error"]
