"""PO files are read whoever wrote them, and written in one form."""

import pytest
from apiglot.errors import CatalogError
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import MAX_BYTES, format_po, read_po
from apiglot.i18n.po.headers import make_header
from hypothesis import given
from hypothesis import strategies as st

HEADER = 'msgid ""\nmsgstr ""\n"Language: uk\\n"\n\n'


def read(text: str, locale: str = "uk") -> Catalog:
    return read_po(text.encode(), "locales/uk/LC_MESSAGES/storage.po", "storage", locale)


def test_a_canonical_entry_has_this_form():
    entry = PoEntry(
        msgid="A volume.\nTwo.",
        msgctxt="field",
        msgstr="Том.",
        flags=("fuzzy", "apiglot-format"),
        previous="Volume.",
        comment="storage/v1 A",
        notes="Ask Olena.",
        references=("x.A:1", "x.B:1"),
    )

    text = format_po(Catalog(domain="storage", locale="uk", header=make_header("T", "uk"), entries=(entry,)))

    assert text.endswith(
        '\n\n# Ask Olena.\n#. storage/v1 A\n#: x.A:1\n#: x.B:1\n#, fuzzy, apiglot-format\n#| msgid "Volume."\n'
        'msgctxt "field"\nmsgid ""\n"A volume.\\n"\n"Two."\nmsgstr "Том."\n'
    )


def test_the_header_names_no_date_and_no_tool():
    names = [name for name, _ in make_header("T", "uk")]

    assert [
        "Project-Id-Version",
        "Language",
        "MIME-Version",
        "Content-Type",
        "Content-Transfer-Encoding",
        "Plural-Forms",
        "X-Apiglot-Catalog-Format",
    ] == names


def test_wrapped_strings_are_joined():
    assert "A volume." == read(HEADER + 'msgid ""\n"A "\n"volume."\nmsgstr "Том."\n').entries[0].msgid


def test_crlf_and_a_byte_order_mark_do_not_matter():
    plain = HEADER + 'msgid "A"\nmsgstr "А"\n'

    assert (
        read(plain).entries
        == read_po(
            b"\xef\xbb\xbf" + plain.replace("\n", "\r\n").encode(), "locales/uk/LC_MESSAGES/storage.po", "storage", "uk"
        ).entries
    )


def test_an_entry_knows_the_line_of_its_msgid():
    assert 6 == read(HEADER + '#. c\nmsgid "A"\nmsgstr ""\n').entries[0].lineno


def test_an_obsolete_entry_is_marked():
    found = read(HEADER + 'msgid "A"\nmsgstr ""\n\n#~| msgid "Older"\n#~ msgid "Old"\n#~ msgstr "Старе"\n')

    assert [("A", False), ("Old", True)] == [(entry.msgid, entry.obsolete) for entry in found.entries]


def test_marks_without_a_space_and_empty_comments_are_read():
    """polib refuses the first, and loses the message before the second at the end of a file."""
    found = read(HEADER + '#.c\n#:x.A:1\n#,fuzzy\n#|msgid "Old"\nmsgid "A"\nmsgstr "А"\n#,\n').entries

    assert [("A", "c", ("x.A:1",), ("fuzzy",), "Old")] == [
        (entry.msgid, entry.comment, entry.references, entry.flags, entry.previous) for entry in found
    ]


def test_a_note_that_opens_a_file_without_a_header_is_the_first_message_s():
    found = read('# Ask Olena.\nmsgid "A"\nmsgstr "А"\n')

    assert (("Ask Olena.",), "") == (tuple(entry.notes for entry in found.entries), found.notes)


def test_an_escape_of_gettext_is_read_and_written():
    text = HEADER + 'msgid "A\\a\\q\\\\a"\nmsgstr ""\n'

    assert "A\a\\q\\a" == read(text).entries[0].msgid
    assert 'msgid "A\\a\\\\q\\\\a"' in format_po(read(text))


@pytest.mark.parametrize("text", [r"DOMAIN\user", r"`^\d+\.\w$`", r"C:\Users\Олена", r"\x and \8"])
def test_a_backslash_that_starts_no_escape_is_kept(text):
    assert text == read(f'{HEADER}msgid "A"\nmsgstr "{text}"\n').entries[0].msgstr


def test_a_quotation_mark_or_backtick_may_be_escaped_like_a_quote():
    assert "п'ять «`a`»" == read(HEADER + 'msgid "A"\n' + r'msgstr "п\'ять \«\`a\`\»"').entries[0].msgstr


def test_a_line_separator_inside_a_text_breaks_nothing():
    found = Catalog(
        domain="a", locale="uk", header=make_header("", "uk"), entries=(PoEntry(msgid="a\u2028b\x85c", msgstr="x"),)
    )

    assert found.entries[0].msgid == read(format_po(found)).entries[0].msgid


