"""Create projects, the files of new locales, and template overrides. Existing files are never replaced."""

import os
import re
import shlex
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec

from apiglot.bundled import bundled_path, read_project_url
from apiglot.commands.checking.site.mkdocs_config import has_home_page, is_new_locale, needs_locale_configs
from apiglot.commands.checking.templates import list_builtin_templates
from apiglot.commands.starting.install_source import InstallSource, find_install_source
from apiglot.commands.starting.scaffold import (
    OF_THE_REPOSITORY,
    WORKFLOW_FILE,
    NewProject,
    project_files,
    render_locale_config,
    render_switcher_entry,
)
from apiglot.errors import ConfigError, OutputError
from apiglot.files.locking import write_project
from apiglot.files.plan import Plan, merge_plans, plan_files, plan_new_files
from apiglot.files.state_folder import locate_state
from apiglot.files.writing import apply_plan
from apiglot.git_process import run_git
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.suggestions import suggest_name
from apiglot.workspace.model_writing import read_editor_schemas
from apiglot.workspace.state import ProjectState, path_in_repository

_SETTINGS = "mkdocs.yml"
_ALTERNATE = re.compile(r"^ *- \{name: .*, link: /([\w-]+)/, lang: .*\}\n", re.MULTILINE)
"""A line of the language switcher in mkdocs.yml: `- {name: Deutsch, link: /de/, lang: de}`."""


def refuse_existing_project(folder: Path) -> None:
    """Raise an OutputError if a folder already contains a project."""
    if (folder / "apiglot.yml").exists():
        raise OutputError("Already contains a project. Choose another directory.", where=str(folder))


def create_project(folder: Path, new: NewProject, finish: Callable[[], object] = lambda: None) -> tuple[str, ...]:
    """Write the missing files of a new project and return their sorted paths, relative to `folder`.

    `finish` runs last, under the project's lock. If it raises, its writes and these are undone.
    The workflow and the pre-commit hooks go to the top of the git repository, where those tools look for them.
    A project that git ignores keeps them in its own folder.

    Raises:
        OutputError: The directory already contains a project, or cannot be written.
    """
    refuse_existing_project(folder)
    written = []
    with _create_folder(folder), write_project(folder):
        project_path = "" if _is_ignored_by_git(folder) else path_in_repository(folder)
        to_top = "../" * project_path.count("/")
        package = new.package or find_install_source(folder / to_top).package
        for path, text in project_files(msgspec.structs.replace(new, below=project_path, package=package)):
            prefix = to_top if path in OF_THE_REPOSITORY else ""
            if not (folder / prefix / path).exists():
                apply_plan(plan_new_files({path: text}), folder / prefix)
                written.append(prefix + path)
        finish()
    return tuple(sorted(written))


def add_editor_schemas(folder: Path) -> None:
    """Write the missing JSON Schemas of a new project, so that editors can complete the first draft of its model."""
    schemas = read_editor_schemas(has_operation_sets=False)
    missing = {path: text for path, text in schemas.items() if not (folder / "model" / path).exists()}
    apply_plan(plan_new_files(missing), folder, "model")


@contextmanager
def _create_folder(folder: Path) -> Iterator[None]:
    """Create a folder with its parents. If the block raises, remove a new cache and the new, empty folders."""
    # Writing a plan creates its top folder, which the journal does not undo.
    folders = (folder / "model", folder / "locales", folder / "docs", folder, *folder.parents)
    new_folders = [path for path in folders if not os.path.lexists(path)]
    cache = locate_state(folder)
    had_cache = os.path.lexists(cache)
    try:
        try:
            folder.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            message = f"Cannot create the directory: {error.strerror}. Choose another one."
            raise OutputError(message, where=str(folder)) from None
        yield
    except BaseException:
        if not had_cache:
            shutil.rmtree(cache, ignore_errors=True)
        for path in new_folders:
            with suppress(OSError):
                path.rmdir()
        raise


