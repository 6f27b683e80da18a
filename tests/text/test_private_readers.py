"""No module outside `text/` has its own regular expression for code spans, URLs or fenced blocks."""

import ast
import re
from pathlib import Path

import apiglot
import pytest

GROUP = r"(?:\((?:\?:|\?P<\w+>|\?![^()]*\))?)*"
ANY_CHARACTERS = r"(?:\[\^|\\+[Ss]|\[\\+[sS]|\.[*+{])"
PRIVATE_READER = re.compile(
    rf"(?<![\[^])`\)?{GROUP}{ANY_CHARACTERS}.*`|`\+[^a-z]|`\{{\d"  # a code span
    rf"|(?::(?:\\?/){{2}}|https\?:?)\)?{GROUP}(?:{ANY_CHARACTERS}|\[|\\+w)|\(\?=https\?://"  # the end of a URL
    r"|~\{3|\[[`~]{2}\]\{3|[(:|^*]```|(?:```|~~~).*\.[*+]|[(:|^*]~~~"  # a fenced block
)
FROZEN = "i18n/migrations/"
"""A migration keeps reading old catalogs as their release did."""
ALLOWED = {
    "converts Markdown exactly as Python-Markdown does": (
        "fragments/conversion/blocks.py:_BLOCK_SYNTAX",
        "fragments/conversion/blocks.py:_FENCE",
        "fragments/conversion/blocks.py:_CELL_PIECE",
        "fragments/conversion/inline.py:_CODE",
    ),
    "writes or converts the Markdown of an output, line by line": (
        "writers/schemas/json_schema.py:_BLOCK_SEPARATOR",
        "writers/markdown.py:_FENCES",
        "writers/pages/plain_markdown.py:_CODE",
        "writers/pages/plain_markdown.py:_DEFERRED_LINK",
        "writers/pages/plain_markdown.py:_FENCE",
        "writers/pages/plain_markdown.py:_SPANS",
        "writers/exports/sphinx.py:_FENCE",
        "writers/exports/sphinx.py:_PARTS",
    ),
    "looks for a sign of block syntax, not for the end of a block": (
        "commands/publishing/documents/checksums.py:_BOUNDARY",
        "document/alerts.py:_NOT_PROSE",
        "harvest/matching.py:_BULLET_OR_FENCE",
    ),
    "matches the comments of a script, which start with two slashes": ("site/locale/console.py:_COMMENT_OR_INDENT",),
    "matches a value or a fixed sentence": (
        "config.py:_BASE_URL",
        "kubernetes/cel/library.py:_ORIGIN",
        "kubernetes/badges/defaults.py:_LITERAL",
        "model/api.py:DocumentedValue",
        "model/views/boilerplate.py:_CONVENTIONS",
        "model/storage/yaml_records.py:_EXPECTED",
        "model/storage/yaml_records.py:_MISSING",
        "model/storage/yaml_records.py:_UNKNOWN",
    ),
}
"""The expressions that do not search prose, by the reason for each."""


def list_private_readers(source):
    """Return the name of each top-level statement that has such an expression."""
    if not re.search(r"^\s*(?:import|from) re\b", source, re.MULTILINE):
        return []

    names = []
    for statement in ast.parse(source).body:
        nodes = list(ast.walk(statement))
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        constants = [node.value for node in nodes if isinstance(node, ast.Constant) and node not in docstrings]
        if any(isinstance(value, str) and PRIVATE_READER.search(value) for value in constants):
            names.append(getattr(statement, "name", None) or ast.unparse(statement).split()[0])
    return names


@pytest.mark.parametrize(
    "expression",
    [
        *("`[^`]*`", "`([^`]+)`", "`.+?`", r"`\S+`", "`(?P<code>.*?)`", r"(`+)(.+?)\1", "`{1,2}[^`]+`{1,2}"),
        *(r"https?://\S+", "https?://[!-~]+", r"\w+://(\S+)", r"https?:[^\s]+", r"(?:http|ftp)://(?:\w|/)+"),
        *("^(`{3,})", "```.*?```", "^(```|~~~)", r"^\s*```", "[`~]{3}"),
    ],
)
@pytest.mark.parametrize("statement", ["found = re.compile({!r})", "def found(text): return re.sub({!r}, '', text)"])
def test_the_guard_recognizes_a_private_reader(statement, expression):
    assert list_private_readers(f"import re\n{statement.format(expression)}") == ["found"]


def test_the_guard_recognizes_an_expression_that_is_split_over_lines():
    source = 'import re\nfound = (\n    "https?://"  # the scheme\n    "[^ ]+"\n)'
    assert list_private_readers(source) == ["found"]


def test_no_module_has_its_own_expression_for_code_urls_or_fences():
    package = Path(apiglot.__file__).parent
    found = set()
    for file in package.rglob("*.py"):
        path = file.relative_to(package).as_posix()
        if not path.startswith(("text/", FROZEN)):
            found.update(f"{path}:{name}" for name in list_private_readers(file.read_text(encoding="utf-8")))

    allowed = {name for names in ALLOWED.values() for name in names}
    assert sorted(found - allowed) == [], "use apiglot.text.literals instead"
    assert sorted(allowed - found) == [], "remove these from ALLOWED"
