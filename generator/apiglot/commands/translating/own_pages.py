"""Read translated files of the pages in `translations.pages`, so that a harvest can move their text into the catalogs.

docs/uk/fees.md is paired block by block with the docs/en/fees.md that its `translated_from` names: today's, or one in
git. Without that original, or if a check doubts one pair, all its texts are unverified.

A file is "whole" if the catalogs publish each of its blocks, and the rest of it is as in the original.
"""

import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from pathlib import Path
from typing import NamedTuple

from markdown.extensions.toc import slugify
from msgspec.structs import replace

from apiglot.harvest.results import Candidate, Drift, Outcome, PageReport
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.extraction.page_texts import list_meta_texts, list_page_keys
from apiglot.i18n.languages.prose import is_prose
from apiglot.i18n.merging.predecessors import pair_blocks
from apiglot.i18n.po.entries import PAGE_TEXT, MessageKey, PoEntry
from apiglot.listing.files import split_page
from apiglot.listing.home_page import is_starter
from apiglot.listing.translated_pages import (
    CHECKSUM_KEY,
    compute_checksum,
    find_counterpart,
    list_written_pages,
    read_checksum,
    select_catalog_pages,
)
from apiglot.output import format_count
from apiglot.text.page_blocks import BlockKind, find_page_blocks
from apiglot.text.translated.page_rewriting import prepare_translation
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.original_history import find_originals
from apiglot.workspace.state import ProjectState

_PAIRING_CHECKS = frozenset({
    "code-different", "link-different", "number-different", "sentence-missing", "sentence-added", "length-unusual",
})  # fmt: skip
"""If a translator has joined two paragraphs and split a later one, often only the last three notice."""
_ID = re.compile(r"(?<=[{: ])#([^\s}]+)")
_BLOCK = "␣"
"""Stands for a block in the rest of a page."""
_LAYOUT = re.compile(rf"\s+|(?<=-)-+|(?:[-*+]|\d+\.)(?= +{_BLOCK})")
"""What a table's alignment or an editor changes, and the marks of list items."""


class _Text(NamedTuple):
    msgid: str
    kind: BlockKind
    label: str
    """`line 12`, or a key of the front matter."""
    anchor: str = ""
    """A heading's own id."""


class _Page:
    """The texts of a file, and the lines that remain without them."""

    def __init__(self, content: bytes) -> None:
        self.content = content
        markdown, self.meta = split_page(content)
        self.texts = [_Text(msgid, "title", key) for key, msgid in list_meta_texts(self.meta).items()]
        self.rest = [(key, f"{key}: {value}") for key, value in sorted(self.meta.items(), key=str)]
        self.rest = [line for line in self.rest if line[0] not in {CHECKSUM_KEY, *list_meta_texts(self.meta)}]
        first_line = content.count(b"\n") - markdown.count("\n") + 1
        parts, position = [], 0
        self.blocks = find_page_blocks(markdown)
        for block in self.blocks:
            label = f"line {first_line + markdown.count('\n', 0, block.start)}"
            self.texts.append(_Text(block.msgid, block.kind, label, "".join(_ID.findall(block.attributes))))
            # `\0` keeps the numbers of the lines that follow a wrapped block.
            breaks = "\0" * markdown.count("\n", block.start, block.end)
            parts += [markdown[position : block.start], block.template.format(_BLOCK + breaks)]
            parts.append(_ID.sub("", block.attributes).strip("{:} "))
            position = block.end
        for line in "".join([*parts, markdown[position:]]).split("\n"):
            if line.strip():
                self.rest.append((f"line {first_line}", line.replace("\0", "").strip()))
            first_line += 1 + line.count("\0")


class OwnPage(NamedTuple):
    """A translated file, whose `name` is relative to the project."""

    name: str
    src_uri: str
    translation: _Page
    today: _Page
    original: _Page | None
    """The page that `translated_from` names."""


