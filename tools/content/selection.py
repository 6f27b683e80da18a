"""Tell the site's files from those of the program and its manual. Any file that is not Apiglot's is the owner's."""

import os
from pathlib import Path

from apiglot.git_process import read_git_output
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import read_po
from apiglot.listing.translated_pages import read_front_matter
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
    """Return the committed files of the site, with the owner's templates and guides.

    Those came after `program_commit`, or a file records them: a squashed merge leaves no trace in the history.
    """
    changed = {*_list_changes(checkout, program_commit), *_list_files_with_own_labels(checkout)}
    manual = _list_manual(checkout, program_commit)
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


def _list_files_with_own_labels(checkout: Path) -> set[str]:
    """Return the files with a label that is not built in. Without its template, `sync` would archive the label."""
    built_in = _read_labels(checkout / "generator/apiglot/bundled/locales/ui.pot").by_key
    files: set[str] = set()
    for entry in _read_labels(checkout / "locales/ui.pot").entries:
        if entry.key not in built_in:
            files.update(entry.references)
    return files


def _read_labels(pot: Path) -> Catalog:
    return read_po(pot.read_bytes() if pot.is_file() else b"", pot.name, "ui")


def _list_manual(checkout: Path, program_commit: str) -> set[str]:
    """Return the names of the manual's files. A page that its index does not list is the owner's, however old."""
    paths = _list_paths(checkout, "ls-tree", "-r", "-z", "--name-only", program_commit)
    names = set(map(_name_guide, paths))
    index = checkout / "docs/en/guides/index.md"
    sections = read_front_matter(index.read_bytes()).get("nav_sections") if index.is_file() else None
    if not sections:
        return names
    listed = {index.name}.union(*sections.values())
    return {name for name in names if name in listed or not name.endswith(".md")}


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
