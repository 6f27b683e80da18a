"""Apply `--only` or `only`: keep the selected kinds and the common definitions that they reference, transitively."""

from collections.abc import Collection, Iterable, Iterator

import msgspec

from apiglot.kubernetes.stages.release import BUILT_IN_PREFIXES
from apiglot.model.api import Api, Page, Resource, Source
from apiglot.model.order import used_types
from apiglot.model.types import GroupVersionKind
from apiglot.record import Record

NOT_SELECTED = "not-selected"
"""The reason that a source records for the parts that `--only` left out."""


class Selector(Record, frozen=True, kw_only=True):
    """A group, a version of it, or one kind."""

    group: str
    """The full name or its first segment; the core group is empty."""
    version: str = ""
    kind: str = ""

    def __str__(self) -> str:
        return "/".join(filter(None, (self.group or "core", self.version, self.kind)))

    def selects(self, page: Page) -> bool:
        """Return whether the selector matches a page. A kind without paths of its own must be named explicitly."""
        if isinstance(page, Resource):
            return self._matches(page.gvk)
        return bool(self.kind) and any(map(self._matches, page.definitions[0].kinds))

    def matches_group(self, group: str) -> bool:
        """Return whether the selector names a group, in full or by its first label."""
        return self.group in (group, group.partition(".")[0])

    def _matches(self, gvk: GroupVersionKind) -> bool:
        return self.matches_group(gvk.group) and self.version in ("", gvk.version) and self.kind in ("", gvk.kind)


def parse_selector(text: str) -> Selector:
    """Parse `storage.k8s.io/v1/CSIDriver`, `storage` or `core/v1`.

    Raises:
        ValueError: There are more than three parts, or an empty one after the first.
    """
    group, *rest = text.split("/")
    if len(rest) > 2 or "" in rest:  # noqa: PLR2004 - version and kind
        msg = f"{text!r} is not GROUP[/VERSION[/KIND]], such as storage.k8s.io/v1/CSIDriver"
        raise ValueError(msg)
    version = rest[0] if rest else ""
    kind = rest[1] if len(rest) > 1 else ""
    return Selector(group="" if group == "core" else group, version=version, kind=kind)


def list_narrowed_sources(api: Api, listed: Collection[Selector]) -> set[str]:
    """Return the sources that the `only` setting applies to: Kubernetes itself, and those with a listed group.

    A custom group counts only by its full name, or `networking/v1` would also narrow a folder with Istio's CRDs.
    """
    if not listed:
        return set()
    groups = {selector.group for selector in listed}
    built_in = {page.source for page in api.resources if page.definitions[0].name.startswith(BUILT_IN_PREFIXES)}
    return built_in | {page.source for page in api.resources if page.group in groups}


def select_pages(api: Api, only: Iterable[Selector], whole_sources: Collection[str] = ()) -> Api:
    """Return the selected part of a model, or all of it if there are no selectors. The `whole_sources` lose nothing."""
    selectors = tuple(only)
    if not selectors:
        return api
    common_by_type = {definition.name: common for common in api.common for definition in common.definitions}
    waiting = [
        page
        for page in api.pages()
        if page.source in whole_sources or any(selector.selects(page) for selector in selectors)
    ]
    operations = tuple(operation for operation in api.standalone_operations if operation.source in whole_sources)
    for operation in operations:
        waiting += (common_by_type[name] for name in operation.used_types() if name in common_by_type)
    resources = tuple(page for page in waiting if isinstance(page, Resource))
    kept: set[str] = set()
    while waiting:
        page = waiting.pop()
        if page.definitions[0].name not in kept:
            kept.add(page.definitions[0].name)
            waiting += (common_by_type[name] for name in _referenced_types(page) if name in common_by_type)
    keys = {key for operation in operations for key in operation.parameters}
    for resource in resources:
        for operation in resource.operations:
            keys.update(operation.parameters)
    return msgspec.structs.replace(
        api,
        resources=resources,
        common=tuple(common for common in api.common if common.definitions[0].name in kept),
        standalone_operations=operations,
        parameters=tuple(parameter for parameter in api.parameters if parameter.key in keys),
    )


def has_unselected_parts(source: Source) -> bool:
    """Return whether `--only` left something out of a source."""
    return any(omission.reason == NOT_SELECTED for omission in source.left_out)


def find_missing_types(whole: Api, pages: Iterable[Page], known: Collection[str]) -> dict[str, Selector]:
    """Return the types that some pages need from kinds that were not selected, each with the selector of its kind.

    The needs of those kinds count too: Deployment needs PodTemplate's `PodTemplateSpec`, which needs Pod's `PodSpec`.

    Args:
        whole: The model before the selection.
        pages: The pages whose references to follow.
        known: The names of the types that the project has.
    """
    owners = {definition.name: page for page in whole.pages() for definition in page.definitions}
    missing = {}
    seen = set(known)
    waiting = list(pages)
    for page in waiting:
        own_names = {definition.name for definition in page.definitions}
        for name in _referenced_types(page):
            if name in seen or name in own_names or name not in owners:
                continue
            seen.add(name)
            owner = owners[name]
            waiting.append(owner)
            if isinstance(owner, Resource):
                missing[name] = Selector(group=owner.group, version=owner.version, kind=owner.kind)
    return missing


def _referenced_types(page: Page) -> Iterator[str]:
    """Yield the types that the fields and operations of a page reference."""
    for definition in page.definitions:
        yield from used_types(definition)
    if isinstance(page, Resource):
        for operation in page.operations:
            yield from operation.used_types()
