"""A project whose files a test reads and edits between commands."""

import json

from apiglot.model.storage.files import FORMAT
from apiglot.project import Project

from tests.support.git_commands import git

PAGE = "model/light/lamp-v1.yaml"


class Workspace:
    def __init__(self, root, apiglot):
        self.root, self._apiglot = root, apiglot

    def run(self, *words, code=0):
        result = self._apiglot("--project", self.root, *words)
        assert code == result.exit_code, result.output
        return result.output

    def read(self, path):
        return (self.root / path).read_text()

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def edit(self, path, old, new):
        assert old in self.read(path)
        self.write(path, self.read(path).replace(old, new, 1))

    def field(self, name):
        return next(
            each for owner in Project(self.root).api.definitions() for each in owner.fields if each.name == name
        )

    def check(self):
        result = self._apiglot("--project", self.root, "check", "--only", "model", "--format", "json")
        return {each["check"]: json.dumps(each) for each in json.loads(result.stdout)["findings"]}

    def commit(self):
        for words in (("init", "-q"), ("add", "-A"), ("commit", "-qm", "Save")):
            git(self.root, *words)

    def downgrade(self):
        self.edit("model/api.yaml", f"format: {FORMAT}", "format: 1")
        (self.root / "model/.imported.json").unlink()
