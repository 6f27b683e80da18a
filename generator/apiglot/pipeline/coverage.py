"""How far the translations are: `apiglot stats`, and what a build shows of it.

In: a Project. Out: LocaleStats, a table of them as lines, and one JSON document; and a Plan for `.apiglot/progress/`,
one JSON a locale, with the shares of each page and where to translate it. Nothing is written here.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from itertools import chain, islice, starmap
from urllib.parse import quote

from msgspec.structs import asdict, astuple, replace

from apiglot.config import ConfigFile
from apiglot.i18n.coverage import Coverage, LocaleStats, Part, stats
from apiglot.i18n.translations import Location, Translations
from apiglot.model.record import Record
from apiglot.model.text_blocks import Block, EnumTable, ListBlock, Paragraph, Table, translatable
from apiglot.model.text_inline import plain, split_sentence
from apiglot.pages.outline import Entry, ResourcePage
from apiglot.pipeline.project import Project
from apiglot.site.coverage import (
    FOLDER,
    PageShare,
    Progress,
    Untranslated,
    encoded,
    plain_letters,
    progress_path,
)
from apiglot.tree import Plan, plan, read_tree, whole_folders

SCHEMA_VERSION = 1
_MOST = 8
"""How many domains, and how many kinds, a table shows."""
_HEAD = ("", "share", "messages", "words", "fuzzy")
_DOMAIN = re.compile(r"(?<=\w)\.[\w.-]+(?=/)")
"""What a line of a terminal has no room for: `flowcontrol.apiserver.k8s.io/v1 FlowSchema`."""


def covered(project: Project) -> tuple[LocaleStats, ...]:
    """The coverage of each locale that has catalogs.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    return stats(
        project.visible.api,
        project.languages.messages,
        tuple(map(project.languages.translations, project.languages.targets)),
    )


def coverage_lines(found: tuple[LocaleStats, ...], *, verbose: bool = False) -> Iterator[str]:
    """A table a locale: the total, then domains, then kinds, those with most words left first.

    Only a verbose table has every domain and kind.
    """
    for locale in found:
        parts = [_ranked(locale.domains), _ranked(locale.kinds)]
        shown = parts if verbose else [part[:_MOST] for part in parts]
        rows = [_HEAD, _cells(locale.locale, locale.total), *starmap(_cells, chain(*shown))]
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        lines = ("  ".join(map(str.ljust, row, widths)).rstrip() for row in rows)
        yield from islice(lines, 2)
        for noun, some, every in zip(("domains", "kinds"), shown, parts, strict=True):
            yield from islice(lines, len(some))
            if len(every) > len(some):
                yield f"  ... and {len(every) - len(some)} more {noun}; --verbose shows all"
        yield ""


def _ranked(parts: tuple[Part, ...]) -> list[tuple[str, Coverage]]:
    left = sorted(parts, key=lambda part: part.coverage.translated_words - part.coverage.words)
    return [(f"  {_DOMAIN.sub('', part.name)}", part.coverage) for part in left]


def _cells(name: str, coverage: Coverage) -> tuple[str, ...]:
    messages = f"{coverage.translated}/{coverage.messages}"
    words = f"{coverage.translated_words}/{coverage.words}"
    return name, f"{coverage.percent:3} %", messages, words, str(coverage.fuzzy)


def coverage_json(found: tuple[LocaleStats, ...]) -> str:
    """One JSON document: {schema_version, locales: [{locale, total, domains, kinds}]}."""
    rows = [
        {
            "locale": locale.locale,
            "total": asdict(locale.total),
            "domains": {part.name: asdict(part.coverage) for part in locale.domains},
            "kinds": {part.name: asdict(part.coverage) for part in locale.kinds},
        }
        for locale in found
    ]
    return json.dumps({"schema_version": SCHEMA_VERSION, "locales": rows}, ensure_ascii=False, indent=2)


Text = tuple[str, str]
"""(text, context) of a block."""

_BLOCKS = (Paragraph, ListBlock, Table, EnumTable)
_PLACEHOLDER = re.compile(r"\{(path|line|locale|domain|text)\}")
_HOSTS = (
    ("https://github.com/", "/blob/HEAD/{path}?plain=1#L{line}"),
    ("https://gitlab.com/", "/-/blob/HEAD/{path}#L{line}"),
)


