# ruff: noqa: PLC0415 - the workers of a build load this module too, and need neither a project nor the guest
"""The `apiglot` plugin that MkDocs loads. It owns the whole site, or is a guest in someone else's."""

from pathlib import Path
from typing import TYPE_CHECKING, Any

from mkdocs.config.base import ConfigErrors, ConfigWarnings
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError

from apiglot.config import FILE_NAME, is_locale_code
from apiglot.errors import ApiglotError
from apiglot.hosting.settings import selects_guest_mode
from apiglot.indexes.records import Indexes
from apiglot.site.locale.adapters.plugin_order import runs_before_other_plugins
from apiglot.site.locale.plugin import LocalePlugin
from apiglot.site.records import CONFIG_FILE, MkDocsOptions, config_path

if TYPE_CHECKING:
    from mkdocs.livereload import LiveReloadServer


@runs_before_other_plugins
class ApiglotPlugin(LocalePlugin):
    """Chooses what a build does: add pages as a guest, build all locales, or build one."""

    def load_config(
        self, options: dict[str, Any], config_file_path: str | None = None
    ) -> tuple[ConfigErrors, ConfigWarnings]:
        """Become the guest plugin if the options ask for it. MkDocs registers the hooks after this call."""
        if not selects_guest_mode(options):
            return super().load_config(options, config_file_path)
        from apiglot.guest.plugin import GuestPlugin

        self.__class__ = GuestPlugin  # type: ignore[assignment]
        return self.load_config(options, config_file_path)

    def on_config(self, config: MkDocsConfig, /) -> MkDocsConfig:
        """Prepare the project first if MkDocs started the build, and not Apiglot."""
        if self.supplied_indexes is not None:
            return super().on_config(config)
        indexes = _prepare_project(config)
        if indexes is None:
            return config
        try:
            self.open_folders(config, _read_options(config))
            if self.folders.lender:
                config.watch.append(str(self.folders.docs / self.folders.lender))
            return self.configure(config, indexes)
        except ApiglotError as error:
            raise PluginError(str(error)) from error

    def on_serve(self, server: LiveReloadServer, /, *, config: MkDocsConfig, builder: object) -> None:  # noqa: ARG002
        """Rebuild one locale once for each save. Without a project, the generated pages are the input."""
        if Path(config.config_file_path or "").parent.joinpath(FILE_NAME).is_file():
            from apiglot.plugin.watching import ignore_generated_files

            ignore_generated_files(server, Path(config.docs_dir))


def _read_options(config: MkDocsConfig) -> MkDocsOptions:
    """Return the file from which the other languages take their settings, if MkDocs builds one language."""
    file = Path(config.config_file_path or CONFIG_FILE)
    is_locale_file = file == config_path(file.parent, Path(config.docs_dir).name)
    return MkDocsOptions(config_file=CONFIG_FILE if is_locale_file else file.name)


def _prepare_project(config: MkDocsConfig) -> Indexes | None:
    """Regenerate the pages of the locale in `docs_dir`, and return its indexes, which are empty without a project.

    If `docs_dir` is not one locale's folder, hand the build to `WholeSitePlugin` and return None.
    """
    root = Path(config.config_file_path or "").parent
    if (root / FILE_NAME).is_file():
        from apiglot.plugin.whole_site import prepare_build

        return prepare_build(root, config)
    if not is_locale_code(Path(config.docs_dir).name):
        raise PluginError(
            f"apiglot: there is no {FILE_NAME} beside the MkDocs configuration. To add a reference to this site, "
            "name its sources: `apiglot: {sources: [crds/]}`, or its project: `apiglot: {project: DIR}`."
        )
    return {}
