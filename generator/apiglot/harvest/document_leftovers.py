"""Find the text of hand-kept OpenAPI documents that would be lost if generated ones replaced them.

A harvest takes only the prose that the source has too. A copy can also have operations of its own, translated examples
and extensions, and comments.

Each such value becomes a line, after its key path, in one archive entry for the file.
"""

import json
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

import yaml

from apiglot.errors import SourceError
from apiglot.harvest.leftovers import CONTEXT, StoredText, collect_leftovers
from apiglot.harvest.pages.files import decode_page
from apiglot.i18n.po.entries import ALTERNATIVE, Catalog, PoEntry
from apiglot.sources.prose.files import SourceFile
from apiglot.sources.prose.places import format_trail
from apiglot.sources.prose.rewriting import is_json, iter_comments


class ReplacedDocument(NamedTuple):
    """A hand-kept file, and the generated one that takes its place."""

    path: str
    old: bytes
    new: bytes
    source: SourceFile
    generated: Sequence[str] = ()
    """The keys and texts in the old file that Apiglot wrote."""


class _Value(NamedTuple):
    keys: tuple[str, ...]
    """Empty for a comment, and for a file that is all text."""
    content: Any


def collect_document_leftovers(
    replacements: Sequence[ReplacedDocument], catalogs: Sequence[Catalog]
) -> Iterator[PoEntry]:
    """Yield an entry for each file that has text which is neither in a locale's catalogs nor in the generated files."""
    surviving_texts = set(_iter_catalog_texts(catalogs))
    for replacement in replacements:
        surviving_texts.update(replacement.generated)
        for keys, content in _list_values(replacement.new, replacement.source):
            surviving_texts.update((*keys, str(content)))
    # `stored` finds the phrases of a long text. `known` finds only whole keys and values.
    stored = StoredText(catalogs, sorted(surviving_texts))
    known = set(map(_remove_spaces, surviving_texts))

    for replacement in replacements:
        lines = []
        for value in _list_values(replacement.old, replacement.source):
            if text := _find_lost_value(value, known, stored):
                lines.append(f"{format_trail(value.keys)}: {text}" if value.keys else text)
        if lines:
            yield PoEntry(msgctxt=CONTEXT, msgid=replacement.path, msgstr="\n".join(lines)).as_fuzzy()


def _find_lost_value(value: _Value, known: set[str], stored: StoredText) -> str:
    """Return the part of a value that would be lost, as text."""
    is_string = isinstance(value.content, str)
    text: str = value.content.strip() if is_string else json.dumps(value.content)
    if value.keys:
        key = value.keys[-1]
        # Under an unknown key, even a number or a known text is new information. A list index is no key.
        if not key.isdigit() and _remove_spaces(key) not in known:
            return text
    return _find_lost_text(text, known, stored) if is_string else ""


def _find_lost_text(text: str, known: set[str], stored: StoredText) -> str:
    if _remove_spaces(text) in known:
        return ""
    # A single line may be a name or an example, so it does not count as stored because its words occur elsewhere.
    if "\n" not in text:
        return text
    lost = collect_leftovers("", text, stored)
    return lost.msgstr if lost else ""


def _iter_catalog_texts(catalogs: Iterable[Catalog]) -> Iterator[str]:
    for catalog in catalogs:
        for entry in catalog.entries:
            yield from (entry.msgid, *entry.forms)
            yield from (remark.removeprefix(ALTERNATIVE) for remark in entry.remarks)


def _list_values(content: bytes, source: SourceFile) -> list[_Value]:
    """Return the scalars and the comments in one language's version of a source file."""
    text, _ = decode_page(content)
    whole = [_Value((), text)]
    if not source.is_data:
        return whole
    try:
        values = [value for document in source.parse(content) for value in _iter_scalars(document, ())]
        comments = () if is_json(source) else iter_comments(text)
        return values + [_Value((), comment) for comment in comments]
    except SourceError, yaml.YAMLError:
        return whole


def _iter_scalars(value: Any, keys: tuple[str, ...]) -> Iterator[_Value]:
    if isinstance(value, dict | list):
        children = value.items() if isinstance(value, dict) else enumerate(value)
        for key, item in children:
            yield from _iter_scalars(item, (*keys, str(key)))
    else:
        yield _Value(keys, value)


def _remove_spaces(text: str) -> str:
    return "".join(text.split())
