"""A translation that changes a fact gets a finding, and one that only changes the wording gets none."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.schemas import FieldSchema
from apiglot.i18n.po.entries import PoEntry
from hypothesis import given, settings
from hypothesis import strategies as st

MODES = FieldSchema(values=frozenset({"Quiet", "Boost", "off"}), defaults=frozenset({"Quiet"}))


def check(locale, english, text, schema=None):
    context = CheckContext(locale=locale, schemas={("", english): schema} if schema else {})
    findings = check_translation(PoEntry(msgid=english, msgstr=text), context)
    assert {"warning"} >= {finding.severity for finding in findings}
    return [finding.check for finding in findings]


@pytest.mark.parametrize(
    ("locale", "english", "text", "expected"),
    [
        ("uk", "In Boost mode it is loud.", "У режимі Турбо він гучний.", "value-different"),
        ("de", "In Boost mode it is loud.", "Im Modus Quiet ist er laut.", "value-different"),
        ("uk", 'The mode "off" stops it.', 'Режим "вимк" зупиняє його.', "value-different"),
        ("uk", "Boost: it shows Boost on the panel.", "Турбо: на панелі видно Boost.", "value-different"),
        ("uk", "Boost", "Турбо", "value-different"),
        ("uk", "Boost will spin the fan.", "Турбо розкручує вентилятор.", "value-different"),
        ("ko", "Quiet (default) or Boost.", "Quiet 또는 Boost(기본값).", "default-different"),
        ("uk", "Use Boost or Quiet, our default.", "Вкажіть Quiet або Boost (стандартно).", "default-different"),
    ],
)
def test_the_schema_says_which_words_are_values(locale, english, text, expected):
    assert [expected] == check(locale, english, text, MODES)


def test_a_default_is_right_if_any_mention_of_a_default_has_it():
    english = "Defaults to Quiet, but Boost overrides the default speed."

    assert [] == check("uk", english, "Стандартно Quiet, але Boost змінює стандартну швидкість.", MODES)
    assert "default-different" in check("uk", english, "Стандартно Boost, стандартну швидкість Boost змінює.", MODES)


def test_a_value_that_is_used_as_an_ordinary_word_may_be_translated():
    assert [] == check("uk", "Boost the fan or turn it off.", "Прискорте вентилятор або вимкніть його.", MODES)


@pytest.mark.parametrize(
    ("locale", "english", "text", "expected"),
    [
        (
            "de",
            "Set to true to stop. Defaults to false.",
            "Stoppt bei true. Der Standard ist true.",
            "meaning-reversed",
        ),
        ("uk", "From 1 to 10, and 1 by default.", "Від 1 до 10, стандартно 10.", "default-different"),
        ("uk", "Defaults to 0, a quiet fan.", "Стандартно 1, тихий вентилятор.", "default-different"),
        ("ko", "Defaults to 0, a quiet fan.", "기본값은 1이며 팬이 조용하다.", "default-different"),
        ("ko", "It signs the raw bytes of the name.", "이름의 비트에 서명한다.", "unit-different"),
        ("uk", "The smallest value is used.", "Використовується найбільше значення.", "meaning-reversed"),
        ("ko", "The name of the room. Required.", "이 팬이 있는 방의 이름이다.", "sentence-missing"),
        ("uk", "If it is not clean, the start fails.", "Якщо він чистий, запуск не вдасться.", "negation-missing"),
        ("de", "The pause in seconds.", "Die Pause in Minuten.", "unit-different"),
        ("ja", "Waits for 20 seconds.", "20分間待機します。", "unit-different"),
        ("ko", "Waits for 30s.", "30분 동안 기다린다.", "unit-different"),
        ("uk", "The size in bytes.", "Розмір у бітах.", "unit-different"),
        ("de", "The speed is <= 900.", "Die Drehzahl ist < 900.", "comparison-different"),
        ("ko", "At least 3 blades.", "날개 3개 이하.", "comparison-different"),
        ("uk", "Must be greater than 0.", "Повинно бути не менше 0.", "comparison-different"),
        ("uk", "If unset, the fan stops.", "Якщо задано, вентилятор зупиняється.", "negation-missing"),
        ("uk", "If not set, it does not turn.", "Якщо не задано, він обертається.", "negation-missing"),
        ("uk", 'It is not "no such key".', 'Це "no such key".', "negation-missing"),
        ("uk", "No blade turns.", "Жодна лопать обертається.", "negation-missing"),
        ("uk", "It never turns back.", "Він ніколи обертається назад.", "negation-missing"),
        ("ko", "It must not be empty.", "비어 있어야 한다.", "negation-missing"),
        ("de", "It is not loud. It is fast.", "Er ist sehr laut. Er ist nicht schnell.", "negation-missing"),
        ("ru", "The name of the room.", "Імʼя кімнати, де він є.", "language-wrong"),
        ("ja", "The name of this room.", "这个房间的名称。", "language-wrong"),
        ("es", "The name of the room with the fan.", "Le nom de la pièce qui est ventilée.", "language-wrong"),
        ("ko", "The name of the room.", "Der Name des Raums.", "language-wrong"),
        ("de", "The name of the room.", "Hier ist die Übersetzung: Der Name des Raums.", "commentary-added"),
        ("uk", "The name of the room.", "Відповідь: Імʼя кімнати.", "commentary-added"),
        ("uk", "The name of the room.", "Sure! Назва кімнати.", "commentary-added"),
    ],
)
def test_a_changed_claim_is_a_warning(locale, english, text, expected):
    assert expected in check(locale, english, text)


@pytest.mark.parametrize(
    ("ukrainian", "russian"),
    [
        ("Код виходу контейнера.", "Код завершения контейнера."),
        ("Приховати поля", "Удаление поля"),
        ("Виявлена помилка.", "Ошибка клиента."),
        ("Тихий режим.", "Режим с паузой."),
        ("Чия черга.", "Доступ к тому."),
        ("Типово 30 с.", "Версия тома."),
        ("Пауза 30 с перед запуском.", "С паузой перед запуском."),
        ("К-ть спроб.", "Линия связи."),
    ],
)
def test_ukrainian_without_its_own_letters_is_not_taken_for_russian(ukrainian, russian):
    assert "language-wrong" not in check("uk", "The state of the container.", ukrainian)
    assert "language-wrong" in check("uk", "The state of the container.", russian)


@pytest.mark.parametrize(
    ("locale", "english", "text"),
    [
        ("uk", "It must not exceed 63.", "Повинно бути не більше 63."),
        ("uk", "At most 63.", "Не може перевищувати 63."),
        ("ko", "More than one blade.", "날개 둘 이상."),
        ("uk", "The second blade waits a minute.", "Друга лопать чекає хвилину."),
        ("ko", "The number of seconds, if it is exceeded.", "초과한 경우의 시간(초)."),
        ("uk", 'The error "no such key" stops it.', 'Помилка "no such key" зупиняє його.'),
        ("uk", 'example.com/role: "heater"', 'example.com/role: "heater"'),
        ("uk", "The value is not valid.", "Значення недійсне."),
        ("uk", "Can be True, False, Unknown.", "Може бути True, False, Unknown."),
        ("uk", "The selector must be true for the pod.", "Селектор повинен бути істинним для пода."),
        ("uk", "Optional. The name of the room.", "Необовʼязково: Назва кімнати."),
        ("uk", "Translates the name.", "Перекладає назву."),
        ("uk", "The type of resource.", "Тип ресурсу."),
        ("sr-Latn", "The name of the room.", "Naziv sobe u kojoj je."),
        ("uk", "Cannot be updated. The fan has a name.", "Вентилятор має імʼя, і оновити його не можна."),
        ("uk", "It lasts 259200 seconds (for 3 days).", "Служить 259200 секунд (три доби)."),
        ("uk", "If unset, it defaults to the local zone.", "Якщо не задано, діє місцевий пояс."),
        ("uk", "The speed Defaults to 5", "Швидкість. Стандартно 5."),
        ("zh-cn", "The fan turns. It is not loud.", "风扇转动。它不吵。"),
    ],
)
def test_another_wording_of_the_same_claim_passes(locale, english, text):
    assert [] == check(locale, english, text)


def test_the_dropped_sentence_is_named():
    english = "The fan turns slowly. A guard of steel covers all of the blades. Clean it with a brush every 14 days."
    entry = PoEntry(msgid=english, msgstr="Вентилятор повільний. Чистіть його щіткою кожні 14 днів.")

    (finding,) = check_translation(entry, CheckContext(locale="uk"))

    assert "“A guard of steel" in finding.advice


def test_one_wrong_sentence_is_found_among_hundreds():
    english = " ".join(f"The blade waits {number} seconds." for number in range(10, 310))
    text = " ".join(f"Лопать чекає {number} {'хвилин' if number == 150 else 'секунд'}." for number in range(10, 310))

    (finding,) = check_translation(PoEntry(msgid=english, msgstr=text), CheckContext(locale="uk"))

    assert "150 ⟦хвилин⟧" in finding.text


def test_a_dismissal_of_the_length_covers_the_sentence_that_explains_it():
    english, text = "The fan turns slowly. A guard of steel covers all of the blades.", "Вентилятор повільний."

    assert ["sentence-missing"] == check("uk", english, text)
    assert [] == check_translation(
        PoEntry(msgid=english, msgstr=text, flags=("ignore-length-unusual",)), CheckContext(locale="uk")
    )


@pytest.mark.parametrize("locale", ["ar", "eo", "he", "kw", "sr-Latn", "tlh", "x-made-up", "zh-tw"])
def test_any_locale_can_be_checked(locale):
    assert "unit-different" not in check(locale, "Waits 5 seconds. Defaults to 5.", "5 ... 5.")


FRAGMENTS = (
    ". ", " ", "`", '"', ":", "(", ")", "\n", "İ", "。", "5", "-1", "<=", "not", "не", "않", "true", "Quiet", "default",
    "Defaults to ", "стандартно", "기본", "seconds", "хвилин", "at least", "https://a.b/", "One of ", "{kind}",
)  # fmt: skip
TEXTS = st.lists(st.sampled_from(FRAGMENTS), min_size=1, max_size=25).map("".join)


@given(TEXTS, TEXTS, st.sampled_from(["uk", "ko", "de"]))
@settings(max_examples=200, deadline=None, derandomize=True)
def test_any_texts_can_be_compared(english, text, locale):
    context = CheckContext(locale=locale, schemas={("", english): MODES})

    assert all(finding.advice for finding in check_translation(PoEntry(msgid=english, msgstr=text), context))
