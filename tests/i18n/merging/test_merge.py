"""The merge keeps every translation, and gives a changed text the right predecessor or none."""

import pytest
from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import TextPath
from apiglot.i18n.merging.merge import Merged, merge_catalogs
from apiglot.i18n.merging.proposals import PROPOSED
from apiglot.i18n.po.entries import OUTDATED, WRITTEN_FOR, Catalog, PoEntry
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from tests.i18n.builders import LAYOUT, entry, message, started, texts, translated, updated


def test_an_unchanged_text_keeps_its_translation():
    state = translated(started(message("A volume.")), {"A volume.": "Том."})

    assert texts(state) == texts(updated(state, message("A volume.")))
    assert ("A volume.",) == updated(state, message("A volume.")).report.locales[0].kept


def test_a_changed_text_gets_the_old_translation_as_fuzzy_with_its_english():
    state = translated(started(message("A volume.", "x.A:1")), {"A volume.": "Том."})

    found = entry(updated(state, message("A big volume.", "x.A:1")), "A big volume.")

    assert ("Том.", ("fuzzy",), "A volume.") == (found.msgstr, found.flags, found.previous)


def test_blocks_between_two_equal_ones_are_paired_in_order_when_there_are_as_many():
    old = [message(text, f"x.A:{number}") for number, text in enumerate(("One.", "Two.", "Three."), 1)]
    state = translated(started(*old), {"One.": "1", "Two.": "2", "Three.": "3"})

    state = updated(state, message("One.", "x.A:1"), message("Two changed.", "x.A:2"), message("Three.", "x.A:3"))

    assert ("2", "Two.") == (entry(state, "Two changed.").msgstr, entry(state, "Two changed.").previous)


def test_a_block_that_was_put_in_has_no_predecessor():
    old = [message("One.", "x.A:1"), message("Two.", "x.A:2")]
    state = translated(started(*old), {"One.": "1", "Two.": "2"})

    state = updated(state, message("One.", "x.A:1"), message("New.", "x.A:2"), message("Two.", "x.A:3"))

    assert ("", ()) == (entry(state, "New.").msgstr, entry(state, "New.").flags)
    assert "2" == entry(state, "Two.").msgstr


SPEED, ROUNDING, NIGHT = "The speed in turns per minute.", "It is rounded down to a step.", "The fan stops at night."


def paragraphs(*texts: str) -> list[Message]:
    return [message(text, f"x.A:{number}") for number, text in enumerate(texts, 1)]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ([ROUNDING], ["It is rounded up to a step.", NIGHT], ["1", ""]),
        ([ROUNDING], [NIGHT, "It is rounded up to a step."], ["", "1"]),
        ([f"{SPEED} {ROUNDING}"], [SPEED, ROUNDING], ["1", "1"]),
        ([SPEED, ROUNDING], [f"{SPEED} {ROUNDING}"], ["1 2"]),
        ([SPEED, ROUNDING], ["It is rounded up to a step."], ["2"]),
        ([SPEED, ROUNDING], ["It is rounded up to a step.", "Nights are quiet."], ["2", ""]),
        (["One."], ["First.", "Second."], ["1", ""]),
    ],
    ids=["added after", "added before", "split", "joined", "removed", "shifted", "rewritten"],
)
def test_regrouped_paragraphs_keep_their_translations_as_outdated(old, new, expected):
    before = translated(started(*paragraphs(*old)), {text: str(number) for number, text in enumerate(old, 1)})

    state = updated(before, *paragraphs(*new))

    entries = [entry(state, text) for text in new]
    assert expected == [each.msgstr for each in entries]
    assert all(each.state == "outdated" and each.previous for each in entries if each.msgstr)
    back = updated(state, *paragraphs(*old))
    assert [entry(before, text) for text in old] == [entry(back, text) for text in old]


