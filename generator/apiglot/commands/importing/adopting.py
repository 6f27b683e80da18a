"""Plan what `apiglot adopt` writes for the page of another generator. Existing entries are never changed.

For a page of crd-ref-docs at docs/api/spec.md, the file records the Go type of each field, and the new target of each
anchor. Builds then put a forwarding page at api/spec.md, so that old links keep working.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path
from urllib.parse import unquote

import msgspec

from apiglot.commands.importing.old_pages import Forward, Unmatched, match_old_page
from apiglot.commands.importing.type_comments import find_lost_comments
from apiglot.document.structure.forwarding import build_forwarding_pages
from apiglot.errors import ConfigError, ModelError
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import Plan, plan_files, read_files
from apiglot.model.overlays.adopted_comments import add_comments
from apiglot.model.overlays.adoption import ANCHOR, FORMAT, AdoptedType, Adoption, is_page_path, parse_adoption
from apiglot.model.storage.comments import copy_comments
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.storage.yaml_writer import dump_data
from apiglot.record import Record
from apiglot.workspace.docs_folders import find_docs_folder
from apiglot.workspace.state import ProjectState

_HEADER = """\
# Written by `apiglot adopt`, and yours to edit.
#   types: the Go type of each field, its comment where the CRDs lack that, and the descriptions of its values.
#   pages: the new place of each old anchor. It is a path, `index`, or null for none.
"""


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
    anchors: int = 0
    """The number of the page's anchors."""
    approximate_anchors: tuple[str, ...] = ()
    """The anchors that lead only to a type or field above their subject."""
    lost_anchors: tuple[str, ...] = ()
    """The anchors that lead nowhere."""
    external_anchors: tuple[str, ...] = ()
    """The anchors that lead to their type on another site, because it is inside a linked Kubernetes type."""
    lost_comments: tuple[str, ...] = ()
    """The names of the Go types whose comment the model lacks, wholly or in part, and no page shows."""
    kept_comments: tuple[str, ...] = ()
    """The names of the Go types whose comment the pages now take from `file`, wholly or in part."""
    field_descriptions: int = 0
    """The number of fields that the page describes and the model has."""
    lost_descriptions: int = 0
    """The number of such fields that have no description in the model."""


def plan_adoption(project: ProjectState, page: Path, path: str = "") -> Adopted:
    """Match an old page with the model, and plan the additions to the project's file.

    Args:
        project: The project.
        page: The file of the old page.
        path: Its path in the docs folder of the old site. Default: derived from the file's location.

    Raises:
        ApiglotError: The page is unreadable or describes another API, or the project's file is invalid.
    """
    old = match_old_page(page, project.api)
    path = path.removeprefix("./") or _derive_path(page, project)
    if not is_page_path(path):
        raise ConfigError(f"{path!r} is not the path of a page; use --path with one such as api/spec.md")
    targets: dict[str, str | None] = {}
    for forward in old.forwards:
        targets |= dict.fromkeys(filter(ANCHOR.fullmatch, forward.anchors), forward.target)
    new = Adoption(format=FORMAT, types=old.types, pages={path: targets})
    anchors = _classify_anchors(old.forwards, new, project)
    if old.redundant_anchors:
        # Site generators validate the links between their own pages, so those anchors must exist.
        unneeded = old.redundant_anchors - _find_linked_anchors(page, path, project)
        targets = {anchor: target for anchor, target in targets.items() if anchor not in unneeded}
    value_descriptions = [text for adopted in old.types.values() for text in adopted.values.values()]
    # A stored comment is not shown if its type is hidden, or is replaced by a link.
    shown = project.visible_of(add_comments(project.api, new)).api
    lost_comments = find_lost_comments(old.comments, project.api, shown)
    kept_comments = [name for name, adopted in old.types.items() if adopted.description and name not in lost_comments]
    return Adopted(
        plan=_plan_file(project, msgspec.structs.replace(new, pages={path: targets})),
        file=project.adoption_file,
        path=path,
        blocking=tuple(_find_blocking_files(project, path)),
        matched=old.matched,
        superseded=old.superseded,
        descriptions=sum(1 for text in value_descriptions if text),
        unmatched=old.unmatched,
        anchors=len(old.forwards),
        approximate_anchors=tuple(anchors["approximate"]),
        lost_anchors=tuple(anchors["lost"]),
        external_anchors=tuple(anchors["external"]),
        lost_comments=_shorten_names(lost_comments),
        kept_comments=_shorten_names(kept_comments),
        field_descriptions=len(old.described_fields),
        lost_descriptions=sum(not field.description for field in old.described_fields),
    )