def list_setup_steps(folder: Path, written: tuple[str, ...], new: NewProject) -> Iterator[str]:
    """Yield the steps that the user has to take to finish the setup."""
    if new.site and _SETTINGS not in written:
        yield (
            f"{_SETTINGS} already exists and was not changed. To add the reference to that site, "
            "put `apiglot: {project: .}` in its `plugins` and `site: false` in apiglot.yml. "
            'To translate the whole site instead, follow "Move an existing MkDocs site" in the manual.'
        )
    if new.site and not new.commit_pages and ".gitignore" not in written:
        yield ".gitignore already exists and was not changed. Add /docs/*/reference/ and /docs/*/_partials/ to it."
    if _is_ignored_by_git(folder):
        yield "Git ignores this project, so no workflow or hook was added to the repository around it."
        return
    project_path = path_in_repository(folder)
    to_top = "../" * project_path.count("/")
    option = f" --project {shlex.quote(project_path)}" if project_path else ""
    for path, addition in zip(OF_THE_REPOSITORY, ("a step", "a local hook"), strict=True):
        if f"{to_top}{path}" not in written:
            yield f"{to_top}{path} already exists and was not changed. Add {addition} that runs `apiglot check{option}`"
    workflow = f"{to_top}{WORKFLOW_FILE}"
    if workflow in written and not new.package:
        yield from _explain_install_source(find_install_source(folder / to_top), workflow)


def _explain_install_source(source: InstallSource, workflow: str) -> Iterator[str]:
    """Yield what the user has to know or do so that the workflow can install Apiglot."""
    if not source.package and read_project_url("Repository"):
        yield f"Set APIGLOT_PACKAGE in {workflow} to a release of Apiglot, as `apiglot==VERSION`."
    elif not source.package:
        yield f"Set APIGLOT_PACKAGE in {workflow} to a git URL or a committed wheel of Apiglot. It is not on PyPI."
    elif source.package.startswith("./"):
        yield f"Commit {source.package}: {workflow} installs Apiglot from it."
    elif source.package.startswith("git+"):
        yield f"{workflow} installs Apiglot from {source.package}, so the runner must be able to read that repository."
    yield from source.caveats


def _is_ignored_by_git(folder: Path) -> bool:
    """Return whether the repository around a folder ignores a project in it."""
    if not path_in_repository(folder):
        return False
    try:
        # check-ignore refuses the literal pathspecs that `run_git` asks for.
        return run_git(folder, "--no-literal-pathspecs", "check-ignore", "--quiet", "apiglot.yml").returncode == 0
    except FileNotFoundError:
        return False


def plan_locale_files(project: ProjectState) -> Plan:
    """Plan the missing glossary and home page of each locale, and its MkDocs settings if the project needs them."""
    codes, has_site = project.config.locale_codes, project.config.site
    titles = tuple((language.code, language.title) for language in project.config.languages)
    new = NewProject(locales=codes, title=project.config.title, titles=titles)
    scaffold = dict(project_files(new))
    wanted = {}
    for code in codes:
        if needs_locale_configs(project) and not (project.root / f"mkdocs.{code}.yml").exists():
            wanted[f"mkdocs.{code}.yml"] = render_locale_config(new, code)
        if is_new_locale(project, code):
            glossary = f"locales/{code}/glossary.csv"
            place = f"{project.config.paths.locales}/{code}/glossary.csv"
            if glossary in scaffold and not (project.root / place).exists():
                wanted[place] = scaffold[glossary]
        if has_site and not has_home_page(project, code):
            wanted[f"{project.config.paths.docs}/{code}/index.md"] = scaffold[f"docs/{code}/index.md"]
    return merge_plans(plan_new_files(wanted), _plan_language_switcher(project) if has_site else Plan())


def plan_template_override(project: ProjectState, name: str) -> Plan:
    """Plan a copy of a built-in template in the project.

    Raises:
        ConfigError: The template does not exist, or the project already overrides it.
    """
    if name not in list_builtin_templates():
        advice = suggest_name(name, list_builtin_templates()) or "; `apiglot templates` lists them"
        raise ConfigError(f"unknown template {name!r}{advice}")
    place = f"{project.config.paths.templates}/{name}"
    if (project.root / place).exists():
        raise ConfigError("Already exists. To start again, delete it first.", where=place)
    return plan_new_files({place: bundled_path("templates", name).read_bytes()})


def _plan_language_switcher(project: ProjectState) -> Plan:
    """Add missing languages to mkdocs.yml, if its switcher has the form that Apiglot 0.1 wrote."""
    path = project.root / _SETTINGS
    if not path.is_file():
        return Plan()
    try:
        content = path.read_bytes()
    except OSError as error:
        raise ConfigError(f"Cannot read the file: {error}. Fix it and run again.", where=_SETTINGS) from None
    text = decode_unicode(content, where=_SETTINGS, error=ConfigError).replace("\r\n", "\n")
    existing = list(_ALTERNATE.finditer(text))
    listed = {match[1] for match in existing}
    missing = "".join(render_switcher_entry(code) for code in project.config.locale_codes if code not in listed)
    if not existing or not missing:
        return Plan()
    end = existing[-1].end()
    return plan_files({_SETTINGS: f"{text[:end]}{missing}{text[end:]}"}, {_SETTINGS: content})