@pytest.mark.parametrize(
    ("old", "new", "msgstr", "expected"),
    [
        ('Set it to "none".', 'Set it to "None".', 'Задайте "none".', 'Задайте "None".'),
        ("Use `low` or `high`.", "Use `Low` or `High`.", "Nimm `low` oder `high`.", "Nimm `Low` oder `High`."),
        ("Must be none or all.", "Must be None or All.", "none 또는 all이다.", "None 또는 All이다."),
        ("Up to 10M.", "Up to 10m.", "Bis 10M.", "Bis 10m."),
        ("the name", "The name.", "Der Name", "Der Name"),
        ("Must be none or all.", "Must be None or All.", "Muss none oder all sein.", None),
        ('Set it to "none".', 'Set it to "None".', "Задайте «немає».", None),
        ('Use "all" for all.', 'Use "All" for all.', 'Вкажіть "all" для всіх.', None),
        ("Ends with `a b`.", "Ends with `a  b`.", "Закінчується на `a b`.", None),
        ("The separator is ;", "The separator is :", "Роздільник — ;", None),
    ],
)
def test_a_changed_literal_is_respelled_or_outdated(old, new, msgstr, expected):
    state = updated(translated(started(*paragraphs(old)), {old: msgstr}), *paragraphs(new))

    found = entry(state, new)
    assert ((expected, "translated") if expected else (msgstr, "outdated")) == (found.msgstr, found.state)


def test_likeness_is_no_predecessor():
    """A text of another place is never proposed, however alike it is."""
    state = translated(
        started(message("The size of the volume.", "x.A:1")), {"The size of the volume.": "Розмір тому."}
    )

    state = updated(state, message("The size of the volumes.", "x.B:1"))

    assert "" == entry(state, "The size of the volumes.").msgstr


def test_a_text_that_still_stands_elsewhere_keeps_its_translation_there():
    state = translated(started(message("A volume.", "x.A:1", "x.B:1")), {"A volume.": "Том."})

    state = updated(state, message("A volume.", "x.B:1"), message("A big volume.", "x.A:1"))

    assert ("Том.", ()) == (entry(state, "A volume.").msgstr, entry(state, "A volume.").flags)
    assert "A volume." == entry(state, "A big volume.").previous


def test_a_change_of_form_keeps_the_translation_and_is_reported():
    state = translated(started(message("A  Volume.", "x.A:1")), {"A  Volume.": "Том."})

    state = updated(state, message("a volume", "x.A:1"))

    assert ("Том.", ()) == (entry(state, "a volume").msgstr, entry(state, "a volume").flags)
    assert [("A  Volume.", "a volume")] == [(change.old, change.new) for change in state.report.locales[0].carried]


def test_a_leading_field_name_takes_its_backticks_into_the_translation():
    state = translated(
        started(message("fsType is the type.", "x.A/fsType:1")), {"fsType is the type.": "fsType — це тип."}
    )

    state = updated(state, message("`fsType` is the type.", "x.A/fsType:1"))

    assert ("`fsType` — це тип.", ()) == (
        entry(state, "`fsType` is the type.").msgstr,
        entry(state, "`fsType` is the type.").flags,
    )


def test_a_translation_without_the_leading_field_name_is_kept_when_that_gets_backticks():
    state = translated(started(message("fsType is the type.", "x.A/fsType:1")), {"fsType is the type.": "Тип."})

    state = updated(state, message("`fsType` is the type.", "x.A/fsType:1"))

    kept = entry(state, "`fsType` is the type.")
    assert (kept.msgstr, kept.state) == ("Тип.", "translated")


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("Verbs — це список Verbs.", "verbs — це список Verbs."),
        ("Список значень Verbs.", "Список значень Verbs."),
        ("Verbs는 Verbs의 목록이다.", "verbs는 Verbs의 목록이다."),
        ("Verbs ist eine Liste von Verbs.", "Verbs ist eine Liste von Verbs."),
    ],
)
def test_a_first_word_that_occurs_again_may_change_its_case(before, after):
    old, new = "Verbs is a list of Verbs.", "verbs is a list of Verbs."
    state = translated(started(message(old, "x.A/verbs:1")), {old: before})

    kept = entry(updated(state, message(new, "x.A/verbs:1")), new)

    assert (kept.msgstr, kept.state) == (after, "translated")


