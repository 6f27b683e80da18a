"""Check that the MkDocs configuration covers the locales in apiglot.yml."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import yaml

from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.pipeline.project import ProjectState


def check_mkdocs_config(project: ProjectState) -> Iterator[Finding]:
    """Report locales on which apiglot.yml and the MkDocs configuration disagree."""
    codes = set(project.config.locale_codes)
    configured = {path.name.split(".")[1] for path in project.root.glob("mkdocs.*.yml")}
    for code in sorted(codes - configured):
        yield create_finding(
            "settings-apart", f"mkdocs.{code}.yml", "is missing, but apiglot.yml has the locale; run `apiglot update`"
        )
    for code in sorted(configured - codes):
        yield create_finding(
            "settings-apart",
            f"mkdocs.{code}.yml",
            "is for a locale that apiglot.yml does not have; add it there or delete it",
        )
    for code in sorted(codes):
        if not has_home_page(project, code):
            home = f"{project.config.paths.docs}/{code}/index.md"
            yield create_finding(
                "settings-apart", home, "is missing, so the locale has no home page; run `apiglot update`"
            )
    yield from _check_language_switcher(project.root / "mkdocs.yml", codes)


def has_home_page(project: ProjectState, locale: str) -> bool:
    """Whether a locale has a home page, by one of the names that MkDocs knows."""
    folder = project.root / project.config.paths.docs / locale
    return any((folder / name).is_file() for name in ("index.md", "README.md"))


def _check_language_switcher(path: Path, codes: set[str]) -> Iterator[Finding]:
    if not path.is_file():
        yield create_finding(
            "settings-apart", path.name, "is missing; `apiglot init` in another folder writes one to copy"
        )
        return
    listed = _read_switcher_locales(path)
    if listed is None:
        return
    for code in sorted(codes - listed):
        yield create_finding(
            "settings-apart",
            path.name,
            f"its `alternate` has no /{code}/; run `apiglot update`, or add the language there",
        )
    for code in sorted(listed - codes):
        yield create_finding(
            "settings-apart",
            path.name,
            f"its `alternate` has /{code}/, but apiglot.yml does not; add it there, or take it out here",
        )


def _read_switcher_locales(path: Path) -> set[str] | None:
    """Return the locales in `extra.alternate`, or None if the plugin fills it or the build will reject the file."""
    try:
        # Unlike MkDocs' loader, this one ignores tags such as `!!python/name`, so `check` runs no code.
        entries = yaml.load(path.read_bytes(), yaml.BaseLoader)["extra"]["alternate"]  # noqa: S506
        return {found[1] for entry in entries if (found := re.fullmatch(r"/([\w-]+)/", entry["link"]))}
    except (yaml.YAMLError, LookupError, TypeError, RecursionError):
        return None
