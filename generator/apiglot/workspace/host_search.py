"""Find the site that embeds a project (its host), for the commands that run outside a build of that site.

A build never asks: it knows its own configuration, whatever that is called.
"""

from collections.abc import Iterator
from pathlib import Path

from apiglot.config import ENGLISH, FILE_NAME
from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.listing.settings import UNKNOWN, SiteSettings
from apiglot.record import Record
from apiglot.workspace.site_settings import HOST_FILES, read_host_settings

_TOOLS = ("mkdocs", "zensical")
_SUFFIXES = (".yml", ".yaml", ".toml")
_SIGNS_OF_A_CONFIGURATION = (b"INHERIT", b"site_name", b"exclude_docs", b"draft_docs")


class HostConfig(Record, frozen=True, kw_only=True):
    """One configuration of a site."""

    file: Path
    settings: SiteSettings

    @property
    def docs_dir(self) -> Path:
        """The folder of the pages."""
        return (self.file.parent / str(self.settings.values.get("docs_dir") or "docs")).resolve()

    @property
    def language(self) -> str:
        """The language of the theme, or "" if only a build knows it."""
        theme = self.settings.values.get("theme")
        options = theme if isinstance(theme, dict) else {}
        language = options.get("language") or options.get("locale") or ENGLISH
        return "" if theme is UNKNOWN or language is UNKNOWN else str(language)

    def may_have_pages_of(self, host: HostConfig) -> bool:
        """Return whether it has the `docs_dir` of a host, or is near that host and takes its own from `!ENV`."""
        if self.settings.values.get("docs_dir") is UNKNOWN:
            return self.file.is_relative_to(host.file.parent)
        return self.docs_dir == host.docs_dir

    def names_project(self, root: Path) -> bool:
        """Return whether the plugin or the Markdown extension has a project as its `project`."""
        extension = self.settings.index_entries("markdown_extensions").get("apiglot.guest")
        options = extension or self.settings.index_entries("plugins").get("apiglot")
        project = options.get("project") if isinstance(options, dict) else None
        return isinstance(project, str) and (self.file.parent / project).resolve() in {root, root / FILE_NAME}


def iter_site_files(root: Path) -> Iterator[Path]:
    """Yield the standard configurations in and above a project, near the top of its repository, and beside it."""
    for folder in _list_folders(root):
        yield from (folder / name for name in HOST_FILES if (folder / name).is_file())


def find_host_config(root: Path) -> HostConfig:
    """Return the one configuration with a standard name that names a project. `root` is its resolved folder.

    Raises:
        ConfigError: There is none, or there are several.
    """
    hosts, errors = [], []
    for file in iter_site_files(root):
        try:
            config = HostConfig(file=file, settings=read_host_settings(file, root))
        except ConfigError as error:
            errors.append(error)  # It may belong to any site, so it matters only if no other names the project.
            continue
        if config.names_project(root):
            hosts.append(config)
    if len(hosts) > 1:  # They can differ in their pages, and in the language of a file such as `faq.uk.md`.
        names = " and ".join(relative_path(host.file, root) for host in hosts)
        message = f"translations.pages needs one site, but {names} name this project; rename all but one"
        raise ConfigError(message, where=FILE_NAME)
    if hosts:
        return hosts[0]
    if errors:
        raise errors[0]
    message = (
        "translations.pages needs the site that has the pages, but no mkdocs.yml or zensical.toml in, above or beside "
        "this folder names this project; set `project` to this folder in the options of its plugin `apiglot`"
    )
    raise ConfigError(message, where=FILE_NAME)


def list_further_configs(host: HostConfig, root: Path) -> list[HostConfig]:
    """Return the other configurations near a host, such as mkdocs.uk.yml or public.yml.

    Raises:
        ConfigError: A file with the name of a configuration cannot be read.
    """
    configs = []
    for file in _iter_further_files(host.file, root):
        try:
            config = HostConfig(file=file, settings=read_host_settings(file, root))
        except ConfigError:
            if file.parent == host.file.parent and file.name.startswith(_TOOLS):
                raise
        else:
            configs.append(config)
    return configs


def _iter_further_files(host_file: Path, root: Path) -> Iterator[Path]:
    near_host = [host_file.parent, *sorted(host_file.parent.glob("*/"))]
    for folder in dict.fromkeys((*near_host, *_list_folders(root))):
        patterns = ("*",) if folder in near_host else tuple(f"{tool}*" for tool in _TOOLS)
        files = sorted(file for pattern in patterns for file in folder.glob(pattern) if file.suffix in _SUFFIXES)
        for file in files:
            if file != host_file and file.is_file() and _may_be_configuration(file):
                yield file


def _may_be_configuration(file: Path) -> bool:
    """Spare parsing a large OpenAPI document or a lock file."""
    if file.name.startswith(_TOOLS):
        return True
    try:
        content = file.read_bytes()
    except OSError:
        return False
    return any(sign in content for sign in _SIGNS_OF_A_CONFIGURATION)


def _list_folders(root: Path) -> list[Path]:
    folders = [root, *root.parents]
    top = next((folder for folder in folders if (folder / ".git").exists()), None)
    if top:
        folders += [*sorted(top.glob("*/")), *sorted(top.glob("*/*/"))]
    folders += sorted(root.parent.glob("*/"))
    # A symbolic link to a folder leads to no second site.
    return list(dict.fromkeys(folder.resolve() for folder in folders))
