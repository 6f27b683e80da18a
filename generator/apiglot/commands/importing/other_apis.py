"""Tell two REST APIs apart, and keep one from replacing the other.

A model has each request and each type name once. Kinds need none of this, because their group identifies them.
"""

import re
import shlex
from collections.abc import Collection

from apiglot.commands.importing.summary import find_takeovers
from apiglot.config import FILE_NAME
from apiglot.errors import SourceError
from apiglot.model.api import Api, Server, Source
from apiglot.output import format_list
from apiglot.workspace.state import ProjectState

PROBE = re.compile(r"/(?:(?:health|live|read[iy]|startup)(?:z|ness|check)?|metrics|ping|status|version|info)/?\Z")
"""The end of a request that unrelated services have in common, such as `GET /healthz`."""
RELEASE = re.compile(
    r"[-_. ]?v?\d+(?:[-_.]\d+)+"  # two or more numbers
    r"(?:-?(?:alpha|beta|rc)\.?\d*)?",  # a pre-release
    re.IGNORECASE,
)
"""`-1.37`, `_v2.0.1-rc.1` or a date, but not the API version `v2`."""
_RELEASE_IN_PATH = re.compile(r"(?<=\d)(?:\.\d+)+|\d{4}-\d\d-\d\d")
"""The `.41` of `/v1.41`, or a date."""
_NAMED = 3


def describe_difference(current: Api, old: str, imported: Api, new: str) -> str:
    """Return what shows that the source `new` is another API than `old`, such as "another title", or else "".

    A release number in a title or a URL makes no difference, and neither does a server that was added or removed.
    """
    before, after = _find_rest_source(current, old), _find_rest_source(imported, new)
    if before is None or after is None:
        return ""
    old_title, new_title = _normalize_title(before), _normalize_title(after)
    if old_title and new_title and old_title != new_title:
        return f"another title ({after.title!r}, not {before.title!r})"
    old_urls = set(map(_normalize_url, before.servers))
    new_urls = set(map(_normalize_url, after.servers))
    if old_urls and new_urls and old_urls.isdisjoint(new_urls):
        return f"another server ({after.servers[0].url}, not {before.servers[0].url})"
    return ""


def refuse_to_replace_other_apis(
    project: ProjectState, imported: Api, names: Collection[str], replaced: frozenset[str]
) -> None:
    """Raise a SourceError if a source would overwrite the operations or types of another API.

    Args:
        project: The project before the import.
        imported: The model of the imported documents alone.
        names: The imported sources to check.
        replaced: The sources of the model that the import is meant to replace.
    """
    current = project.imported
    for new in sorted(names):
        clashes = {}
        for old, taken in find_takeovers(current, _select_source(imported, new), replaced).items():
            specific = [name for name in taken if not PROBE.search(name)]
            if specific and (difference := describe_difference(current, old, imported, new)):
                clashes[old] = (
                    f"has {difference}, but would replace {format_list(specific, _NAMED)} of the source {old}"
                )

        if clashes:
            old, problem = next(iter(clashes.items()))
            advice = "To keep both, give each its own project."
            if len(clashes) == 1:
                advice += f" If it is the next release, {_advise_replacing(project, old, new)}."
            raise SourceError(f"{problem}. {advice}", where=new)


def _advise_replacing(project: ProjectState, old: str, new: str) -> str:
    """Return how to replace a source. The `sources` setting overrides `--source`, and later imports read it."""
    if new in project.config.sources:
        return f"list it alone under the name {old} in `sources` of {FILE_NAME}"
    if old in project.config.sources:
        return f"change the path of {old} in `sources` of {FILE_NAME}"
    return f"import it with --source {shlex.quote(old)}"


def _select_source(api: Api, name: str) -> Api:
    return Api(
        common=tuple(page for page in api.common if page.source == name),
        standalone_operations=tuple(operation for operation in api.standalone_operations if operation.source == name),
    )


def _find_rest_source(api: Api, name: str) -> Source | None:
    if any(page.source == name for page in api.resources):
        return None
    return next((source for source in api.sources if source.name == name), None)


def _normalize_title(source: Source) -> list[str]:
    return re.findall(r"\w+", RELEASE.sub("", source.title).casefold())


def _normalize_url(server: Server) -> str:
    """Turn `https://API.example.com/v1.41/` into `api.example.com/v1`."""
    url = server.url
    for variable in server.variables:
        url = url.replace(f"{{{variable.name}}}", variable.default)
    host, _, path = url.rpartition("//")[2].partition("/")
    return f"{host.lower()}/{_RELEASE_IN_PATH.sub('', path)}".rstrip("/")
