"""What checks find, and which findings a project accepts.

The family modules (code.py, meaning.py, uk.py, ...) yield a `Hit` for each defect of one message; locale.py places the
hits. The result is a `Finding`, which every report and the exit code read. A `Context` is what a family may know of a
locale beside the message; an `Ignore` is a finding that apiglot.yml accepts.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any, NamedTuple, TypeVar, cast

import msgspec

from apiglot.config import Ignore, language_of
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.checks.registry import CHECKS, SEVERITIES, Severity
from apiglot.i18n.glossary import Glossary
from apiglot.i18n.po import MessageKey
from apiglot.model.record import Record


class Finding(Record, frozen=True, kw_only=True):
    """One defect, with its place. `finding_of` makes it, so that there is none whose check is not registered."""

    check: str
    """The id of a check."""
    severity: Severity
    locale: str = ""
    """Empty for a pot and for apiglot.yml."""
    file: str
    """Relative to the project."""
    line: int = 0
    """Of the msgid, counted from 1; 0 when the whole file is meant."""
    path: str = ""
    """Where in the API the text stands: `io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:2`."""
    msgid: str = ""
    text: str = ""
    """A piece of the msgstr, the defect between ⟦ and ⟧; empty when there is nothing to show."""
    advice: str
    """What is wrong and what to do."""
    detail: tuple[str, ...] = ()
    """Lines that show it: a short unified diff."""


def finding_of(check: str, file: str, advice: str = "", **place: Any) -> Finding:
    """A defect of a file; `advice` where the sentence of the check has placeholders, `place` as a Finding names it."""
    known = CHECKS[check]
    return Finding(check=check, severity=known.severity, file=file, advice=advice or known.message, **place)


class Hit(NamedTuple):
    """One defect of one message, before it is placed."""

    check: str
    """The id of a check."""
    advice: str
    start: int
    end: int
    """The piece of the msgstr that is meant; both 0 when it is the whole."""


def hit(check: str, start: int = 0, end: int = 0, **values: object) -> Hit:
    """A defect, its place in the msgstr, and the values of its sentence."""
    return Hit(check, CHECKS[check].message.format(**values), start, end)


def finding_order(finding: Finding) -> tuple[str, int, str, str, int, str, str]:
    """The order in which findings are reported: by locale, then the gravest first, by check, file and line."""
    rank = SEVERITIES.index(finding.severity)
    return (finding.locale, rank, finding.check, finding.file, finding.line, finding.msgid, finding.advice)


_AROUND = 28


def snippet(text: str, start: int, end: int) -> str:
    """A piece of a text on one line, with the defect marked; the opening of the text when no piece is meant."""
    if end <= start:
        opening = " ".join(text.split())
        return opening if len(opening) <= 3 * _AROUND else opening[: 3 * _AROUND].rstrip() + "…"
    before, after = text[max(0, start - _AROUND) : start], text[end : end + _AROUND]
    left = "…" if start > _AROUND else ""
    right = "…" if end + _AROUND < len(text) else ""
    return f"{left}{before}⟦{text[start:end]}⟧{after}{right}".replace("\n", " ")


Made = TypeVar("Made")
"""What a family of checks makes of a glossary."""


class Context(Record, frozen=True, kw_only=True, dict=True):
    """What the checks know of a locale beside its catalogs."""

    locale: str
    names: Names = Names()
    glossary: Glossary = Glossary()
    others: tuple[tuple[str, Glossary], ...] = ()
    """The glossaries of the project's other locales, by locale."""
    paths: Mapping[MessageKey, tuple[str, ...]] = msgspec.field(default_factory=dict)
    """Every path of a message, the defining one first, as the pot lists them."""
    fillers: tuple[str, ...] = ()
    """Names that fill placeholders: the kinds of the API."""
    house_style: bool = False
    """Whether the built-in glossary and the stylistic checks apply."""
    publish_drafts: bool = False

    @cached_property
    def language(self) -> str:
        """`uk` of `uk-UA`."""
        return language_of(self.locale)

    def index(self, make: Callable[[Glossary], Made]) -> Made:
        """What a family of checks makes of the glossary, made once: `context.index(TermIndex)`."""
        if make not in self._indexes:
            self._indexes[make] = make(self.glossary)
        return cast("Made", self._indexes[make])

    @cached_property
    def _indexes(self) -> dict[object, object]:
        return {}

    def path(self, key: MessageKey) -> str:
        """The defining path of a message; empty when it is not known."""
        return next(iter(self.paths.get(key, ())), "")


_SETTINGS = "apiglot.yml"


def kept(
    findings: Iterable[Finding],
    ignores: tuple[Ignore, ...],
    paths: Mapping[str, tuple[str, ...]],
    ids: Collection[str],
) -> tuple[Finding, ...]:
    """The findings that no ignore accepts, and a finding for each ignore of no use, in the order of reports.

    `paths` has every path of a msgid, since an ignore may name any of them; ignores of checks that are not in `ids` are
    none of these findings' business.
    """
    valid = [ignore for ignore in ignores if ignore.id in ids and ignore.reason.strip()]
    used: set[Ignore] = set()
    stay = []
    for finding in findings:
        accepted = [ignore for ignore in valid if _accepts(ignore, finding, paths.get(finding.msgid, ()))]
        used.update(accepted)
        if not accepted:
            stay.append(finding)
    for ignore in ignores:
        if ignore.id not in CHECKS:
            what = f"the ignore of {ignore.path} names a check {ignore.id!r}, which there is not; correct it"
            stay.append(finding_of("ignore-wrong", _SETTINGS, what))
        elif ignore.id in ids and not ignore.reason.strip():
            what = f"the ignore of {ignore.id} at {ignore.path} gives no reason; say why, or take it out"
            stay.append(finding_of("ignore-wrong", _SETTINGS, what))
        elif ignore.id in ids and ignore not in used:
            advice = CHECKS["ignore-unused"].message.format(path=ignore.path, check=ignore.id)
            stay.append(finding_of("ignore-unused", _SETTINGS, advice))
    return tuple(sorted(stay, key=finding_order))


def _accepts(ignore: Ignore, finding: Finding, paths: tuple[str, ...]) -> bool:
    places = (finding.file, finding.path, *paths)
    return ignore.id == finding.check and any(fnmatchcase(place, ignore.path) for place in places if place)
