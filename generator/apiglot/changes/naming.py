"""Name the place of a change as the pages do.

in the model                               in reports
models.Team.name                           Team.name, or `Team (models).name` if another type is called Team
Payment.option2.iban                       Payment (card).iban
operations.put/lamps.body.color            PUT /lamps body.color, since the import made up the ID `put/lamps`
"""

import re
from collections import Counter

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.models import Index, ModelPair
from apiglot.changes.rest.operation_ids import has_derived_id
from apiglot.changes.wording import reword_types
from apiglot.model.api import CommonDefinition

_PART = re.compile(r"\Aresponse\.")
"""Matches the start of `response.200`, which is `response 200` in the path of an operation."""


class Namer:
    """Gives changes the names that the pages of two models show."""

    def __init__(self, models: ModelPair) -> None:
        self._models = models
        self._requests: dict[str, str] = {}
        """By made-up ID."""
        self._title_counts: dict[Index, Counter[str]] = {}
        """For each model, how many common types have each short name."""
        for index in (models.base, models.revision):
            for request, (operation, _) in index.operations.items():
                if has_derived_id(operation):
                    self._requests[operation.id] = request
            common = {page.definitions[0].name for page in index.pages.values() if isinstance(page, CommonDefinition)}
            self._title_counts[index] = Counter(index.definitions[name].short_name for name in common)

    def name(self, change: Change) -> Change:
        """Return a change with its `wording`, and so with the differences inside it."""
        change = reword_types(change, self._models.base.definitions, self._models.revision.definitions)
        wording = change.wording
        # The label of a change to operations depends on which of them are acknowledged, so it is not stored.
        if change.type and not change.operations:
            short_name, shown = self._name_type(change.type)
            rest = change.label.removeprefix(short_name)
            _, page = self._name_type(change.page)
            wording = replace(wording, type=shown, label=shown + rest if rest != change.label else "", page=page)
        return replace(change, wording=wording, differences=tuple(map(self.name, change.differences)))

    def _name_type(self, name: str) -> tuple[str, str]:
        """Return the name of a definition in labels and on its page, or two empty strings if no model has it."""
        index = self._models.revision if name in self._models.revision.pages else self._models.base
        if name not in index.pages:
            return "", ""
        definition, page = index.definitions[name], index.pages[name]
        shown = self._replace_id(definition.display_name)
        title = page.definitions[0].short_name
        is_ambiguous = self._title_counts[index][title] > 1
        # The pages of a type's versions have the same title, and show the version below it.
        qualifier = (page.package or page.version) if isinstance(page, CommonDefinition) else ""
        if is_ambiguous and qualifier and shown.startswith(title):
            shown = f"{title} ({qualifier}){shown.removeprefix(title)}"
        return definition.short_name, shown

    def _replace_id(self, name: str) -> str:
        """Return `GET /pets response 200` for `get/pets.response.200`. A path can have dots too."""
        operation_id = name
        while "." in operation_id:
            operation_id, _, _ = operation_id.rpartition(".")
            if operation_id in self._requests:
                part = _PART.sub("response ", name.removeprefix(f"{operation_id}."))
                return f"{self._requests[operation_id]} {part}"
        return name
