"""Operate the form of the API console, and record what it sends to a stand-in on 127.0.0.1."""

import os
import re
import subprocess
import threading
from contextlib import contextmanager
from http.server import ThreadingHTTPServer
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote, urlsplit

from playwright.sync_api import expect

from tests.rest.receiver import FILE_CONTENT, Receiver, Recorder

REFUSED = "Nothing was sent"
_OF_CLIENTS = re.compile(
    "accept-encoding|accept-language|cache-control|connection|content-length|content-type|expect|origin|pragma"
    "|priority|sec-.*|user-agent"
)
"""The headers that a browser or curl adds. The content type is compared with the body."""
_FILL = """(form, [content, retypes, typed]) => {
  const variables = {};
  for (const control of form.querySelectorAll(":is(input, select, textarea):enabled")) {
    const { variable } = control.dataset;
    const [label, before] = [control.labels[0].textContent, control.value];
    if (control.type === "file") {
      if (!variable && control.ariaRequired !== "true" && !label.startsWith("body.") && !(label in typed)) continue;
      const chosen = new DataTransfer();
      chosen.items.add(new File([content], "upload"));
      control.files = chosen.files;
    } else if (label in typed) {
      control.value = typed[label];
    } else if (variable && !control.value) {
      control.value = control.options ? control.options[1].value : `${variable.toLowerCase()}-1`;
    }
    if (variable) variables[variable] = control.files ? "upload" : control.value;
    const isEdited = control.value !== before || (retypes && control.value);
    if (isEdited) control.dispatchEvent(new Event("input", { bubbles: true }));
  }
  return variables;
}"""
_SEND = """async (form) => {
  const button = form.querySelector("button.send");
  button.click();
  while (button.ariaDisabled === "true") await new Promise((resolve) => setTimeout(resolve, 2));
  return form.querySelector(".message").textContent;
}"""
_READ = """(form) => Object.fromEntries([...form.querySelectorAll("input, select, textarea")]
  .filter((control) => control.value).map((control) => [control.labels[0].textContent, control.value]))"""


class StandIn(Recorder):
    """Allows every site, and records each request but a preflight."""

    def end_headers(self):
        self.send_header("Access-Control-Allow-Origin", "*")
        self.send_header("Access-Control-Allow-Methods", "*")
        self.send_header("Access-Control-Allow-Headers", "Authorization, *")
        super().end_headers()

    def do_OPTIONS(self):  # noqa: N802 - the library's name
        if "Access-Control-Request-Method" not in self.headers:
            self.record()
            return
        self.send_response(204)
        self.end_headers()


@contextmanager
def standing_in(folder, handler=StandIn):
    """Yield the `Receiver` of a new stand-in."""
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        server.requests = []
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield Receiver(server, folder, "http")
        finally:
            server.shutdown()


@contextmanager
def visiting(tabs, address, **options):
    """Yield a tab that can reach only this machine."""
    with tabs.lent(address, **options) as tab:
        tab.page.route(re.compile(r"^https?://(?!127\.0\.0\.1:)"), lambda route: route.abort())
        yield tab


class Sent(NamedTuple):
    """A request as a server reads it. The boundary, the way of escaping and the order of names do not count."""

    method: str
    path: str
    query: list
    headers: dict
    media_type: str
    body: object


def normalize(request):
    url = urlsplit(request.target)
    query = sorted(parse_qsl(url.query, keep_blank_values=True), key=lambda pair: pair[0])
    headers = {name: value for name, value in request.headers.items() if not _OF_CLIENTS.fullmatch(name)}
    media_type = re.sub(r"; boundary=.*", "", request.content_type)
    body = request.body
    if media_type.startswith(("multipart/", "application/x-www-form-urlencoded")):
        # A reader's file has a name of its own.
        parts = [(name, text, part_type, bool(file)) for name, text, part_type, file in request.parts]
        body = sorted(parts, key=lambda part: part[0])
    return Sent(request.method, unquote(url.path), query, headers, media_type, body)


class Form:
    """The open form of one operation, and the panel with its samples."""

    def __init__(self, button, api):
        self.button, self.api = button, api
        button.dispatch_event("click")
        button.page.wait_for_function("(button) => button.ariaExpanded === 'true'", arg=button.element_handle())
        self.box = button.page.locator(f"#{button.get_attribute('aria-controls')}")
        self.panel = button.locator("xpath=following::*[contains(@class, 'samples') and contains(@class, 'panel')][1]")
        self.message = self.box.locator(".message")
        self.send_button = self.box.locator("button.send")

    @classmethod
    def open(cls, page, summary, api):
        heading = page.get_by_role("heading", name=re.compile(rf"^{re.escape(summary)}\W*(Permanent link)?$")).first
        return cls(heading.locator("xpath=following::button[@class='try'][1]"), api)

    def menu(self, name):
        return self.panel.locator(f"label:has(> span:text-is('{name}')) > select").locator("visible=true")

    def field(self, label):
        return self.box.get_by_label(label, exact=True)

    def fill(self, *, retypes=False, typed=None):
        """Give each variable a value, and return those. With `retypes`, also edit each field that has a value."""
        return self.box.evaluate(_FILL, [FILE_CONTENT, retypes, typed or {}])

    def read_values(self):
        """Return the value of each field that has one, by its label."""
        return self.box.evaluate(_READ)

    def wait(self):
        """Return the requests that have arrived when the form has its outcome."""
        expect(self.send_button).not_to_have_attribute("aria-disabled", "true")
        expect(self.message).not_to_be_empty()
        return [normalize(request) for request in self.api.take_requests()]

    def send(self):
        """Press Send, and return the request that arrived, or else the form's message."""
        # One call to the browser takes a tenth of the time of Playwright's click and its assertions.
        message = self.box.evaluate(_SEND)
        requests = self.api.take_requests()
        if not requests:
            return message
        (request,) = requests
        return normalize(request)

    def run_sample(self, variables):
        """Run the curl sample that the panel shows, and return the request that arrived."""
        command = self.panel.locator(":is(.cmd, .command) pre > code").locator("visible=true").text_content()
        assert f'"{self.api.url}' in command.partition("\n")[0]
        environment = variables | {"PATH": os.environ["PATH"], "no_proxy": "*"}
        subprocess.run(["sh", "-uc", command], cwd=self.api.folder, env=environment, capture_output=True, check=True)
        (request,) = self.api.take_requests()
        return normalize(request)
