"""Plan the files of a release, then write them. It neither commits nor pushes.

With `--check`, it needs only the standard library.
"""

# ruff: noqa: T201 - a command
import argparse
import re
import sys
from collections.abc import Sequence
from pathlib import Path

from tools.release.pins import find_unknown_pins, rewrite_pins
from tools.release.record import Release, ReleaseError, parse_release, read_previous, read_record, write_record

ROOT = Path(__file__).parents[2]
PINNED = (
    "README.md",
    "docs/*/guides/*.md",
    "docs/*/index.md",
    "templates/scaffold/*",
    "action.yml",
    ".github/workflows/docs.yml",
    ".github/workflows/translate.yml",
    ".pre-commit-hooks.yaml",
    "Containerfile",
)
"""The files that users read or copy."""
_GENERATED = "docs/en/guides/commands.md"
"""It shows the link in `--help`, and `make docs` renews it."""
_REFUSED = 2


def plan_release(root: Path, release: Release) -> dict[str, str]:
    """Return the new text of each file that a release changes.

    Raises:
        ReleaseError: The version is too low or has no changelog, or a file has a pin that cannot be rewritten.
    """
    old = {name: (root / name).read_text(encoding="utf-8") for name in ("pyproject.toml", *list_pinned_files(root))}
    _, version = read_record(old["pyproject.toml"])
    previous = read_previous(old["pyproject.toml"])
    if _order(release.version) < _order(version):
        raise ReleaseError(f"pyproject.toml: VERSION must be {version} or higher, not {release.version}.")
    changelog = (root / "CHANGELOG.md").read_text(encoding="utf-8")
    if not re.search(rf"^## {re.escape(release.version)}(?: |$)", changelog, re.MULTILINE):
        raise ReleaseError(f"CHANGELOG.md: there is no section `## {release.version}`. Write it first.")

    new = {"pyproject.toml": write_record(old["pyproject.toml"], release)}
    for name in list_pinned_files(root):
        for line, text in find_unknown_pins(old[name], previous):
            raise ReleaseError(f"{name}:{line}: cannot rewrite `{text}`. Use a form that tools/release/pins.py lists.")
        new[name] = rewrite_pins(old[name], previous, release)
    return {name: text for name, text in new.items() if text != old[name]}


def list_pinned_files(root: Path) -> list[str]:
    """Return the paths of the files that may tell users how to install Apiglot."""
    names = {path.relative_to(root).as_posix() for pattern in PINNED for path in root.glob(pattern) if path.is_file()}
    return sorted(names - {_GENERATED})


def _order(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]


def main(arguments: Sequence[str] | None = None, root: Path = ROOT) -> int:
    """Run the command, and return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m tools.release", description="Prepare a release.")
    parser.add_argument("--version", default="", help="three numbers, or the tag")
    parser.add_argument("--url", default="", help="the repository on GitHub; default: that of the last release")
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a file would change")
    options = parser.parse_args(arguments)

    try:
        recorded_url, _ = read_record((root / "pyproject.toml").read_text(encoding="utf-8"))
        release = parse_release(options.url or recorded_url, options.version)
        plan = plan_release(root, release)
        if not options.check:
            from tools.release.checksums import renew_checksums  # noqa: PLC0415 - it needs Apiglot

            plan |= dict(renew_checksums(root, plan))
        for name, text in plan.items():
            if not options.check:
                (root / name).write_text(text, encoding="utf-8", newline="\n")
            print(f"{'would change' if options.check else 'changed'} {name}")
    except ReleaseError as error:
        print(error, file=sys.stderr)
        return _REFUSED
    except OSError as error:
        print(f"{error.filename}: {error.strerror}. Undo the changes listed above, and try again.", file=sys.stderr)
        return _REFUSED

    if options.check and plan:
        print(f"Not prepared: run `make release URL={release.url} VERSION={release.version}`.", file=sys.stderr)
        return 1
    print(f"The files are ready for {release.tag} of {release.url}. tools/RELEASING.md has the next steps.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
