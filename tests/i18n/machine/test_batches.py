"""Messages are sent together, with what keeps their terms consistent, and each answer reaches its own message."""

import json

import polib
import pytest

from tests.i18n.chat_server import completion
from tests.i18n.ferry import (
    BERTH,
    CHILD_FARE,
    DECK,
    FARE,
    FIELDS,
    GERMAN,
    MESSAGES,
    PETS,
    draft_external_secrets,
    import_ferry,
    make_ferry,
    read_german,
    teach_german,
    translate,
)
from tests.i18n.projects import edit_entry, po_file, read_entries, run

pytestmark = pytest.mark.slow


def read_texts(project):
    return {msgid: entry.msgstr for msgid, entry in read_german(project).items()}


def write_glossary(project, text):
    (project / "locales/de/glossary.csv").write_text(text, encoding="utf-8")


@pytest.mark.usefixtures("all_labels")
def test_one_request_has_all_messages_of_a_small_api_and_its_title(ferry, server):
    teach_german(server)

    output = translate(ferry, server)

    (request,) = server.requests
    assert len(request["messages"]) == MESSAGES
    assert "Ferry API; Book crossings between the islands." in request["api"]
    assert read_texts(ferry).items() <= GERMAN.items()
    assert f"de: 0 of {MESSAGES} messages" in output
    assert output.endswith("1 request, 700 input tokens, 30 output tokens\n")


@pytest.mark.usefixtures("all_labels")
def test_one_run_drafts_every_language(tmp_path, server):
    project = make_ferry(tmp_path, "en,de,de-CH,de-AT")
    teach_german(server)

    assert "de-AT" not in translate(project, server, "--locale", "de", "--locale", "de-CH")
    assert read_entries(project, "de-CH", "common")[FARE].state == read_german(project)[FARE].state == "draft"
    assert f"de-AT: {MESSAGES} drafts saved" in translate(project, server)


def shift_after_a_skipped_item(items):
    return [item | {"id": number} for number, item in enumerate(items[1:], 1)]


def swap_ids(items):
    return [items[0] | {"id": items[1]["id"]}, items[1] | {"id": items[0]["id"]}, *items[2:]]


SPOILED_REPLIES = {
    "missing": (lambda items: items[1:], 1),
    "renumbered": (shift_after_a_skipped_item, None),
    "reversed": (lambda items: items[::-1], 0),
    "swapped": (swap_ids, 2),
    "extra": (lambda items: [{"id": 99, "english": "A boat.", "translation": "Ein Boot."}, *items], 0),
    "repeated id": (lambda items: [*items, items[0] | {"translation": items[1]["translation"]}], 1),
    "repeated text": (lambda items: [items[0], items[1] | {"translation": items[0]["translation"]}, *items[2:]], 2),
    "wrong type": (lambda items: [items[0] | {"translation": {"a": 1}}, *items[1:]], 1),
    "bare strings": (lambda items: [item["translation"] for item in items[::-1]], MESSAGES),
    "wrapped": (lambda items: f"Here you are:\n```json\n{json.dumps({'messages': items})}\n```", 0),
    "unfinished": (lambda items: json.dumps(items)[:-10], 1),
}


@pytest.mark.parametrize("case", SPOILED_REPLIES)
@pytest.mark.usefixtures("all_labels")
def test_a_spoiled_reply_puts_no_text_on_the_wrong_message(ferry, server, case):
    teach_german(server)
    server.edit_batch, sent_alone = SPOILED_REPLIES[case]

    translate(ferry, server)

    assert read_texts(ferry).items() <= GERMAN.items()
    assert sent_alone in {len(server.tasks), None}


def test_both_halves_of_a_swap_are_retried_if_a_check_notices_one(ferry, server):
    write_glossary(ferry, "en,term\nfare,Fahrpreis\n")
    teach_german(server)
    other = {FARE: GERMAN[DECK], DECK: GERMAN[FARE]}
    server.edit_batch = lambda items: [
        item | {"translation": other.get(item["english"], item["translation"])} for item in items
    ]

    translate(ferry, server)

    assert read_texts(ferry).items() <= GERMAN.items()


