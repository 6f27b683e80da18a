"""`apiglot translate` against a local server."""

import signal
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import count

import pytest

from tests.i18n import projects
from tests.i18n.chat_server import ChatServer, completion
from tests.i18n.projects import (
    DESCRIPTIONS,
    configure,
    edit_entry,
    invoke,
    po_file,
    read_entries,
    read_stats,
    write_crd,
)

COLOUR, DELAY, WATTS = DESCRIPTIONS.values()


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with ChatServer() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.released.set()
        server.shutdown()


def run(*words, code=0):
    """Run a command in a thread, because Playwright leaves an event loop running in the main one."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(projects.run, *words, code=code).result()


def arguments(server):
    return "translate", "--locale", "uk", "--base-url", server.url, "--model", "tiny"


def translate(project, server, *options, code=0):
    return run(project, *arguments(server), "--domain", "light", *options, code=code)


def answer_delay_with(server, *responses):
    queue = iter(responses)
    server.respond = lambda task: next(queue, None) if task["text"] == DELAY else None


def test_empty_entries_become_drafts_and_a_second_run_sends_nothing(lamps, server):
    translate(lamps, server)

    assert "nothing to translate" in translate(lamps, server)
    assert sorted(task["text"] for task in server.tasks) == [COLOUR, DELAY, WATTS]
    entry = read_entries(lamps, "uk")[DELAY]
    assert (entry.state, entry.notes) == ("draft", "Unreviewed draft by tiny.")
    run(lamps, "check", "--only", "catalogs")


def test_a_request_has_the_path_the_terms_and_similar_translations(lamps, server):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.")

    translate(lamps, server)

    tasks = {task["text"]: task for task in server.tasks}
    assert tasks[DELAY]["path"].endswith("/delay:1")
    assert tasks[DELAY]["glossary"] == {"node": "вузол"}
    assert tasks[WATTS]["similar"] == [{"english": COLOUR, "translation": "Колір лампочки."}]


def test_an_outdated_translation_is_sent_along_and_not_lost(lamps, server):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.")
    run(lamps, "import", write_crd(lamps, {**DESCRIPTIONS, "colour": "The tint of the glass."}))

    translate(lamps, server, "--concurrency", "1")

    assert server.tasks[0]["previous"] == {"english": COLOUR, "translation": "Колір лампочки."}
    assert read_entries(lamps, "uk")["The tint of the glass."].state == "draft"
    run(lamps, "check", "--only", "catalogs")
    run(lamps, "import", write_crd(lamps, DESCRIPTIONS))
    run(lamps, "update")
    restored = read_entries(lamps, "uk")[COLOUR]
    assert (restored.state, restored.msgstr) == ("translated", "Колір лампочки.")


def test_a_persons_work_is_kept_even_if_saved_during_the_run(lamps, server):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір.")
    edit_entry(lamps, "uk", WATTS, msgstr="Потужність?", flags=("fuzzy",))
    server.respond = lambda _: edit_entry(lamps, "uk", DELAY, msgstr="Моє.")

    assert "1 discarded" in translate(lamps, server)
    entries = read_entries(lamps, "uk")
    assert [entries[text].msgstr for text in (COLOUR, WATTS, DELAY)] == ["Колір.", "Потужність?", "Моє."]


def test_a_wrong_answer_is_retried_with_the_findings(lamps, server):
    answer_delay_with(
        server, completion("Вузол чекає 60 секунд."), completion('<think>x</think>"Вузол чекає 30 секунд."')
    )

    translate(lamps, server)

    assert "number-different" in max(server.chats, key=len)[-1]["content"]
    assert read_entries(lamps, "uk")[DELAY].msgstr == "Вузол чекає 30 секунд."


@pytest.mark.parametrize(
    ("response", "reason"),
    [
        (completion("Вузол чекає 60 секунд."), "number-different"),
        (completion("Вузол чекає 30 сек", "length"), "cut off"),
        (completion(None), "empty"),
        (completion(DELAY), "still English"),
        (completion("Ось переклад:\nВузол чекає 30 секунд."), "one line"),
        (completion('{"text": "Вузол чекає 30 секунд.'), "malformed JSON"),
        ((200, '{"choices": [{"mess'), "not a chat completion"),
        ((200, '{"choices": []}'), "not a chat completion"),
        ((500, "<html>Oops</html>"), "HTTP 500"),
    ],
)
def test_an_answer_that_fails_twice_is_not_stored(lamps, server, response, reason):
    answer_delay_with(server, response, response)

    assert reason in translate(lamps, server, "--retries", "1", code=1)
    entries = read_entries(lamps, "uk")
    assert (entries[DELAY].msgstr, entries[WATTS].state) == ("", "draft")


def test_a_rate_limit_is_waited_out(lamps, server):
    answer_delay_with(server, *[(429, '{"error": {"message": "Slow down"}}')] * 3)

    assert "3 drafts saved" in translate(lamps, server)


def test_a_server_that_never_replies_ends_the_run(lamps, server):
    server.respond = lambda _: server.hang()

    assert "raise --timeout" in translate(lamps, server, "--timeout", "0.2", "--retries", "0", code=3)


def test_a_rejected_key_ends_the_run_and_is_not_printed(lamps, server, monkeypatch):
    monkeypatch.setenv("APIGLOT_API_KEY", "sesame")
    server.respond = lambda _: (401, '{"error": {"message": "Bad key sesame"}}')

    output = translate(lamps, server, "--concurrency", "1", code=3)

    assert (server.keys, len(server.tasks)) == ({"Bearer sesame"}, 1)
    assert "Bad key ***; put a valid key in APIGLOT_API_KEY" in output


def test_the_key_of_another_service_is_not_sent(lamps, server, monkeypatch):
    monkeypatch.delenv("APIGLOT_API_KEY", raising=False)
    monkeypatch.setenv("OPENAI_API_KEY", "other")

    translate(lamps, server)

    assert server.keys == {"Bearer none"}


def test_a_plural_message_gets_every_form(lamps, server):
    (lamps / "templates").mkdir(exist_ok=True)
    (lamps / "templates/count.md.j2").write_text('{{ ngettext("{count} lamp", "{count} lamps", 2) }}')

    run(lamps, *arguments(server), "--domain", "ui")

    assert read_entries(lamps, "uk", "ui")["{count} lamp"].forms == ("{count} лампс",) * 3


def test_a_dry_run_counts_words_and_writes_nothing(lamps):
    po_file(lamps, "uk").unlink()

    assert "3 messages, 15 words" in run(lamps, "translate", "--locale", "uk", "--kind", "lamp", "--dry-run")
    assert not po_file(lamps, "uk").exists()


@pytest.mark.parametrize(
    ("options", "code", "advice"),
    [
        ((), 2, "no default endpoint"),
        (("--dry-run", "--kind", "Lamb"), 3, "Did you mean 'Lamp'?"),
        (("--dry-run", "--domain", "ligt"), 3, "Did you mean 'light'?"),
        (("--dry-run", "--locale", "en"), 3, "choose one of uk, pt-BR"),
        (("--base-url", "/v1", "--model", "tiny"), 3, "must be an HTTP URL"),
    ],
)
def test_wrong_arguments_are_explained(lamps, options, code, advice):
    assert advice in run(lamps, "translate", "--locale", "uk", *options, code=code)


def interrupt_and_resume(project, server, stop):
    """Stop a run halfway, while its four workers wait for replies, and check that the next run sends only the rest."""
    configure(project, translations={"built_in": False})
    total = read_stats(project, "uk")["total"]["messages"]
    half, numbers = total // 2, count()
    server.respond = lambda _: server.hang() if next(numbers) >= half else None
    command = [sys.executable, "-c", "from apiglot.cli import main; main()", *arguments(server)]
    with subprocess.Popen(command, cwd=project, stderr=subprocess.PIPE, text=True) as process:
        deadline = time.monotonic() + 100
        while time.monotonic() < deadline and process.poll() is None:
            time.sleep(0.2)
            if sum(file.read_bytes().count(b"#, fuzzy") for file in project.glob("locales/uk/*/*.po")) >= half:
                break
        process.send_signal(stop)
        errors = process.communicate()[1]
    sent = len(server.tasks)
    server.released.set()

    run(project, *arguments(server))
    run(project, *arguments(server))

    assert sent <= half + 4
    assert len(server.tasks) - sent == total - half
    assert read_stats(project, "uk")["total"]["drafts"] == total
    return process.returncode, errors


@pytest.mark.slow
def test_a_run_resumes_after_ctrl_c(lamps, server):
    code, errors = interrupt_and_resume(lamps, server, signal.SIGINT)

    assert code == 130
    assert errors.endswith("run the command again to resume\n")


def test_all_of_kubernetes_is_drafted_despite_a_kill(data, tmp_path, server):
    project = tmp_path / "kubernetes"
    invoke("init", project, "--locales", "en,uk")
    run(project, "import", data / "openapi/kubernetes-1.36-swagger.json")

    assert interrupt_and_resume(project, server, signal.SIGKILL) == (-signal.SIGKILL, "")
