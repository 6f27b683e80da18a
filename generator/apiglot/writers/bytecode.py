"""Keep compiled Jinja templates between environments and between runs, as Python keeps compiled modules.

They are stored outside the project, because they are code, and a pull request can add any file to the project.
"""

from contextlib import suppress
from functools import cache, cached_property
from hashlib import sha256
from types import CodeType

from jinja2 import BytecodeCache, FileSystemBytecodeCache
from jinja2.bccache import Bucket

from apiglot.installation import identify_installation


class _CompiledTemplates(BytecodeCache):
    def __init__(self, kind: str, *, is_stored: bool) -> None:
        self._kind = kind
        self._is_stored = is_stored
        self._loaded: dict[str, tuple[str, CodeType]] = {}
        """The checksum and the code of each template in memory, by its cache key."""

    @cached_property
    def _disk(self) -> BytecodeCache | None:
        """Jinja's folder among the temporary files. It refuses one that another user owns.

        The cache must not be in the project, where a pull request could put code into it.
        """
        try:
            return FileSystemBytecodeCache(pattern="apiglot-%s.cache") if self._is_stored else None
        except OSError, RuntimeError:
            return None

    def get_cache_key(self, name: str, filename: str | None = None) -> str:
        """Return the key of a template. Jinja's own fails for a path that the locale's encoding could not decode."""
        return sha256(ascii((self._kind, name, filename)).encode()).hexdigest()

    def get_source_checksum(self, source: str) -> str:
        """Return the version of a template. It includes the installation, whose filters Jinja may run to compile it."""
        return super().get_source_checksum(source) + (identify_installation() if self._is_stored else "")

    def load_bytecode(self, bucket: Bucket) -> None:
        """Load a compiled template, if there is one with the same checksum."""
        checksum, code = self._loaded.get(bucket.key, ("", None))
        if checksum == bucket.checksum:
            bucket.code = code
        elif self._disk:
            try:
                self._disk.load_bytecode(bucket)
            except Exception:  # noqa: BLE001 - a damaged file can cause almost any exception
                bucket.reset()
            self._remember(bucket)

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Store a compiled template. A failure only means that it is compiled again."""
        self._remember(bucket)
        if self._disk:
            with suppress(OSError):
                self._disk.dump_bytecode(bucket)

    def _remember(self, bucket: Bucket) -> None:
        if bucket.code:
            self._loaded[bucket.key] = (bucket.checksum, bucket.code)


@cache
def get_bytecode_cache(kind: str, *, is_stored: bool = True) -> BytecodeCache:
    """Return the cache for one kind of environment.

    Args:
        kind: Any name. Environments may share it only if their class, syntax, extensions and filters are the same.
        is_stored: False keeps the templates in memory only.
    """
    return _CompiledTemplates(kind, is_stored=is_stored)
