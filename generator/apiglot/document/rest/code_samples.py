"""Show the author's code samples of an operation."""

from apiglot.document.nodes import CodeSample
from apiglot.model.api import Operation
from apiglot.text.blocks import CodeBlock
from apiglot.text.description import parse_description
from apiglot.text.lines import normalize_text

_HIGHLIGHTED_AS = {
    "c#": "csharp",
    "c++": "cpp",
    "curl": "sh",
    "f#": "fsharp",
    "node": "javascript",
    "node.js": "javascript",
    "nodejs": "javascript",
}
"""Common values of `lang` that highlighters know by another name."""
_SAME_LANGUAGE = {"js": "javascript", "py": "python", "python3": "python", "bash": "sh", "shell": "sh"}


def list_code_samples(operation: Operation) -> tuple[CodeSample, ...]:
    """Return the code samples of an operation, in the author's order."""
    samples = []
    for sample in operation.code_samples:
        name = sample.language.lower()
        code = CodeBlock(text=normalize_text(sample.code).strip("\n"), language=_HIGHLIGHTED_AS.get(name, name))
        samples.append(CodeSample(label=parse_description(sample.label).blocks, language=sample.language, code=code))
    return tuple(samples)


def name_language(sample: CodeSample) -> str:
    """Return the name under which a reader's choice of a sample is remembered, such as `curl`, `python` or `go`."""
    name = _SAME_LANGUAGE.get(sample.code.language, sample.code.language)
    return "curl" if name == "sh" and "curl" in sample.code.text.split() else name
