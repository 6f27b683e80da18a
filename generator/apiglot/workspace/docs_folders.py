"""Find the docs folder of another site generator, to which the paths of adopted pages are relative."""

from __future__ import annotations

from pathlib import Path

from apiglot.workspace.state import ProjectState

_DOCUSAURUS_TRANSLATIONS = "docusaurus-plugin-content-docs/current"
_OTHER_NAMES = frozenset({"content", "doc", "source"})
"""The names that Hugo and Sphinx sites use if they have no `docs`."""


def find_docs_folder(folder: Path, project: ProjectState) -> Path:
    """Return the docs folder that contains a folder of pages, or that folder itself if there is none."""
    candidates = _list_enclosing_folders(folder, project)
    for each in candidates:
        if each.name == "docs" or each.match(_DOCUSAURUS_TRANSLATIONS):
            return each
    for each in candidates:
        is_locale = each.name in project.config.locale_codes and each.parent.name in _OTHER_NAMES
        if is_locale or each.name in _OTHER_NAMES:
            return each
    return candidates[0]


def is_in_sphinx_site(folder: Path, project: ProjectState) -> bool:
    """Return whether Sphinx builds the pages of a folder, by the `sphinx` setting or else by a `conf.py`."""
    if project.config.sphinx is not None:
        return project.config.sphinx
    return any((each / "conf.py").is_file() for each in _list_enclosing_folders(folder, project))


def _list_enclosing_folders(folder: Path, project: ProjectState) -> list[Path]:
    """Return a folder and its parents, up to the top of the git repository or else the first that has the project."""
    folder = folder.resolve()
    above = [folder, *folder.parents]
    top = next((each for each in above if (each / ".git").exists()), None)
    top = top or next((each for each in above if project.adoption_file.resolve().is_relative_to(each)), folder)
    return above[: above.index(top) + 1]
