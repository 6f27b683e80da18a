"""Find the model paths of a place in a source, and the overlay text that corrects that place.

Overlays name texts by their path in the model. One that rewords the field `name` of Pet also corrects the place
`components/schemas/Pet/properties/name/description`. A response that several operations share has one place but
several paths, so it changes only if overlays give all of them the same text.
"""

from collections.abc import Callable, Iterable, Mapping
from functools import cached_property

from apiglot.i18n.extraction.texts import TextPath
from apiglot.sources.positions import Positions
from apiglot.sources.prose.places import DISPLAY_NAME, REF, ProsePlace
from apiglot.text.origins import Origin, get_origins
from apiglot.workspace.abridging import abridge_model
from apiglot.workspace.model_state import ModelState
from apiglot.workspace.text_origins import index_paths, index_texts


class SourcePaths:
    """The paths and corrections of the places in a project's sources."""

    def __init__(self, project: ModelState, trace: Callable[[], Positions]) -> None:
        """`trace` imports the sources again, so it is called only when a position is needed."""
        self._project = project
        self._trace = trace
        self._applied: set[TextPath] = set()

    @cached_property
    def corrections(self) -> Mapping[TextPath, str]:
        """The texts that overlays change or add, by their path in the model."""
        if not self._project.overlays:
            return {}
        corrected = index_texts(self._project.api)
        return {path: text for path, text in corrected.items() if text != self._imported_texts.get(path)}

    def list_shown_paths(self, place: ProsePlace) -> list[TextPath]:
        """Return the paths of a place, including those that its text has only on pages."""
        return _find_tag_title(place) or self._sort_paths(self._shown_paths.get(place.origin, ()), place)

    def list_stored_paths(self, place: ProsePlace) -> list[TextPath]:
        """Return the paths of the texts that were imported from a place, or that an overlay can add there."""
        candidates = _find_tag_title(place) or self._sort_paths(self._stored_paths.get(place.origin, ()), place)
        # A text that is added to a path item would apply to all of its operations.
        if place.owner.kind == "path" and not place.text.strip():
            return []
        return [path for path in candidates if _has_same_text(place, self._imported_texts.get(path, ""))]

    def apply_correction(self, place: ProsePlace, paths: list[TextPath]) -> str:
        """Return the text of a place after the overlays, and record which corrections of its `paths` were used."""
        correction = self._find_correction(place, paths)
        if correction is None:
            return place.text
        self._applied.update(path for path in paths if self.corrections.get(path) == correction)
        return correction

    def list_unused_corrections(self) -> list[TextPath]:
        """Return the paths of the corrections that `apply_correction` has not used so far."""
        return sorted(self.corrections.keys() - self._applied)

    def _find_correction(self, place: ProsePlace, paths: list[TextPath]) -> str | None:
        """Return the overlay text that replaces the text of a place, or None."""
        if is_shared_by_operations(paths):
            return self._find_unanimous_correction(paths)

        # Inline items have two paths: as a type, and as a part of their field.
        written_here = [path for path in paths if self._is_written_at(path, place)]
        # The first path always counts: `_is_written_at` knows only types, not operations or parameters.
        direct_paths = paths[:1] + written_here
        for path in direct_paths:
            if path in self.corrections:
                return self.corrections[path]

        # The file of `allOf: [$ref: base.yaml]` is corrected through the types that inherit its fields.
        if REF in place.owner.trail and "allOf" in place.owner.trail:
            return self._find_unanimous_correction([path for path in paths if path not in direct_paths])
        return None

    def _find_unanimous_correction(self, paths: list[TextPath]) -> str | None:
        """Return the text that overlays give to all uses of a shared part, or None if they do not agree."""
        texts = {self.corrections.get(path) for path in paths}
        return texts.pop() if len(texts) == 1 else None

    def _sort_paths(self, paths: Iterable[TextPath], place: ProsePlace) -> list[TextPath]:
        """Return the paths of a place, with the texts that are written there before their copies."""
        return sorted(paths, key=lambda path: not self._is_written_at(path, place))

    def _is_written_at(self, path: TextPath, place: ProsePlace) -> bool:
        """Return whether a place is inside the schema of the path's type. That of an inherited field is not."""
        owner = self._positions.types.get(path.owner)
        return owner is not None and any(origin.contains(place.owner.origin) for origin in get_origins(owner.name))

    @cached_property
    def _positions(self) -> Positions:
        return self._trace()

    @cached_property
    def _shown_paths(self) -> Mapping[Origin, list[TextPath]]:
        """The model paths of each place, including those on pages. A REST parameter has one for each operation."""
        project, api = self._project, self._positions.api
        public = project.withhold_internal(api).api
        shown = abridge_model(public, project.config, project.edited_types).api
        return index_paths(self._positions, (api, shown), project.imported, by_use=True)

    @cached_property
    def _stored_paths(self) -> Mapping[Origin, list[TextPath]]:
        """The model paths of each place, as overlays name them. A parameter has the path of its key."""
        return index_paths(self._positions, [self._positions.api], self._project.imported, by_use=False)

    @cached_property
    def _imported_texts(self) -> Mapping[TextPath, str]:
        return index_texts(self._project.imported)


def is_shared_by_operations(paths: list[TextPath]) -> bool:
    """Return whether the paths of a place are copies in several operations, or in several responses of one."""
    if not paths or not paths[0].owner.startswith(("operations/", "operations.")):
        return False
    operations = {path.owner for path in paths if path.field == paths[0].field}
    # The part of a response starts like `response.404`.
    codes = {path.part.split(".")[1] for path in paths if path.part.startswith("response.")}
    return len(operations) > 1 or len(codes) > 1


def _has_same_text(place: ProsePlace, imported_text: str) -> bool:
    """Return whether a text of the model is still the one at a place, apart from white space."""
    written = " ".join(place.text.split())
    imported = " ".join(imported_text.split())
    if written and imported and place.key == "description":
        # The import joins some texts, and `drop_internal` shortens them.
        return imported.startswith(written) or written.startswith(imported)
    return imported == written


def _find_tag_title(place: ProsePlace) -> list[TextPath]:
    """Return the path of the tag's title that a place holds, or an empty list for any other place."""
    steps = [step for step in place.owner.trail if step != REF]
    match (*steps, place.key):
        case ("tags", name, key) if key == DISPLAY_NAME:
            part = f"tag.{name}.title"
        case ("tags", name, "summary") if DISPLAY_NAME not in place.owner.value:
            part = f"tag.{name}.title"
        case (key,) if key.endswith(DISPLAY_NAME):  # Operations use the tag, but `tags` does not declare it.
            part = f"tag.{place.text}.title"
        case _:
            return []
    return [TextPath(owner=f"sources/{place.owner.file.document.source}", part=part)]