@pytest.mark.parametrize("failure", [completion("[", "length"), (400, '{"error": "The context is too long."}')])
@pytest.mark.usefixtures("all_labels")
def test_batches_shrink_until_the_server_can_answer_them(ferry, server, failure):
    teach_german(server)
    server.intercept = lambda request: failure if len(request.get("messages", ())) > 3 else None

    translate(ferry, server)

    assert [len(batch["messages"]) for batch in server.batches] == [MESSAGES, 3, 3, 3]
    assert read_texts(ferry).items() <= GERMAN.items()


def test_earlier_drafts_are_the_examples_for_a_new_message(ferry, server):
    teach_german(server)
    translate(ferry, server)
    import_ferry(ferry, FIELDS | {"childFare": CHILD_FARE})

    translate(ferry, server)

    assert server.tasks[0]["similar"][0] == {"english": FARE, "translation": GERMAN[FARE]}
    assert {example["english"] for example in server.tasks[0]["similar"]} <= GERMAN.keys()


def test_the_drafts_of_the_same_run_are_examples_too(ferry, server):
    teach_german(server)
    server.edit_batch = lambda items: [item for item in items if item["english"] != CHILD_FARE]
    import_ferry(ferry, FIELDS | {"childFare": CHILD_FARE})

    translate(ferry, server)

    assert server.tasks[0]["similar"][0]["translation"] == GERMAN[FARE]


def test_a_request_has_every_sense_of_a_term_with_its_notes_and_forbidden_words(ferry, server):
    rows = ["deck,Deck,,of a ship", "deck,Stapel,,of cards", "berth,,Koje,", ",,Boot,too small", "mast,Mast,,"]
    write_glossary(ferry, "\n".join(["en,term,forbidden,note", *rows]))
    teach_german(server)

    translate(ferry, server)

    assert server.requests[0]["glossary"] == [
        {"term": "berth", "never": "Koje"},
        {"term": "deck", "use": "Deck", "note": "of a ship"},
        {"term": "deck", "use": "Stapel", "note": "of cards"},
        {"never": "Boot", "note": "too small"},
    ]


def test_a_violation_of_the_glossary_gets_a_retry_and_then_a_doubt(ferry, server):
    write_glossary(ferry, "en,term,forbidden\ncrossing,Passage,Überfahrt\n")
    teach_german(server)
    corrected = GERMAN[PETS].replace("Überfahrt", "Passage")
    server.respond = lambda task: completion(corrected) if task["text"] == PETS and len(server.chats[-1]) > 2 else None

    translate(ferry, server, "--concurrency", "1")
    run(ferry, "update", "--accept", "*")

    entries = read_german(ferry)
    assert (entries[PETS].msgstr, entries[PETS].state) == (corrected, "translated")
    assert entries[FARE].state == "doubtful"
    assert "the glossary forbids “Überfahrt”" in entries[FARE].notes


def test_accept_skips_a_draft_that_a_later_glossary_forbids(ferry, server):
    teach_german(server)
    translate(ferry, server)
    write_glossary(ferry, "en,term,forbidden\ncrossing,Passage,Überfahrt\n")

    run(ferry, "update", "--accept", "*")

    assert [read_german(ferry)[text].state for text in (FARE, BERTH)] == ["draft", "translated"]