def test_a_quoted_first_word_that_changes_its_case_in_one_place_is_reviewed():
    old, new = '"None" is not "None".', '"none" is not "None".'
    state = translated(started(message(old, "x.A/mode:1")), {old: '"None" — це не "None".'})

    assert entry(updated(state, message(new, "x.A/mode:1")), new).state == "outdated"


@pytest.mark.parametrize("stays", [False, True])
@pytest.mark.parametrize(("new", "state"), [("the size in litres.", "translated"), ("The size in cups.", "outdated")])
@pytest.mark.parametrize("owner", ["io.k8s.api.tea.{}.KettleSpec", "org.example.v2x.{}.Kettle.spec.v1"])
def test_a_translation_follows_its_field_to_another_api_version(owner, new, state, stays):
    alpha = message("The size in litres.", f"{owner.format('v1alpha1')}/size:1")
    before = translated(started(alpha), {alpha.msgid: "Обʼєм у літрах."})

    after = updated(before, *[alpha] * stays, message(new, f"{owner.format('v1')}/size:1"))

    assert (entry(after, new).msgstr, entry(after, new).state) == ("Обʼєм у літрах.", state)
    assert entry(after, alpha.msgid, "storage" if stays else "archive").translated


def test_the_most_similar_version_supplies_the_outdated_translation():
    alpha, beta = message("A guess.", "x.v1alpha1.A/size:1"), message("The size in litres.", "x.v1beta1.A/size:1")
    before = translated(started(alpha, beta), {alpha.msgid: "Здогад.", beta.msgid: "Обʼєм у літрах."})

    after = updated(before, message("The size in whole litres.", "x.v1.A/size:1"))

    assert entry(after, "The size in whole litres.").previous == beta.msgid


@pytest.mark.parametrize("place", ["y.v1.A/size:1", "x.v1.B/size:1", "x.v1.A/width:1"])
def test_a_translation_does_not_follow_to_another_group_type_or_field(place):
    before = translated(started(message("The size.", "x.v1beta1.A/size:1")), {"The size.": "Розмір."})

    assert entry(updated(before, message("The whole size.", place)), "The whole size.").msgstr == ""


@pytest.mark.parametrize(
    ("old", "new", "msgstr", "expected"),
    [
        ("10 Mb", "10 MB", "10 Мбіт", ("10 Мбіт", "outdated")),
        ("5 mW", "5 MW", "5 мВт", ("5 мВт", "outdated")),
        ("1.5Gb", "1.5GB", "1.5 Гбіт", ("1.5 Гбіт", "outdated")),
        ("a 10-Mb file", "a 10-MB file", "файл на 10 Мбіт", ("файл на 10 Мбіт", "outdated")),
        ("10 Mb", "10 MB", "10 Mb на под", ("10 MB на под", "translated")),
        ("500m", "500M", "500m на под", ("500M на под", "translated")),
        ("10 Mb per Pod", "10 Mb per pod", "10 Мбіт на под", ("10 Мбіт на под", "translated")),
        ("10 Mbps", "10 MBps", "10 Мбіт/с", ("10 Мбіт/с", "outdated")),
        ("3 Replicas", "3 replicas", "3 репліки", ("3 репліки", "translated")),
        ("the v1 Limit", "the v1 limit", "межа v1", ("межа v1", "translated")),
    ],
)
def test_a_unit_that_changes_its_case_is_respelled_or_outdated(old, new, msgstr, expected):
    state = translated(started(message(f"Up to {old}.", "x.A:1")), {f"Up to {old}.": msgstr})

    found = entry(updated(state, message(f"Up to {new}.", "x.A:1")), f"Up to {new}.")

    assert expected == (found.msgstr, found.state)


def test_an_identifier_is_respelled_in_the_translation():
    state = translated(
        started(message("Of FSType and ReadOnly.", "x.A:1")), {"Of FSType and ReadOnly.": "FSType та ReadOnly."}
    )

    state = updated(state, message("Of fsType and readOnly.", "x.A:1"))

    assert "fsType та readOnly." == entry(state, "Of fsType and readOnly.").msgstr


