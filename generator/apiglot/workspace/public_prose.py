"""The prose of a project's sources as the site shows it. Unlike a `source` output, it obeys `hide` and `texts`."""

from __future__ import annotations

from functools import cached_property, partial

from apiglot.config import compile_globs
from apiglot.model.views.hiding import Visible
from apiglot.model.views.withholding import find_filtered_values
from apiglot.sources.prose.places import REF, Node, Place, ProseDocument, split_request
from apiglot.sources.prose.withholding import InternalParts
from apiglot.text.commonmark import copy_syntax
from apiglot.text.description import strip_internal_notes
from apiglot.workspace.abridging import hide_parts
from apiglot.workspace.source_prose import Prose, SourceProse

_OVERVIEW = ("info", "tag", "server", "variable", "security scheme")
"""`texts.drop_internal` leaves the texts of these alone."""


class PublicProse(SourceProse):
    """The REST documents of a project, for readers."""

    @cached_property
    def shown(self) -> Visible:
        """The model without its internal and hidden parts, before the layout changes it."""
        project = self._project
        api = project.internal.api
        return hide_parts(api, compile_globs(project.config.hide)) if project.config.hide else Visible(api=api)

    @cached_property
    def internal_parts(self) -> dict[ProseDocument, InternalParts]:
        """The parts that are marked `x-internal` or that `hide` names, for each document that may have some."""
        if not (self._hidden_names or self.shown.hidden_requests):
            return super().internal_parts
        obeys_marks = not self._project.config.show_internal
        values = find_filtered_values(self._project.api, self._hidden_names, obeys_marks=obeys_marks)
        found = {}
        for document in self.documents:
            found[document] = parts = InternalParts(
                document, values, is_hidden=partial(self._is_hidden, document), obeys_marks=obeys_marks
            )
            # Pages keep a field whose type is hidden, so such a type loses only its content.
            for node in document.iter_nodes():
                if node.kind == "schema" and self._is_hidden_type(document, node):
                    parts.remove(node)
        return found

    @cached_property
    def _hidden_names(self) -> frozenset[str]:
        return frozenset(self.shown.hidden)

    def _is_hidden(self, document: ProseDocument, node: Node) -> bool:
        """Return whether `hide` names an operation, a parameter or a field."""
        request, rest = split_request(node.trail)
        if node.kind == "operation":
            return not rest and request in self.shown.hidden_requests
        if node.kind == "parameter" and isinstance(node.pointer[-1], int):
            name = document.resolve(node).value.get("name")
            requests = [request] if request else self._list_requests(node)
            return bool(requests) and all(f"{each} {name}" in self.shown.hidden_requests for each in requests)
        if node.kind == "schema" and node.trail[-2:-1] == ("properties",):
            paths = self._model_places.find_paths(Place(node, "description", "", node.file, node.pointer), document)
            return any(path.field and f"{path.owner}.{path.field}" in self._hidden_names for path in paths)
        return False

    def _list_requests(self, parameter: Node) -> list[str]:
        """Return the shown operations that share a parameter of their path."""
        return [each.request for each in self.shown.api.discovery if (each.path,) == parameter.trail[1:2]]

    def _is_hidden_type(self, document: ProseDocument, node: Node) -> bool:
        is_named = node.trail[:-1] in (("components", "schemas"), ("definitions",))
        if not is_named and (not isinstance(node.value, dict) or REF in node.value):
            return False
        if node.trail[-3:-2] == ("allOf",) and node.trail[-1] == REF:
            return False  # The model joins a base in another file with the type, but the base may be shown itself.
        paths = self._model_places.find_paths(Place(node, "description", "", node.file, node.pointer), document)
        return any(not path.field and not path.part and path.owner in self._hidden_names for path in paths)

    def _read(self, place: Place, document: ProseDocument) -> Prose:
        prose = super()._read(place, document)
        if self._project.config.texts.drop_internal and place.owner.kind not in _OVERVIEW:
            english = copy_syntax(prose.english, strip_internal_notes(prose.english))
            return prose if english == prose.english else Prose(place, english)
        return prose
