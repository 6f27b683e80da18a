"""Find the translated documents that the `source` outputs of a project have written, in any language."""

import glob
import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from apiglot.config import Output
from apiglot.files.ownership import read_file_list
from apiglot.workspace.state import ProjectState

_LOCALE = r"[A-Za-z]{2,3}(?:[-_][A-Za-z0-9]{2,8})*"  # `de`, `pt-BR` or `zh_Hant`


class WrittenDocument(NamedTuple):
    """A path in an output's file list."""

    output: Output
    locale: str
    folder: str
    """The folder of the file list, as the setting spells it."""
    name: str


def iter_written_documents(project: ProjectState) -> Iterator[WrittenDocument]:
    """Yield the recorded files at the paths of the `outputs` setting, including those of removed languages."""
    for output in project.config.outputs:
        if output.format != "source" or "{locale}" not in output.folder:
            continue
        for path, locale in _find_localized_paths(project.root, output.folder):
            folder = path.parent if output.is_file else path
            for name in sorted(read_file_list(project.root / folder, "source") or ()):
                if name == path.name or not output.is_file:
                    yield WrittenDocument(output, locale, folder.as_posix(), name)


def _find_localized_paths(root: Path, template: str) -> Iterator[tuple[Path, str]]:
    """For `api.{locale}.yaml`, yield each existing path such as `api.de.yaml`, with its locale."""
    start, *rest = Path(template).as_posix().split("{locale}")
    wildcards = "*".join(map(glob.escape, (start, *rest)))
    # Any further `{locale}` must repeat the first.
    pattern = re.escape(start) + f"(?P<locale>{_LOCALE})" + "(?P=locale)".join(map(re.escape, rest))
    for path in sorted(map(Path, glob.glob(wildcards, root_dir=root))):  # noqa: PTH207 - it can be absolute
        if match := re.fullmatch(pattern, path.as_posix()):
            yield path, match["locale"]