def find_own_pages(project: ProjectState, locale: str, paths: Iterable[Path]) -> list[OwnPage]:
    """Return the files among `paths` that a language has for the pages in `translations.pages`."""
    config = project.config
    docs = project.root / config.paths.docs
    source, own = (read_folder(project.root, config, code) for code in (config.source_locale, locale))
    given = [path.resolve() for path in paths]
    pages = []
    for own_uri, content in list_written_pages(own).items():
        src_uri = find_counterpart(own_uri, source)
        is_given = any((docs / locale / own_uri).resolve().is_relative_to(path) for path in given)
        if is_given and select_catalog_pages(config, [src_uri]) and not is_starter(own_uri, content, locale):
            name = Path(os.path.relpath(docs / locale / own_uri, project.root)).as_posix()
            pages.append(OwnPage(name, src_uri, _Page(content), _Page(source.read(src_uri)), None))

    names = [(docs / config.source_locale / page.src_uri, read_checksum(page.translation.meta)) for page in pages]
    originals = {name: page.today for page, name in zip(pages, names, strict=True)}
    originals = {name: page for name, page in originals.items() if name[1] == compute_checksum(page.content)}
    earlier = find_originals(name for name in names if name[1] and name not in originals)
    originals |= {name: _Page(content) for name, content in earlier.items()}
    return [page._replace(original=originals.get(name)) for page, name in zip(pages, names, strict=True)]


def pair_page(page: OwnPage, context: CheckContext) -> PageReport:
    """Return a candidate for each block of today's original that the file translates."""
    original, texts = page.original or page.today, page.translation.texts
    if problem := _describe_mismatch(original.texts, texts):
        missing = tuple(f"{page.name}:{number}" for number in range(len(page.today.texts)))
        return PageReport(page=page.name, missing=missing, problem=problem)
    doubts = [_find_doubt(old, text, context) for old, text in zip(original.texts, texts, strict=True)]
    drift = tuple(_find_drift(original, page.translation))
    problem = ""
    if page.original is None:
        problem = f"its {CHECKSUM_KEY} is missing, or names no original in git, so its texts are unverified"
    elif any(doubts):
        problem = "a block may not be the original's, so the others are unverified"
    elif any(_BLOCK in each.why for each in drift):
        problem = "its blocks are not at the places of the original's, so they are unverified"

    old_keys, keys = (list_page_keys(page.src_uri, each.meta, each.blocks) for each in (original, page.today))
    outcomes, missing, used = [], [], set()
    for number, (key, origins) in enumerate(zip(keys, _trace(old_keys, keys), strict=True)):
        path = f"{page.name}:{number}"
        if not origins:
            missing.append(path)
            continue
        used.update(origins)
        msgstr, source = (" ".join(side[index].msgid for index in origins) for side in (texts, original.texts))
        if key == (PAGE_TEXT, msgstr):
            continue  # The file leaves `!!! note` as it is, which is no wording to give every page.
        outcome = Outcome(label=texts[origins[0]].label, path=path, state="english")
        if msgstr != source or (source == key[1] and not is_prose(source, context.locale)):
            candidate = Candidate(
                key=key,
                msgstr=msgstr,
                page=page.name,
                verified=not problem and source == key[1],
                previous="" if source == key[1] else source,
                doubt=doubts[origins[0]],
                is_published=True,
            )
            state = "taken" if candidate.is_usable else "doubtful"
            outcome = replace(outcome, state=state, why=candidate.problem, found=(candidate,))
        outcomes.append(outcome)
    for position in sorted(set(range(len(texts))) - used):
        outcomes.append(Outcome(label=texts[position].label, state="orphan", why="the original no longer has it"))
    return PageReport(page=page.name, texts=tuple(outcomes), missing=tuple(missing), problem=problem, drift=drift)


def _trace(old_keys: Sequence[MessageKey], keys: Sequence[MessageKey]) -> Iterator[list[int]]:
    """Yield the positions of the old blocks that each block came from, as the merge would find them."""
    predecessors = {key: replaced for replaced, key in pair_blocks(old_keys, keys)}
    positions: dict[MessageKey, list[int]] = {}
    for position, key in enumerate(old_keys):
        positions.setdefault(key, []).append(position)
    for key in keys:
        yield [positions[old_key][0] for old_key in ([key] if key in positions else predecessors.get(key, ()))]
        # A repeated text has a position for each use. One that was copied since takes the last.
        if len(positions.get(key, ())) > 1:
            positions[key].pop(0)


