"""The command line of `make content`."""

# ruff: noqa: T201 - a command

import argparse
import shlex
import shutil
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from apiglot.commands.starting.install_source import find_remote
from apiglot.commands.starting.scaffold import WORKFLOW_FILE
from apiglot.errors import ApiglotError
from apiglot.git_process import read_git_output, read_head
from apiglot.output import format_list

from tools.content.repository import ContentError, check_out, fill_repository, require_git
from tools.content.selection import find_program_commit, list_replaced_edits, list_site_files

ROOT = Path(__file__).parents[2]
_REFUSED = 2
_LISTED_FILES = 5
_PINNING_FILES = f"README.md, {WORKFLOW_FILE} and .pre-commit-config.yaml"


def create_content_repository(clone: Path, target: Path) -> list[str]:
    """Put the site of a clone's last commit into a new repository, and return the lines of the report.

    Raises:
        ApiglotError: The target is unsuitable, or the site has an error. Nothing is written then.
    """
    _require_empty_folder(clone, target)
    commit = read_head(clone) if (clone / ".git").exists() else ""
    if not commit:
        raise ContentError("There is no git commit to pin. Use a clone.", where=str(clone))
    url, is_pushed = find_remote(clone, commit)

    with TemporaryDirectory() as temporary:
        checkout, project = Path(temporary, "apiglot"), Path(temporary, "content")
        check_out(clone, commit, checkout)
        program_commit = find_program_commit(checkout)
        paths = list_site_files(checkout, program_commit)
        replaced = list_replaced_edits(checkout, program_commit)
        # git lists a submodule like a file.
        submodules = [path for path in paths if (checkout / path).is_dir(follow_symlinks=False)]
        files = [path for path in paths if path not in {*submodules, ".gitmodules"}]
        fill_repository(project, checkout, files, url or clone.as_uri(), commit)
        shutil.copytree(project, target, symlinks=True, dirs_exist_ok=True)

    templates = [path for path in files if path.startswith("templates/")]
    report = [
        f"{target} has the site of commit {commit[:9]}, without the program and its manual.",
        f"Copied templates: {_name_files(templates) or 'none'}",
        f"The pinned Apiglot has the others, with any edit of yours up to commit {program_commit[:9]}.",
    ]
    if uncommitted := _list_uncommitted_files(clone):
        report.append(f"warning: left out what is not committed: {_name_files(uncommitted)}")

    steps = [*_commit(target, commit), *_explain_pin(url, commit, is_pushed=is_pushed)]
    if replaced:
        steps.append(f"If you edited these files in the clone, copy what you still need: {_name_files(replaced)}")
    if submodules:
        steps.append(f"Add your submodules again: {_name_files(submodules)}")
    if workflows := [path for path in files if path.startswith(".github/workflows/")]:
        steps.append(f"Let your workflows install that commit, as `./` is no longer Apiglot: {_name_files(workflows)}")
    steps.append(f"In {shlex.quote(str(target))}, install Apiglot as README.md says, and run `apiglot check`.")
    steps.append("Push the new repository. Its workflow checks each pull request.")
    return [*report, "", "Next:", *(f"  {number}. {step}" for number, step in enumerate(steps, 1))]


def _require_empty_folder(clone: Path, target: Path) -> None:
    if target.resolve().is_relative_to(clone.resolve()):
        raise ContentError("Inside the clone. Choose a folder beside it, such as ../reference.", where=str(target))
    if target.exists() and (not target.is_dir() or any(target.iterdir())):
        raise ContentError("Not an empty folder. Choose a new or an empty one.", where=str(target))


def _list_uncommitted_files(clone: Path) -> list[str]:
    # A plain `git status` can rewrite the index.
    arguments = ("--no-optional-locks", "status", "--porcelain", "-z", "--no-renames", "--untracked-files=normal")
    entries = read_git_output(clone, *arguments).decode(errors="replace").split("\0")
    return [entry[len("XY ") :] for entry in entries if entry]


def _commit(target: Path, commit: str) -> list[str]:
    """Make the first commit. If git refuses, as it does without a user's name, return that as a step."""
    try:
        require_git(target, "commit", "--quiet", "--message", f"Take the site over from Apiglot {commit}")
    except ContentError as error:
        return [f"Commit the staged files. {str(error).splitlines()[0]}"]
    return []


def _explain_pin(url: str, commit: str, *, is_pushed: bool) -> Iterator[str]:
    """Yield what the owner has to do so that CI can install the pinned commit."""
    push = f"Push commit {commit[:9]}"
    if not url:
        yield f"{push} to an HTTPS URL that CI can read, and replace the file URL in {_PINNING_FILES}."
    elif not is_pushed:
        yield f"{push} to {url}. If you push it to a fork instead, change the URL in {_PINNING_FILES}."
    else:
        yield f"Make sure that CI can read {url}, from which it installs commit {commit[:9]}."


def _name_files(paths: list[str]) -> str:
    return format_list(paths, _LISTED_FILES)


def main(arguments: Sequence[str] | None = None, root: Path = ROOT) -> int:
    """Run the command, and return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m tools.content", description="Give the site its own repository.")
    parser.add_argument("folder", type=Path, help="a new or empty folder outside this clone")
    options = parser.parse_args(arguments)

    try:
        report = create_content_repository(root, options.folder.expanduser())
    except ApiglotError as error:
        print(error, file=sys.stderr)
        return _REFUSED
    except OSError as error:
        print(f"{error.filename}: {error.strerror}. Choose another folder.", file=sys.stderr)
        return _REFUSED
    print("\n".join(report))
    return 0


if __name__ == "__main__":
    sys.exit(main())
