"""Report the examples of REST documents that their schemas refuse.

For example, `example: ten` on an integer parameter is reported at that parameter's entry in parameters.yaml.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from apiglot.document.rest.bodies.author_examples import list_schema_examples
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.document.rest.bodies.value_examples import ValueExamples
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.i18n.checks.suppression import apply_ignores
from apiglot.model.api import Api, Body, Example, Operation, Response
from apiglot.model.paths import Stems
from apiglot.model.rest import find_rest_pages, has_rest_content
from apiglot.model.storage.yaml_writer import format_scalar
from apiglot.schema.verdicts import Violation
from apiglot.workspace.state import ProjectState

CHECK = "example-mismatch"


class _Mismatch(NamedTuple):
    """A wrong example, and where it is."""

    subject: str
    example: Example
    violation: Violation
    source: str
    stem: str
    """The model file, without its extension."""
    entries: tuple[tuple[str, str], ...]
    """The key and value that open each entry on the way to the example in that file."""


def check_rest_examples(project: ProjectState) -> Iterator[Finding]:
    """Report each wrong example of a body, parameter, header, type or field once."""
    api = project.whole
    if not has_rest_content(api):
        return
    # The examples of overlays are reported at their own lines.
    from_overlays = {example for overlay in project.overlays for example in overlay.file.examples.values()}
    read_file = cache(lambda stem: _read_model_file(project, stem))

    findings = []
    for mismatch in _find_mismatches(api, Stems(project.api)):
        if mismatch.example.value not in from_overlays:
            file, lines = read_file(mismatch.stem)
            line = _find_line(lines, mismatch.entries) if file else 0
            findings.append(create_finding(CHECK, file, _describe(mismatch), line=line))
    yield from dict.fromkeys(findings)


def list_warnings(project: ProjectState, findings: Sequence[Finding]) -> list[str]:
    """Return a line for each finding about an invalid example, unless `checks.ignore` suppresses it."""
    remaining = set(apply_ignores(findings, project.config.checks.ignore, {}, ()))
    return [format_warning(finding) for finding in findings if finding.check == CHECK and finding in remaining]


def format_warning(finding: Finding) -> str:
    """Return a finding as one line, with its place if it has one."""
    place = f"{finding.file}:{finding.line}" if finding.line else finding.file
    return f"{place}: {finding.advice}" if finding.file else finding.advice


def _read_model_file(project: ProjectState, stem: str) -> tuple[str, list[str]]:
    """Return the path and the lines of a model file. Both are empty if the model is only in memory."""
    for extension in (".yaml", ".yml"):
        path = f"{project.config.paths.model}/{stem}{extension}"
        if (project.root / path).is_file():
            return path, project.model_texts[f"{stem}{extension}"].splitlines()
    return "", []


def _find_mismatches(api: Api, stems: Stems) -> Iterator[_Mismatch]:
    definitions = {definition.name: definition for definition in api.definitions()}
    samples = BodySamples(definitions)
    values = ValueExamples(definitions)
    parameters = {parameter.key: parameter for parameter in api.parameters}
    for operation in api.standalone_operations:
        if not operation.is_rest:
            continue
        if operation.body:
            yield from _check_payload(operation, operation.body, samples, values)
        for response in operation.responses:
            yield from _check_payload(operation, response, samples, values)
        # With `pop`, a shared parameter is reported only for its first operation.
        for key in operation.parameters:
            parameter = parameters.pop(key, None)
            if parameter is None:
                continue
            subject = f"{operation.request}, parameter {parameter.name}"
            entries = (("key", parameter.key),)
            for example, violation in values.find_wrong(parameter, is_text=True):
                yield _Mismatch(subject, example, violation, operation.source, "parameters", entries)

    yield from _check_types(api, stems, values)


def _check_types(api: Api, stems: Stems, values: ValueExamples) -> Iterator[_Mismatch]:
    for page in find_rest_pages(api):
        for owner in page.definitions:
            type_entry = ("name", owner.name)
            for example, violation in values.find_wrong(owner):
                yield _Mismatch(owner.display_name, example, violation, page.source, stems.of(page), (type_entry,))
            for field in owner.fields:
                subject = f"{owner.display_name}.{field.name}"
                field_entries = (type_entry, ("name", field.name))
                for example, violation in values.find_wrong(field):
                    yield _Mismatch(subject, example, violation, page.source, stems.of(page), field_entries)


def _check_payload(
    operation: Operation, payload: Body | Response, samples: BodySamples, values: ValueExamples
) -> Iterator[_Mismatch]:
    subject = f"{operation.request}, request body"
    entries: tuple[tuple[str, str], ...] = (("id", operation.id),)
    if isinstance(payload, Response):
        subject = f"{operation.request}, response {payload.code}"
        entries = (*entries, ("code", payload.code))
        for header in payload.headers:
            for example, violation in values.find_wrong(header, is_text=True):
                yield _Mismatch(
                    f"{subject}, header {header.name}", example, violation, operation.source, "discovery", entries
                )

    # The examples of a named type are reported with that type.
    own_examples = list(payload.examples)
    for media in operation.list_content(payload):
        if media.facts:
            own_examples += list_schema_examples(media.facts)
    if not own_examples:
        return
    for sample in samples.list_examples(operation, payload):
        if sample.violation and sample.example and sample.example in own_examples:
            yield _Mismatch(subject, sample.example, sample.violation, operation.source, "discovery", entries)


def _describe(mismatch: _Mismatch) -> str:
    violation = mismatch.violation
    example = f"the example {mismatch.example.name!r}" if mismatch.example.name else "the example"
    place = f" at {violation.location}" if violation.innermost.path else ""
    problem = f"breaks the rule `{violation.rule}`{place}"
    fix = "correct the example or its schema"
    if violation.innermost.keyword == "oneOf" and violation.innermost.expected:
        problem = f"matches {violation.innermost.expected} alternatives of `oneOf`{place}"
        fix = "add a discriminator or use `anyOf`"
    source = f" in the source {mismatch.source!r}" if mismatch.source else ""
    return f"{mismatch.subject}: {example} {problem}; {fix}{source}"


def _find_line(lines: list[str], entries: tuple[tuple[str, str], ...]) -> int:
    """Return the line of the innermost entry that is found, without parsing the file again."""
    position = 0
    for key, value in entries:
        openings = {f"- {key}: {text}" for text in (value, format_scalar(value))}
        for index in range(position, len(lines)):
            if lines[index].lstrip() in openings:
                position = index
                break
    return position + 1
