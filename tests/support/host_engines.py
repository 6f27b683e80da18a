"""Build an export as the sites of operators do: with Sphinx and MyST, or with Hugo and the Docsy theme."""

import os
import sys
from pathlib import Path

import pytest

from tests.support.programs import run_program

DOCSY = Path(__file__).parents[2] / "build/docsy/node_modules"
_HUGO_SETTINGS = """\
baseURL: /docs/api/
title: Pottery
theme: "@docsy/theme"
themesDir: node_modules
markup: {goldmark: {renderer: {unsafe: true}}}
disableKinds: [taxonomy, term, rss, sitemap]
security: {http: {urls: none}}
"""


def build_sphinx(source: Path) -> Path:
    """Build a folder that has an export in `api/`, with default settings, and return the site. A warning fails."""
    (source / "conf.py").write_text('extensions = ["myst_parser"]\n', encoding="utf-8")
    (source / "index.rst").write_text("Home\n====\n\n.. toctree::\n   :glob:\n\n   api/**\n", encoding="utf-8")
    site = source.with_name(f"{source.name}-html")
    run_program(sys.executable, "-m", "sphinx", "-q", "-W", str(source), str(site), cwd=source)
    return site


def build_docsy(folder: Path) -> Path:
    """Build a folder that has exports below `content/docs/`, and return the site."""
    if not (DOCSY / "@docsy/theme").is_dir():
        pytest.skip("no Docsy; `npm install --prefix build/docsy @docsy/theme sass-embedded@1` brings it")
    (folder / "node_modules").symlink_to(DOCSY)
    (folder / "hugo.yaml").write_text(_HUGO_SETTINGS, encoding="utf-8")
    (folder / "content/docs/_index.md").write_text("---\ntitle: Documentation\n---\n", encoding="utf-8")
    run_program(sys.executable, "-m", "hugo", cwd=folder, PATH=f"{DOCSY / '.bin'}{os.pathsep}{os.environ['PATH']}")
    return folder / "public"
