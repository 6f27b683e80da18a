"""Find the facts that an overlay's `patch` or `badges` overrides, and that an import changes.

The baselines say whether the source changed, because the two models also differ by manual edits.
"""

from collections.abc import Iterator
from functools import cached_property
from typing import Any

from apiglot.kubernetes.badges.deciding import BadgeResolver
from apiglot.kubernetes.badges.record import STAGES, BadgeFact
from apiglot.model.api import Api, Definition, Field, Operation, Parameter
from apiglot.model.import_gaps import ImportGaps
from apiglot.model.overlays.baseline import Entries, ImportBaseline, digest_attributes
from apiglot.model.overlays.editor import OverriddenFact
from apiglot.model.overlays.outdated import PatchedKey, iter_patched_keys
from apiglot.model.overlays.overlay import (
    Content,
    EntryPath,
    OverlayFile,
    Target,
    follow_field_path,
    index_targets,
    split_model,
)
from apiglot.model.overlays.patches import to_data
from apiglot.model.storage.yaml_reader import join_pointer, parse_scalar_1_1, parse_scalar_1_2


class ImportSide:
    """The model before or after an import, without its overlays."""

    def __init__(self, api: Api, entries: Entries, baseline: ImportBaseline) -> None:
        self.api = api
        self.entries = entries
        self.baseline = baseline

    @cached_property
    def old_imports(self) -> set[str]:
        """The REST sources that were last imported before model format 10, which stored less of them."""
        return ImportGaps(self.api).without_zero_defaults

    @cached_property
    def _resolver(self) -> BadgeResolver:
        return BadgeResolver(self.api)

    @cached_property
    def _targets(self) -> dict[EntryPath, Target]:
        targets: dict[EntryPath, Target] = {("definitions", type_.name): type_ for type_ in self.api.definitions()}
        for content in split_model(self.api).values():
            for meanings in index_targets(content).values():
                targets |= meanings
        return targets

    def read_badges(self, location: EntryPath) -> dict[str, Any]:
        """Return what the schema and the description of an entry state, by the keys of an overlay's `badges`."""
        target = self._targets[location]
        stated: dict[str, Any] = {"required": getattr(target, "required", False) or None}
        for badge in self._resolve_badges(location):
            if badge.name in STAGES:
                stated["stage"] = badge.name
            else:
                stated[badge.name.replace("-", "_")] = badge.value.value if badge.value else True
        return stated

    def _resolve_badges(self, location: EntryPath) -> tuple[BadgeFact, ...]:
        match self._targets[location], self._targets[location[:2]]:
            case Field() as field, Definition() as owner:
                return self._resolver.for_field(field, owner)
            case Parameter() as parameter, _:
                return self._resolver.for_parameter(parameter)
            case Operation() as operation, _:
                return self._resolver.for_operation(operation)
            case Definition() as definition, _:
                kinds = (kind for kind in self.api.resources if kind.definitions[0] is definition)
                of_kind = self._resolver.for_resource(kind) if (kind := next(kinds, None)) else ()
                return (*self._resolver.for_definition(definition), *of_kind)
        return ()


def iter_overridden_facts(
    overlay: OverlayFile, content: Content, before: ImportSide, after: ImportSide
) -> Iterator[OverriddenFact]:
    """Yield each overridden fact that the source has changed. `content` is the model file after the import."""
    for fact in _iter_differences(overlay, content, before, after):
        if not _is_same_fact(fact.previous, fact.stated, has_gaps=bool(before.old_imports - after.old_imports)):
            yield fact


def _is_same_fact(previous: Any, stated: Any, *, has_gaps: bool) -> bool:
    """Return whether an older release may have stored `previous` for the same source, such as false for `NO`."""
    if isinstance(previous, dict) and isinstance(stated, dict):
        return all(_is_same_fact(previous.get(key), stated.get(key), has_gaps=has_gaps) for key in previous | stated)
    if isinstance(previous, list | tuple) and isinstance(stated, list | tuple) and len(previous) == len(stated):
        return all(_is_same_fact(old, new, has_gaps=has_gaps) for old, new in zip(previous, stated, strict=True))
    if isinstance(previous, int | float) and isinstance(stated, str):
        return previous in (parse_scalar_1_1(stated), parse_scalar_1_2(stated))
    return bool(previous == stated) or (previous is None and has_gaps)


def _iter_differences(
    overlay: OverlayFile, content: Content, before: ImportSide, after: ImportSide
) -> Iterator[OverriddenFact]:
    page = ("pages", content.definitions[0].name) if hasattr(content, "definitions") else ()
    for patched in iter_patched_keys(overlay.patch, to_data(content)):
        location = patched.location or page
        if _has_changed(patched, location, before, after):
            entry = before.entries.get(location)
            previous = entry.attributes.get(patched.key) if entry else None
            if patched.entry is None:  # A model omits `type: object`, but the record must differ from no type.
                previous = previous or patched.value
            yield OverriddenFact(patched.pointer, patched.value, previous, patched.stated)

    targets = index_targets(content)
    for name, badges in overlay.badges.items():
        for location in targets.get(name) or follow_field_path(name, content, after.api.definitions()):
            if _may_have_other_badges(location, before, after):
                previous, stated = before.read_badges(location), after.read_badges(location)
                for key, value in to_data(badges).items():
                    yield OverriddenFact(join_pointer(("badges", name, key)), value, previous.get(key), stated.get(key))


def _has_changed(patched: PatchedKey, location: EntryPath, before: ImportSide, after: ImportSide) -> bool:
    was, now = before.baseline.digests.get(location), after.baseline.digests.get(location)
    entry = before.entries.get(location)
    if patched.entry is None:
        # With one of these keys, the patch would add the entry again. Without, it is now an error.
        return was is not None and patched.key in ("type", "id")
    if was is None or now is None:
        # The source has gained an entry that the patch added, unless no earlier import says what it had.
        new = after.entries.get(location)
        if entry or not new:
            return False
        return new.page in before.baseline.digests if new.page else new.source in before.baseline.sources
    if was.get(patched.key) == now.get(patched.key):
        return False
    # After a manual edit, the source's previous value is unknown, and so is what the patch leaves out of it.
    is_unedited = entry is not None and digest_attributes(entry).get(patched.key) == was.get(patched.key)
    return is_unedited or patched.is_plain_correction


def _may_have_other_badges(location: EntryPath, before: ImportSide, after: ImportSide) -> bool:
    if location not in before.entries or location not in before.baseline.digests:
        return False
    # An unchanged field can get a badge from its type, or from the release of Kubernetes.
    is_unchanged = before.entries[location].attributes == after.entries[location].attributes
    return is_unchanged or before.baseline.digests[location] != after.baseline.digests.get(location)
