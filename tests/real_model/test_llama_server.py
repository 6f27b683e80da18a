"""The protocol and the handling of bad answers, with llama.cpp on 127.0.0.1. The default model knows no German."""

import json
import os
import re
import socket
import subprocess
import time
from contextlib import suppress
from urllib.request import ProxyHandler, Request, build_opener

import pytest

from tests.i18n.chat_server import serve_chat
from tests.i18n.ferry import BERTH, FARE, GERMAN, PETS, draft_external_secrets, make_ferry, read_german
from tests.i18n.projects import edit_entry, run_in_thread

MODEL = os.environ.get("APIGLOT_GGUF", "")
KEY = "sesame"
SENT = (BERTH, FARE, PETS)

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not MODEL, reason="run `make test-model`")]


def call(url, body=None):
    data = None if body is None else json.dumps(body).encode()
    request = Request(url, data, {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json"})  # noqa: S310
    with build_opener(ProxyHandler({})).open(request, timeout=60) as response:
        return json.load(response)


@pytest.fixture(scope="module")
def llama(tmp_path_factory):
    """The URL of a running llama-server."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    options = f"--host 127.0.0.1 --port {port} --api-key {KEY} --threads 1 --parallel 1 --ctx-size 2048"
    log = tmp_path_factory.mktemp("llama") / "log"
    with (
        log.open("w") as output,
        subprocess.Popen(["llama-server", "--model", MODEL, *options.split()], stdout=output, stderr=output) as process,
    ):
        try:
            url, deadline = f"http://127.0.0.1:{port}", time.monotonic() + 60
            while not is_ready(url):
                assert process.poll() is None, log.read_text()
                assert time.monotonic() < deadline, log.read_text()
                time.sleep(0.2)
            yield url
        finally:
            process.terminate()


def is_ready(url):
    with suppress(OSError):
        return call(f"{url}/health")["status"] == "ok"
    return False


@pytest.fixture
def project(tmp_path, monkeypatch):
    """A project in which three messages are left to translate."""
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    monkeypatch.setenv("APIGLOT_API_KEY", KEY)
    make_ferry(tmp_path)
    for msgid in read_german(tmp_path).keys() - set(SENT):
        edit_entry(tmp_path, "de", msgid, "common", msgstr=GERMAN[msgid])
    return tmp_path


def translate(project, url, code):
    options = ("--model", "small", "--concurrency", "1", "--temperature", "0", "--max-tokens", "80")
    return run_in_thread(project, "translate", "--base-url", url, *options, code=code)


def test_the_answers_of_a_model_that_knows_no_german_do_not_become_drafts(project, llama):
    output = translate(project, f"{llama}/v1", code=1)

    print(output)  # noqa: T201 - `make test-model` shows the real answers
    entries = read_german(project)
    assert {entries[msgid].state for msgid in SENT} <= {"untranslated", "doubtful"}
    assert output.count("no draft for") == sum(not entries[msgid].msgstr for msgid in SENT)
    assert re.search(r"7 requests, [\d,]+ input tokens, \d+ output tokens", output)


def test_a_wrong_key_is_explained(project, llama, monkeypatch):
    monkeypatch.setenv("APIGLOT_API_KEY", "barley")

    assert "put a valid key in APIGLOT_API_KEY" in translate(project, f"{llama}/v1", code=3)


def test_a_wrong_path_is_explained(project, llama):
    assert "usually ends in /v1" in translate(project, f"{llama}/v2", code=3)


def test_external_secrets_takes_at_most_nine_input_tokens_a_word(data, tmp_path, llama, monkeypatch):
    """Only the tokenizer is real here. The answers are imitated, and serve as examples in later requests."""
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with serve_chat() as server:
        words = draft_external_secrets(data, tmp_path, server)

    tokens = 0
    for chat in server.all_chats:
        prompt = call(f"{llama}/apply-template", {"messages": chat})["prompt"]
        tokens += len(call(f"{llama}/tokenize", {"content": prompt})["tokens"])
    counts = f"{len(server.requests)} requests ({len(server.batches)} batches), {words} words, {tokens} input tokens"
    print(counts)  # noqa: T201 - the figures of tools/MEASUREMENTS.md
    assert tokens <= 9 * words
