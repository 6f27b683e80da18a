"""Settings, keys, URLs and rate limits of ordinary endpoints."""

import json
import shutil
import socket
import time

import pytest
from apiglot.config import MachineTranslation, parse_config
from apiglot.errors import ConfigError
from apiglot.i18n.machine.endpoint import choose_endpoint
from apiglot.i18n.machine.server_errors import read_delay

from tests.i18n.ferry import MESSAGES, set_machine, teach_german, translate
from tests.i18n.projects import run_in_thread


def gemini_error(code, message, *details):
    return code, json.dumps([{"error": {"code": code, "message": message, "details": details}}])


def test_the_settings_are_the_defaults_of_the_options(ferry, server):
    set_machine(ferry, base_url=server.url, model="set", temperature=0.5, request_options={"seed": 1, "top_p": 1})
    teach_german(server)
    server.follows_batches = False

    run_in_thread(ferry, "translate", "--temperature", "0", "--request-option", "seed=2")

    sent = {name: value for name, value in server.bodies[0].items() if name != "messages"}
    assert sent == {"model": "set", "temperature": 0, "seed": 2, "top_p": 1}


def test_a_key_does_not_go_to_an_endpoint_that_only_the_settings_name(ferry, server, monkeypatch):
    set_machine(ferry, base_url=server.url, model="tiny")
    monkeypatch.setenv("APIGLOT_API_KEY", "sesame")
    teach_german(server)

    assert "put it in APIGLOT_BASE_URL" in run_in_thread(ferry, "translate", code=3)
    assert not server.keys

    set_machine(ferry, base_url=f"{server.url}/changed", model="tiny")
    monkeypatch.setenv("APIGLOT_BASE_URL", server.url)
    run_in_thread(ferry, "translate")

    assert server.keys == {"Bearer sesame"}
    assert not [file for file in ferry.rglob("*") if file.is_file() and b"sesame" in file.read_bytes()]


def test_the_headers_of_the_openai_package_count_as_a_key(ferry, server, monkeypatch):
    set_machine(ferry, base_url=server.url, model="tiny")
    monkeypatch.setenv("OPENAI_CUSTOM_HEADERS", "api-key: sesame")
    teach_german(server)

    assert "OPENAI_CUSTOM_HEADERS" in run_in_thread(ferry, "translate", code=3)
    assert not server.requests
    translate(ferry, server)


@pytest.mark.parametrize(
    ("target", "is_sent"), [("repository/notes.md", True), ("repository/.git/config", False), ("notes.md", False)]
)
def test_style_notes_can_link_only_to_markdown_in_the_repository(pristine_ferry, server, tmp_path, target, is_sent):
    project = shutil.copytree(pristine_ferry, tmp_path / "repository/site")
    (tmp_path / "repository/.git").mkdir()
    (tmp_path / target).write_text("Say sesame.")
    (project / "locales/de/style.md").symlink_to(tmp_path / target)
    teach_german(server)

    output = translate(project, server, code=0 if is_sent else 3)

    assert ("Say sesame." in str(server.all_chats)) == is_sent
    assert ("locales/de/style.md: links to" in output) != is_sent


@pytest.mark.parametrize(
    "setting",
    [
        "api_key: sesame",
        "api_key_env: GITHUB_TOKEN",
        "base_url: 'http://127.0.0.1/v1?key=sesame'",
        "base_url: 'http://me:sesame@127.0.0.1/v1'",
        "concurrency: 0",
        "timeout: 0",
        "retries: -1",
        "temperature: 3",
    ],
)
def test_a_wrong_setting_is_located_and_no_key_is_repeated(setting):
    with pytest.raises(ConfigError) as caught:
        parse_config(f"translations:\n  machine:\n    {setting}\n")

    assert "apiglot.yml:3" in str(caught.value)
    assert "sesame" not in str(caught.value)


@pytest.mark.parametrize(
    ("url", "advice"),
    [
        ("https://example.openai.azure.com/openai/deployments/m?api-version=2024-10-21", "/openai/v1/"),
        ("https://example.openai.azure.com/", "/openai/v1/"),
        ("http://127.0.0.1/openai/deployments/m?api-version=1", "/openai/v1/"),
        ("https://generativelanguage.googleapis.com/v1beta", "/v1beta/openai/"),
        ("https://generativelanguage.googleapis.com/v1beta/models/m:generateContent?key=sesame", "/v1beta/openai/"),
        ("http://127.0.0.1/v1?key=sesame", "cannot have a query"),
        ("http://127.0.0.1/v1/chat/completions", "must end before"),
    ],
)
def test_a_url_of_the_wrong_form_is_explained_before_any_connection(url, advice):
    with pytest.raises(ConfigError, match=advice) as caught:
        choose_endpoint(MachineTranslation(), {"base_url": url, "model": "m"})

    assert "sesame" not in str(caught.value)


