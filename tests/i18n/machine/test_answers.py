"""An answer that is no translation is refused in any script, and a name or command may stay as it is."""

import json

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.machine.answers import AnswerChecker, RejectedError, parse_answer
from apiglot.i18n.machine.echoes import repeats_request
from apiglot.i18n.machine.memory import TranslationMemory
from apiglot.i18n.po.entries import PoEntry

from tests.i18n.ferry import BERTH, DECK, FARE, FIELDS, GERMAN, PETS, import_ferry, read_german, teach_german, translate
from tests.i18n.projects import edit_entry, run

COMMANDS = (
    "apt install ferry-tools",
    "ferry book --from north pier now",
    "cat fares.csv | sort | ferry fares load",
    "git clone the-timetable",
    "make check and install",
)
ENGLISH_ANSWERS = {
    BERTH: "The berth from which the ferry departs.",
    PETS: PETS.removesuffix("."),
    DECK: "Please provide the text you would like me to work on.",
    FARE: "Price of an adult ticket for the trip.",
}


REQUEST = {
    "api": "API reference; Book crossings between the islands.; ferry.example.com",
    "context": "Crossing.berth (string)",
    "glossary": [{"term": "car deck", "use": "Autodeck", "note": "Nur für das unterste Deck der Fähre."}],
    "similar": [{"english": "Harbour dues per tonne", "translation": "Hafengebühren pro Tonne"}],
    "before": {"english": "Gangway opens: sunrise."},
}
STYLE = "Schreiben Sie kurze Sätze, etwa „Der Liegeplatz der Fähre“."
CHAT = [{"role": "system", "content": f"Translate.\n{STYLE}"}, {"role": "user", "content": json.dumps(REQUEST)}]


def check(locale, english, reply, memory=None):
    entry = PoEntry(msgid=english, comment="Crossing.berth (string)")
    checker = AnswerChecker(CheckContext(locale=locale), LengthLimits(), memory or TranslationMemory())
    return checker.check(parse_answer(reply, entry), entry, CHAT)


@pytest.mark.parametrize("locale", ["de", "nl", "tr", "vi", "sw", "uk", "ja", "ar", "ka"])
@pytest.mark.parametrize(
    ("english", "reply"),
    [
        *ENGLISH_ANSWERS.items(),
        (BERTH, BERTH),
        (BERTH, BERTH.upper()),
        (BERTH, f'"{{"context": "a", "text": "{BERTH}"}}'),
        (BERTH, "Crossing.berth (string)"),
        (BERTH, "I’m sorry, but I can’t help with that."),
        (BERTH, "Reply with the translation alone, on one line."),
    ],
)
def test_english_and_an_echo_of_the_request_are_rejected(locale, english, reply):
    with pytest.raises(RejectedError):
        check(locale, english, reply)


@pytest.mark.parametrize(
    "reply",
    [
        REQUEST["api"],
        "API reference",
        "ferry.example.com",
        "Crossing.berth",
        "car deck",
        "Harbour dues per tonne.",
        "gangway opens",
        REQUEST["glossary"][0]["note"],
        STYLE,
        f"{GERMAN[BERTH]} (API reference)",
        f"API reference: {GERMAN[BERTH]}",
        f"{GERMAN[BERTH].removesuffix('.')} Book crossings between the islands",
        "フェリーの停泊位置。Crossing.berth (string)",
        "渡轮的泊位\uff08API reference\uff09",
    ],
)
def test_any_part_of_the_request_is_rejected(reply):
    with pytest.raises(RejectedError, match="repeats the request"):
        check("de", BERTH, reply)


@pytest.mark.parametrize(
    ("english", "reply"),
    [
        ("The ferry's berth", "Der Liegeplatz der Fähre"),
        ("The deck for the cars", "Autodeck"),
        ("The host ferry.example.com.", "Der Host ferry.example.com."),
        ("Ton", "Tonne"),
        ("CarDeck", "Car Deck"),
        ("The level that vehicles park on.", "Das Car Deck der Fähre."),
    ],
)
def test_an_answer_may_share_names_and_advised_wordings_with_the_request(english, reply):
    assert check("de", english, reply).entry.msgstr == reply


def test_a_translation_into_the_language_of_the_title_may_use_its_words():
    assert not repeats_request("See the API reference for details.", "詳細はAPIリファレンスを参照。", CHAT)


def test_the_title_of_the_api_is_not_stored_as_a_draft(ferry, server):
    server.translate = lambda message: message["api"].partition(";")[0] if message["text"] == BERTH else "Ja"

    assert f"{BERTH!r}: the reply repeats the request" in translate(ferry, server, code=1)
    assert not read_german(ferry)[BERTH].has_text


