"""`apiglot translate` against a local server that cannot follow batches, so that each message is sent alone."""

import json
import signal
import subprocess
import sys
import threading
import time
from collections import defaultdict
from itertools import count

import pytest
from apiglot.files.journal import PROJECT_JOURNAL
from apiglot.i18n.merging.provenance import is_unedited_machine_draft

from tests.i18n.chat_server import completion
from tests.i18n.projects import (
    DESCRIPTIONS,
    configure,
    edit_entry,
    invoke,
    make_project,
    po_file,
    read_entries,
    read_stats,
    write_crd,
)
from tests.i18n.projects import run_in_thread as run

COLOUR, DELAY, WATTS = DESCRIPTIONS.values()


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
    assert entry.state == "draft"
    assert entry.has_note("Origin: draft by tiny.")
    assert is_unedited_machine_draft(entry)
    run(lamps, "check", "--only", "catalogs")


def test_a_request_has_the_field_the_terms_and_similar_translations(lamps, server):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.")

    translate(lamps, server)

    tasks = {task["text"]: task for task in server.tasks}
    assert ".delay (string)" in tasks[DELAY]["context"]
    assert [(row["term"], row["use"]) for row in tasks[DELAY]["glossary"]] == [("node", "вузол")]
    assert {"english": COLOUR, "translation": "Колір лампочки."} in tasks[WATTS]["similar"]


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


@pytest.mark.parametrize("new_text", ["", "The name of the label."])
def test_a_copy_that_has_no_built_in_translation_any_more_is_drafted_and_not_archived(lamps, server, new_text):
    known = "The label key that the selector applies to."
    run(lamps, "import", write_crd(lamps, {"key": known}))
    run(lamps, "update", "--review", "Lamp")
    run(lamps, "import", write_crd(lamps, {"key": new_text or known}))
    configure(lamps, translations={"built_in": bool(new_text)})

    translate(lamps, server)

    assert read_entries(lamps, "uk")[new_text or known].has_note("Origin: draft by tiny.")
    assert not po_file(lamps, "uk", "archive").exists()


def test_a_persons_work_is_kept_even_if_saved_during_the_run(lamps, server):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір.")
    edit_entry(lamps, "uk", WATTS, msgstr="Потужність?", flags=("fuzzy",))
    server.respond = lambda _: edit_entry(lamps, "uk", DELAY, msgstr="Моє.")

    assert "1 discarded" in translate(lamps, server)
    entries = read_entries(lamps, "uk")
    assert [entries[text].msgstr for text in (COLOUR, WATTS, DELAY)] == ["Колір.", "Потужність?", "Моє."]


@pytest.mark.parametrize("error", [{"code": "", "message": None}, {"code": 0, "message": "", "metadata": {}}, ""])
def test_a_good_reply_with_an_empty_error_is_stored(lamps, server, error):
    choice = {"message": {"content": "Вузол чекає 30 секунд."}, "error": error}
    answer_delay_with(server, (200, json.dumps({"choices": [choice], "error": error})))

    translate(lamps, server)

    assert read_entries(lamps, "uk")[DELAY].msgstr == "Вузол чекає 30 секунд."


def test_a_wrong_answer_is_retried_with_the_findings(lamps, server):
    answer_delay_with(
        server, completion("Вузол чекає 60 секунд."), completion('<think>x</think>"Вузол чекає 30 секунд."')
    )

    translate(lamps, server)

    assert "number-different" in max(server.chats, key=len)[-1]["content"]
    assert read_entries(lamps, "uk")[DELAY].msgstr == "Вузол чекає 30 секунд."


