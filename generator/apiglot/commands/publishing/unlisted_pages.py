"""Find the generated pages that their folder's list lacks, and tell Apiglot's own from the user's copies.

A page that says `generated_by: apiglot` can be a copy that the user made. At a path that Apiglot gives to a page of the
model, or gave to one that an import removed, it is Apiglot's own.

So `storage/storage-class-v1.md` is Apiglot's if the model has or had that kind, and `storage/my-copy.md` is not. A
"stem" is such a path without its extension.
"""

import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from pathlib import Path

from apiglot.config import Output
from apiglot.document.rest.inline_types import shared_page_stem
from apiglot.document.rest.large_tags import name_operation_pages
from apiglot.document.structure.operation_titles import title_operations_by_path
from apiglot.document.structure.sitemap import ROOT, group_operations_by_page
from apiglot.document.structure.splitting import make_slugs
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import read_tree
from apiglot.model.api import Api
from apiglot.model.paths import Stems, former_operation_stem, iter_tag_stems
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.forwarding import is_forwarding_page

_FIXED_STEMS = ("changes", "discovery", "query-parameters")
_WEBSITE_STEMS = ("discovery-endpoints", "group-versions")
_INDEX_NAMES = ("index.md", "_index.md")
_SUBPAGE_TITLE = re.compile(r"^title: [\"']?\S+ (?P<field>[^\s\"']+)", re.MULTILINE)
"""`title: Pod spec.containers` in the front matter."""
_CONTINUATION = re.compile(r"[~/]part-\d+$")
"""The `~part-2` or `/part-2` of a page that continues another."""
_GO_TYPE = re.compile(r'^  import: "k8s\.io/(?P<package>\S+)"\s+kind: "(?P<name>\w+)"', re.MULTILINE)
"""`import: "k8s.io/api/core/v1"` above `kind: "Pod"`, in the front matter of a Hugo page."""
_TYPE_IN_GROUP = re.compile(r"definitions/(?P<group>[^-]+)-(?P<name>.+)-(?P<version>v\d\w*)")
"""`definitions/meta-object-meta-v1`, which Hugo exports call `definitions/object-meta-v1-meta`."""


def find_unlisted_pages(project: ProjectState, docs: Path, folder: str, known: Collection[str]) -> dict[str, bool]:
    """Return the generated pages in a reference folder that are not `known`, each with whether it is Apiglot's own."""
    pages = _read_generated_pages(docs, folder, known)
    stems = _list_stems(project) if pages else set()
    return {path: _is_own_page(path.removeprefix(f"{folder}/"), content, stems) for path, content in pages.items()}


def find_unlisted_exports(
    project: ProjectState, output: Output, root: Path, recognize: Callable[[], Collection[str]], known: Collection[str]
) -> dict[str, bool]:
    """Return the unlisted pages of an export. `recognize` and the model rule out other exports in its folder."""
    pages = _read_generated_pages(root, "", known)
    if not pages:
        return {}
    stems = _list_stems(project)
    if output.format == "hugo":
        stems |= {_rename_for_hugo(stem) for stem in stems} - {""}  # Only shared types are renamed.
        stems.update(_iter_website_stems(project.imported, pages.values()))
    folders = {stem.partition("/")[0] for stem in stems} | {group.folder for group in project.imported.groups}
    if output.format == "markdown" and output.by == "group":
        stems |= folders  # Each group is one file, which has the name of its folder.
    recognized = set(recognize())
    unlisted = {}
    for path, content in pages.items():
        if path in recognized or path.partition("/")[0] in folders:
            unlisted[path] = _is_own_page(path, content, stems)
    return unlisted


def find_unlisted_forwarding_pages(
    docs: Path, locale: str, generated_folders: Collection[str], known: Collection[str]
) -> dict[str, bool]:
    """Return the unlisted forwarding pages. Nothing records their earlier paths, so each may be a user's copy."""
    pages = read_tree(docs, locale, suffixes=(".md",), skip={*known, *generated_folders})
    return {path: False for path, content in pages.items() if is_forwarding_page(content)}


