"""The bundled reference, written as pages of kubernetes.io in letters that are no English, comes back as it was."""

import re
from collections.abc import Callable, Iterator
from html import escape

import pytest
from apiglot.bundled import bundled_path
from apiglot.harvest.api_index import ApiIndex
from apiglot.harvest.outcomes import Harvester
from apiglot.harvest.pages.layouts import read_page
from apiglot.harvest.storing import rank_candidates
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.pair import collect_api_names
from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.model.api import Api, Definition
from apiglot.text.blocks import Block, CodeBlock, EnumTable, ListBlock, Paragraph
from apiglot.text.description import parse_description
from apiglot.workspace.state import ProjectState

LATIN, CYRILLIC = "abcdefghijklmnopqrstuvwxyz", "абцдефґгіжклмнопщрстувшхиз"
LETTERS = str.maketrans(LATIN + LATIN.upper(), CYRILLIC + CYRILLIC.upper())
TOKEN = re.compile(r"https?://\S+|`[^`]*`|\"[^\"]*\"|<[^<>]*>|\{\w+\}|[\w.-]*\w")
TAKEN = 97
"""Percent; the rest has a name of the API in every second word, which letters alone turn into another."""


def translated(text: str) -> str:
    """A text whose plain words are in Cyrillic letters; names, code, numbers and addresses stay."""
    return TOKEN.sub(
        lambda word: word[0].translate(LETTERS) if re.fullmatch("[A-Z]?[a-z]+", word[0]) else word[0], text
    )


def translated_html(description: str) -> str:
    """A description as a translator writes it."""
    return html(parse_description(description).blocks)


def html(blocks: tuple[Block, ...]) -> str:
    """Blocks as a translator writes them into a cell."""
    return "\n".join(map(_html, blocks))


def _html(block: Block) -> str:
    match block:
        case Paragraph():
            return f"<p>{escape(translated(block.text), quote=False)}</p>"
        case ListBlock():
            entries = (
                f"<li>{escape(translated(item.text), quote=False)}{html(item.blocks)}</li>" for item in block.items
            )
            return f"<ul>{''.join(entries)}</ul>"
        case EnumTable():
            values = (f'<li><code>"{value.value}"</code> {translated(value.text)}</li>' for value in block.values)
            return f"<p>Можливі значення:</p><ul>{''.join(values)}</ul>"
        case CodeBlock():
            return f"<pre>{escape(block.text)}</pre>"
        case _:
            return ""


def with_tables(definition: Definition) -> str:
    rows = "".join(
        f"<tr><td><code>{field.name}</code><br/><em>{field.type}</em></td>\n<td>{translated_html(field.description)}</td></tr>\n"
        for field in definition.fields
    )
    return f"<div>{translated_html(definition.description)}</div>\n\n---\n\n<table>\n{rows}</table>\n"


def with_lists(definition: Definition) -> str:
    entries = "".join(
        f"- **{field.name}** ({definition.short_name}), обовʼязково\n\n  *Atomic: замінюється*\n\n"
        f"  <div>{translated_html(field.description).replace(chr(10), chr(10) + '  ')}</div>\n\n"
        for field in definition.fields
    )
    return f"<div>{translated_html(definition.description)}</div>\n\n---\n\n{entries}"


def pages(api: Api, layout: Callable[..., str]) -> Iterator[tuple[str, str]]:
    """(name, text) of a page for each kind and each shared type."""
    for holder in (*api.resources, *api.common):
        name = holder.definitions[0].name
        package = "/".join(name.removeprefix("io.k8s.").split(".")[:-1])
        sections = (f"## {each.short_name} {{#{each.short_name}}}\n\n{layout(each)}" for each in holder.definitions)
        yield f"{name}.md", f'`import "k8s.io/{package}"`\n\n' + "\n".join(sections)


@pytest.fixture(scope="module")
def bundled() -> Api:
    return ProjectState(bundled_path()).api


@pytest.mark.slow
@pytest.mark.parametrize("layout", [with_tables, with_lists])
def test_every_text_comes_back_to_its_message(bundled: Api, layout: Callable[..., str]):
    harvester = Harvester(
        bundled, extract_api_messages(bundled), CheckContext(locale="bg", names=collect_api_names(bundled))
    )
    index = ApiIndex(bundled)
    for name, page in pages(bundled, layout):
        harvester.add_page(name, read_page(page, name, index)[0])
    reports = harvester.finish()
    outcomes = [text for page in reports for text in page.texts]
    proposals = {key[1]: found[0].msgstr for key, found in rank_candidates(reports).items() if not found[0].doubt}

    assert {} == {msgid: msgstr for msgid, msgstr in proposals.items() if translated(msgid) != msgstr}
    assert [] == [outcome.label for outcome in outcomes if outcome.state == "orphan"]
    # What every kind says of `kind` and `apiVersion` is no message: nothing is left to take there.
    assert sum(outcome.state in {"taken", "kept"} for outcome in outcomes) > len(outcomes) * TAKEN / 100 > 100
