"""Tell whether the `folder` of an export names a folder or, as `docs/api.md` can, the export's only file."""

from pathlib import Path
from typing import NamedTuple

from apiglot.config import Output


class Destination(NamedTuple):
    """The place of an export in one language."""

    folder: str
    """Relative to the project, unless the output is absolute."""
    name: str = ""
    """The name that the user gave to the only file. Its folder is then shared with other files and exports."""


def find_destination(root: Path, output: Output, locale: str) -> Destination:
    """Return the place of an export of pages. `root` is the folder to which `output` is relative."""
    path = output.folder.replace("{locale}", locale)
    # Releases up to 0.9.0 wrote `api.md/reference.md`. Such a folder keeps its URL, and any other files in it.
    if not output.is_file or (root / path).is_dir():
        return Destination(path)
    file = Path(path)
    return Destination(file.parent.as_posix(), file.name)
