"""Measure Apiglot against its performance targets."""

import argparse
import sys
import tempfile
from pathlib import Path

from tools.bench.measure import BenchError
from tools.bench.project import REPOSITORY, Workspace
from tools.bench.report import Figure, format_report, update_guide
from tools.bench.rows import ROWS

_GUIDE = REPOSITORY / "tools/MEASUREMENTS.md"


def main() -> int:
    """Measure the selected rows and print a table. Return 1 if a command failed; a missed target is only reported."""
    options = _parse_arguments()
    log = REPOSITORY / "build/bench.log"
    log.parent.mkdir(exist_ok=True)
    log.write_text("")
    figures: list[Figure] = []
    status = 0
    # Outside the repository, where `apiglot init` would add CI files at the top level.
    with tempfile.TemporaryDirectory(prefix="apiglot-bench-") as folder:
        workspace = Workspace(Path(folder), options.data.resolve(), log)
        for row in (row for row in ROWS if row in (options.rows or ROWS)):
            print(f"measuring {row} ...", file=sys.stderr, flush=True)
            try:
                figures += ROWS[row](workspace, options.rounds)
            except BenchError as error:
                print(f"bench: {row}: {error}", file=sys.stderr)
                status = 1
            if options.write:
                _GUIDE.write_text(update_guide(_GUIDE.read_text("utf-8"), figures), "utf-8")
    print(format_report(figures))
    return status


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tools.bench", description=__doc__)
    parser.add_argument("rows", nargs="*", metavar="ROW", help=f"any of {', '.join(ROWS)} (default: all)")
    parser.add_argument("--data", type=Path, required=True, help="the folder with the real documents")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each side; the median ratio counts")
    parser.add_argument("--write", action="store_true", help=f"update the measured rows in {_GUIDE.name}")
    options = parser.parse_intermixed_args()
    if unknown := set(options.rows) - ROWS.keys():
        parser.error(f"unknown row {min(unknown)!r}; choose from {', '.join(ROWS)}")
    if not options.data.is_dir():
        parser.error(f"no folder {options.data}; tests/README.md lists the data files")
    if options.rounds < 1:
        parser.error("--rounds must be 1 or more")
    return options


if __name__ == "__main__":
    sys.exit(main())
