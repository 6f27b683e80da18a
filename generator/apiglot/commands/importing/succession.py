"""Recognize a source under a new name: the file of a newer release, or a folder that has moved.

Such a source keeps its stored name, so that it replaces its earlier content instead of being added beside it.

For example, `api-1.37.yaml` replaces the source `api-1.36.yaml` if it still has at least half of its kinds. As in git's
rename detection, similar content decides. The less the names have in common, the more content must match.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.importing.origins import LastImport, read_origins
from apiglot.commands.importing.other_apis import PROBE, RELEASE, describe_difference
from apiglot.commands.importing.tracking import is_in_repository, list_tracked_sources, list_vanished_sources
from apiglot.model.api import Api, Source
from apiglot.output import StatusLine, create_warning
from apiglot.sources import InputFile, Selector
from apiglot.workspace.state import ProjectState

_ANY_NUMBER = re.compile(r"[-_. ]?\(?v?\d+\)?", re.IGNORECASE)
"""Any number in a name, such as `-v2` or ` (1)`."""
_EXTENSION = re.compile(r"\.(?:json|ya?ml)\Z", re.IGNORECASE)
_HALF = 0.5


class _Content(NamedTuple):
    """What one source contributes to a model."""

    kinds: frozenset[tuple[str, str]]
    items: frozenset[object]
    """The kinds with their versions; without kinds the operations, and without those the types."""
    source: Source | None


class Succession:
    """Finds the sources of the model that newly named documents replace."""

    def __init__(self, project: ProjectState, documents: Sequence[InputFile], only: Sequence[Selector]) -> None:
        self._project = project
        self._documents = documents
        self._tracked = list_tracked_sources(project)
        self._vanished = list_vanished_sources(project)
        stored = [source.name for source in project.imported.sources]
        names = {document.source for document in documents}
        self._new_names = sorted({document.source for document in documents if document.location}.difference(stored))
        """The names that were taken from a file or a folder, and that the model does not have."""
        not_imported = [name for name in stored if name and name not in names]
        self._old_names = [name for name in not_imported if self._is_selected(name, only)]
        """The sources of the model that one of the new names may replace."""

    def _is_selected(self, source: str, only: Sequence[Selector]) -> bool:
        """Return whether the import covers all kinds of a source. Otherwise `--only` would mix two releases."""
        if not only:
            return True
        pages = [page for page in self._project.imported.resources if page.source == source]
        for page in pages:
            if not any(selector.selects(page) for selector in only):
                return False
        return bool(pages)

    def guess(self) -> dict[str, str]:
        """Map new names to stored ones by their spelling alone. A right guess saves importing the documents twice."""
        candidates = product(self._new_names, self._old_names)
        pairs = [(new, old) for new, old in candidates if self._has_similar_name(new, old, RELEASE)]
        return _keep_unambiguous(pairs)

    def confirm(self, imported: Api, guess: dict[str, str]) -> dict[str, str]:
        """Confirm the guessed source renames against a trial import. Return new names mapped to stored ones.

        The contents decide, so the result can also have renames that the guess missed.

        Args:
            imported: The model from importing the documents under the guessed names.
            guess: The result of `guess`.
        """
        if not (self._new_names and self._old_names):
            return {}
        before = {old: _describe_content(self._project.imported, old) for old in self._old_names}
        pairs = []
        for new in self._new_names:
            name = guess.get(new, new)
            after = _describe_content(imported, name)
            for old in self._old_names:
                is_other_api = describe_difference(self._project.imported, old, imported, name)
                if not is_other_api and self._continues(new, old, before[old], after):
                    pairs.append((new, old))
        return _keep_unambiguous(pairs)

    def rename(self, names: dict[str, str]) -> tuple[InputFile, ...]:
        """Return the documents under their stored names."""
        return tuple(
            replace(document, source=names.get(document.source, document.source)) for document in self._documents
        )

    def _continues(self, new: str, old: str, before: _Content, after: _Content) -> bool:
        """Return whether the source `new`, with the content `after`, is the next version of `old`."""
        shared = len(before.items & after.items)
        keeps_most_items = 2 * shared > len(before.items)
        # A release can move every kind to another version.
        share_of_kept_kinds = len(before.kinds & after.kinds) / max(len(before.kinds), 1)
        documents = [document for document in self._documents if document.source == new]
        # Standard input has no path, and is never a moved file.
        has_moved = old in self._vanished and all(document.path for document in documents)
        differs_only_in_release = self._has_similar_name(new, old, RELEASE)
        if differs_only_in_release or (has_moved and self._shares_a_file(documents, old)):
            return keeps_most_items or share_of_kept_kinds >= _HALF
        # Half is not enough here: a file with one of two kinds may be only a part of the missing source.
        if has_moved:
            return keeps_most_items or share_of_kept_kinds > _HALF
        # Files such as `kettle-v1.yaml` and `kettle-v2.yaml` may stand side by side, so the versions have to agree.
        is_alike = _is_other_release(before.source, after.source) or self._has_similar_name(new, old, _ANY_NUMBER)
        is_mostly_old = 2 * shared > len(after.items)
        return is_alike and keeps_most_items and is_mostly_old

    def _shares_a_file(self, documents: Sequence[InputFile], old: str) -> bool:
        files = read_origins(self._project).get(old, LastImport()).files
        return any(document.member in files for document in documents)

    def _has_similar_name(self, new: str, old: str, number: re.Pattern[str]) -> bool:
        """Return whether a name differs from that of a source, or of its files, only in its numbers."""
        old_spellings = [old, *self._tracked.get(old, ())]
        locations = {document.location for document in self._documents if document.source == new}
        new_spellings = {new, *locations}
        if old not in self._tracked:
            # In `operator/config/crd`, the first part may name someone's checkout, so also compare without it.
            old_spellings.append(old.split("/", 1)[-1])
            if not any(is_in_repository(self._project, location) for location in locations):
                new_spellings.add(new.split("/", 1)[-1])
        stripped = {_strip_numbers(name, number) for name in old_spellings}
        return any(_strip_numbers(spelling, number) in stripped for spelling in new_spellings)

    def describe(self, names: dict[str, str]) -> Iterator[StatusLine]:
        """Yield a line for each replaced source, and one more if the settings would undo the replacement."""
        for new, old in names.items():
            yield StatusLine(f"replaced: the source {old} with {new}; to keep both, give each its own project")
            if path := self._project.config.sources.get(old):
                yield create_warning(
                    f"apiglot.yml still reads {old} from {path}; change it, or the next import undoes this"
                )


def _is_other_release(old: Source | None, new: Source | None) -> bool:
    """Return whether two sources share a title but not a version. Public and internal editions share both."""
    return bool(old and new and old.title and old.title == new.title and old.version != new.version)


def _strip_numbers(name: str, number: re.Pattern[str]) -> str:
    return number.sub("", _EXTENSION.sub("", name))


def _keep_unambiguous(pairs: Sequence[tuple[str, str]]) -> dict[str, str]:
    new_names = [new for new, _ in pairs]
    old_names = [old for _, old in pairs]
    return {new: old for new, old in pairs if new_names.count(new) == old_names.count(old) == 1}


def _describe_content(api: Api, source: str) -> _Content:
    kinds = [page.gvk for page in api.resources if page.source == source]
    requests = [operation.request for operation in api.standalone_operations if operation.source == source]
    specific = [request for request in requests if not PROBE.search(request)]
    types = [page.definitions[0].name for page in api.common if page.source == source]
    return _Content(
        kinds=frozenset((kind.group, kind.kind) for kind in kinds),
        items=frozenset(kinds or specific or requests or types),
        source=next((candidate for candidate in api.sources if candidate.name == source), None),
    )