def test_redo_replaces_only_the_selected_drafts_that_nobody_touched(ferry, server):
    teach_german(server)
    translate(ferry, server)
    edit_entry(ferry, "de", FARE, "common", msgstr="Der Preis dieser Überfahrt.")
    edit_entry(ferry, "de", DECK, "common", notes="Unreviewed draft by a model of an earlier release.")
    edit_entry(ferry, "de", "Crossings", "common", flags=())
    before = read_texts(ferry)
    teach_german(server, {english: text.replace("Überfahrt", "Passage") for english, text in GERMAN.items()})

    assert "would send 4 messages" in run(ferry, "translate", "--redo", "term:crossing", "--dry-run")
    translate(ferry, server, "--redo", "term:crossing")

    changed = {msgid for msgid, text in read_texts(ferry).items() if text != before[msgid]}
    assert PETS in changed
    assert len(changed) == 4
    assert changed.isdisjoint({FARE, DECK, BERTH, "Crossings"})
    assert GERMAN[PETS] not in json.dumps(server.requests[-1], ensure_ascii=False)
    assert not po_file(ferry, "de", "archive").exists()


def test_an_edited_draft_is_archived_when_its_english_changes(ferry, server):
    teach_german(server)
    translate(ferry, server)
    edit_entry(ferry, "de", FARE, "common", msgstr="Der Preis für Erwachsene.")
    import_ferry(ferry, FIELDS | {"fare": CHILD_FARE})

    translate(ferry, server)
    translate(ferry, server, "--redo", "*")

    assert read_german(ferry, "archive")[FARE].msgstr == "Der Preis für Erwachsene."
    assert "Der Preis für Erwachsene." in read_german(ferry)[CHILD_FARE].notes


@pytest.mark.usefixtures("all_labels")
def test_the_markdown_report_starts_with_the_doubtful_drafts_of_all_runs(ferry, server):
    teach_german(server, {PETS: "Haustiere sind auf dieser Überfahrt erlaubt, @captain."})
    write_glossary(ferry, "en,term,forbidden\nallowed,gestattet,erlaubt\n")
    translate(ferry, server)

    report = translate(ferry, server, "--format", "markdown", "--quiet")

    assert report.index("### Doubtful drafts: de") < report.index(f"| de | {MESSAGES} | 1 | 0 | 0 |")
    assert f"common.po&#58;{read_german(ferry)[PETS].lineno}" in report
    assert "@captain" not in report


@pytest.mark.repeats(
    "test_one_request_has_all_messages_of_a_small_api_and_its_title",
    "test_batches_shrink_until_the_server_can_answer_them",
)
def test_external_secrets_takes_at_most_a_hundred_requests(data, tmp_path, server):
    assert draft_external_secrets(data, tmp_path, server) > 12_000
    assert len(server.requests) <= 100


def test_accepted_drafts_survive_a_platform_that_rebuilds_the_file_from_the_template(ferry, server):
    teach_german(server)
    translate(ferry, server)
    run(ferry, "update", "--accept", "*")
    import_ferry(ferry, FIELDS | {"pets": "Pets are not allowed on this crossing."})
    kept = {msgid: entry.msgstr for msgid, entry in read_german(ferry).items() if entry.translated}
    exported = polib.pofile(ferry / "locales/common.pot")
    exported.metadata = {"Language": "de_DE", "Content-Type": "text/plain; charset=UTF-8", "X-Generator": "a platform"}
    for entry in exported:
        entry.msgstr = kept.get(entry.msgid, "")
    exported.save(po_file(ferry, "de", "common"))

    run(ferry, "update")

    assert "would send 1 message," in run(ferry, "translate", "--dry-run")
    assert read_german(ferry)[FARE].translated
    assert read_german(ferry, "archive")[PETS].msgstr == GERMAN[PETS]


def test_no_text_of_a_rotated_reply_is_kept_if_the_checks_notice_some(ferry, server):
    departure = "The ferry leaves after 30 minutes."
    import_ferry(ferry, FIELDS | {"departure": departure})
    german = {departure: "Die Fähre legt nach 30 Minuten ab."}
    teach_german(server, german)
    other = {departure: GERMAN[FARE], FARE: GERMAN[DECK], DECK: german[departure]}
    server.edit_batch = lambda items: [
        item | {"translation": other.get(item["english"], item["translation"])} for item in items
    ]

    translate(ferry, server)

    assert read_texts(ferry).items() <= (GERMAN | german).items()
