"""Check that the MkDocs configuration covers the locales in apiglot.yml."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from apiglot.i18n.checks.finding import Finding, finding_of
from apiglot.pipeline.project import Project


def check_mkdocs_config(project: Project) -> Iterator[Finding]:
    """Report locales on which apiglot.yml and the MkDocs configuration disagree."""
    codes = set(project.config.locale_codes)
    standing = {path.name.split(".")[1] for path in project.root.glob("mkdocs.*.yml")}
    for code in sorted(codes - standing):
        yield finding_of(
            "settings-apart", f"mkdocs.{code}.yml", "is missing, but apiglot.yml has the locale; run `apiglot update`"
        )
    for code in sorted(standing - codes):
        yield finding_of(
            "settings-apart",
            f"mkdocs.{code}.yml",
            "is for a locale that apiglot.yml does not have; add it there or delete it",
        )
    for code in sorted(codes):
        if not has_home_page(project, code):
            home = f"{project.config.paths.docs}/{code}/index.md"
            yield finding_of("settings-apart", home, "is missing, so the locale has no home page; run `apiglot update`")
    yield from _check_language_switcher(project.root / "mkdocs.yml", codes)


def has_home_page(project: Project, locale: str) -> bool:
    """Whether a locale has a home page, by one of the names that MkDocs knows."""
    folder = project.root / project.config.paths.docs / locale
    return any((folder / name).is_file() for name in ("index.md", "README.md"))


def _check_language_switcher(path: Path, codes: set[str]) -> Iterator[Finding]:
    if not path.is_file():
        yield finding_of("settings-apart", path.name, "is missing; `apiglot init` in another folder writes one to copy")
        return
    text = path.read_text(encoding="utf-8", errors="replace")
    # Where nothing is said of languages, the plugin says it.
    listed = set(re.findall(r"link: /([\w-]+)/", text)) if "alternate:" in text else codes
    for code in sorted(codes - listed):
        yield finding_of(
            "settings-apart",
            path.name,
            f"its `alternate` has no /{code}/; run `apiglot update`, or add the language there",
        )
    for code in sorted(listed - codes):
        yield finding_of(
            "settings-apart",
            path.name,
            f"its `alternate` has /{code}/, but apiglot.yml does not; add it there, or take it out here",
        )
