"""A shortened text or value keeps its edits, in every format."""

import random
import re

import pytest
from apiglot.changes.change import Change
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.excerpts import excerpt_changes, excerpt_edits
from apiglot.changes.reports.html import render_html
from apiglot.changes.reports.markdown import render_github, render_markdown
from apiglot.changes.reports.page_summary import to_runs
from apiglot.changes.reports.text import render_text, strip_styles

TICKET = (
    "Returns the ticket for your next crossing. Show it at the gate, either on paper or on the screen of your phone, "
    "together with a document that has your photograph. The gate closes 20 minutes before the ship leaves. "
    "Travellers who arrive later can move their ticket to another crossing at the desk. This costs five euros."
)


def report_change(rule, base, revision):
    change = Change(rule=rule, level="info", type="Ticket", page="Ticket", label="Ticket", base=base, revision=revision)
    return Report(base="a", revision="b", changes=(change,))


def print_text(report):
    return "\n".join(map(strip_styles, render_text(report)))


def test_a_long_description_keeps_the_edit_in_its_middle():
    edited = TICKET.replace("Returns", "Gives").replace("20", "45").replace("five", "six")
    report = report_change("description-changed", TICKET, edited)

    comment = render_markdown(report)

    edits = re.findall(r"<del>(.*?)</del> <ins>(.*?)</ins>", comment)
    assert [("Returns", "Gives"), ("20", "45"), ("five", "six")] == edits
    assert "on paper" not in comment
    assert re.search(r"\+ Gives the .* … .* closes 45 minutes .* … .* six euros", print_text(report))


def test_a_heavy_rewrite_is_shown_as_two_lines():
    old, new = "Show the ticket at the gate. " * 4, "Passengers need no papers. " * 4

    assert f"  - {old.strip()}\n  + {new.strip()}\n" in render_markdown(report_change("description-changed", old, new))


def test_a_removed_minus_sign_is_not_struck_through():
    old = "Set the number of seats to -1 if the ticket is for a car."
    new = old.replace("-1", "1")

    assert f"  - {old}\n  + {new}\n" in render_markdown(report_change("description-changed", old, new))


def test_an_email_address_in_a_word_diff_is_split_to_prevent_a_link():
    edited = TICKET.replace("the desk", "help@example.com")

    assert "help<wbr>&#64;example.com" in render_markdown(report_change("description-changed", TICKET, edited))


def test_a_word_diff_of_a_description_is_no_markup():
    edited = TICKET.replace("at the gate", "</code>\n\n@crew www.example.com")

    comment = render_markdown(report_change("description-changed", TICKET, edited))

    assert "<ins>&lt;/code&gt; &#64;crew www&#46;example.com</ins>" in comment


@pytest.mark.parametrize("rule", ["example-changed", "default-changed", "pattern-changed"])
@pytest.mark.parametrize("padding", [TICKET * 2, "QUJD" * 200, "船票在门口出示" * 70], ids=["words", "token", "han"])
def test_a_long_value_shows_what_changed(rule, padding):
    report = report_change(rule, f"{padding}lane4{padding}", f"{padding}lane7{padding}")

    for text in (render_markdown(report), print_text(report), render_html(report), *render_github(report).annotations):
        assert re.search(r"changed from .{,60}lane4.{,60} to .{,60}lane7", text)


def test_values_that_differ_only_in_white_space_show_it():
    assert 'from `"a␣b"` to `"a␣␣b"`' in render_markdown(report_change("default-changed", '"a b"', '"a  b"'))


@pytest.mark.parametrize("size", [30, 60, 2000])
@pytest.mark.parametrize("seed", range(3))
def test_scattered_edits_all_stay(size, seed):
    old = [f'"seat{number}": "free",' for number in range(size)]
    edited = random.Random(seed).sample(range(size), 5)
    new = [text.replace("free", "sold") if number in edited else text for number, text in enumerate(old)]
    texts = " ".join(old), " ".join(new)

    _, revision = excerpt_edits(*texts)

    assert 5 == revision.count("sold")
    assert ["sold"] * 5 == [text for state, text in excerpt_changes(*map(to_runs, texts)) if state == "added"]


def test_a_long_addition_is_cut_before_a_short_edit():
    base, revision = excerpt_edits(TICKET, "Ahoy! " * 200 + TICKET.replace("20", "45") + " Bye!" * 200, 240)

    assert "closes 45 minutes" in revision
    assert len(base + revision) <= 480