def _shorten_names(full_names: list[str]) -> tuple[str, ...]:
    return tuple(name.rpartition(".")[2] for name in full_names)


def _find_linked_anchors(page: Path, path: str, project: ProjectState) -> set[str]:
    """Return the anchors that follow the name of an old page in the Markdown files of its docs folder."""
    file = page.resolve().with_suffix(".md")
    parts = Path(path).parts
    # If the file is `site/docs/api/spec.md` and `path` is `api/spec.md`, the docs folder is `site/docs`.
    is_in_place = file.parts[-len(parts) :] == parts
    docs = file.parents[len(parts) - 1] if is_in_place else find_docs_folder(file.parent, project)

    # A link to an index page can end with its folder.
    names = "|".join(map(re.escape, (Path(path).stem, file.parent.name)))
    # The anchor in `spec.md#kilnspec` or `spec/#kilnspec`.
    link = re.compile(rf"(?:{names})(?:\.\w+|/)?#([^\s)>\"']+)")
    anchors: set[str] = set()
    for other in chain(docs.rglob("*.md"), docs.rglob("*.mdx")):
        with suppress(OSError):  # The site cannot publish such a file either.
            anchors.update(map(unquote, link.findall(other.read_text(encoding="utf-8", errors="replace"))))
    return anchors


def _classify_anchors(forwards: tuple[Forward, ...], new: Adoption, project: ProjectState) -> dict[str, list[str]]:
    """List the anchors that are `lost`, `approximate` or `external` in the pages of the project's layout."""
    (page,) = build_forwarding_pages(new, project.visible, project.outline, project.config)
    links = {link.text: link for link in page.links}
    anchors: dict[str, list[str]] = {"lost": [], "approximate": [], "external": []}
    for forward in forwards:
        link = next((links[anchor] for anchor in forward.anchors if anchor in links), None)
        if link is None:
            anchors["lost"].append(forward.anchors[0])
        elif not forward.is_exact or link.text in page.approximate:
            anchors["approximate"].append(forward.anchors[0])
        elif link.url:
            anchors["external"].append(forward.anchors[0])
    return anchors


def _derive_path(page: Path, project: ProjectState) -> str:
    """Return a page's path in a locale of the project, or else in the docs folder around it, or else its name."""
    page = page.resolve().with_suffix(".md")
    codes = project.config.locale_codes if project.config.site else ()
    locale_folders = [(project.root / project.config.paths.docs / code).resolve() for code in codes]
    docs = next((folder for folder in page.parents if folder in locale_folders or folder.name == "docs"), None)
    return page.relative_to(docs or find_docs_folder(page.parent, project)).as_posix()


def _find_blocking_files(project: ProjectState, path: str) -> Iterator[Path]:
    if not project.config.site:
        return
    for code in project.config.locale_codes:
        file = project.root / project.config.paths.docs / code / path
        if file.is_file() and not is_generated_page(file.read_bytes()):
            yield file


def _plan_file(project: ProjectState, new: Adoption) -> Plan:
    """Add the types, descriptions and anchors that the file lacks, and keep its YAML comments."""
    folder, name = project.adoption_file.parent, project.adoption_file.name
    existing = read_files(folder, [name])
    old_text = decode_unicode(existing.get(name, b""), where=project.adoption_name, error=ModelError)
    old = parse_adoption(old_text, project.adoption_name)
    pages = {path: new.pages.get(path, {}) | old.pages.get(path, {}) for path in (*old.pages, *new.pages)}
    types = new.types | {name: _add_comment(entry, new.types.get(name)) for name, entry in old.types.items()}
    merged = Adoption(format=FORMAT, types=dict(sorted(types.items())), pages=pages)
    if (merged.types, merged.pages) == (old.types, old.pages):
        return Plan(unchanged=1)
    text = dump_data(msgspec.to_builtins(merged))
    desired = {name: copy_comments(old_text, text) if old_text else _HEADER + text}
    return plan_files(desired, existing, taken_in=existing)


def _add_comment(entry: AdoptedType, new: AdoptedType | None) -> AdoptedType:
    """Return an entry of the adoption file with the Go comment from a newly adopted page, unless it has a comment.

    Format 1 of that file stored no comments, so adopting the same page again adds them.
    """
    if new is None or new.description is None or entry.description is not None:
        return entry
    return msgspec.structs.replace(entry, description=new.description, part_paths=entry.part_paths or new.part_paths)
