"""The files of a small site, and a check of them."""

from pathlib import Path

from apiglot.commands.checking.runner import run_checks
from apiglot.workspace.state import ProjectState

from tests.support.small_sources import write

BASE = "site_name: Shop\ntheme: {name: material}\nplugins: [search, apiglot]\n"
HOOK = """\
from mkdocs.structure.files import File

def on_files(files, config):
    files.append(File.generated(config, "gone.md", content="# Generated"))
"""
PAGE_HOOK = "def on_page_markdown(markdown, **_):\n    return markdown\n"
HOOKS = "hooks: [hook.py]\n"
MODEL = {
    "model/discovery.yaml": """\
title: Parcels
operations:
- {id: listParcels, tag: Parcels, method: GET, path: /parcels, parameters: [limit], responses: [{code: 204}]}
""",
    "model/parameters.yaml": "parameters: [{key: limit, name: limit, in: query, type: integer, description: A size.}]",
}


PROJECT = {
    **MODEL,
    "apiglot.yml": "locales: [en, uk]\n",
    "mkdocs.yml": BASE,
    "docs/en/index.md": "# Home\n",
    "docs/uk/index.md": "---\ntranslated_from: v5464a7bd\n---\n# Домівка\n",
}


def check(folder: Path, files: dict[str, str]) -> list[tuple[str, str, str, str]]:
    write(folder, PROJECT | files)
    findings = run_checks(ProjectState(folder), ("links",))
    return [(each.severity, each.check, f"{each.file}:{each.line}", each.advice) for each in findings]