@pytest.mark.parametrize(
    ("locale", "reply"),
    [
        ("de", "Bitte geben Sie den Text an."),
        ("nl", "Het spijt me, daar kan ik niet mee helpen."),
        ("tr", "Üzgünüm, bu konuda destek veremem."),
        ("ar", "عذرًا، لا يمكنني المساعدة في ذلك."),
        ("hi", "क्षमा करें, मैं इसमें मदद नहीं कर सकता।"),
        ("zh-Hans", "请提供需要处理的文本。"),
        ("de", "抱歉，我无法处理这个请求。"),
    ],
)
def test_a_refusal_is_rejected(locale, reply):
    with pytest.raises(RejectedError):
        check(locale, BERTH, reply)


@pytest.mark.parametrize(
    ("locale", "english", "reply"),
    [
        ("de", "A link to the Terms of Service.", "Ein Link zu den Terms of Service."),
        ("de", 'Fails with "the key is in use".', 'Scheitert mit "the key is in use".'),
        ("nl", "The token is in the header or in the query.", "Het token is in de header of in de query."),
        ("pl", "This is a token.", "To jest token."),
        ("de", "Provide the text of the note.", "Geben Sie den Text der Notiz an."),
        ("de", "AWS SecretsManager", "AWS SecretsManager"),
        ("de", "Status", "Status"),
        ("ja", "`ferry book`", "`ferry book`"),
        ("en-GB", BERTH, BERTH),
    ],
)
def test_a_translation_that_looks_a_little_english_is_not_doubted(locale, english, reply):
    assert check(locale, english, reply).doubts == []


@pytest.mark.parametrize("english", ["Google Cloud Secret Manager", "Create Order", "kubectl get pods"])
def test_a_repeated_phrase_that_may_be_a_name_is_doubted(english):
    assert [doubt.check for doubt in check("de", english, english).doubts] == ["english-left"]


def test_english_with_few_function_words_is_recognized_by_the_words_of_the_api():
    context = CheckContext(locale="de", paths={("", "Ferries stop at piers where passengers board."): ()})
    checker = AnswerChecker(context, LengthLimits(), TranslationMemory())

    with pytest.raises(RejectedError, match="still English"):
        checker.check("Passengers board ferries at piers.", PoEntry(msgid=BERTH), CHAT)


def test_an_answer_that_copies_an_example_is_doubted():
    memory = TranslationMemory()
    memory.add(FARE, GERMAN[FARE])

    assert [doubt.check for doubt in check("de", DECK, GERMAN[FARE], memory).doubts] == ["translation-repeated"]
    assert check("de", "Fare for an adult on this crossing.", GERMAN[FARE], memory).doubts == []


def test_english_is_not_stored_as_german(ferry, server):
    teach_german(server, ENGLISH_ANSWERS)

    assert translate(ferry, server, code=1).count("still English") == len(ENGLISH_ANSWERS)
    assert [read_german(ferry)[english].msgstr for english in ENGLISH_ANSWERS] == [""] * len(ENGLISH_ANSWERS)


def test_accept_skips_an_english_draft_of_another_tool(ferry):
    edit_entry(ferry, "de", BERTH, "common", msgstr=ENGLISH_ANSWERS[BERTH], flags=("fuzzy",))

    assert "looks like English" in run(ferry, "update", "--accept", "*")
    assert read_german(ferry)[BERTH].fuzzy


def test_a_repeated_command_is_a_doubtful_draft_and_is_not_sent_again(ferry, server):
    import_ferry(ferry, FIELDS | {f"step{number}": command for number, command in enumerate(COMMANDS)})
    teach_german(server)

    translate(ferry, server)
    run(ferry, "update")

    assert "nothing to translate" in translate(ferry, server)
    assert {read_german(ferry)[command].state for command in COMMANDS} == {"doubtful"}


@pytest.mark.parametrize("reply", ["```\n{}\n```", "```text\n{}\n```", '```json\n"{}"\n```', "~~~\n{}\n~~~"])
def test_a_fence_around_a_whole_reply_is_removed(reply):
    assert parse_answer(reply.format("Der `Steg`."), PoEntry(msgid="The `Steg`.")) == "Der `Steg`."


def test_a_draft_with_a_link_of_its_own_is_doubtful():
    answer = check(
        "de", "See [the plan](https://x.org/a) of the seats.", "Siehe [den Plan](https://y.org/b) der Sitze."
    )

    assert [doubt.check for doubt in answer.doubts] == ["link-different"]