@pytest.mark.slow
@pytest.mark.parametrize(
    ("response", "reason"),
    [
        (completion("Вузол чекає 60 секунд."), "number-different"),
        (completion("Вузол чекає 30 сек", "length"), "cut off"),
        (completion("Вузол чекає 30 секунд", "model_length"), "cut off at the model's context length"),
        (completion("Вузол чекає 30 секунд", "error"), "cut off by an error in the server"),
        (completion("Вузол чекає 30 секунд", "abort"), "cut off by an error in the server"),
        (completion("Вузол чекає 30 секунд", "aborted"), "cut off by an error in the server"),
        (completion("Вузол чекає 30 секунд", "insufficient_system_resource"), "cut off by an error in the server"),
        (completion("Вузол чекає 30 секунд", "network_error"), "cut off by an error in the server"),
        (completion("Вузол чекає 30 секунд", "sensitive"), "cut off by the server's content filter"),
        (completion("Вузол чекає 30 секунд", "model_context_window_exceeded"), "at the model's context length"),
        ((200, '{"error": {"code": 502, "message": "Overloaded."}}'), "reported an error: Overloaded."),
        ((200, '{"error": "No such route.", "choices": null}'), "reported an error: No such route."),
        (
            (200, '{"choices": [{"message": {"content": "Вузол чекає 30 секунд"}, "error": {"message": "Lost."}}]}'),
            "reported an error: Lost.",
        ),
        ((200, '{"error": {"code": ""}, "choices": [{"error": {"code": 502}}]}'), 'reported an error: {"code":502}'),
        ((403, '{"error": "Not allowed."}'), "HTTP 403: Not allowed."),
        (completion(None), "empty"),
        (completion(None, refusal="Declined by policy."), "the model refused: Declined by policy."),
        (completion([{"type": "refusal", "refusal": "No."}]), "the model refused: No."),
        (completion("Вибачте, я не можу чекати 30 секунд."), "the reply starts with 'Вибачте"),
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


WRONG_ANSWERS = {
    "The fan turns backwards if true and forwards if false. Defaults to false.": (
        "Вентилятор обертається назад, якщо true, і вперед, якщо false. Стандартно — true.",
        "default-different",
    ),
    "The mode of the fan. Must be Quiet or Boost. Defaults to Quiet.": (
        "Режим вентилятора. Повинен бути Quiet або Boost. Стандартно — Boost.",
        "default-different",
    ),
    "When to clean the filter. One of Always, OnAlarm, Never.": (
        "Коли чистити фільтр. Одне зі значень: Завжди, OnAlarm, Ніколи.",
        "value-different",
    ),
    "The pause between two starts. Defaults to 20 seconds.": (
        "Пауза між двома запусками. Стандартно — 20 хвилин.",
        "unit-different",
    ),
    "The fan does not report an unknown error.": ("Вентилятор повідомляє про невідому помилку.", "negation-missing"),
    "The speed must be >0 and <=900.": ("Швидкість повинна бути >0 і >=900.", "comparison-different"),
    "The colour of the light on the front panel of the fan.": (
        "Цвет индикатора на передней панели вентилятора.",
        "language-wrong",
    ),
    "The name of the room that the fan is in.": (
        "Ось переклад: Назва кімнати, у якій стоїть вентилятор.",
        "commentary-added",
    ),
}
RIGHT_ANSWERS = {
    "The socket must be one that is not in use.": "Розетка повинна бути вільною.",
    "The timer runs for 7200 seconds (2 hours) at most.": "Таймер працює щонайбільше 7200 секунд (дві години).",
    "The filter lasts 259200 seconds (for 3 days).": "Фільтр служить 259200 секунд (три доби).",
    "A pointer, to tell an explicit zero from a speed that is not specified.": (
        "Вказівник, щоб відрізняти явний нуль від пропущеної швидкості."
    ),
}
BLADES = [f"The angle of blade {number} of the fan." for number in range(11, 51)]


def project_of(folder, texts):
    return make_project(folder, "en,uk", {f"field{number:02}": text for number, text in enumerate(texts)})


def test_no_wrong_answer_is_accepted(tmp_path, server):
    project = project_of(tmp_path, WRONG_ANSWERS)
    server.respond = lambda task: completion(WRONG_ANSWERS[task["text"]][0])

    output = translate(project, server, code=1)
    listed = run(project, "update", "--accept", "uk")

    entries = read_entries(project, "uk")
    assert [entries[text].state for text in WRONG_ANSWERS] == ["doubtful"] * 6 + ["untranslated"] * 2
    assert "6 drafts saved (6 doubtful), 2 failed" in output
    assert [check for _, check in WRONG_ANSWERS.values() if check not in output + listed] == []


def test_no_right_answer_is_thrown_away(tmp_path, server):
    project = project_of(tmp_path, RIGHT_ANSWERS)
    server.respond = lambda task: completion(RIGHT_ANSWERS[task["text"]])

    translate(project, server)

    assert {text: read_entries(project, "uk")[text].msgstr for text in RIGHT_ANSWERS} == RIGHT_ANSWERS


@pytest.mark.parametrize("second", [completion("Вузол чекає 60 секунд."), completion(None), (500, "")])
def test_a_doubtful_answer_is_kept_if_the_second_is_worse(lamps, server, second):
    answer_delay_with(server, completion("Вузол чекає 30 хвилин."), second)

    translate(lamps, server, "--retries", "0")

    entry = read_entries(lamps, "uk")[DELAY]
    assert (entry.state, entry.msgstr) == ("doubtful", "Вузол чекає 30 хвилин.")
    assert "Doubtful: the English counts in seconds" in entry.notes


@pytest.mark.parametrize(
    ("response", "reason"),
    [
        (completion(None, "length", reasoning="Hm."), "raise --max-tokens"),
        ((200, "<html>Sign in</html>"), "not a chat completion"),
        ((200, '{"error": {"message": "Overloaded."}}'), "the last: the server reported an error: Overloaded."),
    ],
)
def test_a_run_stops_after_a_few_unusable_replies(tmp_path, server, response, reason):
    server.respond = lambda _: response

    output = translate(project_of(tmp_path, BLADES), server, code=3)

    assert "in a row got no usable reply" in output
    assert reason in output
    assert len(server.tasks) <= 2 * (5 + 3)


@pytest.mark.parametrize(
    ("response", "reason"),
    [
        (completion(None, refusal="Declined by policy."), "Declined by policy."),
        (completion("Угол лопасти этого вентилятора."), "looks like Russian"),
    ],
)
def test_a_model_whose_answers_are_all_rejected_is_given_up_without_blaming_the_endpoint(
    tmp_path, server, response, reason
):
    server.respond = lambda _: response

    output = translate(project_of(tmp_path, BLADES), server, "--concurrency", "1", code=1)

    assert "20 failed, 20 left; one answer after another was rejected" in output
    assert output.count(reason) == 20
    assert server.url not in output


def test_messages_that_always_fail_do_not_block_the_rest(tmp_path, server):
    project = project_of(tmp_path, BLADES[:12])
    server.respond = lambda task: completion(None) if task["text"] in BLADES[:6] else None

    assert "6 drafts saved, 6 failed" in translate(project, server, "--concurrency", "1", code=1)


def test_the_text_parts_of_a_reply_are_read(lamps, server):
    thinking = {"type": "thinking", "thinking": [{"type": "text", "text": "Hm."}]}
    answer_delay_with(server, completion([thinking, {"type": "text", "text": "Вузол чекає 30 секунд."}]))

    translate(lamps, server)

    assert read_entries(lamps, "uk")[DELAY].msgstr == "Вузол чекає 30 секунд."


def test_the_token_limit_is_renamed_for_a_server_that_asks_for_it(lamps, server):
    error = '{"error": {"message": "Unsupported parameter: max_tokens. Use max_completion_tokens instead."}}'
    server.respond = lambda _: (400, error) if "max_tokens" in server.bodies[-1] else None

    translate(lamps, server, "--max-tokens", "2000", "--concurrency", "1")

    assert [body.get("max_completion_tokens") for body in server.bodies] == [None, 2000, 2000, 2000]


def test_the_temperature_and_other_options_are_sent(lamps, server):
    options = ("reasoning_effort=low", 'chat_template_kwargs={"enable_thinking": false}')

    translate(lamps, server, "--temperature", "0", *(f"--request-option={option}" for option in options))

    sent = {name: value for name, value in server.bodies[0].items() if name not in {"model", "messages"}}
    assert sent == {"temperature": 0, "reasoning_effort": "low", "chat_template_kwargs": {"enable_thinking": False}}


def test_a_request_has_the_neighbouring_paragraphs_and_the_style_notes(tmp_path, server):
    project = project_of(tmp_path, [f"{COLOUR}\n\n{DELAY}\n\n{WATTS}"])
    edit_entry(project, "uk", COLOUR, msgstr="Колір лампочки.")
    (project / "locales/uk/style.md").write_text("Call a bulb «жарівка».\n", encoding="utf-8")

    translate(project, server, "--concurrency", "1")

    delay, watts = server.tasks
    assert (delay["before"], delay["after"]) == (
        {"english": COLOUR, "translation": "Колір лампочки."},
        {"english": WATTS},
    )
    assert "after" not in watts
    instructions = server.chats[0][0]["content"]
    assert instructions.index("2019 orthography") < instructions.index("«жарівка»")


def test_a_rate_limit_is_waited_out(lamps, server):
    answer_delay_with(server, *[(429, '{"error": {"message": "Slow down"}}')] * 3)

    assert "3 drafts saved" in translate(lamps, server)


def test_a_server_that_never_replies_ends_the_run(lamps, server):
    server.respond = lambda _: server.hang()

    assert "raise --timeout" in translate(lamps, server, "--timeout", "0.2", "--retries", "0", code=3)


def test_a_rejected_key_ends_the_run_and_is_not_printed(lamps, server, monkeypatch):
    monkeypatch.setenv("APIGLOT_API_KEY", "sesame")
    server.intercept = lambda _: (401, '{"error": {"message": "Bad key sesame"}}')

    output = translate(lamps, server, "--concurrency", "1", code=3)

    assert (server.keys, len(server.requests)) == ({"Bearer sesame"}, 1)
    assert "Bad key ***; put a valid key in APIGLOT_API_KEY" in output


@pytest.mark.parametrize(
    ("reason", "is_certain"),
    [
        ("Invalid API key.", True),
        ("Forbidden", False),
        ("Key limit exceeded.", False),
        ("This API key was flagged as leaked.", False),
        ("Your account is suspended for violating our content policy.", False),
    ],
)
def test_the_key_is_named_if_everything_is_forbidden(lamps, server, reason, is_certain):
    server.intercept = lambda _: (403, json.dumps({"error": {"message": reason}}))

    output = translate(lamps, server, "--concurrency", "1", code=3)

    assert f"HTTP 403: {reason}; put a valid key in APIGLOT_API_KEY" in output
    assert (len(server.requests) == 1) == is_certain


@pytest.mark.parametrize(
    "error",
    [
        {"message": "Your input was flagged.", "metadata": {"flagged_input": "Fails for an invalid API key."}},
        {"message": "Request blocked: prompt injection patterns detected"},
    ],
)
def test_a_blocked_message_is_the_only_loss_of_this_run_and_the_next(lamps, server, error):
    server.intercept = lambda request: (403, json.dumps({"error": error})) if DELAY in str(request) else None

    for output in (translate(lamps, server, code=1), translate(lamps, server, code=1)):
        assert f"HTTP 403: {error['message']}" in output
        assert "APIGLOT_API_KEY" not in output
    entries = read_entries(lamps, "uk")
    assert (entries[DELAY].msgstr, entries[COLOUR].state, entries[WATTS].state) == ("", "draft", "draft")


def test_a_complete_reply_can_have_an_empty_error_and_an_unknown_finish_reason(lamps, server):
    choice = {"message": {"content": "Вузол чекає 30 секунд."}, "finish_reason": "eos", "error": None}
    answer_delay_with(server, (200, json.dumps({"error": {}, "choices": [choice]})))

    translate(lamps, server)

    assert read_entries(lamps, "uk")[DELAY].msgstr == "Вузол чекає 30 секунд."


def test_a_missing_client_gets_a_command_for_each_kind_of_installation(lamps, server, monkeypatch):
    monkeypatch.setitem(sys.modules, "openai", None)

    output = " ".join(translate(lamps, server, code=3).split())

    for command in ("pipx inject apiglot openai", "--with openai", "pip install openai"):
        assert command in output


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
        (("--dry-run", "--request-option", "seed"), 2, "is not NAME=VALUE"),
        (("--dry-run", "--request-option", "extra={a:1}"), 2, "not valid JSON"),
        (("--base-url", "http://127.0.0.1/v1", "--model", "m", "--request-option", "stream=true"), 3, "sets stream"),
        (("--base-url", "/v1", "--model", "tiny"), 3, "must be an HTTP URL"),
    ],
)
def test_wrong_arguments_are_explained(lamps, options, code, advice):
    assert advice in run(lamps, "translate", "--locale", "uk", *options, code=code)


