"""Select the partials that are written: those that a generated page or a user's page includes.

A partial is the Markdown file of a shared parameter. Pages include it with `--8<--`, the marker of pymdownx.snippets.
"""

import re
from collections.abc import Container, Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import read_tree
from apiglot.workspace.site_settings import read_site_settings
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import find_partial_paths, is_partial

_FILE_NAME = re.compile(r"(?<![\w./-])[\w./-]+\.\w+")  # includes/paging.md
_INCLUDE_MARKER = b"8<"  # The middle of `--8<--`, whose number of dashes can vary.


def omit_unused_partials(project: ProjectState, rendered: Mapping[str, str]) -> dict[str, str]:
    """Return `rendered` without the partials that no page includes. Its keys are paths relative to docs/.

    A partial that one language includes is written in all, so that it is there when the page is translated.
    """
    used: set[str] = set()
    for text in (*rendered.values(), *_read_own_files(project, rendered)):
        used |= find_partial_paths(text)
    files = {}
    for path, text in rendered.items():
        _, _, path_in_locale = path.partition("/")
        if not is_partial(path) or path_in_locale in used:
            files[path] = text
    return files


def _read_own_files(project: ProjectState, generated: Container[str]) -> Iterator[str]:
    """Yield the user's pages that include something, and the files that they include, which can be outside docs/."""
    docs = project.root / project.config.paths.docs
    pages = read_tree(docs, suffixes=(".md", ".markdown"), skip=generated)
    pending = [page for page in pages.values() if _INCLUDE_MARKER in page and not is_generated_page(page)]
    folders = [docs, *_list_snippet_folders(project)] if pending else []
    seen_names = set(pages)
    while pending:
        text = pending.pop().decode(errors="replace")
        yield text
        # An include has several forms, so every file name counts. At worst, a partial is written in vain.
        for name in set(_FILE_NAME.findall(text)) - seen_names:
            seen_names.add(name)
            pending += _read_including_files(folders, name)


def _read_including_files(folders: list[Path], name: str) -> Iterator[bytes]:
    """Yield the content of the file `name` in each folder, if that file has an include marker.

    A name cannot leave its folder, as with the default `restrict_base_path` of pymdownx.snippets.
    """
    for folder in folders:
        file = folder / name
        # The build reports an included file that it cannot read.
        with suppress(OSError):
            if file.is_file() and file.resolve().is_relative_to(folder.resolve()):
                content = file.read_bytes()
                if _INCLUDE_MARKER in content:
                    yield content


def _list_snippet_folders(project: ProjectState) -> list[Path]:
    """Return the folders of `base_path` in the MkDocs settings of all locales."""
    bases = []
    for locale in project.config.locale_codes:
        with suppress(ConfigError):  # `check` and the build report it.
            bases += read_site_settings(project.root, locale, with_defaults=True).list_snippet_folders()
    names = dict.fromkeys(base for base in bases if isinstance(base, str))
    return [project.root / name.replace("$config_dir", ".") for name in names]
