"""Print samples with the theme's own scripts, and run them against a server on 127.0.0.1."""

import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path
from urllib.parse import parse_qsl, quote, urlsplit
from urllib.request import parse_http_list, parse_keqv_list

import pytest
from apiglot.bundled import bundled_path
from apiglot.fragments.tree import LANGUAGE_MODULES, SAMPLE_LANGUAGES

from tests.support.paths import ROOT

PACKAGES = ROOT / "build/samples/node_modules"
SCRIPTS = (
    "assets/operations/literals.js",
    "assets/operations/languages.js",
    *LANGUAGE_MODULES,
    "assets/operations/requests.js",
)
ENVIRONMENT = {
    "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}",
    "no_proxy": "*",
    "XDG_CACHE_HOME": os.environ.get("XDG_CACHE_HOME") or str(Path.home() / ".cache"),  # for compilers
}
needs_programs = pytest.mark.skipif(
    not (all(map(shutil.which, ("sh", "curl", "node", "openssl"))) and PACKAGES.exists()),
    reason="needs a shell, curl, Node.js, OpenSSL and the packages in build/samples",
)
_PRINT = """input.connections.map(readChoices).map((choices) => {
  const server = parseServer(input.url);
  return choices.credentials.flatMap((credential) => (choices.bodies.length ? choices.bodies : [null]).map((body) => ({
    built: printSample(choices, "curl", { body }),
    ...Object.fromEntries(input.languages.map((language) => {
      return [language, printSample(choices, language, { server, credential, body, accept: input.accept })];
    })),
  })));
})"""
# To save time, one process runs all the programs of these languages, each with its own environment.
_RUN_PYTHON = """
import json, os, runpy, sys
for path, environment in json.load(sys.stdin):
    os.environ.clear()
    os.environ.update(environment)
    runpy.run_path(path)
"""
_RUN_JAVASCRIPT = """
import { json } from "node:stream/consumers";
for (const [path, environment] of await json(process.stdin)) {
  process.env = environment;
  await import(path);
}
"""
_BATCH_RUNNERS = {
    "python": [sys.executable, "-W", "error::SyntaxWarning", "-c", _RUN_PYTHON],
    "javascript": ["node", "--input-type=module", "-e", _RUN_JAVASCRIPT],
}
_ADDED_BY_CLIENTS = {
    "accept-encoding", "accept-language", "connection", "content-length", "expect", "sec-fetch-mode", "user-agent",
}  # fmt: skip


def _run(arguments, data=None, **options):
    result = subprocess.run(
        arguments, input=json.dumps(data), capture_output=True, text=True, check=False, timeout=200, **options
    )
    assert result.returncode == 0, result.stderr
    return result.stdout


def evaluate(expression, data):
    """Return the value of a JavaScript expression, which can use the functions of requests.js and `input`."""
    lines = (
        "const window = { apiglotOperations: {} };",
        *(bundled_path("templates", "theme", name).read_text(encoding="utf-8") for name in SCRIPTS),
        "const { parseServer, printSample, readChoices, sampleLanguages } = window.apiglotOperations;",
        'const input = JSON.parse(require("node:fs").readFileSync(0));',
        f"console.log(JSON.stringify({expression}));",
    )
    return json.loads(_run(["node", "-e", "\n".join(lines)], data))


def print_samples(connections, url, accept=None):
    """Return the samples of each connection for a typed server: one for each credential and body, by language."""
    return evaluate(_PRINT, {"connections": connections, "url": url, "accept": accept, "languages": SAMPLE_LANGUAGES})


@cache
def _read_run_commands():
    return dict(evaluate("[...sampleLanguages].map(([key, { run }]) => [key, run])", None))


def save_sample(sample, language, folder):
    """Write a sample in one language into a folder, and return the command that runs it, which ends with its path."""
    *program, name = _read_run_commands()[language].split()
    folder.mkdir(parents=True, exist_ok=True)
    (folder / name).write_text(sample[language], encoding="utf-8")
    return [*program, str(folder / name)]


def _create_environment(command, values):
    """Give each variable of a curl command its own value. The other languages must read the same variables."""
    variables = {name: f"my-{name.lower()}" for name in re.findall(r"\$\{?([A-Z]\w*)", command)}
    variables |= dict.fromkeys(re.findall(r'=@\\"\$(\w+)', command), "./upload")
    return variables | values | ENVIRONMENT


def send_samples(samples, receiver, **values):
    """Run each sample in every language, check that the same request arrives, and return curl's requests."""
    for sample in samples:
        for language in SAMPLE_LANGUAGES:
            assert re.search(rf"""["'`]{re.escape(receiver.url)}[/?"'`]""", sample[language]), sample[language]
    folder = receiver.folder
    (folder / "node_modules").symlink_to(PACKAGES)
    environments = [_create_environment(sample["curl"], values) for sample in samples]
    for sample, environment in zip(samples, environments, strict=True):
        # Only curl leaves it to the reader to encode the variables of the URL.
        in_url = re.findall(r"\$\{?([A-Z]\w*)", sample["curl"].partition("\n")[0])
        encoded = {name: quote(environment[name], safe="") for name in in_url}
        _run(["sh", "-uc", sample["curl"]], cwd=folder, env=environment | encoded)
    expected = receiver.take_requests()

    for language in SAMPLE_LANGUAGES:
        if language == "curl":
            continue
        _run_samples(samples, language, environments, folder)
        for sample, by_curl, request in zip(samples, expected, receiver.take_requests(), strict=True):
            wanted, found = describe_request(by_curl), describe_request(request)
            assert wanted == found, f"{wanted}\n{found}\n{sample[language]}"
    return expected


def _run_samples(samples, language, environments, folder):
    commands = [save_sample(sample, language, folder / f"sample{number}") for number, sample in enumerate(samples)]
    if language in _BATCH_RUNNERS:
        paths = [command[-1] for command in commands]
        _run(_BATCH_RUNNERS[language], list(zip(paths, environments, strict=True)), cwd=folder, env=environments[0])
        return
    for command, environment in zip(commands, environments, strict=True):
        _run(command, cwd=folder, env=environment)


def describe_request(request):
    """Return what a request means to a server, without boundaries, nonces, spacing and the client's own headers."""
    url = urlsplit(request.target)
    headers = {"accept": "*/*"} | {
        name: text for name, text in request.headers.items() if name not in _ADDED_BY_CLIENTS
    }
    if headers.get("authorization", "").startswith("Digest "):
        headers["authorization"] = _check_digest(request)
    body = request.body
    if request.content_type.startswith("multipart/") and body.startswith(b"--"):
        headers["content-type"] = request.content_type.partition(";")[0]
        body = [(name, text, type_ or "text/plain", file) for name, text, type_, file in request.parts]
    elif "urlencoded" in request.content_type:
        body = parse_qsl(body.decode(), keep_blank_values=True)
    elif request.content_type.partition(";")[0].endswith(("/json", "+json")) and body.startswith((b"{", b"[")):
        body = json.dumps(json.loads(body), sort_keys=True)
    return request.method, url.path, parse_qsl(url.query, keep_blank_values=True), headers, body


def _check_digest(request):
    def digest(*words):
        return hashlib.md5(":".join(words).encode(), usedforsecurity=False).hexdigest()

    sent = parse_keqv_list(parse_http_list(request.headers["authorization"].removeprefix("Digest ")))
    secret, call = digest("my-api_user", sent["realm"], "my-api_password"), digest(request.method, request.target)
    assert sent["response"] == digest(secret, sent["nonce"], sent["nc"], sent["cnonce"], "auth", call)
    return sent["username"]
