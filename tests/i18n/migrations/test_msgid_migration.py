"""The translations of earlier releases stay published."""

import json

import pytest
from apiglot.i18n.catalogs.folder import Catalogs, Layout
from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.i18n.languages.grammar import PLACEHOLDER
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.migrations.carrying import ENGLISH_NOTE
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.migrations.ui_strings import Rewording, load_rewordings, migrate_ui_strings
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import Translations
from apiglot.model.storage.files import load_model
from msgspec.structs import replace

from tests.i18n.migrations.old_catalogs import api_with, po, published
from tests.model.short_forms.lamp import LAMP, PAGE
from tests.sources.build import KIND, crd, result, v2
from tools.built_in_catalogs import extract_labels


@pytest.mark.parametrize(
    ("description", "rest"),
    [
        ("The name. This field is immutable.", "The name."),
        ("The name. Cannot be updated. More info: https://a.b", "The name. More info: https://a.b"),
        ("Is set. (Alpha) Using this field requires the Foo feature gate to be enabled.", "Is set."),
        ("Is set. This is an alpha field and requires enabling the Foo feature gate.", "Is set."),
        ("The state. Read-only.", "The state."),
        ("Old one. Deprecated.", "Old one."),
        ("The level. If unset, defaults to 3.", "The level."),
        ('The effect. Valid effects are A and B.\n\nPossible enum values:\n - `"A"`\n - `"B"`', "The effect."),
        ("The policy, `A` or `B` Default to `A`.", "The policy, `A` or `B`"),
        ('One of "A", "B". A is fast.\n\nPossible enum values:\n - `"A"`\n - `"B"`', "A is fast."),
    ],
)
def test_the_translation_of_a_shortened_msgid_is_followed_by_the_sentence_that_was_cut(description, rest):
    paragraph = description.partition("\n")[0]

    (text,) = published(description, po({rest: "Übersetzt."}))

    assert paragraph in {message.msgid for message in extract_api_messages(api_with(description))}
    assert text.startswith("Übersetzt. ")
    assert set(paragraph.split()) - set(rest.split()) <= set(text.split())


@pytest.mark.parametrize(
    ("locale", "cut", "added"),
    [
        ("uk", "Defaults to True.", "Стандартне значення: True."),
        ("uk", "Read-only. Cannot be updated.", "Лише для читання. Це поле незмінне."),
        ("ko", "This is an alpha field and requires the Foo feature gate.", "Foo 기능 게이트(알파)가 필요하다."),
        ("de", "If unset, defaults to `{a}`.", "Vorgabe: `{a}`."),
        ("de", "Read-only.", "Read-only."),
        ("uk", "Optional: Defaults to true.", "Optional: Defaults to true."),
        ("uk", "When empty, the default Room is used.", "When empty, the default Room is used."),
        ("uk", "The value cannot be updated or removed.", "The value cannot be updated or removed."),
    ],
)
def test_the_sentence_has_stock_wording_only_where_that_is_exact(locale, cut, added):
    files = po({"A lamp.": "X."}, locale), po({"Default: {value}": "Vorgabe: {value}"}, locale, "ui")

    assert published(f"A lamp. {cut}", *files) == [f"X. {added}"]
    assert published(f"A lamp.\n\n{cut}", *files) == ["X.", added]


def test_the_translator_is_told_about_added_english_and_keeps_comments():
    stored = Catalogs(catalogs=(po({"A lamp.": "X."}, notes="Mine"),))

    (file,) = migrate_catalogs(stored, lambda: api_with("A lamp. Read-only."), {}).catalogs

    assert file.by_key["", "A lamp. Read-only."].notes == f"Mine\n{ENGLISH_NOTE}Read-only."


def test_a_shortened_msgid_with_a_placeholder_is_filled():
    file = po({"The name of the {kind}.": "Name von {kind}."})

    assert published("The name of the Lamp. Read-only.", file) == ["Name von Lamp. Read-only."]