def progress_plan(project: Project, *, proposals: bool = False) -> Plan:
    """What is to be written for the builds of all locales, relative to the project; `proposals` for a live preview.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    return plan(
        _files(project, proposals=proposals),
        read_tree(project.root, FOLDER, suffixes=(".json",)),
        whole_folders(FOLDER),
    )


def _files(project: Project, *, proposals: bool) -> dict[str, bytes]:
    """Path -> content for each locale."""
    shares = covered(project)
    kinds = {str(page.gvk): page.src_uri for page in project.outline.pages if isinstance(page, ResourcePage)}
    partials = {partial.name: partial.entry.says for partial in project.outline.partials}
    pages = {page.src_uri: tuple(dict.fromkeys(_blocks(page, partials))) for page in project.outline.pages}
    texts = {
        page: tuple(dict.fromkeys((each.text, each.context) for _, each in translatable(blocks)))
        for page, blocks in pages.items()
    }
    shown: dict[Text, dict[str, None]] = {}
    for text, letters in chain.from_iterable(map(_forms, chain.from_iterable(pages.values()))):
        shown.setdefault(text, {})[letters] = None
    found = {
        locale: _progress(texts, shown, _Addresses(project, locale), proposals=proposals)
        for locale in project.languages.targets
    }
    return {
        progress_path(locale): encoded(replace(found.get(locale, Progress(locale=locale)), shares=shares, kinds=kinds))
        for locale in project.config.locale_codes
    }


def _progress(
    texts: Mapping[str, tuple[Text, ...]],
    shown: Mapping[Text, Iterable[str]],
    addresses: _Addresses,
    *,
    proposals: bool,
) -> Progress:
    """What is to be said of the pages of a locale.

    `texts` are those of each page once, in reading order; `shown` is the letters of each piece of HTML that shows a
    text.
    """
    translations = addresses.translations
    pages = []
    for src_uri, found in texts.items():
        if found:
            missing = tuple(text for text in found if translations.text(*text)[1] != translations.locale)
            address = next(filter(None, map(addresses.of, missing)), "") or addresses.of(found[0])
            pages.append(PageShare(src_uri=src_uri, percent=_percent(found, missing), address=address))
    untranslated = {}
    for text, pieces in shown.items():
        if translations.text(*text)[1] == translations.locale:
            continue
        address, proposal = addresses.of(text), translations.proposal(*text) if proposals else ""
        for letters in pieces if address or proposal else ():
            # Where a text stands in two pieces, the proposal is for the first.
            offered = "" if _letters(text[0]).endswith(letters) and _letters(text[0]) != letters else proposal
            untranslated[letters] = Untranslated(letters=letters, address=address, proposal=offered)
    return Progress(
        locale=translations.locale,
        pages=tuple(pages),
        texts=tuple(untranslated[each] for each in sorted(untranslated)),
    )


def _blocks(value: object, partials: Mapping[str, object]) -> Iterator[Block]:
    """The blocks in a record of the outline, in reading order, with those that it includes."""
    if isinstance(value, _BLOCKS):
        yield value
    elif isinstance(value, Entry) and value.partial:
        yield from _blocks(partials[value.partial], partials)
    elif isinstance(value, (Record, tuple)):
        for part in filter(None, value if isinstance(value, tuple) else astuple(value)):
            yield from _blocks(part, partials)


def _forms(block: Block) -> Iterator[tuple[Text, str]]:
    """Each text of a block with the letters of each piece of HTML that shows it."""
    if isinstance(block, Paragraph):
        for piece in {block.text, *filter(None, split_sentence(block.text))}:
            yield (block.text, block.context), _letters(piece)
    elif isinstance(block, ListBlock):
        for number, item in enumerate(block.items, block.start):
            if item.text:
                # A list that begins in the middle stands as paragraphs, the numbers in their text.
                text = (item.text, item.context)
                yield from ((text, f"{mark}{_letters(item.text)}") for mark in ("", f"{number}."))
            for inner in item.blocks:
                yield from _forms(inner)
    elif isinstance(block, Table):
        yield from chain.from_iterable(map(_forms, block.cells))
    elif isinstance(block, EnumTable):
        for value in filter(lambda value: value.text, block.values):
            text, letters = (value.text, value.context), _letters(value.text)
            yield text, letters
            yield from ((text, plain_letters(f"{value.value}{mark}{letters}")) for mark in ("", ":"))


@cache
def _letters(text: str) -> str:
    return plain_letters(plain(text))


class _Addresses:
    """Where each text of one locale is translated."""

    def __init__(self, project: Project, locale: str) -> None:
        self.translations: Translations = project.languages.translations(locale)
        self._pattern = address_pattern(project.config)
        self._files = {catalog.where for catalog in project.languages.catalogs.of(locale)}

    def of(self, text: Text) -> str:
        """The address at which a text is translated; empty where there is none."""
        found = self.translations.location(*text) if self._pattern else None
        if found is None or found.where not in self._files:
            return ""
        return address(self._pattern, found, self.translations.locale, text[0])


def address_pattern(config: ConfigFile) -> str:
    """The address at which translations are edited, with its placeholders; empty when the settings name none."""
    known = next((rest for host, rest in _HOSTS if config.repo_url.startswith(host)), "")
    return config.translate_uri or config.edit_uri or (config.repo_url.rstrip("/") + known if known else "")


def address(pattern: str, location: Location, locale: str, text: str) -> str:
    """The address of one message."""

    def value(match: re.Match[str]) -> str:
        match match[1]:
            case "path":
                return quote(location.where)
            case "line":
                return str(location.lineno)
            case "locale":
                return quote(locale)
            case "domain":
                return quote(location.where.rpartition("/")[2].removesuffix(".po"))
            case _:
                return quote(text, safe="")

    return _PLACEHOLDER.sub(value, pattern)


def _percent(found: tuple[Text, ...], missing: tuple[Text, ...]) -> int:
    words = sum(len(text.split()) for text, _ in found)
    left = sum(len(text.split()) for text, _ in missing)
    return Coverage(words=words, translated_words=words - left).percent
