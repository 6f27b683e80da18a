"""Messages -> locales/: pots and POs in canonical form, every translation in its place.

In: a Project. Out: a Plan for the project's folder, and what the merge did. Nothing is written here.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Literal

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.errors import ConfigError
from apiglot.i18n.catalogs import Layout, read_catalogs
from apiglot.i18n.checks.finding import Context
from apiglot.i18n.checks.pair import api_names
from apiglot.i18n.checks.shape import fixed
from apiglot.i18n.merge import LocaleReport, Merged, MergeReport, files, merged
from apiglot.i18n.po import Catalog
from apiglot.i18n.proposals import accepted, with_proposals
from apiglot.model.record import Record
from apiglot.output import counted
from apiglot.pipeline.project import Project, shipped_catalogs
from apiglot.tree import Plan, plan, read_tree


class UpdateOptions(Record, frozen=True, kw_only=True):
    """What a user asked of an update beside the merge."""

    fix: bool = False
    """Mend what is certain in translations."""
    proposals: str | None = None
    """A project whose translations are taken as proposals; empty: the ones that ship; None: none."""
    accept: tuple[str, ...] = ()
    """Domains, PO files or pages whose proposals are confirmed."""
    offer: bool = False
    """Count the proposals that there would be of the ones that ship, where none are taken."""


class Update(Record, frozen=True, kw_only=True):
    """What an update would do."""

    plan: Plan
    report: MergeReport
    offered: tuple[tuple[str, int], ...] = ()
    """(locale, messages without a translation that the ones that ship have one for), where there are any."""


def planned_update(project: Project, options: UpdateOptions | None = None) -> Update:
    """What `update` would do to the locales folder.

    Raises:
        CatalogError: a catalog cannot be read; nothing may be written then.
        ModelError: the model cannot be read.
    """
    options = options or UpdateOptions()
    catalogs = project.languages.catalogs.readable()
    result = merged(catalogs.pots, catalogs.catalogs, project.languages.messages, project.languages.layout)
    offered: tuple[tuple[str, int], ...] = ()
    if options.proposals is not None:
        result = _with_proposals(result, project, options.proposals)
    elif options.offer and not project.ships:
        offered = tuple(_offered(result, project))
    if options.accept:
        result = _accepted(result, project, options.accept)
    if options.fix:
        result = _mended(result)
    return Update(plan=catalogs_plan(project, result), report=result.report, offered=offered)


def catalogs_plan(project: Project, result: Merged) -> Plan:
    """What is to be written for the catalogs of a merge."""
    folder = project.config.paths.locales
    existing = read_tree(project.root, folder, suffixes=(".pot", ".po"))
    listed = tuple(f"{folder}/{locale}/LC_MESSAGES/" for locale in project.languages.targets)
    # Catalogs of a locale that apiglot.yml does not name may be somebody's work in waiting.
    ours = {path: data for path, data in existing.items() if path.endswith(".pot") or path.startswith(listed)}
    return plan(files(result), ours, lambda *_: True)


def _mended(result: Merged) -> Merged:
    """The catalogs with every mend that is certain."""
    catalogs = (catalog.mapped(partial(fixed, locale=catalog.locale)) for catalog in result.catalogs)
    return replace(result, catalogs=tuple(catalogs))


def _with_proposals(result: Merged, project: Project, other: str) -> Merged:
    root = Path(other) if other else bundled_path()
    found = read_catalogs(root, Layout(locales=project.languages.targets)).readable()
    if not found.pots:
        raise ConfigError("holds no locales/*.pot; name the folder of a project", where=str(root))
    return _with_catalogs(result, with_proposals(result.pots, result.catalogs, found.pots, found.catalogs), "proposed")


def _accepted(result: Merged, project: Project, sources: tuple[str, ...]) -> Merged:
    root = project.root.resolve()
    files = {source: Path(source).resolve() for source in sources}
    catalogs = accepted(
        result.catalogs,
        [file.relative_to(root).as_posix() if file.is_relative_to(root) else name for name, file in files.items()]
        + [*sources],
    )
    return _with_catalogs(result, catalogs, "accepted")


def _offered(result: Merged, project: Project) -> Iterator[tuple[str, int]]:
    shipped = shipped_catalogs(project.languages.targets, "*")
    filled = with_proposals(result.pots, result.catalogs, shipped.pots, shipped.catalogs)
    for report in _with_catalogs(result, filled, "proposed").report.locales:
        if report.proposed:
            yield report.locale, len(report.proposed)


def _with_catalogs(result: Merged, catalogs: tuple[Catalog, ...], what: Literal["proposed", "accepted"]) -> Merged:
    """A merge with other catalogs, whose report names the messages that have got a translation, or whose it is now."""
    found: dict[str, list[str]] = {}
    for before, after in zip(result.catalogs, catalogs, strict=True):
        for was, now in zip(before.entries, after.entries, strict=True):
            if (now.msgstr and not was.msgstr) if what == "proposed" else (was.fuzzy and not now.fuzzy):
                found.setdefault(after.locale, []).append(now.msgid)
    locales = tuple(replace(each, **{what: tuple(found.get(each.locale, ()))}) for each in result.report.locales)
    return replace(result, catalogs=catalogs, report=replace(result.report, locales=locales))


def update_lines(found: Update) -> Iterator[str]:
    """What a merge did, a line a locale, and what might be done next."""
    report = found.report
    yield f"{counted(len(report.added), 'new message')}, {len(report.removed)} gone"
    for locale in report.locales:
        yield from _locale_lines(locale)
    if found.offered:
        counts = ", ".join(f"{locale}: {count}" for locale, count in found.offered)
        advice = "`apiglot update --proposals` enters them, to be confirmed"
        yield f"translations that ship fit messages without one ({counts}); {advice}"


def _locale_lines(report: LocaleReport) -> Iterator[str]:
    counts = (
        (len(report.kept), "kept"),
        (len(report.carried), "kept through a change of form"),
        (len(report.fuzzy), "fuzzy after a change of substance"),
        (len(report.moved), "moved"),
        (len(report.returned), "came back"),
        (len(report.untranslated), "new"),
        (len(report.archived), "archived"),
        (len(report.proposed), "proposed by another project, to be confirmed"),
        (len(report.accepted), "confirmed"),
    )
    yield f"{report.locale}: " + (", ".join(f"{count} {word}" for count, word in counts if count) or "nothing to do")


def contexts(project: Project) -> Iterator[Context]:
    """What the checks of translations know beside the catalogs, of each locale."""
    api = project.api
    known = api_names(api)
    # The defining path of a message is the first.
    paths = {message.key: tuple(map(str, message.paths)) for message in project.languages.messages}
    kinds = tuple(sorted({resource.kind for resource in api.resources}))
    glossaries = {locale: project.languages.glossary(locale) for locale in project.languages.targets}
    for locale, glossary in glossaries.items():
        others = tuple((other, each) for other, each in glossaries.items() if other != locale)
        yield Context(locale=locale, names=known, glossary=glossary, others=others, paths=paths, fillers=kinds)
