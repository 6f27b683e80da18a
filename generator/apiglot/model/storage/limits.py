"""Limits on the size of source documents."""

from dataclasses import dataclass

from apiglot.record import Record


class Limits(Record, frozen=True, kw_only=True):
    """A source document that exceeds any of these limits is rejected."""

    size: int = 64 * 1024 * 1024
    """Bytes in one document, together with the files that it references."""
    depth: int = 200
    """Nesting levels in YAML. JSON is limited by Python's parser, at about 1,000."""
    nodes: int = 5_000_000
    """Values in a YAML document after its aliases are expanded."""
    aliases: int = 200_000
    """Values that YAML aliases, or `allOf`, may copy. A long string counts once per 200 characters."""
    schema_depth: int = 48
    """Nesting levels of inline schemas; at most 60."""


@dataclass
class LimitUsage:
    """How much of the limits a document and its referenced files have used."""

    nodes: int = 0
    aliases: int = 0


def suggest_limit(name: str) -> str:
    """Return the end of an error message that names the setting for a limit."""
    return f", or raise `limits.{name}` in apiglot.yml"
