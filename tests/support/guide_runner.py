"""Follow a guide in a test: run its commands, write its files and compare its outputs, in order.

    sh                  commands that must succeed
    console             commands after `$ `, each with its output. One may fail only if `$ echo $?` follows
    diff title="PATH"   an edit of the first place in that file that matches
    ... title="PATH"    the content of a file; apiglot.yml is appended to
    anything else       the output of the last commands

Two titles add to a file, with the indentation that the block shows: "Add to PATH" at its end, and "Under KEY in PATH"
after the entries of the first YAML key of that name.

In an output, `...` stands for any text within a line or, on a line of its own, for any lines.
"""

import os
import re
import shlex
import subprocess
import sys
from contextlib import chdir
from pathlib import Path
from typing import NamedTuple

from apiglot.cli import main
from click.testing import CliRunner

from tests.support.warm import build_search_path

ROOT = Path(__file__).parents[2]
_BLOCK = re.compile(
    r"^(?P<indent> *)(?P<fence>`{3,})(?P<language>\w+)(?: title=\"(?P<title>[^\"]*)\")?\n"
    r"(?P<text>.*?)^(?P=indent)(?P=fence)$",
    re.MULTILINE | re.DOTALL,
)
_SNIPPET = re.compile(r'(?<!;)--8<-- "(.*)"\n')
_UNDER_KEY = re.compile(r"Under (?P<key>\w+) in (?P<path>\S+)")
_PROMPT = re.compile(r"^\$ (?!echo \$\?)", re.MULTILINE)
_PLAIN_COMMAND = re.compile(r"apiglot [^|&;<>$`*?~#(){}\\]*")
"""Nothing in it needs a shell."""


class Block(NamedTuple):
    """A fenced code block."""

    language: str
    title: str
    text: str


def blocks(guide: str, locale: str = "en") -> list[Block]:
    """Return the code blocks of a guide."""
    return read_blocks(ROOT / "docs" / locale / "guides" / f"{guide}.md")


def read_section(guide: str, anchor: str, locale: str = "en") -> list[Block]:
    """Return the code blocks from a heading of a guide to the next second-level heading."""
    page = (ROOT / f"docs/{locale}/guides/{guide}.md").read_text(encoding="utf-8")
    _, _, rest = page.partition(f" {{#{anchor}}}\n")
    section = parse_blocks(re.split(r"(?m)^## .* \{#[\w-]+\}$", rest)[0])
    assert section, f"{guide}.md has no code block under #{anchor}"
    return section


def read_blocks(page: Path) -> list[Block]:
    """Return the code blocks of a Markdown file, with their snippets expanded."""
    return parse_blocks(page.read_text(encoding="utf-8"))


def parse_blocks(markdown: str) -> list[Block]:
    """Return the code blocks of Markdown text, with their snippets expanded."""
    return [
        Block(match["language"], match["title"] or "", _expand_snippets(_remove_indent(match)))
        for match in _BLOCK.finditer(markdown)
    ]


def _remove_indent(block: re.Match[str]) -> str:
    """Remove only the indentation of the fence, because the reader copies the rest."""
    return "".join(line.removeprefix(block["indent"]) for line in block["text"].splitlines(keepends=True))


def _expand_snippets(text: str) -> str:
    expanded = _SNIPPET.sub(lambda match: (ROOT / "docs" / match[1]).read_text(encoding="utf-8"), text)
    return expanded.replace(";--8<--", "--8<--")  # The page shows an escaped include without its semicolon.


def matches_output(shown: str, printed: str) -> bool:
    """Return whether an output is the one that a guide shows, apart from the parts that `...` leaves out."""
    pattern = ""
    for line in shown.splitlines():
        if line == "...":
            pattern += r"(?:.*\n)*?"
        else:
            pattern += ".*".join(map(re.escape, line.split("..."))) + r"\n"
    return re.fullmatch(pattern, printed) is not None


