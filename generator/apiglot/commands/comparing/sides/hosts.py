"""Find and read the configuration of a site that embeds the reference.

Nothing here runs the host's plugins or evaluates its configuration, because either side can be a stranger's branch.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from apiglot.commands.comparing.sides.site_config import find_options, read_site_config
from apiglot.commands.comparing.sides.trees import Tree
from apiglot.errors import ConfigError
from apiglot.record import Record
from apiglot.workspace.site_settings import HOST_FILES

if TYPE_CHECKING:
    from apiglot.hosting.settings import GuestSettings


class Host(Record, frozen=True, kw_only=True):
    """The configuration of a site that embeds the reference, on one side of a comparison."""

    tree: Tree
    file: Path
    """The configuration file. The other paths are relative to its folder."""
    values: Mapping[str, Any]
    """The content of that file."""
    guest: GuestSettings
    """The options of the plugin or the Markdown extension."""
    settings: Mapping[str, object]
    """The settings of apiglot.yml that apply to the sources."""
    further_files: tuple[str, ...] = ()
    """The site's other configurations that translate its pages, such as mkdocs.uk.yml."""

    @property
    def sources(self) -> tuple[str, ...]:
        """The files, folders and globs to import. Empty if the site names a project."""
        return self.guest.sources

    @property
    def project(self) -> str:
        """The folder of the project, or an empty string."""
        return self.guest.project

    def relocate(self, tree: Tree, file: Path) -> Host:
        """Return the same configuration, applied to the files of another tree."""
        return replace(self, tree=tree, file=file)


def read_host(tree: Tree, file: Path) -> Host | None:
    """Return a site's configuration, or None unless it embeds the reference.

    Raises:
        ConfigError: The file or the options in it are invalid.
    """
    # This loads parts of the Document, which only a run that finds a site needs.
    from apiglot.hosting.settings import complete_settings, parse_settings, selects_guest_mode  # noqa: PLC0415

    values = read_site_config(tree, file)
    extension = find_options(values.get("markdown_extensions"), "apiglot.guest")
    options = extension or find_options(values.get("plugins"), "apiglot") or {}
    if not selects_guest_mode(options):
        return None
    try:
        guest = parse_settings(options)
        return Host(tree=tree, file=file, values=values, guest=guest, settings=complete_settings(guest))
    except ConfigError as error:
        raise ConfigError(error.message, where=tree.describe(file)) from None


def iter_host_files(tree: Tree, folder: Path) -> Iterator[Path]:
    """Yield the site configurations in a folder of the working tree and in its parents, nearest first."""
    for parent in (folder, *folder.parents):
        if tree.contains(parent):
            yield from (parent / name for name in HOST_FILES if (parent / name).is_file())
