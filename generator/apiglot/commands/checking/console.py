"""The notices about the API console: a setting of an earlier release, and servers that readers cannot reach."""

from collections.abc import Iterator

from apiglot.config import FILE_NAME
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.document.rest.origins import iter_called_urls
from apiglot.model.views.servers import is_loopback
from apiglot.workspace.state import ProjectState

_UPGRADE = (
    "the console is now a built-in form, and needs no script. Write `console: true`, and remove Scalar from "
    "package.json and your workflow. If your server sends a copy of content-security-policy.txt, deploy the new one. "
    "Review your site's scripts, such as analytics: they can now read the tokens that readers paste"
)
_LIST_SERVERS = f"list the API's base URLs under `servers` in {FILE_NAME}"


def check_console_setting(project: ProjectState) -> Iterator[Finding]:
    """Report a path as the `console` setting, which releases up to 0.23 needed."""
    if project.config.console and isinstance(project.config.console, str):
        yield create_finding("setting-outdated", FILE_NAME, _UPGRADE)


def list_console_notices(project: ProjectState) -> list[str]:
    """Return the notices that a build prints about the console."""
    if not project.config.console:
        return []
    notices = [f"{finding.file}: {finding.advice}" for finding in check_console_setting(project)]
    return notices + _describe_unreachable_servers(project)


def _describe_unreachable_servers(project: ProjectState) -> list[str]:
    """Return a notice for each source with an operation whose servers are all relative, or on the reader's machine."""
    notices: dict[str, str] = {}
    for operation, urls in iter_called_urls(project.visible.api):
        # An owner who lists `localhost` in the settings means it.
        if operation.source in notices or project.config.get_servers(operation.source):
            continue
        name = operation.source or "the hand-written API"
        absolute = [url for url in urls if "://" in url]
        if not absolute:
            notices[operation.source] = f"{name} names no host, so readers must type one into the console"
        elif all(map(is_loopback, absolute)):
            notices[operation.source] = f"the console sends requests of {name} to {absolute[0]}"
    return [f"{problem}; {_LIST_SERVERS}" for problem in notices.values()]
