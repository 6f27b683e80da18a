"""Every word of our own pages comes from a catalog."""

import pytest
from apiglot.bundled import bundled_path
from apiglot.errors import RenderError
from apiglot.i18n.extraction.messages import Message, combine_messages, extract_ui_messages
from apiglot.i18n.po.files import read_po
from msgspec.structs import replace

from tests.support.lagging_labels import LOCALES, list_missing_labels


def test_a_word_of_a_template_is_a_message():
    found = extract_ui_messages([("templates/a.j2", "{{ _('Operations') }} {{ pgettext('field', 'required') }}")])

    assert [("", "Operations"), ("field", "required")] == [message.key for message in found]
    assert ("ui", "templates/a.j2", ("templates/a.j2",)) == (found[0].domain, found[0].file, found[0].references)


def test_a_word_in_two_contexts_is_two_messages():
    found = extract_ui_messages(
        [("a.j2", "{{ pgettext('field', 'required') }}{{ pgettext('parameter', 'required') }}")]
    )

    assert ["field", "parameter"] == [message.msgctxt for message in found]


def test_a_word_with_a_placeholder_is_flagged_and_a_percent_sign_is_not():
    found = extract_ui_messages([("a.j2", "{{ _('since {release}', release=x) }}{{ _('10 % more') }}")])

    assert [("apiglot-format",), ()] == [message.flags for message in found]


def test_a_comment_for_translators_goes_with_its_word():
    found = extract_ui_messages([("a.j2", "{# Translators: a verb #}{{ _('Watch') }}")])

    assert "a verb" == found[0].comment


@pytest.mark.release
@pytest.mark.parametrize("locale", LOCALES)
def test_every_ui_string_is_translated(locale):
    if missing := list_missing_labels(locale):
        # An assertion would show only the first one.
        pytest.fail("\n  ".join((f"Translate these in locales/{locale}/LC_MESSAGES/ui.po:", *missing)), pytrace=False)


@pytest.mark.maintainer
def test_every_short_ui_string_has_a_comment():
    messages = read_po(bundled_path("locales/ui.pot").read_bytes(), "ui.pot", "ui").entries

    assert [] == [each.msgid for each in messages if len(each.msgid.split()) <= 3 and not each.comment]


def test_words_of_python_modules_are_messages():
    found = extract_ui_messages([], [("words.py", 'A = N_("alpha")\nB = NP_("field", "immutable")\n')])

    assert [("", "alpha"), ("field", "immutable")] == [message.key for message in found]


def test_words_are_ordered_by_file_and_then_as_they_stand():
    found = extract_ui_messages([("b.j2", "{{ _('B') }}"), ("a.j2", "{{ _('Z') }}{{ _('B') }}")])

    assert [("Z", ("a.j2",)), ("B", ("a.j2", "b.j2"))] == [(message.msgid, message.references) for message in found]


def test_a_template_that_cannot_be_read_is_an_error_with_its_line():
    with pytest.raises(RenderError) as caught:
        extract_ui_messages([("templates/a.j2", "{{ _('A') }}\n{% if %}\n")])

    assert "templates/a.j2:2" == caught.value.where


def test_a_text_of_the_api_that_is_a_word_as_well_is_translated_once():
    word, text = Message(msgid="Accepted", domain="ui"), Message(msgid="Accepted", domain="common")
    own, other = Message(msgid="Mine", domain="ui"), Message(msgid="A disk.", domain="storage")

    shipped = replace(word, locales=())
    joined = replace(word, comment="Also a text of the API: GET /disks")
    text = replace(text, comment="GET /disks")

    assert (own, other) == combine_messages([other], [own, word], built_in_strings=[shipped])
    assert (own, joined, other) == combine_messages([text, other], [own, word], built_in_strings=[shipped])
    assert (joined, other) == combine_messages([text, other], [word])
