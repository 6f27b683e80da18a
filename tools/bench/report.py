"""Format measurements as a Markdown table."""

import os
import platform
import re
from collections.abc import Sequence
from dataclasses import dataclass
from importlib.metadata import version
from statistics import median

from tools.bench.measure import Run
from tools.bench.project import PREVIOUS_VERSION

_RELEASE = version("apiglot")


@dataclass(frozen=True)
class Figure:
    """A measured value with its upper limit, or None if the value is only reported."""

    name: str
    value: float
    target: float | None
    unit: str = ""
    detail: str = ""


def compare(name: str, pairs: Sequence[Sequence[float]], target: float | None, unit: str = "s") -> Figure:
    """Return the median ratio of pairs that were measured back to back, which cancels slow changes in load."""
    ours, theirs = (median(side) for side in zip(*pairs, strict=True))
    detail = f"{ours:.2f} / {theirs:.2f} {unit}, n={len(pairs)}"
    return Figure(name, median(first / second for first, second in pairs), target, detail=detail)


def compare_scaled(name: str, runs: Sequence[Sequence[Run]], sizes: Sequence[int] = ()) -> Figure:
    """Return the largest ratio of time, memory and written bytes between an input and one of a tenth of its size."""
    ratios = {
        "time": median(large.cpu_seconds / usual.cpu_seconds for large, usual in runs),
        "largest process": median(large.peak_bytes / usual.peak_bytes for large, usual in runs),
    }
    if sizes:
        ratios["bytes"] = sizes[0] / sizes[1]
    detail = ", ".join(f"{quantity} {ratio:.2f}" for quantity, ratio in ratios.items())
    return Figure(name, max(ratios.values()), 10, detail=f"{detail}, n={len(runs)}")


def format_report(figures: Sequence[Figure]) -> str:
    """Return the machine and a table of the figures."""
    header = ("| Measurement | Result | Target | Met | Detail | Release |", "|---|---:|---:|---|---|---|")
    return "\n".join((_describe_machine(), "", *header, *map(_format_row, figures)))


def update_guide(guide: str, figures: Sequence[Figure]) -> str:
    """Put the figures into the guide's first table, in place of their earlier rows, and name the machine.

    Comparisons with the previous release are left out, because they describe a change and not the product.
    """
    figures = [figure for figure in figures if not figure.name.endswith(f"relative to {PREVIOUS_VERSION}")]
    table = re.search(r"(?m)(?:^\|.*\n)+", guide)
    if not table or not figures:
        return guide
    lines = (*table[0].splitlines(), *map(_format_row, figures))
    rows = {line.partition(" | ")[0]: line for line in lines}
    updated = guide.replace(table[0], "".join(f"{row}\n" for row in rows.values()), 1)
    return re.sub(r"(?m)^Machine: .*", _describe_machine(), updated)


def _describe_machine() -> str:
    system = f"{platform.system()} {platform.machine()}"
    return f"Machine: {os.cpu_count()} cores, {system}, Python {platform.python_version()}."


def _format_row(figure: Figure) -> str:
    unit = f"\N{NO-BREAK SPACE}{figure.unit}" if figure.unit else ""
    value = f"{figure.value:.{1 if unit else 2}f}{unit}"
    if figure.target is None:
        return f"| {figure.name} | {value} | none | | {figure.detail} | {_RELEASE} |"
    met = "yes" if figure.value <= figure.target else "no"
    return f"| {figure.name} | {value} | {figure.target:g}{unit} | {met} | {figure.detail} | {_RELEASE} |"