def test_a_text_that_moves_to_another_domain_keeps_its_translation():
    state = translated(started(message("A volume.")), {"A volume.": "Том."})

    state = updated(state, message("A volume.", domain="common"))

    assert "Том." == entry(state, "A volume.", "common").msgstr
    assert ("A volume.",) == state.report.locales[0].moved


def test_a_text_that_comes_back_gets_its_translation_back():
    state = translated(started(message("A volume."), message("Other.")), {"A volume.": "Том."})
    gone = updated(state, message("Other."))

    back = updated(gone, message("A volume.", "x.Elsewhere:1"), message("Other."))

    assert "Том." == entry(gone, "A volume.", "archive").msgstr
    assert ("Том.", ()) == (entry(back, "A volume.").msgstr, entry(back, "A volume.").flags)
    assert "archive" not in {catalog.domain for catalog in back.catalogs}


def test_an_edit_that_is_taken_back_leaves_no_trace():
    state = translated(started(message("A volume.", "x.A:1")), {"A volume.": "Том."})

    back = updated(updated(state, message("A big volume.", "x.A:1")), message("A volume.", "x.A:1"))

    assert texts(state) == texts(back)


def test_a_fuzzy_text_that_changes_again_keeps_the_english_of_its_translation():
    state = translated(started(message("One.", "x.A:1")), {"One.": "1"})

    state = updated(updated(state, message("Two.", "x.A:1")), message("Three.", "x.A:1"))

    assert ("1", "One.") == (entry(state, "Three.").msgstr, entry(state, "Three.").previous)


def test_an_entry_that_an_editor_made_obsolete_goes_to_the_archive():
    state = translated(started(message("A volume."), message("Other.")), {"A volume.": "Том."})
    old = PoEntry(msgid="Gone.", msgstr="Нема.", obsolete=True)
    catalogs = tuple(
        Catalog(domain=found.domain, locale="uk", where=found.where, entries=(*found.entries, old))
        for found in state.catalogs
    )

    after = merge_catalogs(state.pots, catalogs, (message("A volume."), message("Other.")), LAYOUT)

    assert "Нема." == entry(after, "Gone.", "archive").msgstr


def test_two_translations_of_one_text_are_both_kept():
    first = Catalog(domain="storage", locale="uk", entries=(PoEntry(msgid="A volume.", msgstr="Том."),))
    second = Catalog(domain="common", locale="uk", entries=(PoEntry(msgid="A volume.", msgstr="Диск."),))

    found = entry(merge_catalogs((), (first, second), (message("A volume."),), LAYOUT), "A volume.")

    assert {"Том.", "Диск."} == {found.msgstr, found.notes.removeprefix("Also translated as: ")}


def test_a_translators_note_follows_its_text():
    note = Catalog(
        domain="storage", locale="uk", entries=(PoEntry(msgid="A.", msgstr="А.", notes="See the glossary."),)
    )
    state = merge_catalogs(started(message("A.", "x.A:1")).pots, (note,), (message("B.", "x.A:1"),), LAYOUT)

    assert f"See the glossary.\n{OUTDATED}" == entry(state, "B.").without_notes(WRITTEN_FOR).notes


def test_a_confirmed_proposal_loses_its_note():
    found = Catalog(domain="storage", locale="uk", entries=(PoEntry(msgid="A.", msgstr="А.", notes=PROPOSED),))

    assert "" == entry(merge_catalogs((), (found,), (message("A."),), LAYOUT), "A.").notes


def test_an_untouched_proposal_is_never_published_for_its_own_english():
    proposal = PoEntry(msgid="A volume.", msgstr="Том", flags=("fuzzy",), previous="Volume.", notes=PROPOSED)
    found = Catalog(domain="storage", locale="uk", entries=(proposal,))
    pots = started(message("A volume.", "x.A:1")).pots

    state = merge_catalogs(pots, (found,), (message("Volume.", "x.A:1"),), LAYOUT)

    assert not entry(state, "Volume.").translated


