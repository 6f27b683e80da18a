"""The smallest project with each thing that 0.11.0 was the first to store. freeze.py makes it with that release."""

import re
import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_7 import acknowledge_break

INPUTS = Path(__file__).parent / "inputs-0.11"
INHERITED = {"The shelf of the item.": "Полиця примірника."}
WELCOME = "Get a library card first."


def make_project_of_0_11(project, run):
    """Store the fallback, a current and an old page checksum, a written home page and a subtype without copies."""
    shutil.copy(INPUTS / "api.yaml", project)
    # Esperanto has no built-in labels, so the project gets a catalog of them.
    run("init . api.yaml --locales en,uk,eo --title Library")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    write(project / "docs/en/index.md", f"{(project / 'docs/en/index.md').read_text()}\n{WELCOME}\n")
    run("sync")
    for msgid, msgstr in INHERITED.items():
        edit_entry(project, msgid, msgstr)
    for page, line in re.findall(r"(docs/uk/guides/\w+\.md).*?(translated_from: v\w+)", run("check"), re.DOTALL):
        replace_text(project / page, "translated_from:", line)
    replace_text(project / "docs/en/guides/fees.md", "one coin", "two coins")

    shutil.copy(project / "api.yaml", project / "before.yaml")
    write(project / "api.yaml", re.sub(r".* delete:.*\n", "", (project / "api.yaml").read_text()))
    run("sync")
    acknowledge_break(project, run)
    run("check")
    run("build --strict")
    # A build writes these pages again.
    for folder in (*project.glob("docs/*/reference"), *project.glob("docs/*/_partials")):
        shutil.rmtree(folder)
