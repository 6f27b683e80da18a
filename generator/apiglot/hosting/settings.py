"""The settings that the plugin and the Markdown extension share."""

import re
from collections.abc import Mapping
from typing import Any

import click
import msgspec
from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.config import ENGLISH
from apiglot.document.structure.sitemap import ROOT
from apiglot.errors import ConfigError
from apiglot.i18n.built_in.labels import list_label_files
from apiglot.model.suggestions import suggest_name
from apiglot.record import Record

_DIRECTORY = re.compile(r"\w[\w. -]*(?:/\w[\w. -]*)*")
"""A relative path such as `api/v1`. No segment starts with a dot, so it cannot leave its parent."""


class GuestSettings(Record, frozen=True, kw_only=True):
    """Paths are relative to the site's configuration file."""

    sources: tuple[str, ...] = ()
    """Files, directories or globs of CRDs and OpenAPI documents."""
    settings: dict[str, Any] = msgspec.field(default_factory=dict)
    """Settings of apiglot.yml that apply to `sources`."""
    project: str = ""
    """The directory of an Apiglot project, in place of `sources`."""
    path: str = ROOT
    """The directory of the reference's pages, relative to `docs_dir`."""
    pages: bool = True
    """Whether the site gets the whole reference, besides the directive."""
    locale: str = ""
    """Overrides the language of the site."""

    def host_uri(self, src_uri: str) -> str:
        """Return the path that a page of the Document has in the host's `docs_dir`."""
        return self.path + src_uri.removeprefix(ROOT)


def selects_guest_mode(options: Mapping[str, object]) -> bool:
    """Return whether the plugin's options include a guest setting, even a misspelled one."""
    return any(suggest_name(str(name), GuestSettings.__struct_fields__) for name in options)


def parse_settings(options: Mapping[str, object]) -> GuestSettings:
    """Validate the options of the plugin or the extension.

    Raises:
        ConfigError: An option is unknown or invalid.
    """
    if isinstance(options.get("sources"), str):
        options = {**options, "sources": [options["sources"]]}
    settings = convert_options(options, GuestSettings)
    has_one_input = bool(settings.sources) != bool(settings.project)
    if not has_one_input or "" in settings.sources:
        raise ConfigError("Set either `sources` (CRDs or OpenAPI documents) or `project` (an Apiglot project).")
    if settings.project and settings.settings:
        raise ConfigError("`settings` applies only to `sources`. Move its entries to the project's apiglot.yml.")
    path = settings.path.removeprefix("./").rstrip("/")
    if not _DIRECTORY.fullmatch(path):
        raise ConfigError(f"`path` must be a directory inside docs_dir, such as 'api', not {settings.path!r}.")
    return replace(settings, path=path)


def convert_options[RecordT: Record](options: Mapping[str, object], cls: type[RecordT]) -> RecordT:
    """Return options as a record. An option without a value keeps its default.

    Raises:
        ConfigError: An option is unknown or has the wrong type.
    """
    known = cls.__struct_fields__
    for name in options:
        if name not in known:
            advice = suggest_name(str(name), known) or f"; use one of {', '.join(known)}."
            raise ConfigError(f"Unknown option {name!r}{advice}")
    try:
        return msgspec.convert({name: value for name, value in options.items() if value is not None}, cls)
    except msgspec.ValidationError as error:
        # msgspec ends its message with the path of the value: "Expected `bool`, got `str` - at `$.pages`".
        problem, _, name = str(error).partition(" - at `$.")
        raise ConfigError(f"Invalid option {name.rstrip('`')!r}. {problem}.") from None


def complete_settings(settings: GuestSettings) -> dict[str, Any]:
    """Return the apiglot.yml settings of a host that names `sources`. `locales` defaults to all built-in languages."""
    built_in = sorted(path.parent.name for path in bundled_path("locales").glob("*/LC_MESSAGES"))
    locales = list(dict.fromkeys([ENGLISH, *built_in, *list_label_files()]))
    return {"locales": locales, **settings.settings}


def is_served() -> bool:
    """Return whether MkDocs runs its command `serve`.

    MkDocs also passes the command to `on_startup`, but a Markdown extension has no such hook.
    """
    context = click.get_current_context(silent=True)
    return context is not None and context.command.name == "serve"
