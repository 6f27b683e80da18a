"""What an import says about the `only` setting. sources/selection.py applies it."""

from collections.abc import Collection, Iterator

from msgspec.structs import replace

from apiglot.config import FILE_NAME, ConfigFile
from apiglot.errors import ConfigError
from apiglot.model.api import Api
from apiglot.output import StatusLine, create_warning, format_count
from apiglot.sources import ImportResult, Selector, parse_selector
from apiglot.sources.selection import list_narrowed_sources
from apiglot.workspace.state import ProjectState


def read_listed_kinds(config: ConfigFile) -> tuple[Selector, ...]:
    """Return the selectors of the setting."""
    return tuple(map(parse_selector, config.only))


def check_listed_kinds(
    current: Api, result: ImportResult, sources: Collection[str], *, is_complete: bool
) -> list[StatusLine]:
    """Raise a ConfigError for a selector that matches nothing, because a typo would remove or publish kinds.

    It gets only a warning if this import neither applies the setting nor `is_complete`: its source may come next.
    """
    kept = [page for page in current.pages() if page.source not in sources]
    unmatched = [text for text in result.unmatched if not any(map(parse_selector(text).selects, kept))]
    if not unmatched:
        return []
    advice = "correct or remove it; a custom group needs its full name"
    problem = f"`only` lists {', '.join(unmatched)}, which no source has; {advice}"
    if result.whole or is_complete:
        raise ConfigError(problem, where=FILE_NAME)
    return [create_warning(problem)]


def add_unlisted_parts(api: Api, whole: Api) -> Api:
    """Return a model that also has what the selection left out of the `whole` sources, with duplicates."""
    operations = whole.standalone_operations + api.standalone_operations
    return replace(
        api,
        resources=whole.resources + api.resources,
        common=whole.common + api.common,
        standalone_operations=operations,
    )


def describe_unlisted_kinds(
    project: ProjectState, result: ImportResult, api: Api, sources: Collection[str]
) -> Iterator[StatusLine]:
    """Name the unlisted kinds that an import removes, or that `--only` adds until the next one."""
    listed = read_listed_kinds(project.config)
    if not (listed and result.whole):
        return
    left_out = {page.gvk for page in result.whole.resources} - {page.gvk for page in api.resources}
    if removed := [str(page.gvk) for page in project.imported.resources if page.gvk in left_out]:
        yield StatusLine(
            f"removed: {format_count(len(removed), 'kind')} that `only` does not list: {', '.join(removed)}"
        )
    narrowed = list_narrowed_sources(result.whole, listed).intersection(sources)
    for page in api.resources:
        if page.source in narrowed and not any(selector.selects(page) for selector in listed):
            selector = Selector(group=page.group, version=page.version, kind=page.kind)
            yield create_warning(f"add {selector} to `only` in {FILE_NAME}, or the next import will remove it")
