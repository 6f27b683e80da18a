"""Infer which Kubernetes releases a dependency update spans, from the fields that a CRD's embedded types gain.

If the base's newest field is from 1.28, and its PodSpec gains fields from 1.30 and 1.31, the update spans 1.30 and
1.31. A new marker, such as `required` or a default, is attributed to Kubernetes only if it dates from one of those.

An older marker may appear because the project used to remove it with a patch, and has lost that patch. This holds even
if the base has no marker of that kind at all, because an older generator looks like a patch that strips them all.
"""

from collections.abc import Mapping
from functools import cached_property

from apiglot.changes.verdicts.copies import Copy, find_copies
from apiglot.kubernetes.stages.tables import UNDATED
from apiglot.model.api import Api


class EmbeddedCopies:
    """The copies of Kubernetes types in one model, and what they show about the libraries that generated it."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self.copies: Mapping[str, Copy] = find_copies(api)

    @cached_property
    def dated_fields(self) -> Mapping[str, Mapping[str, int]]:
        """For each certain copy, the first release of each of its fields."""
        dated = {}
        for definition in self._api.definitions():
            copy = self.copies.get(definition.name)
            if copy and copy.is_certain:
                names = {field.name for field in definition.fields} & copy.original.fields.keys()
                dated[definition.name] = {name: copy.original.fields[name].first_at_path for name in names}
        return dated

    @cached_property
    def release(self) -> int:
        """The oldest Kubernetes release that has all the copied fields. The libraries may be newer."""
        first_releases = [release for fields in self.dated_fields.values() for release in fields.values()]
        return max(first_releases, default=UNDATED)


def list_crossed_releases(base: EmbeddedCopies, revision: EmbeddedCopies) -> range:
    """Return the releases that the revision's libraries have reached, and that the base's had not.

    Only a field that a copy gains shows that the base was older. A type that is newly embedded does not.
    """
    newer = []
    for name in base.dated_fields.keys() & revision.dated_fields.keys():
        for field, first_release in revision.dated_fields[name].items():
            is_gained = field not in base.dated_fields[name]
            if is_gained and first_release > base.release:
                newer.append(first_release)
    return range(min(newer), revision.release + 1) if newer else range(0)
