"""Compare a translated file with its original in everything but the wording.

Once the file is deleted, its page takes all of that from the original, so each difference is something to lose.
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import zip_longest

from markdown.extensions.toc import slugify

from apiglot.harvest.guides.layout import remove_layout
from apiglot.harvest.guides.texts import BLOCK, Line, SplitFile
from apiglot.harvest.results import Drift
from apiglot.output import format_count

_EXCERPT = 60


def describe_mismatch(original: SplitFile, translation: SplitFile) -> str:
    """Return where the kinds of the blocks first differ, or "" if the blocks can be paired by position."""
    for source, text in zip_longest(original.blocks, translation.blocks):
        if source and text and source.kind == text.kind:
            continue
        counts = f"it has {format_count(len(translation.blocks), 'block')} and the original {len(original.blocks)}"
        own = f"{text.kind} ({text.label})" if text else "end"
        other = f"{source.kind} ({source.label})" if source else "end"
        return f"{counts}; the first difference is its {own} against the original's {other}"
    return ""


def has_displaced_blocks(original: SplitFile, translation: SplitFile) -> bool:
    """Return whether a block is in another column, on another side of a sample, or among other marks."""
    changes = _compare_rest(original, translation)
    return any(BLOCK in line.text for removed, added in changes for line in (*removed, *added))


def find_drift(original: SplitFile, translation: SplitFile) -> Iterator[Drift]:
    """Yield the differences that no message can hold. The two pages must have the same kinds of blocks."""
    yield from _compare_front_matter(original, translation)
    for removed, added in _compare_rest(original, translation):
        for line in added:
            yield Drift(label=f"line {line.number}", why=f"not taken: “{_shorten(line)}”")
        if not added:
            for line in removed:
                yield Drift(label=f"the original's line {line.number}", why=f"the file lacks “{_shorten(line)}”")
    for source, text in zip(original.blocks, translation.blocks, strict=True):
        anchor = source.anchor or slugify(source.wording, "-")
        if text.anchor and text.anchor != anchor:
            yield Drift(label=text.label, why=f"the anchor #{text.anchor} would become that of the original")


def _compare_front_matter(original: SplitFile, translation: SplitFile) -> Iterator[Drift]:
    for name, text in translation.meta_texts.items():
        if name not in original.meta_texts:
            yield Drift(label=text.label, why=f"not taken: the original has no `{name}` to translate")
    for name in sorted(original.other_meta.keys() | translation.other_meta.keys()):
        if name not in translation.other_meta:
            yield Drift(label="front matter", why=f"the file lacks the original's `{name}`")
        elif original.other_meta.get(name) != translation.other_meta[name]:
            yield Drift(label="front matter", why=f"not taken: `{name}`")


def _compare_rest(original: SplitFile, translation: SplitFile) -> Iterator[tuple[Sequence[Line], Sequence[Line]]]:
    """Yield each run of the original's lines that the translation replaces, with its replacement."""
    old_lines, new_lines = remove_layout(original.rest), remove_layout(translation.rest)
    old, new = [line.comparable for line in old_lines], [line.comparable for line in new_lines]
    for tag, old_start, old_end, start, end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag != "equal":
            removed, added = old_lines[old_start:old_end], new_lines[start:end]
            yield [line.written for line in removed], [line.written for line in added]


def _shorten(line: Line) -> str:
    text = line.text.strip().replace(BLOCK, "…")
    return text if len(text) <= _EXCERPT else f"{text[: _EXCERPT - 1]}…"