@pytest.mark.parametrize(
    ("text", "lineno", "words"),
    [
        (HEADER + 'msgid "A"\nmsgstr "А\n', 6, "not a PO file"),
        (HEADER + "msgid A\n", 5, "not a PO file"),
        (HEADER + 'msgid "A"\nmsgstr "Вкажіть "red"."\n', 6, 'write \\"'),
        (HEADER + 'msgid "A"\nmsgstr ""\n"Диск "\n"на 5" завширшки"\n', 8, 'write \\"'),
        (HEADER + 'msgid "A"\nmsgstr "Символ ""\n', 6, 'write \\"'),
        (HEADER + 'msgid "A"\nmsgstr "Вкажіть \\"red\\"\n', 6, "add the closing quote"),
        (HEADER + 'msgid "A"\nmsgtsr "Вкажіть \\"red\\""\n', 6, "missing quote or keyword"),
        (HEADER + '<<<<<<< HEAD\nmsgid "A"\nmsgstr "А"\n=======\n>>>>>>> main\n', 5, "conflict markers"),
        (HEADER + 'msgid "A"\nmsgstr "А"\n\nmsgid "A"\nmsgstr "Б"\n', 8, "the message on line 5"),
        (HEADER + 'msgid "A"\n', 5, "cut off"),
        (HEADER + 'msgid "A"\n\n# A note.\nmsgid "B"\nmsgstr "Б"\n', 8, "not a PO file"),
        (HEADER.replace("uk", "ru"), 1, "Language is 'ru'"),
        (HEADER + 'msgid "A"\nmsgid_plural "B"\nmsgstr[1] "А"\n', 7, "not a PO file"),
        ("this is no catalog\n", 1, "not a PO file"),
    ],
)
def test_a_broken_file_is_an_error_with_its_line(text: str, lineno: int, words: str):
    with pytest.raises(CatalogError) as caught:
        read(text)

    assert (lineno, f"locales/uk/LC_MESSAGES/storage.po:{lineno}") == (caught.value.lineno, caught.value.where)
    assert words in str(caught.value)


def test_invalid_utf_8_is_an_error_with_its_line():
    with pytest.raises(CatalogError) as caught:
        read_po(HEADER.encode() + b'msgid "\xff"\n', "a.po", "a", "uk")

    assert "a.po:5: not UTF-8; save the file as UTF-8" == str(caught.value)


def test_a_huge_file_is_an_error():
    with pytest.raises(CatalogError, match="larger than the limit of"):
        read_po(b"#" * (MAX_BYTES + 1), "a.po", "a", "uk")


def test_a_region_may_be_written_either_way():
    text = 'msgid ""\nmsgstr "Language: pt_BR\\n"\n'

    assert "pt-BR" == read(text, "pt-BR").locale


TEXT = st.text(
    st.one_of(st.sampled_from('"\\\n\t `{}%#~|:<>\u2028ї가'), st.characters(exclude_categories=["Cs", "Cc"])),
    min_size=1,
    max_size=30,
)
LINE = st.text(st.characters(exclude_categories=["Cs", "Cc", "Zl", "Zp", "Zs"]), min_size=1, max_size=10)
ENTRY = st.builds(
    PoEntry,
    msgid=TEXT,
    msgctxt=st.sampled_from(["", "field"]),
    msgstr=TEXT,
    flags=st.sampled_from([(), ("fuzzy",), ("apiglot-format",), ("fuzzy", "apiglot-format")]),
    previous=st.one_of(st.just(""), TEXT),
    comment=st.one_of(st.just(""), LINE),
    notes=st.one_of(st.just(""), LINE),
    references=st.lists(st.sampled_from(["x.A:1", "x.A/b:2", "model/a.yaml"]), max_size=2).map(tuple),
)


def _without_lines(entries: tuple[PoEntry, ...]) -> list[tuple[object, ...]]:
    return [
        (e.msgid, e.msgctxt, e.msgstr, e.flags, e.previous, e.comment, e.notes, e.references, e.obsolete)
        for e in entries
    ]


@given(st.lists(ENTRY, max_size=4, unique_by=lambda entry: entry.key))
def test_what_is_written_is_read_back(entries: list[PoEntry]):
    found = Catalog(domain="a", locale="uk", header=make_header("T", "uk"), entries=tuple(entries))

    again = read(format_po(found))

    assert _without_lines(found.entries) == _without_lines(again.entries)
    assert format_po(found) == format_po(again)


def test_a_carriage_return_in_a_name_does_not_end_its_comment():
    entry = PoEntry(msgid="A lamp.", comment="Lamp\r.spec", references=("Lamp\r/spec",))

    written = format_po(Catalog(domain="light", entries=(entry,)))

    assert [each.msgid for each in read_po(written.encode(), "light.pot", "light").entries] == ["A lamp."]


def test_saving_a_file_again_and_again_frees_its_old_versions_but_no_other_file():
    def read(where, version):
        return read_po(f'msgid "A lamp."\nmsgstr "Lampe {version}"\n'.encode(), where, "light", "de")

    other, first = read("other.po", 0), read("saved.po", 0)
    for version in range(1, 20):
        read("saved.po", version)

    assert other is read("other.po", 0)
    assert first is not read("saved.po", 0)
