"""A hand-written REST API with one POST operation for each of some types."""

import yaml
from apiglot.commands.checking.model.handwritten import check_handwritten_files
from apiglot.project import Project
from apiglot.workspace.written_prose import WrittenProse

from tests.support.command_line import run_apiglot
from tests.support.small_sources import write

SHARED = "all: {tag: Seeds, consumes: [application/json], produces: [application/json]}"


def post(name, body, more=""):
    return f"- {{id: {name}, method: POST, path: /{name}, body: {{type: {body}, required: true}}{more}}}\n"


class Seeds:
    """A generated project. `types` are the entries of definitions/seed.yaml."""

    def __init__(self, root, operations, types, *, settings="", files=None):
        self.root = root
        model = {
            "model/discovery.yaml": f"{SHARED}\noperations:\n{operations}",
            "model/definitions/seed.yaml": "definitions:\n" + "".join(f"- {entry}\n" for entry in types),
        }
        write(root, {"apiglot.yml": f"locales: [en, uk]\n{settings}\n"} | model | (files or {}))
        self.output = run_apiglot("sync", "--project", root).output

    def read(self, stem, locale="en"):
        return (self.root / f"docs/{locale}/reference/{stem}.md").read_text(encoding="utf-8")

    def list_type_pages(self):
        return sorted({path.stem for path in self.root.glob("docs/en/reference/definitions/*.md")} - {"index"})

    def list_warnings(self):
        findings = check_handwritten_files(Project(self.root))
        return [f"{finding.check} {finding.file}:{finding.line}: {finding.advice}" for finding in findings]

    @property
    def document(self):
        return yaml.safe_load(WrittenProse(Project(self.root)).file.text)

    @property
    def published(self):
        """The text of all pages and of the OpenAPI document, with the names of the files."""
        paths = sorted(self.root.glob("docs/en/**/*.md"))
        pages = (f"{path.relative_to(self.root)}\n{path.read_text(encoding='utf-8')}" for path in paths)
        return "\n".join((*pages, yaml.safe_dump(self.document)))
