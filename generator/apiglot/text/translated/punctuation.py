"""The punctuation with which Apiglot joins labels, names and values in one language."""

from collections.abc import Iterable

from apiglot.record import Record

# Full-width signs include their own spacing.
_SPACED_AFTER = tuple("。、，：；！？）")  # noqa: RUF001
_SPACED_BEFORE = tuple("（")  # noqa: RUF001


class Punctuation(Record, frozen=True, kw_only=True):
    """The signs of one language, each with the spaces around it. The defaults are English."""

    comma: str = ", "
    """Between the items of a list."""
    colon: str = ": "
    semicolon: str = "; "
    stop: str = ". "
    """Between sentences. Only template overrides read it."""
    opening: str = "("
    closing: str = ")"

    def join(self, items: Iterable[str]) -> str:
        """Return a list without a conjunction, which would have to choose between "and" and "or"."""
        return self.comma.join(items)

    def label(self, label: str, value: str = "") -> str:
        """Return a label with its colon, and the value if there is one."""
        return f"{label}{self.colon}{value}" if value else label + self.colon.rstrip()

    def enclose(self, note: str) -> str:
        """Return a note in brackets. An empty note stays empty."""
        return f"{self.opening}{note}{self.closing}" if note else ""

    def annotate(self, text: str, note: str) -> str:
        """Return a text followed by a note in brackets, if there is one."""
        return join_parts((text, self.enclose(note)))


ENGLISH_PUNCTUATION = Punctuation()


def join_parts(parts: Iterable[str]) -> str:
    """Join the non-empty parts of a line with spaces, except beside full-width punctuation."""
    pieces: list[str] = []
    for part in filter(None, parts):
        if pieces and not pieces[-1].endswith(_SPACED_AFTER) and not part.startswith(_SPACED_BEFORE):
            pieces.append(" ")
        pieces.append(part)
    return "".join(pieces)
