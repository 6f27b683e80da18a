"""Fill a new repository with the site's files of one commit."""

import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import jinja2
from apiglot.commands.starting.scaffold import WORKFLOW_FILE, NewProject, project_files
from apiglot.config import load_config
from apiglot.errors import ApiglotError
from apiglot.files.ownership import file_list_name, read_file_list
from apiglot.files.state_folder import STATE_DIR
from apiglot.git_process import copy_environment, run_git

from tools.content.edits import adapt_settings, remove_links_to_manual

_ACKNOWLEDGEMENTS = ".github/acknowledgements.yml"
_FROM_INIT = (".gitattributes", ".gitignore", ".pre-commit-config.yaml", WORKFLOW_FILE, "locales/README.md")
_GENERATED_FOLDERS = ("reference", "_partials")


class ContentError(ApiglotError):
    """The repository cannot be made."""


def check_out(clone: Path, commit: str, folder: Path) -> None:
    """Put the files and the history of a commit into a new folder. Unlike a worktree, it leaves the clone as it is."""
    require_git(clone, "clone", "--quiet", "--shared", "--no-checkout", ".", str(folder))
    require_git(folder, "checkout", "--quiet", "--detach", commit)


def fill_repository(project: Path, checkout: Path, files: list[str], url: str, commit: str) -> None:
    """Create a repository with some files of a checkout, adapt them to the Apiglot at `url`, and stage them."""
    for path in files:
        (project / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(checkout / path, project / path, follow_symlinks=False)
    config = load_config(project)
    docs = project / config.paths.docs
    adapt_settings(project)
    remove_links_to_manual(docs, config.source_locale)

    new = NewProject(locales=config.locale_codes, title=config.title, package=f"git+{url}@{commit}", commit_pages=False)
    for path, text in _render_new_files(new, url, has_acknowledgements=_ACKNOWLEDGEMENTS in files).items():
        if path not in files:
            (project / path).parent.mkdir(parents=True, exist_ok=True)
            (project / path).write_text(text, encoding="utf-8", newline="\n")

    require_git(project, "init", "--quiet", "--initial-branch", "main")
    _sync(project, checkout)
    require_git(project, "add", "--all")
    if own_files := _list_own_files_among_generated(docs):
        require_git(project, "add", "--force", "--", *map(str, own_files))


def require_git(folder: Path, *arguments: str) -> None:
    """Run git, or raise a ContentError with its message."""
    result = run_git(folder, *arguments)
    if result.returncode:
        raise ContentError(f"`git {arguments[0]}` failed: {result.stderr.decode(errors='replace').strip()}")


def _render_new_files(new: NewProject, url: str, *, has_acknowledgements: bool) -> dict[str, str]:
    """Return the README, and the files that `apiglot init` writes for git, CI and translators."""
    files = {path: text for path, text in project_files(new) if path in _FROM_INIT}
    files[".gitignore"] += "__pycache__/\n"  # As in the clone, for MkDocs hooks.
    ack_option = ""
    if has_acknowledgements:
        files[WORKFLOW_FILE] = files[WORKFLOW_FILE].replace('APIGLOT_ACK: ""', f"APIGLOT_ACK: {_ACKNOWLEDGEMENTS}")
        ack_option = f" --ack {_ACKNOWLEDGEMENTS}"
    source = Path(__file__).with_name("readme.md.jinja").read_text(encoding="utf-8")
    readme = jinja2.Template(source, keep_trailing_newline=True, undefined=jinja2.StrictUndefined)
    files["README.md"] = readme.render(title=new.title, url=url, package=shlex.quote(new.package), ack=ack_option)
    return files


def _sync(project: Path, checkout: Path) -> None:
    """Run `apiglot sync` with the pinned program. The clone's own may have uncommitted templates."""
    environment = copy_environment() | {"PYTHONPATH": os.fspath(checkout / "generator")}
    command = [sys.executable, "-P", "-m", "apiglot", "sync"]
    result = subprocess.run(command, cwd=project, env=environment, capture_output=True, text=True, check=False)  # noqa: S603
    if result.returncode:
        advice = "Correct that in the clone, commit, and try again"
        raise ContentError(f"`apiglot sync` fails on the last commit. {advice}:\n{result.stderr.strip()}")
    shutil.rmtree(project / STATE_DIR, ignore_errors=True)


def _list_own_files_among_generated(docs: Path) -> list[Path]:
    """Return the files that git would ignore with the generated pages, although Apiglot did not write them."""
    own_files = []
    for name in _GENERATED_FOLDERS:
        for folder in docs.glob(f"*/{name}"):
            generated = {file_list_name("pages"), *(read_file_list(folder, "pages") or ())}
            files = (file for file in folder.rglob("*") if file.is_file())
            own_files += [file for file in files if file.relative_to(folder).as_posix() not in generated]
    return own_files