def _describe_mismatch(originals: Sequence[_Text], texts: Sequence[_Text]) -> str:
    def list_kinds(side: Sequence[_Text]) -> list[str]:
        return [text.kind if text.label.startswith("line ") else f"`{text.label}:`" for text in side]

    ours, theirs = [*list_kinds(texts), "end"], [*list_kinds(originals), "end"]
    for position, (kind, other) in enumerate(zip(ours, theirs, strict=False)):
        if kind != other:
            place = f" ({texts[position].label})" if position < len(texts) else ""
            counts = f"it has {format_count(len(texts), 'block')} and the original {len(originals)}"
            return f"{counts}; the first difference is its {kind}{place} against the original's {other}"
    return ""


def _find_doubt(original: _Text, text: _Text, context: CheckContext) -> str:
    """Return why two blocks may not be a pair, or why the site would not show the translation."""
    if text.msgid == original.msgid:
        return ""
    for finding in check_translation(PoEntry(msgctxt=PAGE_TEXT, msgid=original.msgid, msgstr=text.msgid), context):
        if finding.severity == "error" or finding.check in _PAIRING_CHECKS:
            return finding.advice
    is_shown = prepare_translation(text.msgid, original.msgid, original.kind)
    return "" if is_shown else "its links, tags or macros differ from those of the original"


def _find_drift(original: _Page, translation: _Page) -> Iterator[Drift]:
    """Yield what no message can hold: code, HTML, front matter, and the ids of headings."""
    theirs, ours = ([_LAYOUT.sub("", line) for _, line in page.rest] for page in (original, translation))
    for tag, old_start, old_end, start, end in SequenceMatcher(None, theirs, ours, autojunk=False).get_opcodes():
        if tag == "delete":
            for label, line in original.rest[old_start:old_end]:
                yield Drift(label=f"the original's {label}", why=f"the file lacks “{line[:60]}”")
        elif tag != "equal":
            yield from (
                Drift(label=label, why=f"not taken: “{line[:60]}”") for label, line in translation.rest[start:end]
            )
    for old, text in zip(original.texts, translation.texts, strict=True):
        anchor = old.anchor or slugify(old.msgid, "-")
        if text.anchor not in {"", anchor}:
            yield Drift(label=text.label, why=f"the anchor #{text.anchor} would become #{anchor}")


def judge_page(page: OwnPage, report: PageReport, entries: Mapping[MessageKey, PoEntry]) -> PageReport:
    """Say whether a file can be deleted, going by the catalogs after the harvest."""
    found = [(text, entries.get(candidate.key), candidate.msgstr) for text in report.texts for candidate in text.found]
    stored = [entry for _, entry, msgstr in found if entry and entry.msgstr == msgstr]
    counts = {
        "not taken": len(found) - len(stored) + sum(text.state == "orphan" for text in report.texts),
        "to review": sum(not entry.is_published for entry in stored),
        "to translate": len(report.missing) + sum(text.state == "english" for text in report.texts),
    }
    reasons = [f"{format_count(count, 'block')} {what}" for what, count in counts.items() if count and report.texts]
    if report.drift:
        reasons.append(f"{format_count(len(report.drift), 'difference')} outside prose")
    if page.original not in {None, page.today}:
        reasons.append("it is behind its original")
    if reasons or not report.texts:
        problem = "; ".join(filter(None, (", ".join(reasons), report.problem)))
        has_loss = counts["not taken"] or report.drift or not report.texts
        verdict = "keep it, since it has text that was not taken" if has_loss else "taken, but not whole"
        return replace(report, problem=f"{verdict}: {problem}", is_own_page=True)
    pairs = zip(page.today.texts, page.translation.texts, strict=True)
    moved = sum(
        new.kind == "heading" and not new.anchor and (old.anchor or old.msgid) != new.msgid for old, new in pairs
    )
    note = f"; {format_count(moved, 'heading')} will get the anchor of the original" if moved else ""
    return replace(report, problem=f"whole, so you can delete it{note}", is_own_page=True, is_whole=True)