def test_twenty_one_word_edits_touch_twenty_messages_of_a_locale():
    old = [message(f"Text {n} of a volume.", f"x.A/f{n}:1") for n in range(300)]
    state = translated(started(*old), {item.msgid: f"Текст {item.msgid}" for item in old})
    new = [message(f"Text {n} of a disk.", f"x.A/f{n}:1") if n % 15 == 0 else item for n, item in enumerate(old)]

    before = texts(state)["locales/uk/LC_MESSAGES/storage.po"].splitlines()
    after = texts(updated(state, *new))["locales/uk/LC_MESSAGES/storage.po"].splitlines()

    assert 20 == len(set(before) - set(after))
    assert 3 * 20 == len(set(after) - set(before) - {"#, fuzzy", f"# {OUTDATED}"})
    assert 20 == after.count("#, fuzzy")


SENTENCES = st.sampled_from(
    ["One.", "one", "Two volumes.", "`size` is two.", "size is two.", "Three.", "Four.", "five"]
)
TEXTS = st.dictionaries(
    st.sampled_from(["x.A", "x.A/size", "x.B", "y.C/size", "y.D"]), st.lists(SENTENCES, max_size=4), max_size=5
)


def _messages(api: dict[str, list[str]]) -> list[Message]:
    places: dict[str, list[TextPath]] = {}
    for place, blocks in sorted(api.items()):
        owner, _, field = place.partition("/")
        for number, text in enumerate(blocks, 1):
            places.setdefault(text, []).append(TextPath(owner=owner, field=field, block=number))
    return [
        Message(
            msgid=text,
            domain="common" if len({path.owner[0] for path in paths}) > 1 else paths[0].owner[0],
            paths=tuple(paths),
            file="model/a.yaml",
        )
        for text, paths in places.items()
    ]


def _translations(state: Merged) -> set[tuple[str, str]]:
    """Every translation with the English it was made for, wherever it stands."""
    found = set()
    for catalog in state.catalogs:
        for item in catalog.entries:
            if item.msgstr:
                english = item.previous if item.fuzzy and item.previous else item.msgid
                found.add((english.replace("`", "").casefold().rstrip("."), item.msgstr.replace("`", "")))
    return found


@given(st.lists(TEXTS, min_size=2, max_size=4), st.data())
@settings(max_examples=120, deadline=None)
def test_merging_loses_no_translation_and_merging_twice_changes_nothing(
    history: list[dict[str, list[str]]], data: st.DataObject
):
    state = updated(started())
    for api in history:
        before = _translations(state)
        messages = _messages(api)
        state = updated(state, *messages)
        assert before <= _translations(state)
        assert texts(state) == texts(updated(state, *messages))
        done = data.draw(st.sets(st.sampled_from([item.msgid for item in messages]))) if messages else set()
        state = translated(state, {msgid: entry(state, msgid).msgstr or f"«{msgid}»" for msgid in sorted(done)})


def test_a_message_that_concerns_some_locales_is_in_the_pot_and_in_their_catalogs_alone():
    both = Layout(locales=("uk", "de"), title="Tests")
    word = replace(message("Versions", domain="ui"), locales=("de",))

    state = merge_catalogs((), (), [word, message("A volume.")], both)

    assert [("uk", "storage"), ("de", "storage"), ("de", "ui")] == [
        (catalog.locale, catalog.domain) for catalog in state.catalogs
    ]
    assert ["storage", "ui"] == [pot.domain for pot in state.pots]
    assert texts(state) == texts(merge_catalogs(state.pots, state.catalogs, [word, message("A volume.")], both))


def test_a_translation_that_a_locale_does_not_need_is_in_the_archive():
    both = Layout(locales=("uk", "de"), title="Tests")
    word = message("Versions", domain="ui")
    state = translated(merge_catalogs((), (), [word], both), {"Versions": "V"})

    state = merge_catalogs(state.pots, state.catalogs, [replace(word, locales=("de",))], both)

    assert {("de", "ui"), ("uk", "archive")} == {(catalog.locale, catalog.domain) for catalog in state.catalogs}
