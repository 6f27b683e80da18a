"""Find the host's files in a language's folder: docs/en/CNAME becomes /en/CNAME, where no host looks for it."""

import os
from collections.abc import Iterator, Mapping

from apiglot.commands.checking.site.files import LocaleFiles
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.listing.host_files import list_host_files
from apiglot.workspace.state import ProjectState

_USEFUL_IN_A_LANGUAGE = ("favicon.ico", "llms.txt")
"""`theme.favicon` names a file of the language's folder, and each language has an llms.txt."""


def check_host_files(project: ProjectState, locales: Mapping[str, LocaleFiles]) -> Iterator[Finding]:
    """Warn about each such file that the docs folder itself lacks."""
    docs = project.root / project.config.paths.docs
    for locale, files in locales.items():
        for name in list_host_files(docs / locale, project.root):
            if name in _USEFUL_IN_A_LANGUAGE or os.path.lexists(docs / name) or files.settings.is_withheld(name):
                continue
            advice = f"works only at the root of the site; move it to {files.locate(name)}"
            yield create_finding("host-file-misplaced", files.locate(f"{locale}/{name}"), advice)
