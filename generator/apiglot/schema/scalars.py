"""Candidate strings and numbers for a schema. Generators try them in order and keep those that validation accepts."""

import math
from collections.abc import Iterable, Iterator

SAMPLES = {
    "byte": "ZXhhbXBsZQ==",
    "cidr": "192.0.2.0/24",
    "date": "2026-01-31",
    "date-time": "2026-01-31T12:00:00Z",
    "duration": "1h",
    "email": "user@example.com",
    "hostname": "example.com",
    "ip": "192.0.2.1",
    "ipv4": "192.0.2.1",
    "ipv6": "2001:db8::1",
    "mac": "00:00:5e:00:53:01",
    "uri": "https://example.com/",
    "url": "https://example.com/",
    "uuid": "00000000-0000-4000-8000-000000000000",
    "uuid4": "00000000-0000-4000-8000-000000000000",
}
"""A valid value of each common format, as Kubernetes defines it."""

REST_SAMPLES = SAMPLES | {"duration": "PT1H", "time": "12:00:00Z", "json-pointer": "/example"}
"""The same, as JSON Schema defines the formats."""

COMMON_STRINGS = (
    *("example", "Example", "EXAMPLE", "example.com", "example.com/example", "https://example.com/", "/example"),
    *("192.0.2.1", "192.0.2.0/24", "1h", "1", "1Gi", "100m", "0.5", "v1", "user@example.com", "2026-01-31"),
)
"""Tried against a pattern or rule. A string derived from the pattern itself would match, but mean nothing."""

_MAX_STRETCHED_POSITIONS = 8


def iter_resized(seed: str, length: int) -> Iterator[str]:
    """Yield strings of one length that resemble a seed, so that they may match the same pattern."""
    yield (seed * length)[:length]
    if (missing := length - len(seed)) > 0:
        yield seed + "a" * missing
        for position, character in enumerate(seed[:_MAX_STRETCHED_POSITIONS]):
            yield seed[:position] + character * missing + seed[position:]


def iter_numbers(edges: Iterable[float | None], step: float | None = None) -> Iterator[float]:
    """Yield the numbers at and around each edge, then the one halfway between the outermost edges.

    Args:
        edges: Bounds and other numbers of interest. None stands for a bound that is not set.
        step: The `multipleOf` of the schema.
    """
    step = step or 1
    usable_edges = [edge for edge in edges if edge is not None and _is_usable(edge, step)]
    for edge in usable_edges:
        multiple = edge // step * step
        yield from map(_simplify, (edge, multiple, multiple + step, multiple - step, edge + 0.5, edge - 0.5))
    if usable_edges:
        yield _simplify(min(usable_edges) / 2 + max(usable_edges) / 2)


def _is_usable(edge: float, step: float) -> bool:
    try:
        return math.isfinite(step) and math.isfinite(edge / step)
    except OverflowError:
        return False


def _simplify(number: float) -> float:
    """Write 2.0 as 2, and drop the rounding error of a sum such as 0.1 + 0.2."""
    return int(number) if number == int(number) else float(f"{number:.15g}")
