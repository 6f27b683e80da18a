"""What validation says about a value, and how a broken constraint is named to readers."""

import json
from typing import Any, NamedTuple

Path = tuple[str | int, ...]

_MAX_RULE_LENGTH = 80


class Violation(NamedTuple):
    """A constraint that a value certainly breaks."""

    keyword: str
    expected: Any
    """The keyword's value. For `required`, the missing name; for `oneOf`, the number of matching alternatives."""
    path: Path = ()
    """The field names and indexes that lead to the part of the value that breaks it."""
    schema_path: Path = ()
    cause: Violation | None = None
    """For a choice, why the value is not the alternative that it was evidently meant to be."""

    @property
    def innermost(self) -> Violation:
        """The last of its causes, with the path from the outermost value."""
        if self.cause is None:
            return self
        inner = self.cause.innermost
        return inner._replace(path=self.path + inner.path)

    @property
    def location(self) -> str:
        """The path of the innermost cause, in JSONPath: `$.lamps[0].watts`."""
        steps = self.innermost.path
        return "$" + "".join(f".{step}" if str(step).isidentifier() else f"[{_format(step)}]" for step in steps)

    @property
    def rule(self) -> str:
        """The constraint of the innermost cause, as it would be written in the schema: `type: integer`."""
        innermost = self.innermost
        keyword, expected = innermost.keyword, innermost.expected
        if keyword in ("oneOf", "anyOf", "not", "contains"):
            return keyword
        text = expected if isinstance(expected, str) and keyword != "const" else _format(expected)
        if len(text) > _MAX_RULE_LENGTH:
            text = text[:_MAX_RULE_LENGTH] + "…"
        return f"{keyword}: {text}"


def _format(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, default=str)


class Verdict(NamedTuple):
    """The result of validating one value."""

    violation: Violation | None = None
    """The proof that the value is wrong."""
    is_certain: bool = True
    """False if a constraint was skipped. A violation is certain even then."""

    @property
    def is_valid(self) -> bool:
        """Whether the value satisfies every constraint."""
        return self.violation is None and self.is_certain
