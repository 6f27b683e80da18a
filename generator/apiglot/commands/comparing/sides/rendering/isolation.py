"""Keep the command of `--render` away from the checkout while it runs for a commit, or both sides would be the same.

Paths in variables are redirected: `PYTHONPATH=/repo/src` leads to `src` in the copy of the commit. Python processes
also load python_startup.py, "the guard", which redirects imports and logs the files that they open in the checkout.
"""

import json
import os
import re
import tempfile
from collections.abc import Iterator
from importlib.resources import files
from pathlib import Path
from string import Template

from apiglot.commands.comparing.sides.rendering.python_startup import SETTINGS_VARIABLE, Checkout
from apiglot.git_process import copy_environment, read_git_output

_MACHINE_VARIABLES = ("HOME", "TMPDIR")
"""Some CI jobs put these folders into the checkout. They have no sources, and tools need them to exist."""
_OPTION_WITH_VALUE = r"-[WX]\s*\S+"  # `-W ignore`
_FLAGS = r"-[abd-ln-zA-Z]+"  # Any but `-c` and `-m`, which end the interpreter's options.
_REPLACED_PYTHONPATH = r"\bPYTHONPATH=(?!\S*\$\{?PYTHONPATH)"  # `PYTHONPATH=.`, but not `PYTHONPATH=.:$PYTHONPATH`
_PYTHON = rf"\bpython[\d.]*(?:\s+(?:{_OPTION_WITH_VALUE}|{_FLAGS}))*?\s+"
"""The interpreter and its leading options, such as `python3 -W ignore `."""
_ESCAPES = (
    # `python -I` or `python -sE`, which ignore PYTHONPATH. The letters before it are flags that take no value.
    re.compile(rf"{_PYTHON}(-[bdiqsuvBOPS]*[IE][a-zA-Z]*)"),
    # `PYTHONPATH=. python -B`, which writes no bytecode
    re.compile(rf"(?s){_REPLACED_PYTHONPATH}.*?{_PYTHON}(-[bdiqsuvOPS]*B[a-zA-Z]*)"),
    # `env -i`
    re.compile(r"\benv\s+(-i|--ignore-environment)\s"),
)
"""Options with which Python neither loads the guard nor leaves bytecode that shows what it imported."""


def find_escape(command: str) -> str:
    """Return the option that hides from `Isolation` what a command reads, or an empty string."""
    for pattern in _ESCAPES:
        if match := pattern.search(command):
            return match[1]
    return ""


class Isolation:
    """The environment for one run in a copy of the repository, and the evidence of what that run read.

    Args:
        top: The top of the working tree.
        copy: The top of the copy. Its parent is a temporary folder, which also gets the evidence.
    """

    def __init__(self, top: Path, copy: Path) -> None:
        self._checkout = Checkout(top, copy)
        self._folder = Path(tempfile.mkdtemp(dir=copy.parent))
        self._log = self._folder / "log"
        self._bytecode = self._folder / "bytecode"
        # A path may follow an option, as in `-I/usr/include`, but not a name, as in `src/api` or `${DIR}/api`.
        boundary = r"(?:(?<![\w.})*~-])|(?<=-[A-Za-z]))"
        # The checkout's own name may have spaces. Any other path starts with a single slash.
        start = rf"(?:{re.escape(str(top))}|/(?!/))"
        until_separator = r"""[^\s:;,'"`<>|&()]*"""
        self._absolute_path = re.compile(boundary + start + until_separator)

    def create_environment(self) -> dict[str, str]:
        """Return the variables with their paths redirected to the copy, and with the guard for Python processes."""
        environment = {name: self._redirect_variable(name, value) for name, value in copy_environment().items()}

        (self._folder / "sitecustomize.py").write_bytes(files(__package__).joinpath("python_startup.py").read_bytes())
        self._log.touch()
        search_path = filter(None, [str(self._folder), environment.get("PYTHONPATH")])
        environment["PYTHONPATH"] = os.pathsep.join(search_path)
        environment[SETTINGS_VARIABLE] = json.dumps([str(self._checkout.top), str(self._checkout.copy), str(self._log)])

        # A command that sets PYTHONPATH loses the guard. Then the bytecode cache shows what it imported.
        environment["PYTHONPYCACHEPREFIX"] = str(self._bytecode)
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        return environment

    def names_checkout(self, command: str) -> bool:
        """Return whether a command has an absolute path into the checkout, even after its variables are redirected."""
        variables = {name: self._redirect_variable(name, value) for name, value in copy_environment().items()}
        variables.pop("PATH", None)  # It keeps some folders of the checkout; see `_redirect_variable`.
        without_tildes = re.sub(r"(?<![^\s=])~(?=/)", "$HOME", command)  # `~/repo` or `DIR=~/repo`
        expanded = Template(without_tildes).safe_substitute(variables)
        return any(self._checkout.redirect(path) is not None for path in self._absolute_path.findall(expanded))

    def explain_leak(self) -> str:
        """Return how a Python process of the finished run reached the checkout, or an empty string."""
        logged = map(Path, os.fsdecode(self._log.read_bytes()).splitlines())
        for path in [*logged, *self._iter_compiled_modules()]:
            if self._checkout.is_installed_copy(path):
                return f"imported {path}, an installed copy of the working tree; install it with `pip install -e`"
            if redirected := self._checkout.redirect(path):
                name = redirected.relative_to(self._checkout.copy).as_posix()
                return f"read {name} from the working tree; use relative paths, and keep $PYTHONPATH if you add to it"
        return ""

    def _iter_compiled_modules(self) -> Iterator[Path]:
        """Yield the source of each cached module: `/repo/farm.py` for `bytecode/repo/farm.cpython-312.pyc`."""
        for file in sorted(self._bytecode.rglob("*.pyc")):
            folder = self._checkout.top.anchor / file.parent.relative_to(self._bytecode)
            yield folder / f"{file.name.partition('.')[0]}.py"

    def _redirect_variable(self, name: str, value: str) -> str:
        if name in _MACHINE_VARIABLES:
            return value
        entries = []
        for entry in value.split(os.pathsep):
            redirected = self._redirect_entry(entry)
            entries.append(redirected)
            if name == "PATH" and redirected != entry and not self._has_tracked_files(entry):
                entries.append(entry)  # Downloaded tools, as in node_modules/.bin, are not in the copy.
        return os.pathsep.join(entries)

    def _redirect_entry(self, entry: str) -> str:
        """Redirect a path, or the paths in a text such as a list of options."""
        is_url = entry.startswith("//")  # The value was split after the scheme.
        if Path(entry).is_absolute() and not is_url and os.path.lexists(entry):
            return self._redirect_path(entry)
        return self._absolute_path.sub(lambda match: self._redirect_path(match[0]), entry)

    def _redirect_path(self, path: str) -> str:
        redirected = self._checkout.redirect(path)
        if redirected is None:
            return path
        return f"{redirected}/" if path.endswith("/") else str(redirected)

    def _has_tracked_files(self, folder: str) -> bool:
        names = read_git_output(Path(folder), "ls-files").splitlines()
        return any(not name.startswith(b".") for name in names)  # A .gitignore only keeps the folder in git.
