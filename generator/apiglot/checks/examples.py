"""Validate examples against their schemas."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.i18n.checks.finding import Finding, finding_of
from apiglot.model.api import Page, Resource
from apiglot.model.overlay import Overlay, meant
from apiglot.model.paths import Stems
from apiglot.model.yamlread import escaped, line_numbers, plain_data
from apiglot.pages.schemas import Schemas, Step, faults
from apiglot.pipeline.project import Project

_LONGEST = 200
"""Characters of a message."""


def check_examples(project: Project) -> Iterator[Finding]:
    """Report examples that their schemas reject."""
    given = [each for each in project.overlays if each.file.example or each.file.examples]
    if not given:
        return
    api = project.visible.api
    pages = dict(Stems(project.api).pages(api))
    schemas = Schemas(api, strict=True)
    for overlay in given:
        # What is hidden has no page, and its example no reader.
        if page := pages.get(overlay.page):
            yield from _faults(overlay, page, schemas)


def _faults(overlay: Overlay, page: Page, schemas: Schemas) -> Iterator[Finding]:
    lines = line_numbers(overlay.text)
    if overlay.file.example and isinstance(page, Resource):
        within = line_numbers(overlay.file.example)
        for path, message in faults(schemas.of(page), plain_data(overlay.file.example, where=overlay.where)):
            # The text of a block begins below its key.
            line = lines["/example"] + next((within[each] for each in _upwards(path) if each in within), 1)
            yield _refused(overlay, line, ("example", *path), message)
    places = meant(page.definitions)
    types = {definition.name: definition for definition in page.definitions}
    for address, example in overlay.file.examples.items():
        # What is hidden has no place.
        for name, field in places.get(address, ()):
            whole = schemas.of_type(types[name])
            schema = {**whole["properties"][field], "definitions": whole["definitions"]} if field else whole
            for path, message in faults(schema, example.value):
                yield _refused(overlay, lines[f"/examples/{escaped(address)}"], (address, *path), message)


def _upwards(path: tuple[Step, ...]) -> Iterator[str]:
    """The JSON pointer of a path, then those of what holds it."""
    for length in range(len(path), 0, -1):
        yield "".join(f"/{escaped(step)}" for step in path[:length])


def _refused(overlay: Overlay, line: int, place: tuple[Step, ...], message: str) -> Finding:
    what, *path = map(str, place)
    advice = ": ".join(filter(None, (what, ".".join(path), _cut(message))))
    return finding_of("example-invalid", overlay.where, advice, line=line)


def _cut(message: str) -> str:
    """A message without most of a value that it repeats."""
    return message if len(message) <= _LONGEST else f"{message[: _LONGEST // 2]} … {message[-_LONGEST // 2 :]}"
