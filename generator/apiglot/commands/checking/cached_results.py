"""Keep the results of slow checks in the build cache, so that the next `check` repeats only those of edited texts.

A result is stored under a digest of the very values that it was computed from, so it cannot become stale.
"""

import marshal
from collections.abc import Callable
from pathlib import Path

import msgspec

from apiglot.site.cache import digest, has_cache, read_entry, write_entry


class CachedResults[ResultT]:
    """One cache entry, with the results of a check for many texts."""

    def __init__(self, project: Path, name: str, kind: type[ResultT], shared_inputs: object = None) -> None:
        """Read the results of the last run.

        Args:
            project: The project's folder.
            name: The name of the cache entry.
            kind: The type of a result.
            shared_inputs: The records or plain data that every result depends on.
        """
        self._project = project
        self._name = name
        self._shared_digest = _digest_inputs(shared_inputs)
        self._stored: dict[str, ResultT] = read_entry(project, name, dict[str, kind]) or {}  # type: ignore[valid-type]
        self._used: dict[str, ResultT] = {}

    def recall(self, inputs: object, compute: Callable[[], ResultT]) -> ResultT:
        """Return the result for some records or plain data. `compute` runs only if they are new."""
        key = _digest_inputs((self._shared_digest, inputs))
        if key not in self._used:
            self._used[key] = self._stored[key] if key in self._stored else compute()
        return self._used[key]

    def save(self) -> None:
        """Replace the stored results with those of this run. A project without a cache does not get one."""
        if self._used.keys() != self._stored.keys() and has_cache(self._project):
            write_entry(self._project, self._name, self._used)


def _digest_inputs(inputs: object) -> str:
    # The order of a set differs between processes.
    data = msgspec.to_builtins(inputs, order="deterministic")
    # This is faster than `repr`. Later versions of the format also record which equal objects are the same one.
    return digest(marshal.dumps(data, 2))
