"""A repository with two CRDs, in each way of using Apiglot."""

import json
from pathlib import Path
from typing import Any

from apiglot import Project
from apiglot.cli import main
from click.testing import CliRunner, Result

from tests.commands.comparing.pages.lamps import commit, configure, regenerate, write
from tests.sources.build import crd_data
from tests.support.git_commands import git
from tests.support.small_sources import use_full_layout

FIELDS = ("door", "fuel", "steam")
POLICY = "diff: {levels: {translation-lost: error, url-removed: error, page-edited: error}}"


def write_crd(top: Path, path: str, *fields: str, kind: str = "Oven") -> None:
    properties = {name: {"type": "string", "description": f"The {name}."} for name in fields}
    crd = crd_data({"type": "object", "properties": {"spec": {"type": "object", "properties": properties}}})
    crd["spec"]["names"] = {"kind": kind, "plural": f"{kind.lower()}s"}
    write(top, path, json.dumps(crd, indent=1))


def create_repository(top: Path, way: str) -> Path:
    """Commit the CRDs with a `project` in api/, with the `plugin`, or as a plain `folder`. Return the top."""
    write_crd(top, "crds/oven.yaml", *FIELDS)
    write_crd(top, "crds/mixer.yaml", "bowl", kind="Mixer")
    git(top, "init", "-q", "-b", "main")
    if way == "project":
        Project.create(top / "api", locales=("en", "uk"))
        use_full_layout(top / "api")
        configure(top / "api", POLICY)
        Project.load(top / "api").import_sources(top / "crds")
        write(top, "api/model/overlay/example/mixer-v1.yaml", "texts: {Mixer.spec.bowl: The big bowl.}\n")
        regenerate(top / "api")
    elif way == "plugin":
        write(top, "mkdocs.yml", "site_name: Bakery\nplugins:\n  - apiglot: {sources: [crds/]}\n")
        write(top, "docs/index.md", "# Home\n\n::: apiglot Oven.spec\n")
    commit(top)
    return top


def add_submodule(top: Path, path: str) -> None:
    """Turn a folder into a submodule."""
    origin = top.parent / f"origin-{path.replace('/', '-')}"
    git(top, "rm", "-rq", "--cached", "--ignore-unmatch", path)
    (top / path).rename(origin)
    git(origin, "init", "-q", "-b", "main")
    commit(origin)
    git(top, "-c", "protocol.file.allow=always", "submodule", "-q", "add", str(origin), path)


def diff(*words: object) -> Result:
    result = CliRunner().invoke(main, ["diff", *map(str, words)])
    assert result.exception is None or isinstance(result.exception, SystemExit), result.exc_info
    return result


def read_report(*words: object) -> dict[str, Any]:
    result = diff(*words, "--format", "json")
    assert result.exit_code in (0, 1), result.stderr
    report = json.loads(result.stdout)
    assert report["verdict"]["passed"] == (result.exit_code == 0)
    return report


def list_rules(report: dict[str, Any]) -> list[str]:
    return [change["rule"] for change in report["changes"] if change["level"] != "hidden"]


def list_notices(report: dict[str, Any]) -> list[tuple[str, str]]:
    return [(notice["reason"], notice["what"]) for notice in report["notices"]]
