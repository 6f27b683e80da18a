"""The result of a check of one translation. With its file and line, a `Hit` becomes a `Finding`."""

from typing import NamedTuple

from apiglot.diagnostics.registry import CHECKS, Severity

_EXCERPT_MARGIN = 28
_MAX_QUOTED = 60


class Hit(NamedTuple):
    """One problem in a translation. `start` and `end` are positions in the msgstr, or both 0 for all of it."""

    check: str
    severity: Severity
    advice: str
    start: int
    end: int
    term: str = ""

    def as_warning(self) -> Hit:
        """Return a copy that does not fail the run."""
        return self._replace(severity="warning") if self.severity == "error" else self


def hit(check: str, start: int = 0, end: int = 0, **values: object) -> Hit:
    """Create a hit, filling the check's message with `values`."""
    return Hit(check, CHECKS[check].severity, CHECKS[check].message.format(**values), start, end)


def shorten_quote(text: str) -> str:
    """Return a text for a message to quote: all of a short one, and the start of a long one."""
    return text if len(text) <= _MAX_QUOTED else f"{text[:_MAX_QUOTED].rstrip()}…"


def format_excerpt(text: str, start: int, end: int) -> str:
    """Return one line that marks a span of a text, or the start of the text if the span is empty."""
    if end <= start:
        line = " ".join(text.split())
        return line if len(line) <= 3 * _EXCERPT_MARGIN else line[: 3 * _EXCERPT_MARGIN].rstrip() + "…"
    before = text[max(0, start - _EXCERPT_MARGIN) : start]
    after = text[end : end + _EXCERPT_MARGIN]
    left = "…" if start > _EXCERPT_MARGIN else ""
    right = "…" if end + _EXCERPT_MARGIN < len(text) else ""
    return f"{left}{before}⟦{text[start:end]}⟧{after}{right}".replace("\n", " ")
