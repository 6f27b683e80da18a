"""The inputs of a project: settings, model, outline and catalogs, each read on first use."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from pathlib import Path

import msgspec

from apiglot.bundled import bundled_path
from apiglot.config import hidden, load_config
from apiglot.model.api import Api
from apiglot.model.files import load
from apiglot.model.hiding import Visible, visible, without_internal_texts, without_requests
from apiglot.model.overlay import Overlay, applied, follow_renames, load_overlays
from apiglot.pages.build import outline
from apiglot.pages.outline import Outline
from apiglot.pipeline.decoding import decoded
from apiglot.pipeline.languages import Languages
from apiglot.tree import read_tree


class Project:
    """One project, as it stands on disk when a run begins."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.config = load_config(root)
        self.languages = Languages(self)

    def _forget_model(self) -> None:
        """Drop everything that was read or computed, so that the next access sees the current files."""
        for name in tuple(vars(self)):
            if isinstance(getattr(type(self), name, None), cached_property):
                delattr(self, name)
        self.languages = Languages(self)

    @cached_property
    def model_files(self) -> Mapping[str, bytes]:
        """The files of the model folder, by path relative to it; overlays and schemas included."""
        return read_tree(self.root / self.config.paths.model, suffixes=(".yaml", ".yml", ".json"))

    @cached_property
    def model_texts(self) -> Mapping[str, str]:
        """The YAML files among them as text."""
        return decoded(self.model_files, self.config.paths.model)

    @cached_property
    def overlays(self) -> tuple[Overlay, ...]:
        """What people add over the model."""
        return follow_renames(self.imported, load_overlays(self.model_texts, folder=self.config.paths.model))

    @cached_property
    def imported(self) -> Api:
        """The model without its overlays: what an import replaces.

        Raises:
            ModelError: a file does not fit the model.
        """
        return load(self.model_texts, folder=self.config.paths.model)

    @cached_property
    def api(self) -> Api:
        """The model with its overlays.

        Raises:
            ModelError: a file does not fit the model, or an overlay meets nothing.
        """
        return applied(self.imported, self.overlays)

    @cached_property
    def visible(self) -> Visible:
        """The model without what `hide` and `operations` leave out, and the names of what `hide` does."""
        return self.visible_of(self.api)

    def readable(self, api: Api) -> Api:
        """A state of the model with what its texts say to readers."""
        return without_internal_texts(api) if self.config.texts.drop_internal else api

    def visible_of(self, api: Api) -> Visible:
        """The same of another state of the model."""
        api = self.readable(api)
        shown = visible(api, hidden(self.config.hide)) if self.config.hide else Visible(api=api)
        return shown if self.config.operations else msgspec.structs.replace(shown, api=without_requests(shown.api))

    @cached_property
    def outline(self) -> Outline:
        """The outline of the whole reference."""
        return outline(self.visible.api, self.config)

    @property
    def ships(self) -> bool:
        """Whether this is the project whose templates and catalogs ship with Apiglot."""
        return bundled_path("templates").resolve() == (self.root / "templates").resolve()

    @property
    def template_folders(self) -> tuple[Path, ...]:
        """Where templates are looked for: the project's own folder first, then the ones that ship."""
        return (self.root / self.config.paths.templates, bundled_path("templates"))


def below_repository(folder: Path) -> str:
    """Where a folder is in its git repository: `website/api/`; empty at the top, and outside of one."""
    folder = folder.resolve()
    top = next((each for each in (folder, *folder.parents) if (each / ".git").exists()), folder)
    return "".join(f"{part}/" for part in folder.relative_to(top).parts)


from apiglot.pipeline.languages import shipped_catalogs  # TEMP-ALIAS
from apiglot.pipeline.decoding import decoded_text  # TEMP-ALIAS
