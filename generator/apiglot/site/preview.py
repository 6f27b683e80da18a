"""The web server of the live preview.

In: a folder for each locale, and events to pass on. Out: their pages over HTTP, each with a few lines of script that
reload it when it was rebuilt and say so when something is wrong. Until the first build is done, a page that says so and
reloads itself then. Events are kept in one list; each page asks for those that came after it was served.
"""

from __future__ import annotations

import contextlib
import errno
import json
import mimetypes
import socket
import sys
import threading
from collections.abc import Mapping
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote, urlsplit

from apiglot.errors import OutputError
from apiglot.site.root import policy, script_hashes

EVENTS = "/.apiglot/events"
"""Address of the stream of events; its query is the number of events that a page has already."""
_LOOPBACK = frozenset({"127.0.0.1", "localhost", "::1"})
_PULSE = 15.0
"""Seconds between two signs of life, by which a closed page is noticed."""
_SCRIPT = """<script>
(() => {
  let lost = false;
  const events = new EventSource("%s");
  events.onopen = () => { if (lost) location.reload(); };
  events.onerror = () => { lost = true; };
  events.onmessage = (event) => {
    const said = JSON.parse(event.data);
    document.getElementById("__preview")?.remove();
    if (said.error) {
      const box = document.createElement("pre");
      box.id = "__preview";
      box.role = "alert";
      box.textContent = said.error;
      box.style.cssText = "position:fixed;z-index:9;inset:auto 0 0 0;margin:0;padding:1rem;background:#7a1f12;color:#fff;white-space:pre-wrap;font:14px/1.5 monospace";
      document.body.append(box);
    } else if (!said.pages || said.pages.includes(decodeURI(location.pathname))) location.reload();
  };
})();
</script>
"""  # noqa: E501 - one style
_UNBUILT = f"""<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Building …</title>
<style>:root{{color-scheme:light dark;font:16px/1.5 sans-serif}}
body{{margin:3rem auto;max-width:32rem;padding:0 1rem}}</style>
<h1>Building …</h1>
<p>The pages are being built for the first time. This one reloads itself when they are there.</p>
{_SCRIPT % f"{EVENTS}?0"}"""
_NO_SUCH_HOST = frozenset({errno.EADDRNOTAVAIL, errno.EAFNOSUPPORT})


class Preview(ThreadingHTTPServer):
    """The pages of a live preview, and what the browsers that look at them are told."""

    daemon_threads = True

    def __init__(self, host: str, port: int) -> None:
        """Open the port; 0 takes a free one.

        Raises:
            OutputError: the port or the host cannot be had.
        """
        self.folders: dict[str, Path] = {}
        """First segment of an address (a locale) -> the folder with its pages; '' -> the root page and 404."""
        self.opened: dict[str, str] = {}
        """Of each locale, the page that was asked for last, relative to the locale: `guides/start/`."""
        self.events: list[str] = []
        self.told = threading.Condition()
        """Notified of each new event."""
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        try:
            super().__init__((host, port), _Handler)
        except (OSError, OverflowError, UnicodeError) as error:
            raise OutputError(_refusal(host, port, error), where="serve") from error
        self.host, self.port = host, self.server_port
        # It ends within so many seconds, and no later than somebody who pressed Ctrl+C expects.
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True, name="preview").start()

    @property
    def address(self) -> str:
        """Where to look."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"http://{host}:{self.port}/"

    @property
    def built(self) -> bool:
        """Whether the first build is done."""
        return "" in self.folders

    def tell(self, *, pages: tuple[str, ...] | None = None, error: str = "") -> None:
        """Reloads the pages with the given paths in the browser, or all of them; or shows an error."""
        with self.told:
            self.events.append(json.dumps({"pages": pages, "error": error}, ensure_ascii=False))
            self.told.notify_all()

    def close(self) -> None:
        """Ends the server."""
        self.shutdown()
        self.server_close()

    def file(self, path: str) -> Path | None:
        """The file behind an address's path, or None; never one outside the folders."""
        first, *parts = [unquote(part) for part in path.split("/")]
        folder = self.folders.get(parts[0]) if parts else None
        base = folder or self.folders.get("")
        if first or not parts or base is None:
            return None
        try:
            root = base.resolve()
            found = root.joinpath(*parts[1:] if folder else parts).resolve()
            if found.is_dir():
                found /= "index.html"
            return found if found.is_file() and found.is_relative_to(root) else None
        except (OSError, ValueError):
            # A name that no file can have: too long, or with a NUL.
            return None

    def trusts(self, host: str) -> bool:
        """Whether a request names this machine; another site must not read the preview through a name of its own."""
        name = host.rpartition(":")[0].strip("[]") if not host.endswith("]") and ":" in host else host.strip("[]")
        return self.host not in _LOOPBACK or name in _LOOPBACK

    def handle_error(self, request: object, client_address: object) -> None:
        """Says nothing of a browser that went away."""
        if not isinstance(sys.exception(), ConnectionError):
            super().handle_error(request, client_address)  # type: ignore[arg-type]


