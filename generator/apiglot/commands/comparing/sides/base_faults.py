"""Load a base that has faulty files. The author of a pull request cannot change the base, so a fault there is no error.

The revision's version of a faulty file takes its place, so that the file causes no differences.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress

from msgspec.structs import replace

from apiglot.errors import ApiglotError, ModelError
from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.model.api import Api
from apiglot.model.overlays.baseline import parse_baseline
from apiglot.model.paths import Stems
from apiglot.model.storage.files import FORMAT, read_format

Faults = dict[str, str]
"""The error of each faulty file."""
MISSING = "the file is missing"
_HEADER = "api.yaml"
_NEEDED_BY_OTHERS = (_HEADER, "parameters.yaml")


def parse_sound_files[T](
    files: Mapping[str, bytes], fallbacks: Mapping[str, bytes], parse: Callable[[Mapping[str, bytes]], T], folder: str
) -> tuple[T, Faults]:
    """Parse a model, replacing or dropping one faulty file at a time until the rest is valid.

    Args:
        files: The base's model files, by path.
        fallbacks: The revision's model files, which replace faulty ones.
        parse: Raises an error whose location is a file's path below `folder`.
        folder: The prefix of those locations.

    Raises:
        ModelError: The model has a newer format, which an upgrade fixes.
    """
    files = dict(files)
    unused_fallbacks = dict(fallbacks)
    faults: Faults = {}
    while True:
        try:
            return parse(files), faults
        except ApiglotError as error:
            if _has_newer_format(files):
                raise
            # If one of these is missing, the error names a file that needs it, which is not at fault.
            missing = [path for path in _NEEDED_BY_OTHERS if path in unused_fallbacks and not _has_stem(files, path)]
            if missing:
                blamed, message = [missing[0]], MISSING
            else:
                blamed, message = _find_files_at(error.where.removeprefix(f"{folder}/"), files), error.message

        if not blamed:  # An error that names no file drops them all.
            for path in files:
                faults.setdefault(path, message)
            files.clear()
        # A file is replaced once, and dropped if it fails again.
        for path in blamed:
            faults.setdefault(path, message)
            if path in unused_fallbacks:
                files[path] = unused_fallbacks.pop(path)
            else:
                del files[path]


def _find_files_at(location: str, files: Mapping[str, bytes]) -> list[str]:
    """Return the files that an error's location names, as in `api.yaml` or `api.yaml:12`."""
    return [path for path in files if location == path or location.startswith(f"{path}:")]


def _has_stem(files: Mapping[str, bytes], path: str) -> bool:
    """Return whether a model file exists with either YAML extension."""
    return path in files or path.replace(".yaml", ".yml") in files


def _has_newer_format(files: Mapping[str, bytes]) -> bool:
    with suppress(ApiglotError):
        number = read_format(files.get(_HEADER, b"").decode(errors="replace"), _HEADER)
        return number is not None and number > FORMAT
    return False


def find_missing_pages(baseline: bytes | None, base: Api, revision: Api) -> Iterator[str]:
    """Yield the files that the base's import record, `baseline`, lists, but that only the revision contains."""
    known = {definition.name for definition in base.definitions()}
    added = [(stem, page) for stem, page in Stems(revision).pages(revision) if page.definitions[0].name not in known]
    if not added:
        return
    with suppress(ModelError):
        imported = parse_baseline(baseline, where="").digests
        yield from (f"{stem}.yaml" for stem, page in added if ("pages", page.definitions[0].name) in imported)


def replace_faulty_catalogs(
    base: Catalogs, revision: Catalogs, *, base_folder: str, revision_folder: str
) -> tuple[Catalogs, Faults]:
    """Return the base's catalogs with the revision's in place of the unreadable ones.

    The folders are each side's `paths.locales`. The faults are relative to the project.
    """
    faults = {re.sub(r":\d+$", "", error.where): error.message for error in base.errors}  # Without the line number.
    wanted = {revision_folder + path.removeprefix(base_folder) for path in faults}
    glossaries = [
        (locale, glossary)
        for locale, glossary in revision.glossaries
        if f"{revision_folder}/{locale}/glossary.csv" in wanted
    ]
    repaired = replace(
        base,
        pots=(*base.pots, *(catalog for catalog in revision.pots if catalog.where in wanted)),
        catalogs=(*base.catalogs, *(catalog for catalog in revision.catalogs if catalog.where in wanted)),
        glossaries=(*base.glossaries, *glossaries),
        errors=(),
    )
    return repaired, faults
