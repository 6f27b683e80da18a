"""The hand-written files of a model, with the line of each thing that they state."""

from collections.abc import Iterator
from functools import cached_property

from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.errors import ModelError
from apiglot.model.api import Api, Definition, Field, Parameter
from apiglot.model.handwritten import select_handwritten
from apiglot.model.overlays.baseline import FILE as BASELINE_FILE
from apiglot.model.overlays.baseline import flatten_model, parse_baseline
from apiglot.model.overlays.edits import EditFinder
from apiglot.model.overlays.overlay import Content, EntryPath
from apiglot.model.paths import Stems
from apiglot.model.short_forms.operation_sets import OperationsFile
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import ApiFile, DiscoveryFile, ParametersFile, index_files
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.workspace.state import ProjectState

SchemaPart = Definition | Field | Parameter


class WrittenFile:
    """A model file. If an import writes to it too, `content` has only the hand-written entries."""

    def __init__(self, stem: str, where: str, text: str, content: Content | ApiFile | OperationsFile) -> None:
        self.stem = stem
        self.where = where
        self.text = text
        self.content = content
        self._lines = YamlLines(text)

    def iter_parts(self) -> Iterator[tuple[EntryPath, SchemaPart]]:
        """Yield the types, fields and parameters."""
        for definition in getattr(self.content, "definitions", ()):
            yield ("definitions", definition.name), definition
            for field in definition.fields:
                yield ("definitions", definition.name, "fields", field.name), field
        for parameter in getattr(self.content, "parameters", ()):
            yield ("parameters", parameter.key), parameter

    def states(self, path: EntryPath) -> bool:
        """Return whether the author wrote an entry or key in this file, and it is not a default or a built-in part."""
        return self._spell(path) in self._lines

    def find_line(self, path: EntryPath) -> int:
        """Return the line of an entry or key, or of the nearest one around it."""
        return self._lines.find_nearest(self._spell(path))

    def report(self, check: str, path: EntryPath, message: str) -> Finding:
        """Return a finding at the line of an entry or key."""
        return create_finding(check, self.where, message, line=self.find_line(path))

    @cached_property
    def entry(self) -> WrittenEntry:
        """The data as it is written, with its short forms."""
        return WrittenEntry.parse(self.text, self.where)

    def _spell(self, path: EntryPath) -> EntryPath:
        """Return a path as `YamlLines` has it: a type may have its short name, and a parameter is `KEY NAME`."""
        match path:
            case "definitions", name, *rest if path[:2] not in self._lines:
                return ("definitions", name.rpartition(".")[2], *rest)
            case "parameters", key, *rest if isinstance(self.content, ParametersFile):
                names = {parameter.key: parameter.name for parameter in self.content.parameters}
                return ("parameters", f"{key} {names.get(key)}", *rest)
            case "operations", _, key, *rest if isinstance(self.content, DiscoveryFile):
                # An operation inherits a whole key from `all`, but each response on its own.
                inherited = path[2:4] if key == "responses" else (key,)
                if (*path[:2], *inherited) not in self._lines and ("all", *inherited) in self._lines:
                    return ("all", key, *rest)
        return path


def list_written_files(project: ProjectState) -> list[WrittenFile]:
    """Return the files that can have hand-written kinds, types, operations or parameters."""
    api = project.imported
    contents: dict[str, Content] = {stem: page for stem, page in Stems(api).pages(api) if not page.source}
    contents["parameters"] = ParametersFile(parameters=list_own_parameters(project))
    # After an import of format 1, an operation without a source need not be hand-written.
    if not api.may_have_first_import:
        operations = tuple(operation for operation in api.standalone_operations if not operation.source)
        contents["discovery"] = DiscoveryFile(operations=operations)

    files = []
    for stem, path in index_files(project.model_texts).items():
        if stem in contents:
            where = f"{project.config.paths.model}/{path}"
            files.append(WrittenFile(stem, where, project.model_texts[path], contents[stem]))
    return files


def list_own_parameters(project: ProjectState) -> tuple[Parameter, ...]:
    """Return the parameters that no import wrote. Imported operations can use them too."""
    try:
        baseline = parse_baseline(project.model_files.get(BASELINE_FILE), where=BASELINE_FILE)
    except ModelError:
        return ()  # Only an import depends on this record, and reports the damage.
    # The pages are left out, because flattening them is slow.
    api = Api(sources=project.imported.sources, parameters=project.imported.parameters)
    finder = EditFinder(flatten_model(api), baseline)
    return select_handwritten(api, finder.is_handwritten).parameters