def interrupt_and_resume(project, server, stop):
    """Stop a run halfway, while its four workers wait for replies, and check that the next run sends only the rest."""
    configure(project, translations={"built_in": False})
    total = read_stats(project, "uk")["total"]["messages"]
    half, numbers, order = total // 2, count(), defaultdict(lambda: next(numbers))
    lock = threading.Lock()

    def respond(task):
        # The imitated translation gets warnings, and so second requests, which must not count as further messages.
        with lock:
            number = order[task.get("context"), task["text"]]
        return server.hang() if number >= half else None

    def count_messages():
        return sum(len(chat) == 2 for chat in server.chats)

    server.respond = respond
    command = [sys.executable, "-c", "from apiglot.cli import main; main()", *arguments(server)]
    with subprocess.Popen(command, cwd=project, stderr=subprocess.PIPE, text=True) as process:
        deadline, seen = time.monotonic() + 100, 0
        while time.monotonic() < deadline and process.poll() is None:
            time.sleep(0.2)
            # A busy machine needs longer, so only a run that has stalled is given up.
            if len(server.chats) > seen:
                deadline, seen = time.monotonic() + 100, len(server.chats)
            saved = sum(file.read_bytes().count(b"#, fuzzy") for file in project.glob("locales/uk/*/*.po"))
            # The next command would undo a save that a kill interrupted.
            if saved >= half and not (project / PROJECT_JOURNAL).exists():
                break
        process.send_signal(stop)
        errors = process.communicate()[1]
    sent = count_messages()
    server.released.set()

    run(project, *arguments(server))
    run(project, *arguments(server))

    assert sent <= half + 4
    assert count_messages() - sent == total - half
    assert read_stats(project, "uk")["total"]["fuzzy"] == total
    return process.returncode, errors


