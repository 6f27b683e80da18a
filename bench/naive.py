"""MkDocs configurations without Apiglot's plugin and theme overrides, which the canary compares with Zensical."""

from __future__ import annotations

import sys
from pathlib import Path

import yaml

FOLDER = "naive"


def prepare_builds(project: Path, locales: tuple[str, ...]) -> tuple[tuple[str, ...], ...]:
    """Write a configuration for each locale, and return the commands that build them."""
    shared = yaml.safe_load((project / "mkdocs.yml").read_text(encoding="utf-8"))
    return tuple(_prepare_build(project, locale, shared["markdown_extensions"]) for locale in locales)


def _prepare_build(project: Path, locale: str, extensions: object) -> tuple[str, ...]:
    name = f"{FOLDER}.{locale}.yml"
    settings = {
        "site_name": "naive",
        "docs_dir": f"docs/{locale}",
        "site_dir": f"{FOLDER}/{locale}",
        "exclude_docs": "_partials/\n",
        "theme": {"name": "material", "font": False, "language": locale},
        "plugins": ["search"],
        "markdown_extensions": extensions,
    }
    (project / name).write_text(yaml.safe_dump(settings, allow_unicode=True), encoding="utf-8")
    return (sys.executable, "-m", "mkdocs", "build", "--quiet", "--config-file", name)
