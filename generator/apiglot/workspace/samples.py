"""Read the sample manifests that the `examples` setting points at."""

import glob
import os
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path

from apiglot.errors import ConfigError, SourceError
from apiglot.files.plan import relative_path
from apiglot.kubernetes.examples.samples import SampleManifest, parse_samples
from apiglot.model.storage.encoding import decode_unicode
from apiglot.sources.reading.path_guard import create_path_guard

_SUFFIXES = frozenset({".yaml", ".yml", ".json"})
_MAX_MEBIBYTES = 16


@dataclass
class SampleFiles:
    """The contents of the sample files."""

    by_entry: dict[str, list[SampleManifest]] = field(default_factory=dict)
    """The manifests of each entry of the setting, in the order of their file names."""
    errors: dict[str, SourceError] = field(default_factory=dict)
    """The files that could not be read. `check` reports them; they do not stop a build."""

    @property
    def samples(self) -> tuple[SampleManifest, ...]:
        """All manifests in order of preference, each once."""
        return tuple(dict.fromkeys(sample for samples in self.by_entry.values() for sample in samples))


def read_samples(root: Path, entries: Iterable[str], source_root: str = "") -> SampleFiles:
    """Read the files, directories and globs in `entries`, which are relative to `root`, as is `source_root`.

    Raises:
        ConfigError: An entry is no directory, and matches no file.
    """
    result = SampleFiles()
    root = root.resolve()
    for entry in entries:
        if not is_sample_entry(root, entry):
            message = f"examples: no YAML or JSON file at {entry!r}; give a path relative to the project"
            raise ConfigError(message, where="apiglot.yml")
        result.by_entry[entry] = []
        for path in find_sample_files(root, entry):
            name = relative_path(path, root)
            try:
                guard = create_path_guard(root / entry, root / source_root if source_root else None, name)
                data = guard.read(path, _MAX_MEBIBYTES * 2**20, name)
                result.by_entry[entry] += parse_samples(_decode(data, name), name)
            except SourceError as error:
                result.errors[name] = error
    return result


def is_sample_entry(root: Path, entry: str) -> bool:
    """Return whether an entry matches a file, or is a directory. That may be empty, as in a new operator."""
    return (root / entry).is_dir() or bool(find_sample_files(root, entry))


def find_sample_files(root: Path, entry: str) -> list[Path]:
    """Return the files of one entry, sorted. Hidden files and symbolic links inside a directory are skipped."""
    if (root / entry).is_file():
        return [root / entry]
    # Path.glob refuses absolute patterns.
    matches = [entry] if (root / entry).is_dir() else glob.glob(entry, root_dir=root, recursive=True)  # noqa: PTH207
    paths = {root / match for match in matches}
    for match in matches:
        for folder, subfolders, names in os.walk(root / match):
            subfolders[:] = [name for name in subfolders if not name.startswith(".")]
            paths.update(Path(folder, name) for name in names if not name.startswith("."))
    files = (path for path in paths if path.suffix.lower() in _SUFFIXES and path.is_file() and not path.is_symlink())
    return sorted(files, key=Path.as_posix)


def sample_watch_paths(root: Path, entries: Iterable[str]) -> list[str]:
    """Return the absolute paths for a preview to watch: each file or directory, and the current matches of a glob."""
    paths = []
    for entry in entries:
        paths += [root / entry] if (root / entry).exists() else find_sample_files(root, entry)
    return [str(path.resolve()) for path in paths]


def _decode(data: bytes, name: str) -> str:
    if len(data) > _MAX_MEBIBYTES * 2**20:
        raise SourceError(f"larger than {_MAX_MEBIBYTES} MiB; leave it out of the examples setting", where=name)
    return decode_unicode(data, where=name, error=SourceError)
