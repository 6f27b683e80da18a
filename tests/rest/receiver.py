"""A local server that records what samples send, and parsers for its bodies. This shares no code with Apiglot."""

import email.policy
import json
import os
import re
import subprocess
import threading
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import NamedTuple
from urllib.parse import parse_qsl

from lxml import etree

from tests.rest import oracle

FILE_CONTENT = "The content of a file."


class Request(NamedTuple):
    method: str
    content_type: str
    body: bytes
    target: str
    headers: dict[str, str]

    @property
    def parts(self):
        """The name, text, content type and file name of each part of a form."""
        if not self.content_type.startswith("multipart/"):
            pairs = parse_qsl(self.body.decode(), keep_blank_values=True, strict_parsing=bool(self.body))
            return [(name, text, None, None) for name, text in pairs]
        header = f"Content-Type: {self.content_type}\r\n\r\n".encode()
        return [
            (
                part.get_param("name", header="content-disposition"),
                part.get_payload(decode=True).decode(),
                part["content-type"],
                part.get_filename(),
            )
            for part in email.message_from_bytes(header + self.body, policy=email.policy.HTTP).iter_parts()
        ]


class Recorder(BaseHTTPRequestHandler):
    def record(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        headers = {name.lower(): ", ".join(self.headers.get_all(name)) for name in self.headers}
        if self.path == "/digest" and "authorization" not in headers:
            self.send_response(401)
            self.send_header("WWW-Authenticate", 'Digest realm="shop", nonce="once", qop="auth"')
            self.send_header("Content-Length", "0")
        else:
            self.server.requests.append(
                Request(self.command, headers.get("content-type", ""), body, self.path, headers)
            )
            self.send_response(204)
        self.end_headers()

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = do_TRACE = record  # noqa: N815 - the library's names

    def log_message(self, *_arguments):
        """Keep the output of tests clean."""


class Receiver:
    def __init__(self, server, folder, scheme):
        self.url = f"{scheme}://127.0.0.1:{server.server_port}"
        self._requests, self.folder = server.requests, folder
        for name in ("upload", *(f"body.{each}" for each in ("bin", "json", "xml", "ndjson", "yaml", "csv"))):
            (folder / name).write_text(FILE_CONTENT)

    def take_requests(self):
        requests = self._requests.copy()
        self._requests.clear()
        return requests

    def run(self, command, form_values=(), upload="upload"):
        """Run a command as a reader would, with its variables set, and return the request that arrived."""
        assert f'"{self.url}' in command.partition("\n")[0]
        variables = dict.fromkeys(re.findall(r"\$\{?([A-Z]\w*)", command), "1")
        variables |= dict.fromkeys(re.findall(r'=@\\"\$(\w+)', command), upload)
        for name, text in form_values:
            variables |= dict.fromkeys(re.findall(rf'"{re.escape(name)}=\$(\w+)"', command), text)
        environment = variables | {"PATH": os.environ["PATH"], "no_proxy": "*"}
        subprocess.run(["sh", "-uc", command], cwd=self.folder, env=environment, capture_output=True, check=True)
        return self._requests.pop()


@contextmanager
def receive(folder, tls=None):
    with HTTPServer(("127.0.0.1", 0), Recorder) as server:
        server.requests = []
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        thread = threading.Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        try:
            yield Receiver(server, folder, "https" if tls else "http")
        finally:
            server.shutdown()
            thread.join()


def list_branches(schema):
    schema = oracle.follow(schema)
    inner = [each for key in ("allOf", "anyOf", "oneOf") for each in schema.get(key, ())]
    return [schema, *(branch for each in inner for branch in list_branches(each))]


def find_property(schema, name):
    stated = [branch["properties"][name] for branch in list_branches(schema) if name in branch.get("properties", ())]
    return stated[0] if stated else {}


def read_scalar(text, schema):
    if oracle.find_errors(schema, text, is_request=True):
        with suppress(ValueError):
            return json.loads(text)
    return text


def read_field(texts, schema):
    lists = [branch for branch in list_branches(schema) if branch.get("type") == "array"]
    single = read_scalar(texts[0], schema)
    if lists and (texts[1:] or oracle.find_errors(schema, single, is_request=True)):
        return [read_scalar(text, lists[0].get("items", {})) for text in texts]
    return single


def read_form(request, schema):
    texts = {}
    for name, text, *_ in request.parts:
        texts.setdefault(name, []).append(text)
    value = {}
    for name, own_texts in texts.items():
        *parents, last = re.findall(r"[^\[\]]+", name) if not find_property(schema, name) else [name]
        owner, inner_schema = value, schema
        for parent in parents:
            owner, inner_schema = owner.setdefault(parent, {}), find_property(inner_schema, parent)
        owner[last] = read_field(own_texts, find_property(inner_schema, last))
    return value


def read_xml(element, schema):
    schema = oracle.follow(schema)
    if schema.get("type") == "array":
        return [read_xml(child, schema["items"]) for child in element]
    if "properties" in schema:
        return {child.tag: read_xml(child, schema["properties"][child.tag]) for child in element}
    return read_scalar(element.text, schema)


def parse_body(request, schema):
    """Return the data of a request, read by its Content-Type."""
    if "form" in request.content_type:
        return read_form(request, schema)
    if "xml" in request.content_type:
        root = etree.fromstring(request.body)
        assert oracle.follow(schema)["xml"]["name"] == root.tag
        return read_xml(root, schema)
    return json.loads(request.body) if request.content_type.endswith("json") else request.body.decode()
