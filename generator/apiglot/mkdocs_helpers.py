"""The helpers of MkDocs that Apiglot uses although its API reference does not list them (MkDocs 1.6).

Using them gives the same URLs, front matter and settings as MkDocs itself. Other modules import them from here, so
that this is the only list to check after an upgrade.
"""

from mkdocs.commands.build import build
from mkdocs.plugins import EVENTS, PluginCollection
from mkdocs.structure.files import file_sort_key, set_exclusions
from mkdocs.structure.toc import get_toc
from mkdocs.utils import dirname_to_title, get_build_date, get_relative_url, markdown_extensions
from mkdocs.utils.meta import get_data
from mkdocs.utils.yaml import ConfigDirPlaceholder, DocsDirPlaceholder, get_yaml_loader, yaml_load

__all__ = [
    "EVENTS",
    "ConfigDirPlaceholder",
    "DocsDirPlaceholder",
    "PluginCollection",
    "build",
    "dirname_to_title",
    "file_sort_key",
    "get_build_date",
    "get_data",
    "get_relative_url",
    "get_toc",
    "get_yaml_loader",
    "markdown_extensions",
    "set_exclusions",
    "yaml_load",
]
