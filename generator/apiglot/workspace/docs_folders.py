"""Find the docs folder of another site generator, to which the paths of adopted pages are relative."""

from __future__ import annotations

from pathlib import Path

from apiglot.workspace.state import ProjectState

_DOCUSAURUS_TRANSLATIONS = "docusaurus-plugin-content-docs/current"
_OTHER_NAMES = frozenset({"content", "doc", "source"})
"""The names that Hugo and Sphinx sites use if they have no `docs`."""


def find_docs_folder(folder: Path, project: ProjectState) -> Path:
    """Return the docs folder that contains a folder of pages, or that folder itself if there is none.

    The search ends at the top of the git repository or, without one, at the first folder that contains the project.
    """
    folder = folder.resolve()
    above = [folder, *folder.parents]
    top = next((each for each in above if (each / ".git").exists()), None)
    top = top or next((each for each in above if project.adoption_file.resolve().is_relative_to(each)), folder)
    candidates = above[: above.index(top) + 1]
    for each in candidates:
        if each.name == "docs" or each.match(_DOCUSAURUS_TRANSLATIONS):
            return each
    for each in candidates:
        is_locale = each.name in project.config.locale_codes and each.parent.name in _OTHER_NAMES
        if is_locale or each.name in _OTHER_NAMES:
            return each
    return folder
