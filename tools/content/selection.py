"""Tell the site's files from those of the program and its manual. Any file that is not Apiglot's is the owner's."""

import os
from pathlib import Path

from apiglot.git_process import read_git_output
from pathspec import GitIgnoreSpec

_PROGRAM = GitIgnoreSpec.from_lines(
    (
        *("/generator/", "/tests/", "/tools/", "/.ci/", "/templates/scaffold/"),
        *("/README.md", "/ARCHITECTURE.md", "/CHANGELOG.md", "/CONTRIBUTING.md", "/TOUR.md", "/docs/page.png"),
        *("/Makefile", "/pyproject.toml", "/Containerfile", "/action.yml", "/.pre-commit-hooks.yaml"),
        *("/.dockerignore", "/.gitattributes", "/.gitignore", "/.python-version", "/.github/SECURITY.md"),
        *(f"/.github/workflows/{name}.yml" for name in ("ci", "docs", "newest", "release", "translate")),
    )
)
_REPLACED = ("README.md", ".gitattributes", ".gitignore", ".github/workflows/")
_WRITTEN_BY_MAINTAINERS = ("generator/*.py", "tests/*.py", "tools/*.py", "CHANGELOG.md")
"""Files that an owner of the site does not edit, and that `make docs golden` does not write."""


def find_program_commit(checkout: Path) -> str:
    """Return the last commit that changed the program. Later changes to templates and guides are the owner's.

    A remote's branch would not do: once the owner has pushed to a fork, it has their commits too.
    """
    arguments = ("--no-literal-pathspecs", "log", "-1", "--format=%H", "--", *_WRITTEN_BY_MAINTAINERS)
    return read_git_output(checkout, *arguments).decode().strip()


def list_site_files(checkout: Path, program_commit: str) -> list[str]:
    """Return the committed files of the site, with the templates and guides that came after `program_commit`."""
    changed = set(_list_changes(checkout, program_commit))
    earlier = _list_paths(checkout, "ls-tree", "-r", "-z", "--name-only", program_commit)
    manual = {_name_guide(path) for path in earlier}
    selected = []
    for path in _list_paths(checkout, "ls-files", "-z"):
        is_built_in_template = path.startswith("templates/") and path not in changed
        is_in_manual = bool(_name_guide(path)) and _name_guide(path) in manual
        if not (_PROGRAM.match_file(path) or is_built_in_template or is_in_manual):
            selected.append(path)
    return selected


def list_replaced_edits(checkout: Path, program_commit: str) -> list[str]:
    """Return the files that changed after `program_commit`, and of which the new repository gets its own version."""
    changed = _list_changes(checkout, program_commit)
    return [path for path in changed if path.startswith(_REPLACED) and _PROGRAM.match_file(path)]


def _list_changes(checkout: Path, since: str) -> list[str]:
    return _list_paths(checkout, "diff", "-z", "--name-only", "--no-renames", since, "HEAD")


def _name_guide(path: str) -> str:
    """Return `rest.md` for `docs/uk/guides/rest.md`, and "" for a file outside the guides."""
    match path.split("/"):
        case ["docs", _, "guides", *names]:
            return "/".join(names)
    return ""


def _list_paths(checkout: Path, *arguments: str) -> list[str]:
    return [os.fsdecode(path) for path in read_git_output(checkout, *arguments).split(b"\0") if path]
