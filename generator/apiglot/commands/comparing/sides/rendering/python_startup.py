"""Make a Python process that `--render` starts import a commit's copy of the repository, not the checkout.

This file is copied to a folder on PYTHONPATH, as `sitecustomize`. It runs in the user's interpreter, so it needs only
the standard library of Python 3.8. `isolation.py` uses `Checkout` too, so both agree on what belongs to the checkout.

After `pip install -e .`, for example, `import farm` would load the checkout's code from any folder. An import hook on
`sys.meta_path` loads the copy's file instead, and an audit hook logs any other read of the checkout.
"""

from __future__ import annotations

import csv
import json
import os
import sys
from importlib import import_module
from importlib.util import spec_from_file_location
from pathlib import Path
from urllib.parse import unquote, urlsplit

TYPE_CHECKING = False  # Importing `typing` this early would slow down every process.
if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from importlib.machinery import ModuleSpec
    from types import ModuleType

SETTINGS_VARIABLE = "APIGLOT_RENDER"
_PACKAGE_FOLDERS = ("site-packages", "dist-packages")
_ENVIRONMENT_MARKERS = ("pyvenv.cfg", "conda-meta", "lib/python3*/os.py")


class Checkout:
    """The working tree, and the copy of a commit that stands in for it. Both paths are resolved."""

    def __init__(self, top: Path, copy: Path) -> None:
        self.top = top
        self.copy = copy
        self._installed: dict[Path, set[Path]] = {}

    def redirect(self, path: str | Path) -> Path | None:
        """Return the place in the copy of a path that leads into the checkout. Python environments stay in place."""
        real = Path(os.path.realpath(path))
        lineage = [real, *real.parents]
        # The temporary folder around the copy may itself be in the checkout.
        if self.top not in lineage or self.copy.parent in lineage:
            return None
        below_top = lineage[: lineage.index(self.top)]
        if any(map(_is_environment, below_top)):
            return None
        return self.copy / real.relative_to(self.top)

    def is_installed_copy(self, module: Path) -> bool:
        """Return whether an installer made a file from the checkout, as `pip install .` does."""
        folder = next((parent for parent in module.parents if parent.name in _PACKAGE_FOLDERS), None)
        if folder is None:
            return False
        if folder not in self._installed:
            self._installed[folder] = set(self._iter_installed_files(folder))
        return module in self._installed[folder]

    def _iter_installed_files(self, folder: Path) -> Iterator[Path]:
        """Yield the files of the non-editable packages whose recorded origin (PEP 610) is in the checkout."""
        for origin_file in folder.glob("*.dist-info/direct_url.json"):
            try:
                origin = json.loads(origin_file.read_bytes())
                rows = origin_file.with_name("RECORD").read_text("utf-8").splitlines()
            except (OSError, ValueError):
                continue
            url = urlsplit(origin.get("url", ""))
            if url.scheme != "file" or origin.get("dir_info", {}).get("editable"):
                continue
            source = self.redirect(unquote(url.path.lstrip("/") if os.name == "nt" else url.path))
            # A committed wheel is a dependency, not a build of the checkout.
            if source and not source.is_file():
                yield from (folder / row[0] for row in csv.reader(rows) if row)


def _is_environment(folder: Path) -> bool:
    if folder.name in _PACKAGE_FOLDERS or folder.suffix == ".egg-info":
        return True
    return folder.is_dir() and any(any(folder.glob(marker)) for marker in _ENVIRONMENT_MARKERS)


class _Guard:
    """An import hook that loads modules from the commit's copy instead of the checkout, and logs its failures."""

    def __init__(self, checkout: Checkout, log: Path) -> None:
        self._checkout = checkout
        self._log = log

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        later_finders = sys.meta_path[sys.meta_path.index(self) + 1 :]
        for finder in later_finders:
            spec = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec:
                return self._redirect_spec(spec)
        return None

    def _redirect_spec(self, spec: ModuleSpec) -> ModuleSpec | None:
        # A namespace package has folders, but no file.
        if not (spec.has_location and spec.origin):
            folders = list(spec.submodule_search_locations or ())
            if any(map(self._checkout.redirect, folders)):
                spec.submodule_search_locations = self.prefer_copy(folders)
            return spec

        if self._checkout.is_installed_copy(Path(spec.origin)):
            self._record(spec.origin)
        file = self._checkout.redirect(spec.origin)
        if file is None:
            return spec
        if not file.is_file():
            raise ModuleNotFoundError(f"No module named {spec.name!r} in this commit", name=spec.name)
        return spec_from_file_location(spec.name, file)

    def prefer_copy(self, folders: Sequence[str]) -> list[str]:
        """Return a search path with the copy before each folder of the checkout, which may have package metadata."""
        result = []
        for folder in folders:
            redirected = self._checkout.redirect(folder)
            result += [str(redirected), folder] if redirected else [folder]
        return result

    def audit(self, event: str, arguments: tuple[object, ...]) -> None:
        if event == "open" and isinstance(arguments[0], (str, bytes, Path)):
            path = os.fsdecode(arguments[0])
            if self._checkout.redirect(path) and not Path(path).is_dir():  # Installers probe each entry of sys.path.
                self._record(path)

    def _record(self, path: str) -> None:
        with self._log.open("ab") as log:
            log.write(os.fsencode(path) + b"\n")


def _start() -> None:
    folder = Path(__file__).parent
    sys.path[:] = [entry for entry in sys.path if Path(entry) != folder]
    if SETTINGS_VARIABLE in os.environ:
        top, copy, log = map(Path, json.loads(os.environ[SETTINGS_VARIABLE]))
        guard = _Guard(Checkout(top, copy), log)
        sys.path[:] = guard.prefer_copy(sys.path)
        sys.meta_path.insert(0, guard)
        sys.addaudithook(guard.audit)
        sys.pycache_prefix = None  # The separate cache is only for processes without this guard.

    # Run the module that this one hides.
    this_module = sys.modules.pop(__name__)
    try:
        import_module(__name__)
    except ModuleNotFoundError as error:
        if error.name != __name__:
            raise
    finally:
        sys.modules.setdefault(__name__, this_module)


if __name__ == "sitecustomize":
    _start()
