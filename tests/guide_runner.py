"""Follow a guide in a test: run its commands, write its files and compare its outputs, in order."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path
from textwrap import dedent
from typing import NamedTuple

ROOT = Path(__file__).parent.parent
_BLOCK = re.compile(
    r"^(?P<indent> *)(?P<fence>`{3,})(?P<language>\w+)(?: title=\"(?P<title>[^\"]*)\")?\n"
    r"(?P<text>.*?)^(?P=indent)(?P=fence)$",
    re.MULTILINE | re.DOTALL,
)
_SNIPPET = re.compile(r'--8<-- "(.*)"\n')
_KUBECTL = """#!/bin/sh
case "$*" in
  "get crd "*) cat "$SPECS/greenhouse.yaml" ;;
  "get --raw "*) cat "$SPECS/one-kind.json" ;;
  *) echo "unknown: $*" >&2; exit 1 ;;
esac
"""


class Block(NamedTuple):
    """A fenced code block."""

    language: str
    title: str
    text: str


def blocks(guide: str, locale: str = "en") -> list[Block]:
    """Return the code blocks of a guide."""
    return read_blocks(ROOT / "docs" / locale / "guides" / f"{guide}.md")


def read_blocks(page: Path) -> list[Block]:
    """Return the code blocks of a Markdown file, with their snippets expanded."""
    return parse_blocks(page.read_text(encoding="utf-8"))


def parse_blocks(markdown: str) -> list[Block]:
    """Return the code blocks of Markdown text, with their snippets expanded."""
    return [
        Block(match["language"], match["title"] or "", _expand_snippets(dedent(match["text"])))
        for match in _BLOCK.finditer(markdown)
    ]


def _expand_snippets(text: str) -> str:
    return _SNIPPET.sub(lambda match: (ROOT / "docs" / match[1]).read_text(encoding="utf-8"), text)


class Reader:
    """A shell session with Apiglot and a stand-in for kubectl on its PATH."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        programs = folder / ".bin"
        programs.mkdir()
        (programs / "kubectl").write_text(_KUBECTL)
        (programs / "kubectl").chmod(0o755)
        # The release workflow names the environment of the wheel that it is about to publish.
        installed = os.environ.get("APIGLOT_BIN") or str(Path(sys.executable).parent)
        path = os.pathsep.join((str(programs), installed, os.environ["PATH"]))
        self._environment = os.environ | {"PATH": path, "SPECS": str(ROOT / "tests" / "specs")}
        self._output = ""

    def follow(self, block: Block) -> None:
        """Run an `sh` block, write a titled block to its file, or compare any other with the last output."""
        if block.language == "sh":
            self.run(block.text)
        elif block.title:
            self._write(block)
        else:
            assert block.text == self._output

    def run(self, commands: str) -> None:
        """Run commands in the directory where the previous ones ended. Any failure fails the test."""
        script = f"set -eu\n{commands}\npwd >&3\n"
        where, written = os.pipe()
        done = subprocess.run(
            ["bash", "-c", f"exec 3>&{written}\n{script}"],
            cwd=self.folder, env=self._environment, text=True, check=False, pass_fds=(written,),
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )  # fmt: skip
        os.close(written)
        assert 0 == done.returncode, f"{commands}{done.stdout}"
        self._output = done.stdout
        with os.fdopen(where) as answer:
            self.folder = Path(answer.read().strip())

    def _write(self, block: Block) -> None:
        path = self.folder / block.title
        path.parent.mkdir(parents=True, exist_ok=True)
        before = path.read_text(encoding="utf-8") if block.title == "apiglot.yml" else ""
        path.write_text(before + block.text, encoding="utf-8")