def test_a_fuzzy_translation_stays_unpublished():
    assert published("A lamp. Read-only.", po({"A lamp.": "X."}, flags=("fuzzy",))) == ["A lamp. Read-only."]


def test_a_translation_of_the_whole_text_wins():
    assert published("A lamp. Read-only.", po({"A lamp.": "X.", "A lamp. Read-only.": "Y."})) == ["Y."]


def test_a_translators_words_win_over_stock_wording():
    text = "Must be A or B. Defaults to B."
    table = '\n\nPossible enum values:\n - `"A"`\n - `"B"`'
    api = result(crd({"a": {"description": text + table}, "b": {"description": text}})).api

    assert published(text, po({"Must be A or B.": "X."}, "ko"), api=api) == ["X. 기본값: B."]


def test_a_translation_that_the_previous_upgrade_made_fuzzy_is_published_again():
    file = po({"A lamp.": "Ganz."}, flags=("fuzzy",), previous="A lamp. Read-only.")

    assert published("A lamp. Read-only.", file) == ["Ganz."]


def test_a_changed_description_is_not_mistaken_for_an_upgrade():
    file = po({"A lamp.": "X."})
    current = Layout(locales=("de",)).pot("example", extract_api_messages(api_with("A lamp.")))

    assert published("A lamp. It is hot.", file) == ["A lamp. It is hot."]
    assert published("A lamp. Read-only.", file, pots=(current,)) == ["A lamp. Read-only."]


def test_a_po_file_that_arrives_after_the_upgrade_is_migrated():
    old = Catalog(domain="example", entries=(PoEntry(msgid="A lamp."),))
    messages, layout = extract_api_messages(api_with("A lamp. Read-only.")), Layout(locales=("de",))
    upgraded = merge_catalogs(merge_catalogs((old,), (), messages, layout).pots, (), messages, layout)

    assert published("A lamp. Read-only.", po({"A lamp.": "X."}), pots=upgraded.pots) == ["X. Read-only."]


def test_a_po_file_that_records_its_format_is_not_migrated():
    file = Layout(locales=("de",)).po("de", "example", po({"A lamp.": "X."}).entries)

    assert published("A lamp. Read-only.", file) == ["A lamp. Read-only."]


@pytest.mark.parametrize(("before", "block"), [("", ""), ("", ":1"), ("Immutable.\n\n", ":2")])
def test_a_split_message_keeps_its_context(before, block):
    stored = Catalogs(catalogs=(po({"A lamp.": "X."}, msgctxt="own"),))
    splits = {f"org.example.v1.Widget.spec/a{block}": "own"}

    (file,) = migrate_catalogs(stored, lambda: api_with(f"{before}A lamp. Read-only."), splits).catalogs

    assert file.by_key["own", "A lamp. Read-only."].msgstr == "X. Read-only."


@pytest.mark.parametrize(
    ("description", "translation", "blocks"),
    [
        ("It glows\nNote: It is hot.", "Sie glüht Achtung: Sie ist heiß.", ["Sie glüht", "Achtung: Sie ist heiß."]),
        ("On - it glows\nOff - it is dark", "On - glüht Off - dunkel", ["On - glüht", "Off - dunkel"]),
        ("On - it glows.\nOff - it is dark.", "An - glüht. Aus - dunkel.", ["An - glüht.", "Aus - dunkel."]),
        ("It glows.<br />It is hot.", "Glüht.<br />Heiß.", ["Glüht.", "Heiß."]),
        ("It glows\nNote: It is hot.", "Sie glüht heiß.", ["Sie glüht heiß.", "Note: It is hot."]),
        ("See [lamps].\n\n[lamps]: https://a.example/", "Siehe [Lampen].", ["Siehe [Lampen](https://a.example/)."]),
    ],
)
def test_the_translation_of_a_paragraph_follows_its_new_blocks(description, translation, blocks):
    old = description.partition("\n\n")[0].replace("\n", " ")

    assert published(description, po({old: translation})) == blocks


