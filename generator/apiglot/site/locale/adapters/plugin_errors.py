"""Say which plugin cannot work with Apiglot, or has failed."""

from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import Abort, BuildError

from apiglot.errors import ConfigError, RenderError
from apiglot.files.plan import relative_path
from apiglot.site.locale.adapters.private_api import find_failed_handler


def refuse_unsafe_plugins(config: MkDocsConfig) -> None:
    """Stop a build that would publish protected text. MkDocs does not list a disabled plugin.

    Raises:
        ConfigError: The site has encryptcontent.
    """
    if "encryptcontent" in config.plugins:
        message = (
            "the plugin encryptcontent is not supported: Apiglot would publish protected pages unencrypted, in its "
            "search index and as Markdown; move those pages to another site, then remove the plugin"
        )
        raise ConfigError(message, where=Path(config.config_file_path).name)


def explain_plugin_error(error: BaseException, config_file: Path, logged: str) -> RenderError | None:
    """Return an error that names the plugin or hook whose handler raised an exception, or None if none did.

    Args:
        error: The exception that ended the build.
        config_file: The MkDocs configuration. It is the location, unless the handler worked on a page.
        logged: The last error in the log, where a plugin that exits gives its reason.
    """
    # MkDocs replaces an error that a plugin raised on purpose.
    if isinstance(error, Abort) and isinstance(error.__context__, BuildError):
        error = error.__context__
    handler = find_failed_handler(error)
    if handler is None:
        return None

    if isinstance(error, BuildError | Abort):
        reason = error.message
    elif isinstance(error, SystemExit):
        reason = logged or f"it exited with {error.code!r}"
    else:
        reason = f"{type(error).__name__}: {error}".removesuffix(": ")
    message = f"the {handler.kind} {handler.name} failed in on_{handler.event}: {' '.join(reason.split())}"

    if handler.page is None:
        return RenderError(message, where=config_file.name)
    file = handler.page.file
    if file.generated_by or not file.abs_src_path:
        return RenderError(message, where=file.src_uri)
    return RenderError(message, where=relative_path(file.abs_src_path, config_file.absolute().parent))
