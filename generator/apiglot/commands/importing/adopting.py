"""Plan what `apiglot adopt` writes for the page of another generator. Existing entries are never changed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path

import msgspec

from apiglot.errors import ConfigError, ModelError, SourceError
from apiglot.file_plan import Plan, is_generated_page, plan_files, read_files
from apiglot.harvest.files import read_text
from apiglot.harvest.go_matching import Match, match_go_types
from apiglot.harvest.go_types import GoPage, GoType, read_go_page
from apiglot.model.adoption import ANCHOR, FORMAT, INDEX, AdoptedType, Adoption, is_page_path, parse_adoption
from apiglot.model.comments import copy_comments
from apiglot.model.encoding import decode_unicode
from apiglot.model.yaml_writer import dump_data
from apiglot.record import Record
from apiglot.workspace.state import ProjectState

_HEADER = """\
# Written by `apiglot adopt`, and yours to edit.
#   types: the Go type of each field, and the descriptions of its values.
#   pages: the new place of each old anchor. It is a path, `index`, or null for none.
"""
_Matches = Mapping[str, list[Match]]


class Unmatched(Record, frozen=True, kw_only=True):
    """A type of the old page that the model lacks."""

    name: str
    reason: str
    descriptions: int
    """The number of its values' descriptions, which are not brought along."""


class Adopted(Record, frozen=True, kw_only=True):
    """The result of adopting one page."""

    plan: Plan
    """The change to `file`, relative to its folder."""
    file: Path
    path: str
    """The path of the forwarding page in the docs folder."""
    blocking: tuple[Path, ...]
    """The files that are where the project's own site needs the forwarding page."""
    matched: int
    """The number of types that the model has."""
    superseded: int
    """The number of types of versions that the model lacks, whose anchors lead to the preferred version."""
    descriptions: int
    """The number of descriptions of enum values."""
    unmatched: tuple[Unmatched, ...]


def plan_adoption(project: ProjectState, page: Path, path: str = "") -> Adopted:
    """Match an old page with the model, and plan the additions to the project's file.

    Args:
        project: The project.
        page: The file of the old page.
        path: Its path in the docs folder of the old site. Default: derived from the file's location.

    Raises:
        ApiglotError: The page is unreadable or has no kind of the model, or the project's file is invalid.
    """
    old = _read_page(page)
    path = path.removeprefix("./") or _derive_path(page, project)
    if not is_page_path(path):
        raise ConfigError(f"{path!r} is not the path of a page; use --path with one such as api/spec.md")
    matches = match_go_types(old.types, project.api)
    if not matches:
        packages = ", ".join(dict.fromkeys(each.package for each in old.types))
        raise SourceError(f"the model has none of its kinds; import the CRDs of {packages} first", where=str(page))
    types = dict(_iter_adopted_types(old, matches))
    anchors = dict(_iter_anchors(old, matches))
    unmatched = [each for each in old.types if each.full_name not in matches]
    superseded = sum(found[0].role == "successor" for found in matches.values())
    return Adopted(
        plan=_plan_file(project, Adoption(format=FORMAT, types=types, pages={path: anchors})),
        file=project.adoption_file,
        path=path,
        blocking=tuple(_find_blocking_files(project, path)),
        matched=len(matches) - superseded,
        superseded=superseded,
        descriptions=sum(bool(text) for each in types.values() for text in each.values.values()),
        unmatched=tuple(map(_explain_unmatched, unmatched)),
    )


def _read_page(page: Path) -> GoPage:
    if not page.is_file():
        raise SourceError("no such file; pass the page that the other generator wrote", where=str(page))
    text, problem = read_text(page)
    old = read_go_page(text)
    if not old.types:
        expected = "has no Go types; pass the Markdown of crd-ref-docs, or the HTML of gen-crd-api-reference-docs"
        raise SourceError(problem if problem and not text else expected, where=str(page))
    return old


def _derive_path(page: Path, project: ProjectState) -> str:
    """Return a page's path in a locale of the project, or else below the nearest folder `docs`, or else its name."""
    page = page.resolve().with_suffix(".md")
    own = [(project.root / project.config.paths.docs / code).resolve() for code in project.config.locale_codes]
    docs = next((folder for folder in page.parents if folder in own or folder.name == "docs"), page.parent)
    return page.relative_to(docs).as_posix()


def _find_blocking_files(project: ProjectState, path: str) -> Iterator[Path]:
    for code in project.config.locale_codes if project.config.site else ():
        file = project.root / project.config.paths.docs / code / path
        if file.is_file() and not is_generated_page(path, file.read_bytes()):
            yield file


def _iter_adopted_types(old: GoPage, matches: _Matches) -> Iterator[tuple[str, AdoptedType]]:
    for go_type in old.types:
        found = [match for match in matches.get(go_type.full_name, ()) if match.path.fields]
        values = dict(go_type.values) if any(text for _, text in go_type.values) else {}
        paths = sorted(str(match.path) for match in found if match.role == "own")
        key_paths = sorted(str(match.path) for match in found if match.role == "key" and values)
        if paths or key_paths:
            yield go_type.full_name, AdoptedType(paths=tuple(paths), key_paths=tuple(key_paths), values=values)


def _iter_anchors(old: GoPage, matches: _Matches) -> Iterator[tuple[str, str | None]]:
    owners = (*old.other_anchors, *((anchor, each.full_name) for each in old.types for anchor in each.anchors))
    for anchor, name in owners:
        if ANCHOR.fullmatch(anchor):
            yield anchor, str(matches[name][0].path) if name in matches else None if name else INDEX


def _explain_unmatched(go_type: GoType) -> Unmatched:
    reason = "the model has no field of this type" if go_type.appears_in else "no kind of the model uses it"
    descriptions = sum(bool(text) for _, text in go_type.values)
    return Unmatched(name=go_type.full_name, reason=reason, descriptions=descriptions)


def _plan_file(project: ProjectState, new: Adoption) -> Plan:
    """Add the types and anchors that the file lacks, and keep its comments."""
    folder, name = project.adoption_file.parent, project.adoption_file.name
    existing = read_files(folder, [name])
    old_text = decode_unicode(existing.get(name, b""), where=project.adoption_name, error=ModelError)
    old = parse_adoption(old_text, project.adoption_name)
    pages = {path: new.pages.get(path, {}) | old.pages.get(path, {}) for path in (*old.pages, *new.pages)}
    merged = Adoption(format=FORMAT, types=dict(sorted((new.types | old.types).items())), pages=pages)
    if merged == old:
        return Plan(unchanged=1)
    text = dump_data(msgspec.to_builtins(merged))
    return plan_files({name: copy_comments(old_text, text) if old_text else _HEADER + text}, existing, lambda *_: True)
