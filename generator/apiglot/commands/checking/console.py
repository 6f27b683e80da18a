"""Read and check the inputs of the API console: Scalar's script, and a download in each locale."""

from collections.abc import Callable, Iterable
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.checking.source_status import find_source_status
from apiglot.commands.publishing.cache.site_data import GeneratedSite
from apiglot.config import FILE_NAME
from apiglot.errors import ConfigError
from apiglot.site.records import Downloads, Site
from apiglot.sources.reading.documents import InputFile
from apiglot.workspace.state import ProjectState

_INSTALL = "npm install --prefix . @scalar/api-reference@1.90.0"
_SCRIPT = "node_modules/@scalar/api-reference/dist/browser/standalone.js"


def read_console_script(project: ProjectState) -> bytes:
    """Return the script that the `console` setting names, or nothing without that setting.

    Raises:
        ConfigError: The file is missing or is not Scalar's script, or downloads are turned off.
    """
    path = project.config.console
    if not path:
        return b""
    if not project.config.download:
        raise ConfigError("`console` needs the download; remove `download: false`", where=FILE_NAME)
    root = project.root.resolve()
    try:
        script = (root / path).read_bytes()
    except OSError, ValueError:
        raise ConfigError(
            f"`console`: {root / path} is not a readable file; {_advise(root)}", where=FILE_NAME
        ) from None
    # The package's other builds are modules that import further files.
    if b"window.Scalar" not in script or b"./chunks/" in script:
        raise ConfigError(f"`console`: {path} is not Scalar's standalone script; {_advise(root)}", where=FILE_NAME)
    return script


def _advise(root: Path) -> str:
    """Return the fix for a wrong path: the script that is installed in or above the project, or how to install it."""
    for depth, folder in enumerate((root, *root.parents)):
        if (folder / _SCRIPT).is_file():
            return f"the path is relative to the project, so set it to {'../' * depth}{_SCRIPT}"
    return f"run `{_INSTALL}` in {root}, and name {_SCRIPT}"


def add_console(site: Site, script: bytes) -> Site:
    """Return a site with the console that `read_console_script` gave, if it gave one.

    Raises:
        ConfigError: A locale of the site lacks a download that the console needs.
    """
    if script:
        _require_downloads(site.downloads.values())
    return replace(site, console_script=script)


def load_console(
    project: ProjectState, locales: tuple[str, ...], read_files: Callable[[str], Iterable[InputFile]]
) -> tuple[bytes, dict[str, Downloads]]:
    """Return the script and the downloads of a preview, which has neither without the `console` setting.

    Args:
        project: The project.
        locales: The locales of the preview.
        read_files: Returns the files of a source.
    """
    script = read_console_script(project)
    if not script:
        return b"", {}
    status = find_source_status(project)
    downloads = GeneratedSite(project).list_downloads(locales, read_files, status.key, status.difference)
    _require_downloads(downloads.values())
    return script, downloads


def _require_downloads(locales: Iterable[Downloads]) -> None:
    """Raise a ConfigError unless the console of each locale has all of its documents."""
    for downloads in locales:
        if downloads.refusals:
            source, reason = downloads.refusals[0]
            raise ConfigError(f"`console` needs the download of {source}: {reason}", where=FILE_NAME)
        if not any(file.requests for file in downloads.files):
            message = "`console` needs REST operations; write or import some, or remove the setting"
            raise ConfigError(message, where=FILE_NAME)
