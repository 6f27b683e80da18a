"""What counts as proof that a file may be replaced or removed.

1. Its content has a signature of Apiglot.
2. It is in its folder's file list, if files of its kind have no signature. A translated document must also have been
   compared with its checksums, and so needs proof 4.
3. A signed file refers to it.
4. Nothing is lost: it is blank, its new version has all its lines, or Apiglot has stored its content (`Plan.taken_in`).
"""

from functools import cache
from pathlib import Path

from msgspec.structs import replace

from apiglot.errors import FileChangedError, OutputError
from apiglot.files.ownership.file_lists import FileLists, Listing
from apiglot.files.ownership.references import find_included_partials, find_schemas
from apiglot.files.ownership.signatures import is_signed
from apiglot.files.plan import Plan, read_files, refuse_to_overwrite


def require_proof(plan: Plan, top: Path) -> Plan:
    """Check every existing file that a plan would touch, and return a plan that expects the content that was checked.

    Args:
        plan: The changes.
        top: The resolved folder to which its paths are relative.

    Raises:
        OutputError: There is no proof for a file.
        FileChangedError: A file has changed since the plan read it.
    """
    if plan.edited:
        path, remedy = plan.edited[0]
        raise OutputError(remedy, where=path)

    replacements = dict.fromkeys(plan.removed, b"")
    replacements |= {file.path: file.content for file in (*plan.first, *plan.added, *plan.changed, *plan.last)}
    expected = dict(plan.read)
    proof = _Proof(top)
    # If the file system ignores case, a new file seems to exist while the one that it replaces does.
    removed_names = {path.casefold() for path in plan.removed}
    case_renames = {file.path for file in plan.added if file.path.casefold() in removed_names}
    taken_in = expected.keys() & set(plan.taken_in)

    unproven = []
    for path, content in read_files(top, replacements.keys() - case_renames).items():
        if content == replacements[path]:
            continue
        if path in expected and expected[path] != content:
            raise FileChangedError(where=path)
        has_proof = path in taken_in or proof.covers(path, content) or _keeps_all_lines(content, replacements[path])
        if not has_proof:
            unproven.append(path)
        expected[path] = content
    refuse_to_overwrite(unproven)
    # A plan can write a file list twice, before and after its changes, so no content is expected of it.
    file_lists = {file.path for file in (*plan.first, *plan.last)}
    read = tuple((path, content) for path, content in expected.items() if path not in file_lists)
    return replace(plan, read=read)


class _Proof:
    """The evidence in and around one folder."""

    def __init__(self, top: Path) -> None:
        self._top = top
        self._file_lists = FileLists()
        self._find_partials = cache(find_included_partials)
        self._find_schemas = cache(find_schemas)

    def covers(self, path: str, content: bytes) -> bool:
        """Return whether Apiglot wrote a file."""
        file = self._top / path
        if is_signed(file.as_posix(), content):
            return True
        if listings := list(self._file_lists.find_listings(file)):
            return any(map(_needs_no_signature, listings))
        return self._is_referenced(file)

    def _is_referenced(self, file: Path) -> bool:
        """Return whether a signed page includes a partial, or a signed `all.json` refers to a schema."""
        find = self._find_schemas if file.suffix == ".json" else self._find_partials
        # The locale's folder is one or two above the file's: `en/_partials/a.md`, `en/_partials/first/a.md`.
        for locale_folder in file.parents[1:3]:
            root = locale_folder.parent
            if file.relative_to(root).as_posix() in find(root, locale_folder.name):
                return True
        return False


def _needs_no_signature(listing: Listing) -> bool:
    """Return whether a line in a list is proof enough. A page without its signature is the user's, even if listed."""
    return listing.writer in ("schemas", "progress") or listing.folder.name == "_partials"


def _keeps_all_lines(old: bytes, new: bytes) -> bool:
    """Return whether the old lines are a subsequence of the new ones. Each `in` advances the iterator."""
    remaining = (line.rstrip() for line in new.splitlines())
    return all(line.rstrip() in remaining for line in old.splitlines() if line.strip())
