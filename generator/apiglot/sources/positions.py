"""The file, pointer and line of each part of an imported model."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path

import yaml

from apiglot.model.api import Api, Definition, Parameter
from apiglot.model.storage.yaml_reader import Loader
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
        self._trees: dict[Path, list[yaml.Node]] = {}

    def find_line(self, origin: Origin) -> int:
        """Return the line of a value's key, counted from 1, or 0 if the file's lines cannot be read."""
        if origin.file not in self._trees:
            self._trees[origin.file] = _compose(self.files[origin.file])
        line = 0
        members = self._trees[origin.file]
        for step in origin.pointer:
            member = _find_member(members, step)
            if member is None:
                break
            key_node, value_node = member
            line = key_node.start_mark.line + 1
            members = value_node.value
        return line


def _compose(file: InputFile) -> list[yaml.Node]:
    """Return the syntax tree of each document that is not empty."""
    # JSON may be indented with tabs, which YAML refuses.
    data = file.data.replace(b"\t", b" ") if file.name.endswith(".json") else file.data
    with suppress(yaml.YAMLError):
        return [node for node in yaml.compose_all(data, Loader=Loader) if not node.tag.endswith(":null")]
    return []


def _find_member(members: Iterable[object], step: str | int) -> tuple[yaml.Node, yaml.Node] | None:
    """Return the first node and the value of a mapping's entry or a list's item."""
    for index, member in enumerate(members):
        if isinstance(member, tuple) and member[0].value == step:
            return member[0], member[1]
        if isinstance(member, yaml.Node) and index == step:
            return member, member
    return None
