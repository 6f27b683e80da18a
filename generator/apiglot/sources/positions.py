"""The file, pointer and line of each part of an imported model."""

from collections.abc import Iterable, Mapping
from pathlib import Path

from apiglot.model.api import Api, Definition, Parameter
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.storage.yaml_reader import join_pointer
from apiglot.sources.reading.documents import InputFile
from apiglot.text.origins import Origin


class Positions:
    """The result of a traced import. It is never stored.

    Call `get_origins` with a text of these records for the places that it was read from. For the place of a whole part,
    call it with the part's `name`, an operation's `id`, a response's `code` or a resource's `version`.

    Attributes:
        api: The model.
        types: Its definitions, by name.
        operations: Its operations, by request.
        parameters: The parameters of each request, in the order of its keys. The model has equal ones only once.
        files: The documents and the files that they reference.
    """

    def __init__(self, api: Api, parameters: Mapping[str, tuple[Parameter, ...]], files: Iterable[InputFile]) -> None:
        self.api = api
        self.types: dict[str, Definition] = {definition.name: definition for definition in api.definitions()}
        self.operations = {operation.request: operation for operation in api.operations()}
        self.parameters = parameters
        self.files = {file.origin.file: file for file in files}
        self._lines: dict[Path, YamlLines] = {}

    def find_line(self, origin: Origin) -> int:
        """Return the line of a value's key, counted from 1, or 0 if the file's lines cannot be read."""
        if origin.file not in self._lines:
            file = self.files[origin.file]
            # JSON may be indented with tabs, which YAML refuses.
            data = file.data.replace(b"\t", b" ") if file.name.endswith(".json") else file.data
            self._lines[origin.file] = YamlLines(data, is_stream=True)
        return self._lines[origin.file].find_nearest(join_pointer(origin.pointer), default=0)
