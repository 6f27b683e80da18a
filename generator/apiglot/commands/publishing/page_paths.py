"""The paths at which Apiglot has written the pages of a model, now or earlier.

A page that says `generated_by: apiglot` can be a copy that the user made. At one of these paths, it is Apiglot's own.
"""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.model.api import Api
from apiglot.model.paths import Stems, former_operation_stem, operation_stem
from apiglot.workspace.state import ProjectState

_FIXED_STEMS = ("changes", "discovery")
_INDEX_NAMES = ("index.md", "_index.md")


def list_page_paths(project: ProjectState, prefix: str = "") -> set[str]:
    """Return the paths of current, hidden, renamed and removed pages, and of the indexes of their folders.

    Args:
        project: Its model records the pages that imports removed.
        prefix: The folder of the reference, with a final slash.
    """
    paths = set()
    for stem in (*_FIXED_STEMS, *_iter_stems(project.imported), *_iter_stems(project.api)):
        paths.add(f"{prefix}{stem}.md")
        folder, _, _ = stem.rpartition("/")
        if folder:
            paths.update(f"{prefix}{folder}/{name}" for name in _INDEX_NAMES)
    return paths


def _iter_stems(api: Api) -> Iterator[str]:
    yield from (stem for stem, _ in Stems(api).pages(api))
    yield from (page.stem for page in api.former)
    for operation in api.discovery:
        yield operation_stem(operation)
        yield former_operation_stem(operation)
