"""Find the docs folder of another site generator, to which the paths of adopted pages are relative."""

from pathlib import Path

from apiglot.workspace.state import ProjectState

_DOCUSAURUS_TRANSLATIONS = "docusaurus-plugin-content-docs/current"
_OTHER_NAMES = frozenset({"content", "doc", "source"})
"""The names that Hugo and Sphinx sites use if they have no `docs`."""


def find_docs_folder(folder: Path, project: ProjectState) -> Path:
    """Return the docs folder that contains a folder of pages, or that folder itself if there is none."""
    candidates = _list_enclosing_folders(folder, project)
    for candidate in candidates:
        if candidate.name == "docs" or candidate.match(_DOCUSAURUS_TRANSLATIONS):
            return candidate
    for candidate in candidates:
        is_locale = candidate.name in project.config.locale_codes and candidate.parent.name in _OTHER_NAMES
        if is_locale or candidate.name in _OTHER_NAMES:
            return candidate
    return candidates[0]


def is_in_sphinx_site(folder: Path, project: ProjectState) -> bool:
    """Return whether Sphinx builds the pages of a folder, by the `sphinx` setting or else by a `conf.py`."""
    if project.config.sphinx is not None:
        return project.config.sphinx
    return any((parent / "conf.py").is_file() for parent in _list_enclosing_folders(folder, project))


def _list_enclosing_folders(folder: Path, project: ProjectState) -> list[Path]:
    """Return a folder and its parents, up to the top of the git repository or else the first that has the project."""
    folder = folder.resolve()
    folders = [folder, *folder.parents]
    for count, parent in enumerate(folders, 1):
        if (parent / ".git").exists():
            return folders[:count]
    for count, parent in enumerate(folders, 1):
        if project.adoption_file.resolve().is_relative_to(parent):
            return folders[:count]
    return [folder]