class Reader:
    """A shell session with Apiglot on its PATH."""

    def __init__(self, folder: Path, *, in_process: bool = False) -> None:
        """With `in_process`, plain Apiglot commands run without a shell, and the others in warm processes."""
        self.folder = folder
        self._in_process = in_process and not os.environ.get("APIGLOT_BIN")
        # The release workflow names the environment of the wheel that it is about to publish.
        installed = os.environ.get("APIGLOT_BIN") or str(Path(sys.executable).parent)
        path = build_search_path() if self._in_process else os.pathsep.join((installed, os.environ["PATH"]))
        self._environment = os.environ | {"PATH": path}
        self._environment["PYTHONUNBUFFERED"] = "1"  # keeps stdout and stderr in a terminal's order
        self.output = ""
        self._has_repository = False

    def follow(self, block: Block) -> None:
        """Do what a block tells its reader to do."""
        if block.language == "sh":
            self.run(block.text)
        elif block.language == "console":
            self._replay(block.text)
        elif block.language == "diff":
            self._edit(block)
        elif place := _UNDER_KEY.fullmatch(block.title):
            self._insert(block.text, place["key"], self.folder / place["path"])
        elif block.title:
            self._write(block)
        else:
            self._compare(block.text)

    def commit(self) -> None:
        """Commit everything, after creating a repository in the current folder the first time."""
        if not self._has_repository:
            self.run("git init -q -b main")
            self._has_repository = True
        self.run("git add --all; git -c user.name=A -c user.email=a@example.org commit -q --allow-empty -m Work")

    def run(self, commands: str, exit_code: int = 0) -> None:
        """Run commands in the directory where the previous ones ended, until one fails."""
        is_plain = all(map(_PLAIN_COMMAND.fullmatch, commands.splitlines()))
        run_commands = self._run_in_process if self._in_process and is_plain else self._run_in_shell
        actual_code, self.output = run_commands(commands)
        assert exit_code == actual_code, f"{commands}\n{self.output}"

    def _run_in_process(self, commands: str) -> tuple[int, str]:
        output = ""
        for command in commands.splitlines():
            _, *arguments = shlex.split(command)
            with chdir(self.folder):
                result = CliRunner().invoke(main, arguments, prog_name="apiglot", catch_exceptions=False)
            output += result.output
            if result.exit_code:
                return result.exit_code, output
        return 0, output

    def _run_in_shell(self, commands: str) -> tuple[int, str]:
        script = f"set -eu\ntrap 'pwd >&3' EXIT\n{commands}\n"
        where, written = os.pipe()
        done = subprocess.run(
            ["bash", "-c", f"exec 3>&{written}\n{script}"],
            cwd=self.folder, env=self._environment, text=True, check=False, pass_fds=(written,),
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )  # fmt: skip
        os.close(written)
        with os.fdopen(where) as answer:
            self.folder = Path(answer.read().strip())
        return done.returncode, done.stdout

    def _replay(self, session: str) -> None:
        before, *steps = _PROMPT.split(session)
        assert not before, f"a console block must start with a command: {before}"
        for step in steps:
            command, _, rest = step.partition("\n")
            shown, _, exit_code = rest.partition("$ echo $?\n")
            self.run(command, int(exit_code or 0))
            self._compare(shown)

    def _compare(self, shown: str) -> None:
        assert matches_output(shown, self.output), f"The guide shows:\n{shown}\nThe command printed:\n{self.output}"

    def _edit(self, block: Block) -> None:
        lines = block.text.splitlines(keepends=True)
        old = "".join(line[1:] for line in lines if not line.startswith("+"))
        new = "".join(line[1:] for line in lines if not line.startswith("-"))
        path = self.folder / block.title
        content = path.read_text(encoding="utf-8")
        assert old in content, f"{block.title} does not have:\n{old}"
        path.write_text(content.replace(old, new, 1), encoding="utf-8")

    def _insert(self, text: str, key: str, path: Path) -> None:
        content = path.read_text(encoding="utf-8")
        # The key's line, and then those that are indented further or start an item of its list.
        entries = re.search(rf"(?m)^( *){key}:\n(?:\1[ -].*\n|\n)*", content)
        assert entries, f"{path.name} does not have the key {key}"
        path.write_text(content[: entries.end()] + text + content[entries.end() :], encoding="utf-8")

    def _write(self, block: Block) -> None:
        path = self.folder / block.title.removeprefix("Add to ")
        path.parent.mkdir(parents=True, exist_ok=True)
        is_addition = block.title == "apiglot.yml" or block.title.startswith("Add to ")
        with path.open("a" if is_addition else "w", encoding="utf-8") as file:
            file.write(block.text)