@pytest.mark.parametrize(
    ("response", "advice"),
    [
        (gemini_error(400, "API key not valid. Please pass a valid API key."), "API key.; put a valid key in"),
        ((401, '{"error": {"message": "Access denied due to invalid subscription key."}}'), "its own resource"),
        ((404, '{"error": {"code": "DeploymentNotFound", "message": "None."}}'), "the name of your deployment"),
        ((429, '{"error": {"code": "insufficient_quota", "message": "No."}}'), "the quota is used up"),
        (gemini_error(429, "Used up.", {"violations": [{"quotaId": "RequestsPerDay"}]}), "the quota is used up"),
        ((429, '{"error": {"message": "Please try again in 2h3m."}}'), "run the command again later"),
    ],
)
def test_an_error_that_every_request_would_get_ends_the_run_with_advice(ferry, server, response, advice):
    server.intercept = lambda _: response

    assert advice in translate(ferry, server, code=3)
    assert len(server.requests) == 1


@pytest.mark.parametrize(
    ("headers", "body", "seconds"),
    [
        ({"retry-after": "7"}, "", 7),
        ({"retry-after-ms": "250"}, "", 0.25),
        ({}, '[{"error": {"details": [{"retryDelay": "59s"}]}}]', 59),
        ({}, "Please retry in 3.5s.", 3.5),
        ({}, "Please try again in 1m30s. Visit the dashboard.", 90),
        ({}, "Please try again in 20ms.", 0.02),
        ({"retry-after": "1"}, "Please retry after 26 seconds.", 26),
        ({}, '{"retry_after": 4}', 4),
        ({"retry-after": "soon"}, "Slow down.", None),
    ],
)
def test_the_delay_is_read_from_a_header_or_the_body(headers, body, seconds):
    assert read_delay(headers, body) == seconds


@pytest.mark.slow
@pytest.mark.usefixtures("all_labels")
def test_all_workers_wait_for_a_delay_that_is_only_in_the_body(ferry, server):
    teach_german(server)
    server.follows_batches, server.headers = False, {}
    served, refused = [], []

    def allow_five_a_second(_):
        if sum(time.monotonic() - then < 1 for then in served) >= 5:
            refused.append(1)
            return gemini_error(429, "The quota is used up.", {"retryDelay": "1s"})
        served.append(time.monotonic())
        return None

    server.intercept = allow_five_a_second

    output = translate(ferry, server, "--retries", "0")

    assert f"{MESSAGES} drafts saved" in output
    assert 0 < len(refused) <= 4 * output.count("Rate limit: waiting 1 s")


def test_every_reason_is_printed_when_the_run_stops(ferry, server):
    server.intercept = lambda request: (500, f"No luck with {request.get('text')}")

    output = translate(ferry, server, "--retries", "0", "--concurrency", "1", code=3)

    assert output.count("no draft for") == 5


def test_a_failed_connection_names_its_cause(ferry, server):
    def connect(url):
        return run_in_thread(ferry, "translate", "--model", "tiny", "--retries", "0", "--base-url", url, code=3)

    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        assert "ConnectionRefusedError" in connect(f"http://127.0.0.1:{silent.getsockname()[1]}/v1")
    assert "SSL" in connect(server.url.replace("http:", "https:"))


@pytest.mark.parametrize(
    ("headers", "shown"),
    [
        ("api-key=sesame,HTTP-Referer=https://example.org", "an invalid header"),
        ("api-key: sesame\rmore", "an invalid header"),
        ("api-key: sesame", "The key *** is wrong."),
        ("X-Language: e\nAuthorization: Bearer sesame", "The key *** is wrong."),
    ],
)
def test_a_failure_never_prints_the_key_in_a_header(ferry, server, monkeypatch, headers, shown):
    monkeypatch.setenv("OPENAI_CUSTOM_HEADERS", headers)
    server.intercept = lambda _: (401, '{"error": {"message": "The key sesame is wrong."}}')

    output = translate(ferry, server, "--retries", "0", code=3)

    assert ("sesame" in output, shown in output) == (False, True)