@pytest.mark.slow
def test_a_run_resumes_after_ctrl_c(lamps, server):
    code, errors = interrupt_and_resume(lamps, server, signal.SIGINT)

    assert code == 130
    assert "run the command again to resume\n" in errors


@pytest.mark.slow
def test_a_run_resumes_after_a_kill(lamps, server):
    assert interrupt_and_resume(lamps, server, signal.SIGKILL)[0] == -signal.SIGKILL


@pytest.mark.repeats("test_a_run_resumes_after_a_kill")
def test_all_of_kubernetes_is_drafted_despite_a_kill(data, tmp_path, server):
    project = tmp_path / "kubernetes"
    invoke("init", project, "--locales", "en,uk")
    run(project, "import", data / "openapi/kubernetes-1.36-swagger.json")

    assert interrupt_and_resume(project, server, signal.SIGKILL)[0] == -signal.SIGKILL


def test_known_sentences_are_sent_and_an_incomplete_draft_is_replaced(lamps, server):
    english = f"The shade of the lamp. {COLOUR}"
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампи.")
    run(lamps, "import", write_crd(lamps, DESCRIPTIONS | {"shade": english}), "--update")
    assert read_entries(lamps, "uk")[english].state == "incomplete"

    translate(lamps, server)

    (task,) = (task for task in server.tasks if task["text"] == english)
    assert task["known"] == [{"english": COLOUR, "translation": "Колір лампи."}]
    assert read_entries(lamps, "uk")[english].has_note("Origin: draft by tiny.")
