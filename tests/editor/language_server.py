"""A client of yaml-language-server, which VS Code, Neovim, Zed and others run: one request at a time over stdio."""

import json
import shutil
import subprocess
from itertools import count
from pathlib import Path
from typing import IO, Any, Self

ROOT = Path(__file__).parents[2]


def program() -> str | None:
    """The server: of PATH, or where `.ci/run` installs it."""
    return shutil.which("yaml-language-server") or shutil.which(
        "yaml-language-server", path=str(ROOT / "build" / "tools" / "node_modules" / ".bin")
    )


class LanguageServer:
    """One running server; a context manager."""

    def __init__(self, server: str, **settings: Any) -> None:
        """Start it with settings of `yaml.`: `schemas={"https://...": "*.yaml"}`."""
        self._settings = {
            "hover": True,
            "completion": True,
            "validate": True,
            "schemaStore": {"enable": False},
        } | settings
        self._numbers = count(1)
        self._reports: dict[str, list[str]] = {}
        self._process = subprocess.Popen([server, "--stdio"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def __enter__(self) -> Self:
        self._ask("initialize", processId=None, rootUri=None, capabilities={"workspace": {"configuration": True}})
        self._tell("initialized")
        self._tell("workspace/didChangeConfiguration", settings={"yaml": self._settings})
        return self

    def __exit__(self, *_: object) -> None:
        self._ask("shutdown")
        self._tell("exit")
        self._process.communicate(timeout=30)

    def problems(self, name: str, text: str) -> list[str]:
        """What the server reports of a file, sorted."""
        self._reports.pop(name, None)
        # The server keeps what it parsed by name and version.
        document = {"uri": _uri(name), "languageId": "yaml", "version": next(self._numbers), "text": text}
        self._tell("textDocument/didOpen", textDocument=document)
        while name not in self._reports:
            self._take(self._read())
        return self._reports[name]

    def hover(self, name: str, line: int, character: int) -> str:
        """What the server shows at a place of an open file, as Markdown."""
        found = self._ask("textDocument/hover", **_place(name, line, character))
        return str(found["contents"]["value"]) if found else ""

    def completions(self, name: str, line: int, character: int) -> list[str]:
        """What it offers there."""
        return [
            each["label"] for each in self._ask("textDocument/completion", **_place(name, line, character))["items"]
        ]

    def _ask(self, method: str, **params: Any) -> Any:
        number = next(self._numbers)
        self._write({"id": number, "method": method, "params": params})
        while (message := self._read()).get("id") != number or "method" in message:
            self._take(message)
        assert "error" not in message, message["error"]
        return message["result"]

    def _tell(self, method: str, **params: Any) -> None:
        self._write({"method": method, "params": params})

    def _take(self, message: dict[str, Any]) -> None:
        """Answers what the server asks, and keeps what it reports."""
        method, params = message.get("method"), message.get("params", {})
        if method == "textDocument/publishDiagnostics":
            name = params["uri"].rpartition("/")[2]
            self._reports[name] = sorted(each["message"] for each in params["diagnostics"])
        elif "id" in message:
            asked = params.get("items", ()) if method == "workspace/configuration" else ()
            known = {"yaml": self._settings}
            self._write({"id": message["id"], "result": [known.get(each.get("section"), {}) for each in asked] or None})

    def _write(self, message: dict[str, Any]) -> None:
        data = json.dumps({"jsonrpc": "2.0"} | message).encode()
        pipe = self._pipe(self._process.stdin)
        pipe.write(b"Content-Length: %d\r\n\r\n%b" % (len(data), data))
        pipe.flush()

    def _read(self) -> dict[str, Any]:
        pipe = self._pipe(self._process.stdout)
        length = 0
        while line := pipe.readline().strip():
            name, _, value = line.partition(b":")
            length = int(value) if name.lower() == b"content-length" else length
        assert length, "the server ended"
        message: dict[str, Any] = json.loads(pipe.read(length))
        return message

    @staticmethod
    def _pipe(pipe: IO[bytes] | None) -> IO[bytes]:
        assert pipe
        return pipe


def _uri(name: str) -> str:
    return f"file:///manifests/{name}"


def _place(name: str, line: int, character: int) -> dict[str, Any]:
    return {"textDocument": {"uri": _uri(name)}, "position": {"line": line, "character": character}}