def _refusal(host: str, port: int, error: Exception) -> str:
    """Which of the two cannot be had, and what to do."""
    if isinstance(error, (socket.gaierror, UnicodeError)) or getattr(error, "errno", None) in _NO_SUCH_HOST:
        return (
            f"{host} is no address of this machine ({error}); choose one that it has with --host, or leave --host out"
        )
    return f"port {port} of {host} cannot be had ({error}); choose another with --port"


class _Handler(BaseHTTPRequestHandler):
    server: Preview
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        preview = self.server
        try:
            target = urlsplit(self.path)
        except ValueError:
            target = urlsplit("")
        with contextlib.suppress(ConnectionError):
            if not preview.trusts(self.headers.get("Host", "")):
                self.send_error(HTTPStatus.MISDIRECTED_REQUEST)
            elif target.path == EVENTS:
                self._stream(int(target.query[:9]) if target.query.isdecimal() else len(preview.events))
            elif not preview.built:
                policies = {"Content-Security-Policy": policy(script_hashes(_UNBUILT)), "Retry-After": "1"}
                self._send(HTTPStatus.SERVICE_UNAVAILABLE, _UNBUILT.encode(), "text/html; charset=utf-8", policies)
            else:
                self._page(target.path)

    do_HEAD = do_GET  # noqa: N815 - the base class looks for this name

    def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - the base class names it so
        """Says nothing: requests are not worth a line."""

    def _page(self, path: str) -> None:
        # What is told from here on may concern the page that is read next.
        events = len(self.server.events)
        source, status = self.server.file(path), HTTPStatus.OK
        if source and source.name == "index.html" and not path.endswith(("/", "/index.html")):
            self._send(HTTPStatus.MOVED_PERMANENTLY, b"", "text/html", {"Location": f"{path}/"})
            return
        if source and source.suffix == ".html":
            locale, _, url = path[1:].partition("/")
            self.server.opened[locale] = url
        if source is None:
            # The page of the locale that the address names, else the root's.
            missing = "/".join([*path.split("/")[:2], "404.html"])
            source, status = self.server.file(missing) or self.server.file("/404.html"), HTTPStatus.NOT_FOUND
        try:
            body = source.read_bytes() if source else b""
        except OSError:
            # A new build has just replaced the folder, or the file may not be read.
            status, source, body = HTTPStatus.NOT_FOUND, None, b""
        kind = mimetypes.guess_type(source.name)[0] if source else None
        if kind == "text/html":
            body += (_SCRIPT % f"{EVENTS}?{events}").encode()
            kind = "text/html; charset=utf-8"
        self._send(status, body, kind or "application/octet-stream")

    def _send(self, status: HTTPStatus, body: bytes, kind: str, headers: Mapping[str, str] | None = None) -> None:
        self.send_response(status)
        common = {"Content-Type": kind, "Content-Length": str(len(body)), "Cache-Control": "no-store"}
        for name, value in {**common, **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def _stream(self, seen: int) -> None:
        """The events after so many, as they come, until the browser goes away."""
        self.send_response(HTTPStatus.OK)
        for name, value in {"Content-Type": "text/event-stream", "Cache-Control": "no-store"}.items():
            self.send_header(name, value)
        self.send_header("Connection", "close")
        self.end_headers()
        told, events = self.server.told, self.server.events
        while self.command != "HEAD":
            with told:
                if len(events) <= seen:
                    told.wait(_PULSE)
                fresh = events[seen:]
            seen += len(fresh)
            self.wfile.write(("".join(f"data: {event}\n\n" for event in fresh) or ":\n\n").encode())
            self.wfile.flush()
