"""What the diff needs from a site that embeds the reference. `host_site.py` provides it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from apiglot.commands.comparing.trees import Tree
from apiglot.config import ConfigFile

if TYPE_CHECKING:
    from apiglot.commands.comparing.pages.sites import Site

HOST_FILES = ("zensical.toml", "mkdocs.yml", "mkdocs.yaml")


class Host(Protocol):
    """The configuration of such a site, on one side."""

    @property
    def file(self) -> Path:
        """The configuration file. The other paths are relative to its folder."""

    @property
    def sources(self) -> tuple[str, ...]:
        """The files, folders and globs to import. Empty if the site names a project."""

    @property
    def project(self) -> str:
        """The folder of the project, or an empty string."""

    @property
    def settings(self) -> Mapping[str, object]:
        """The settings of apiglot.yml that apply to the sources."""

    def relocate(self, tree: Tree, file: Path) -> Host:
        """Return the same configuration, applied to the files of another tree."""

    def open_site(self, config: ConfigFile) -> Site:
        """Return the site's pages and URLs, given the settings of its reference."""


def read_host(tree: Tree, file: Path) -> Host | None:
    """Return a site's configuration, or None unless it embeds the reference. Raises ConfigError if it is invalid."""
    # This loads MkDocs, which only a run that finds a site needs.
    from apiglot.commands.comparing.host_site import read_host_config  # noqa: PLC0415

    return read_host_config(tree, file)


def iter_host_files(tree: Tree, folder: Path) -> Iterator[Path]:
    """Yield the site configurations in a folder of the working tree and in its parents, nearest first."""
    for parent in (folder, *folder.parents):
        if tree.contains(parent):
            yield from (parent / name for name in HOST_FILES if (parent / name).is_file())


def iter_nearby_host_files(tree: Tree) -> Iterator[Path]:
    """Yield the site configurations that are one or two folders below the top of the working tree."""
    for depth in ("*", "*/*"):
        for name in HOST_FILES:
            yield from sorted(tree.top.glob(f"{depth}/{name}"))