def test_a_translation_survives_the_removal_of_boilerplate():
    metadata = "Standard object's metadata. The name is the zone."
    note = "deprecated: use the 'watch' parameter with a list operation instead."
    watch = {
        "operationId": "watchWidgets",
        "description": f"watch individual changes to a list of Widget. {note}",
        "x-kubernetes-action": "watchlist",
        "x-kubernetes-group-version-kind": KIND,
        "responses": {},
    }
    widget = {"x-kubernetes-group-version-kind": [KIND], "properties": {"metadata": {"description": metadata}}}
    api = result(v2({"org.example.v1.Widget": widget}, {"/apis/example.org/v1/watch/widgets": {"get": watch}})).api
    file = po({metadata: "X.", f"watch individual changes to a list of {{kind}}. {note}": "{kind} sehen. Veraltet."})

    assert published("The name is the zone.", file, api=api) == ["X."]
    assert published(note, file, api=api) == ["Veraltet."]


def lamp_with(description):
    change = f"{{extends: standard, change: {{list: {{description: {json.dumps(description)}}}}}}}"
    return load_model({PAGE: LAMP.replace("standard", change)})


def po_of_format(number, pairs):
    return replace(po(pairs, domain="light"), header=(("X-Apiglot-Catalog-Format", str(number)),))


@pytest.mark.parametrize(
    ("description", "old", "expected"),
    [
        ("List the lit lamps. It is slow.", "It is slow.", ["List the lit lamps. Übersetzt."]),
        ("List by spec.watts. It is slow.", "watts. It is slow.", ["List by spec.watts. Übersetzt."]),
        ("List the lit lamps.\n\nIt is slow.", "It is slow.", ["List the lit lamps.", "Übersetzt."]),
    ],
)
def test_a_translation_follows_the_sentence_that_format_8_cut(description, old, expected):
    file = po_of_format(8, {old: "Übersetzt."})

    assert published(description, file, api=lamp_with(description)) == expected


def test_a_sentence_that_an_author_adds_in_format_9_is_no_migration():
    api = lamp_with("List the lit lamps. It is slow.")
    catalogs = Catalogs(pots=(), catalogs=(po_of_format(9, {"It is slow.": "Übersetzt."}),))

    assert migrate_catalogs(catalogs, lambda: api, {}) == catalogs


def test_reworded_ui_strings_are_followed_through_renamed_placeholders_and_plurals():
    rewordings = [
        Rewording(old="Types: {count}", new="{count} type", plural="{count} types"),
        Rewording(old="Sorts: {n}", new="Types: {count}", placeholders={"n": "count"}),
        Rewording(old="{count} more", new="{count} more", plural="{count} more"),
        Rewording(old="Mark", new="Badge"),
        Rewording(old="Badge", new="Badge in {kind}", suffix=" ({kind})"),
    ]
    file = po({"Sorts: {n}": "Typy: {n}", "{count} more": "+{count}", "Mark": "Stary", "Badge": "Nowy"}, "pl", "ui")

    migrated = migrate_ui_strings(file, rewordings)

    translations = Translations("pl", [migrated])
    for count in (1, 2, 5):
        assert translations.ui_plural("{count} type", "{count} types", count) == f"Typy: {count}"
        assert translations.ui_plural("{count} more", "{count} more", count) == f"+{count}"
    assert (translations.ui("Mark"), translations.ui("Badge")) == ("Stary", "Nowy")
    assert translations.ui("Badge in {kind}", kind="Pod") == "Nowy (Pod)"
    assert migrate_ui_strings(migrated, rewordings) == migrated


@pytest.mark.slow
def test_every_rewording_leads_to_a_ui_string_with_the_same_placeholders():
    current = {message.key: message.msgid_plural for message in extract_labels()}
    reworded = {(each.old_context, each.old) for each in load_rewordings()}
    for each in load_rewordings():
        key = (each.new_context, each.new)
        assert current[key] == each.plural if key in current else key in reworded, each
        old = {each.placeholders.get(match[2], match[2]) for match in PLACEHOLDER.finditer(each.old + each.suffix)}
        assert old == {match[2] for match in PLACEHOLDER.finditer(each.new + each.plural)}, each
