"""A plain MkDocs site that has become a project by the steps of the manual."""

import yaml
from apiglot import Project
from apiglot.site.records import MkDocsOptions

from tests.site.projects import write_files
from tests.support.guide_runner import blocks
from tests.support.programs import run_program
from tests.support.small_sources import LAMP

URL = "https://example.org/docs/api/en/latest/"
"""As on Read the Docs, the path has a language code."""
_OLD_SITE = {
    "mkdocs.yml": "site_name: Lamps\ntheme: {name: material, font: false}\nexclude_docs: secret*\ndraft_docs: draft*\n",
    ".gitignore": "",
    "docs/index.md": "# Lamps\n",
    "docs/faq.md": "---\nredirect_from: [old/питання.md]\n---\n\n# Questions\n\n## Fees\n",
    "docs/images/lamp.svg": "<svg/>",
    "docs/reference/index.md": "# Overview\n",
    "site/faq/index.html": "The old build",
}
_AWKWARD_PAGES = {
    "café menu.md": "# Menu\n",
    "100%.md": "# All\n",
    "demo.html": "<p>Demo</p>",
    "uk/visas.md": "# Visas\n",
    "_redirects.md": "# About redirects\n",
    "secret.md": "---\nredirect_from: [secret-plan.md]\n---\n\n# Secret\n",
    "draft.md": "# Draft\n",
}


def move_site(root):
    """Build the project into `site/`, and without directory URLs into `flat/`. Return the report of the latter."""
    crd = yaml.safe_load(LAMP)
    crd["spec"]["versions"].append(yaml.safe_load(LAMP)["spec"]["versions"][0] | {"name": "v1beta1", "storage": False})
    write_files(root, _OLD_SITE | {"crds/lamp.yaml": yaml.safe_dump(crd)})
    run_program("sh", "-ec", "git init --quiet; git add docs", cwd=root)
    for block in blocks("moving-a-site"):
        if block.title:
            with (root / block.title).open("a", encoding="utf-8") as file:
                file.write(block.text)
        elif block.language == "sh":
            run_program("sh", "-ec", block.text, cwd=root)

    write_files(root / "docs/en", _AWKWARD_PAGES)
    project = Project.load(root)
    assert project.build(strict=True, site_url=URL).published
    return project.build(
        strict=True, site_url=URL, site_dir=root / "flat", mkdocs=MkDocsOptions(use_directory_urls=False)
    )
