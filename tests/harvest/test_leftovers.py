"""A line of a replaced page counts as stored only if a catalog really has it."""

import pytest
from apiglot.harvest.leftovers import StoredText, collect_leftovers
from apiglot.i18n.po.entries import Catalog, PoEntry

ENTRIES = (
    PoEntry(msgid="Never open the valve.", msgstr="Не можна відкривати клапан."),
    PoEntry(msgid="Close the lid only at night.", msgstr="Закривайте кришку лише вночі."),
    PoEntry(msgid="The limit is 1.5 bar.", msgstr="Межа становить 1.5 бар."),
    PoEntry(msgid="More info: https://example.org/boilers", msgstr="Докладніше: https://example.org/boilers"),
)


def collect(page):
    entry = collect_leftovers("boiler.md", page, StoredText([Catalog(domain="steam", entries=ENTRIES)], ["valve"]))
    return entry.msgstr if entry else ""


@pytest.mark.parametrize(
    "line",
    [
        "Можна відкривати клапан.",
        "Закривайте кришку.",
        "Межа становить 2.5 бар.",
        "Докладніше: https://uk.example.org/boilers",
        "[Докладніше](/uk/docs/boilers/)",
        "![](boiler.png)",
        '<img alt="Схема котла">',
        '{{< note title="Увага" >}}',
    ],
)
def test_a_line_that_only_resembles_stored_text_is_kept(line):
    assert collect(f"Межа становить 1.5 бар.\n\n{line}\n") == line


@pytest.mark.parametrize(
    "page",
    [
        "  Не можна\n  відкривати **клапан**. Межа становить\n  1.5 бар.",
        "<td>Закривайте <a href='#Lid'>кришку</a> лише вночі.</td>",
        "Докладніше: https://example.org/boilers.",
        '- **valve** (<a href="{{< ref "../valve#Valve" >}}">Valve</a>)',
    ],
)
def test_stored_text_in_another_layout_is_not_kept(page):
    assert collect(page) == ""
