"""Histories with dates, branches and tags, written by one git process."""

import subprocess
import time
from collections.abc import Mapping
from pathlib import Path

from tests.support.git_commands import git

_DAY_SECONDS = 24 * 60 * 60


class History:
    """Commits, which `write` puts into an empty repository."""

    def __init__(self) -> None:
        self._commands: list[str] = []
        self._count = 0
        self._now = int(time.time())

    def add(
        self, days_ago: int, files: Mapping[str, str], *tags: str, branch: str = "main", start: int = 0, merge: int = 0
    ) -> int:
        """Add a commit that has only these files, and return its number. `start` and `merge` are such numbers."""
        self._count += 1
        signature = f"A <a@example.org> {self._now - days_ago * _DAY_SECONDS} +0000"
        self._commands += [f"commit refs/heads/{branch}", f"mark :{self._count}", f"committer {signature}", "data 0"]
        self._commands += [f"{word} :{number}" for word, number in (("from", start), ("merge", merge)) if number]
        self._commands.append("deleteall")
        for path, text in {**files, "NEWS": str(self._count)}.items():
            self._commands += [f"M 100644 inline {path}", f"data {len(text.encode())}", text]
        for tag in tags:
            if self._count % 2:
                self._commands += [f"tag {tag}", f"from :{self._count}", f"tagger {signature}", "data 0"]
            else:
                self._commands += [f"reset refs/tags/{tag}", f"from :{self._count}"]
        return self._count

    def write(self, top: Path) -> None:
        """Write the commits, and check out the main branch."""
        stream = "\n".join([*self._commands, ""]).encode()
        subprocess.run(["git", "fast-import", "--quiet"], cwd=top, input=stream, check=True)
        git(top, "reset", "-q", "--hard", "main")
