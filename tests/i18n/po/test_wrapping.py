"""New strings follow the wrapping of their file, and wrapping never changes a string."""

from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.po.files import format_entry, read_po
from apiglot.i18n.po.updating import Wrapping
from hypothesis import given, settings
from hypothesis import strategies as st

LONG = "word " * 30 + "end"
WRAPPED = 'msgid ""\n"Two "\n"lines."\nmsgstr ""\n'
TEXTS = st.lists(st.sampled_from(["word", "слово", "낱말", " ", "  ", "\n", '"', "\\", "\t", "x" * 90]), min_size=1)


def test_one_wrapped_string_among_long_ones_does_not_make_a_file_wrapped():
    text = WRAPPED + "".join(f'\nmsgid "{LONG}{number}"\nmsgstr ""\n' for number in range(2))

    assert [f'msgid "{LONG}"'] == Wrapping(text).format_string("msgid", LONG)
    assert ['msgid ""', '"Two "', '"lines."'] == Wrapping(text).format_string("msgid", "Two lines.")


def test_a_line_break_after_a_backslash_and_an_n_does_not_make_a_file_wrapped():
    """Weblate breaks the line there even with wrapping off. A string that `sync` then wrapped would fail `check`."""
    text = 'msgid "A path."\nmsgstr ""\n"C:\\\\n"\n"ew"\n'

    assert [f'msgid "{LONG}"'] == Wrapping(text).format_string("msgid", LONG)


@given(TEXTS.map("".join))
@settings(max_examples=100, deadline=None, derandomize=True)
def test_a_wrapped_string_reads_back_unchanged(text):
    written = format_entry(PoEntry(msgid="A", msgstr=text, previous=text), Wrapping(WRAPPED).format_string)

    (entry,) = read_po(written.encode(), "", "").entries
    assert (text, text) == (entry.msgstr, entry.previous)


def test_entries_can_share_a_wrapped_context():
    wrapping = Wrapping(f'msgctxt ""\n"Two "\n"lines."\n{WRAPPED}')
    entries = [PoEntry(msgctxt="Two lines.", msgid=msgid) for msgid in ("A", "B")]

    written = "\n".join(format_entry(entry, wrapping.format_string) for entry in entries)

    assert [entry.key for entry in entries] == [entry.key for entry in read_po(written.encode(), "", "").entries]
