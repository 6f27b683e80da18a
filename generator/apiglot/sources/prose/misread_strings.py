"""Find the unquoted strings whose type is in another file, so that a bundle has them as an import reads them.

With `schema: {$ref: zip.yaml}` and `example: 01006`, the bundle must have "01006", and not 1006.
"""

from typing import Any

from apiglot.model.storage.spellings import Spellings
from apiglot.sources.prose.files import Pointer, SourceFile
from apiglot.sources.prose.places import ProseDocument


def find_misread_strings(document: ProseDocument) -> dict[SourceFile, dict[Pointer, str]]:
    """Return their texts, by file and position."""

    def follow(ref: str, start: SourceFile) -> tuple[Any, SourceFile] | None:
        target = document.locate(ref, start)
        return (target.value, target.file) if target else None

    # Only a file that could be parsed has a list of scalars.
    files = [file for file in document.list_files() if file.scalars]
    texts: dict[SourceFile, dict[Pointer, str]] = {}
    if len(files) > 1:
        spellings = Spellings(follow)
        for file in files:
            spellings.add(file.values[0], file.scalars[0])
        for file in files:
            for use in spellings.find_types(file.values[0], file):
                if use.is_restored:
                    texts.setdefault(use.file, {})[0, *use.scalar.path] = use.scalar.text
    return texts
