"""Find the place that a project, a site or a source had in a commit, if it has moved since."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Sequence
from pathlib import Path

from apiglot.commands.comparing.trees import CommitTree
from apiglot.config import FILE_NAME
from apiglot.workspace.source_files import SUFFIXES

_CRD = re.compile(rb"""kind["']?\s*:\s*["']?(CustomResource|CompositeResource)Definition""")
_OPENAPI = re.compile(rb"""(^|[{,\n])\s*["']?(openapi|swagger)["']?\s*:\s*["']?\d""")


def looks_like_api(content: bytes) -> bool:
    """Return whether a file seems to be a CRD or an OpenAPI document, even if it cannot be parsed."""
    return _CRD.search(content) is not None or is_openapi(content)


def is_openapi(content: bytes) -> bool:
    """Return whether a file seems to be an OpenAPI document."""
    return _OPENAPI.search(content) is not None


def list_lost_files(tree: CommitTree, names: Collection[str]) -> list[Path]:
    """Return the commit's files with one of the given names that the working tree no longer has."""
    paths = (path for path in tree.revision.list_files(".") if path.rpartition("/")[2] in names)
    return [tree.top / path for path in paths if not (tree.working.top / path).exists()]


def list_lost_projects(tree: CommitTree) -> list[Path]:
    """Return the folders of the commit's projects that the working tree no longer has."""
    return [file.parent for file in list_lost_files(tree, [FILE_NAME])]


def choose_former_project(tree: CommitTree, candidates: Sequence[Path], model_files: Collection[str]) -> Path | None:
    """Return the project that has the most of the given model files, or None if no single one does."""
    own_files = {path for path in model_files if "/" in path and not path.startswith(".")} or set(model_files)
    scores = {}
    for root in candidates:
        # The model's folder may have been renamed as well, so compare only the ends of the paths.
        paths = [path.split("/") for path in tree.revision.list_files(tree.describe(root))]
        endings = {"/".join(parts[-length:]) for parts in paths for length in (1, 2)}
        scores[root] = len(own_files & endings)
    best = [root for root, score in scores.items() if score and score == max(scores.values())]
    return best[0] if len(best) == 1 else None


def find_former_documents(tree: CommitTree, current_names: Collection[str]) -> list[Path]:
    """Return the commit's API documents that the working tree no longer has.

    If some of them have the file name of a current document, only those in the same folders count.
    """
    lost = [
        path
        for path in tree.revision.list_files(".")
        if path.lower().endswith(SUFFIXES) and not os.path.lexists(tree.working.top / path)
    ]
    documents = [Path(path) for path, content in tree.revision.read_files(*lost).items() if looks_like_api(content)]
    folders = {path.parent for path in documents if path.name in current_names}
    return [tree.top / path for path in documents if not folders or not folders.isdisjoint(path.parents)]


def find_deleted_siblings(tree: CommitTree, sources: Sequence[Path]) -> list[Path]:
    """Return the deleted documents that a pattern such as `crds/*.yaml` would match, had the shell not expanded it.

    Files count as such a pattern if they are all the API documents that their folder has with their suffix.
    """
    named = {path for path in map(tree.locate_working, sources) if path.is_file() and tree.working.contains(path)}
    lost = []
    for folder, suffix in sorted({(path.parent, path.suffix) for path in named}):
        others = (path for path in folder.glob(f"*{suffix}") if path not in named and path.is_file())
        if not any(looks_like_api(path.read_bytes()) for path in others):
            former = (tree.working.top / path for path in tree.revision.list_files(tree.working.describe(folder)))
            siblings = (path for path in former if (path.parent, path.suffix) == (folder, suffix))
            lost += [tree.working.describe(path) for path in siblings if not os.path.lexists(path)]
    return [tree.top / path for path, content in tree.revision.read_files(*lost).items() if looks_like_api(content)]
