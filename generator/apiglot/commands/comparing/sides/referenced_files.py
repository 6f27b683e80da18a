"""Handle the files that an OpenAPI document refers to. Without one, its schemas would pass for changed."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from apiglot.commands.comparing.sides.loading import Inputs
from apiglot.model.api import Api


def list_missing_references(api: Api) -> set[str]:
    """Return the local files that an import could not resolve a reference to, as the references spell them."""
    omissions = (omission for source in api.sources for omission in source.left_out)
    references = (omission.what.partition("#")[0] for omission in omissions if omission.reason == "dangling-ref")
    return {reference for reference in references if reference and "://" not in reference}


def find_absent_files(reference: str, folder: Path, lacking: Inputs, having: Inputs) -> Iterator[Path]:
    """Yield the files with a reference's name that only one side has. They and `folder` are relative to its root."""
    for file in sorted((having.root / folder).rglob("*")):
        path = file.relative_to(having.root)
        if file.name == PurePosixPath(reference).name and not (lacking.root / path).exists():
            yield path


def restore_file(path: Path, base: Inputs, revision: Inputs) -> bool:
    """Put the revision's version of a file into the base's temporary tree. Return whether that changed anything."""
    source, target = revision.root / path, base.root / path
    if not (source.is_file() and revision.tree.contains(source.resolve()) and base.tree.contains(target)):
        return False
    if target.is_file() and target.read_bytes() == source.read_bytes():
        return False
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_bytes(source.read_bytes())
    return True
