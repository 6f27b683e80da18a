"""Stop `apiglot init` before it writes to a folder that is meant for something else.

`apiglot init crds/` names a source in place of the project's folder. And `apiglot init .` may find another program's
files in `model/` or `locales/`.
"""

import re
import shlex
from collections.abc import Iterator, Sequence
from pathlib import Path, PurePosixPath

from apiglot.commands.starting.scaffold import Neighbors, NewProject
from apiglot.errors import OutputError
from apiglot.files.plan import is_leftover, read_tree
from apiglot.i18n.catalogs.folder import Layout, read_catalogs
from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.i18n.extraction.texts import ARCHIVE, COMMON, UI
from apiglot.model.api import Api
from apiglot.workspace.source_files import STDIN, SUFFIXES

_API = re.compile(
    # At the start of a line, as in YAML:
    rb"""^\s*["']?kind["']?\s*:\s*["']?(?:CustomResource|CompositeResource)Definition|"""
    rb"""^["']?(?:openapi|swagger)["']?\s*:|"""
    # Anywhere in JSON:
    rb'"(?:openapi|swagger)"\s*:\s*"\d|'
    rb'"kind"\s*:\s*"CustomResourceDefinition',
    re.MULTILINE,
)
"""`kind: CustomResourceDefinition` or `openapi: 3.1.0`, also in JSON that is on one line."""
_ADDRESS = re.compile(r"[a-z][a-z0-9+.-]+://|[\w.-]+@[\w.-]+:", re.IGNORECASE)
"""The start of `https://example.com/api.yaml` or `git@example.com:team/api.git`."""
_FOLDER_NAMES = ("api", "api-reference", "apiglot")


def find_download_command(path: Path) -> str:
    """Return the command that fetches the DIR argument if it is a URL or a git remote, and otherwise ""."""
    # A path has lost the second slash after the scheme.
    address = path.as_posix().replace(":/", "://", 1)
    if not _ADDRESS.match(address) or path.exists():
        return ""
    is_file = address.lower().startswith(("http", "ftp")) and not address.endswith(".git")
    return f"{'curl -fLO' if is_file else 'git clone'} {shlex.quote(address)}"


def is_source(path: Path, sources: Sequence[str]) -> bool:
    """Return whether the DIR argument names a document, or a folder of them, in place of the project's folder."""
    if not path.is_dir():
        return path.suffix.lower() in SUFFIXES or "*" in path.name or str(path) == STDIN
    folder = path.resolve()
    if folder == Path.cwd() or any(Path(source).resolve().is_relative_to(folder) for source in sources):
        return False
    files = [file for file in path.rglob("*") if _is_visible(file.relative_to(path)) and file.is_file()]
    documents = [file for file in files if file.suffix.lower() in SUFFIXES]
    is_mostly_documents = 2 * len(documents) >= len(files)
    return is_mostly_documents and any(_API.search(file.read_bytes()) for file in documents)


def _is_visible(path: Path) -> bool:
    return not is_leftover(path.name) and not any(part.startswith(".") for part in path.parts)


def suggest_folder(parent: Path) -> Path:
    """Return a folder for a new project that does not exist yet."""
    return next((parent / name for name in _FOLDER_NAMES if not (parent / name).exists()), parent / "NEW-FOLDER")


def format_command(folder: Path, sources: Sequence[str], new: NewProject) -> str:
    """Return the command that creates a project."""
    words = ["apiglot", "init", str(folder), *sources, "--locales", ",".join(new.locales)]
    if new.title:
        words += ["--title", new.title]
    if not new.site:
        words.append("--no-site")
    return shlex.join(words)


def refuse_foreign_files(folder: Path, sources: Sequence[str], new: NewProject, api: Api | None = None) -> None:
    """Raise an OutputError if the files of a new project would collide with those of another program."""
    for path in _iter_collisions(folder, new, api):
        command = format_command(suggest_folder(folder), sources, new)
        message = f"is not Apiglot's, but is where the project needs its own files; use a new folder: `{command}`"
        raise OutputError(message, where=(folder / path).as_posix())


def _iter_collisions(folder: Path, new: NewProject, api: Api | None) -> Iterator[str]:
    model = read_tree(folder, "model", suffixes=(".yaml", ".yml"))
    is_apiglot_model = "model/api.yaml" in model or "model/api.yml" in model
    if not is_apiglot_model:
        yield from (path for path in model if not path.startswith(("model/overlay/", "model/.")))

    targets = new.locales[1:]
    foreign = read_catalogs(folder, Layout(locales=targets)).foreign if targets else ()
    domains = _list_domains(api) if foreign else ()
    yield from (path for path in foreign if PurePosixPath(path).stem in domains)


def find_neighbors(folder: Path, api: Api | None) -> Neighbors | None:
    """Describe the existing subfolders that a new project would share, or return None if `folder` does not exist."""
    if not folder.is_dir():
        return None
    folders = frozenset(name for name in ("model", "locales", "docs", "site") if (folder / name).is_dir())
    return Neighbors(folders=folders, domains=_list_domains(api) if "locales" in folders else ())


def _list_domains(api: Api | None) -> tuple[str, ...]:
    messages = extract_api_messages(api) if api else ()
    return tuple(sorted({UI, COMMON, ARCHIVE, *(message.domain for message in messages)}))