def _read_generated_pages(root: Path, folder: str, known: Collection[str]) -> dict[str, bytes]:
    pages = read_tree(root, folder, suffixes=(".md",), skip=known)
    return {path: content for path, content in pages.items() if is_generated_page(content)}


def _is_own_page(path: str, content: bytes, stems: set[str]) -> bool:
    stem = _CONTINUATION.sub("", path.removesuffix(".md"))
    folder, name = posixpath.split(path)
    if name in _INDEX_NAMES:
        # An index stands for the page that has its folder's name, or lists the pages in that folder.
        return folder in stems or any(known.startswith(f"{folder}/") for known in stems)
    if stem in stems:
        return True
    # A subpage is in a folder that is named after its parent page.
    return folder in stems and posixpath.basename(stem) == _name_subpage(content)


def _name_subpage(content: bytes) -> str | None:
    """Return the file name that goes with a title such as `Pod spec.containers`. The model does not record subpages."""
    title = _SUBPAGE_TITLE.search(content.decode(errors="replace"))
    return make_slugs([title["field"]])[0] if title else None


def _rename_for_hugo(stem: str) -> str:
    """Return the stem that a shared type has in a Hugo export, where its group comes last, or "" if it has no group."""
    parts = _TYPE_IN_GROUP.fullmatch(stem)
    if parts is None:
        return ""
    group = "" if parts["group"] == "core" else f"-{parts['group']}"
    return f"definitions/{parts['name']}-{parts['version']}{group}"


def _iter_website_stems(api: Api, pages: Iterable[bytes]) -> Iterator[str]:
    """Yield the stems that the pages of Kubernetes' own API can have in the layout of kubernetes.io."""
    from apiglot.document.website.names import parse_type_name  # noqa: PLC0415 - for exports only
    from apiglot.writers.exports.website_layout import website_stem  # noqa: PLC0415 - for exports only

    yield from _WEBSITE_STEMS
    for full_name in _iter_type_names(api, pages):
        if name := parse_type_name(full_name):
            yield website_stem(name, is_listed=True)
            yield website_stem(name, is_listed=False)


def _iter_type_names(api: Api, hugo_pages: Iterable[bytes]) -> Iterator[str]:
    """Yield the full names of the types that can have a page in the layout of kubernetes.io.

    That layout gives pages to types that have none in the model, so only the page itself names a removed one.
    """
    yield from (definition.name for definition in api.definitions())
    yield from (page.type for page in api.former)
    for content in hugo_pages:
        if go_type := _GO_TYPE.search(content.decode(errors="replace")):
            yield f"io.k8s.{go_type['package'].replace('/', '.')}.{go_type['name']}"


def _list_stems(project: ProjectState) -> set[str]:
    """Return the stems of the current, hidden, renamed and removed pages."""
    stems = {*_FIXED_STEMS, *_iter_stems(project.imported), *_iter_stems(project.api)}
    operation_pages = [stem for stem in stems if stem == "discovery" or stem.startswith("operations/")]
    return stems.union(map(shared_page_stem, operation_pages))


def _iter_stems(api: Api) -> Iterator[str]:
    yield from (stem for stem, _ in Stems(api).pages(api))
    yield from (page.stem for page in api.former)
    for operation in api.standalone_operations:
        yield from (stem for stem, _ in iter_tag_stems(operation))
        yield former_operation_stem(operation)
    for src_uri, operations in group_operations_by_page(api).items():
        tag_stem = src_uri.removeprefix(f"{ROOT}/").removesuffix(".md")
        slugs = name_operation_pages(anchor for _, _, anchor in title_operations_by_path(operations))
        yield from (f"{tag_stem}/{slug}" for slug in slugs.values())
