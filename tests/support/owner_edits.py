"""Edit a clone of this repository as a new owner does, mostly with the blocks of the README and the manual.

`python -m tests.support.owner_edits CLONE` edits that clone. Run `make docs golden` there afterwards.
"""

import shutil
import sys
from pathlib import Path

from tests.support.guide_runner import ROOT, Block, Reader, blocks, read_blocks, read_section
from tests.support.own_site import make_site_yours, read_steps

# Apiglot's own code would need a docstring, types and double quotes.
_HOOK = """\
def on_page_markdown(markdown, **kwargs):
    return markdown.replace('@team@', 'the storage team')
"""


def make_repository_yours(clone: Path) -> None:
    """Change the model, the settings, the theme, the templates, the workflows and the README of a clone."""
    reader = Reader(clone)
    _edit_model(reader)
    _edit_site(reader)
    _edit_templates(reader)
    (workflow,) = read_section("publishing", "github-pages")
    reader.follow(workflow)
    reader.follow(Block("markdown", "README.md", "# Acme storage API\n\nAsk the storage team.\n"))


def _edit_model(reader: Reader) -> None:
    for block in read_blocks(ROOT / "README.md"):
        if block.title.startswith("model/"):
            reader.follow(block)
    (reader.folder / "model/storage/csi-storage-capacity-v1.yaml").unlink()

    # growing.md imports from Kubernetes' document, which is not in the repository.
    shutil.copy(ROOT / "tests/specs/one-kind.json", reader.folder / "lanterns.json")
    reader.run("apiglot import lanterns.json --only light.example.org/v1")
    reader.follow(Block("yaml", "apiglot.yml", "groups:\n  - {name: light.example.org, title: Workloads}\n"))


def _edit_site(reader: Reader) -> None:
    make_site_yours(reader.folder)
    for block in read_steps("recipes"):
        reader.follow(block)
    _replace(reader.folder / "apiglot.yml", "locales: [en, ", "locales: [en, ja, ")
    reader.follow(Block("python", "hooks/team.py", _HOOK))
    reader.follow(Block("yaml", "Add to mkdocs.yml", "hooks: [hooks/team.py]\n"))


def _edit_templates(reader: Reader) -> None:
    examples = {block.title: block for block in blocks("templates")}
    reader.follow(examples["templates/parts/term.md.j2"])
    # In a clone, the template is edited in place, so it has no `extends` line.
    page = "templates/resource.md.j2"
    _, _, footer = examples[page].text.partition("\n")
    _replace(reader.folder / page, "{% block footer %}{% endblock %}\n", footer)
    reader.follow(Block("jinja", "Add to templates/definition.md.j2", "\nAsk the storage team.\n"))


def _replace(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert old in text, f"{path.name} does not have: {old}"
    path.write_text(text.replace(old, new, 1), encoding="utf-8")


if __name__ == "__main__":
    make_repository_yours(Path(sys.argv[1]).resolve())
