"""The semantic versions of Kubernetes' CEL library. A version is its text without the build, which `==` ignores."""

import re

_NUMBER = "(?:0|[1-9][0-9]*)"
_IDENTIFIER = rf"(?:{_NUMBER}|[0-9]*[A-Za-z-][0-9A-Za-z-]*)"
_VERSION = re.compile(
    rf"{_NUMBER}(?:\.{_NUMBER}){{2}}(?:-{_IDENTIFIER}(?:\.{_IDENTIFIER})*)?(?:\+[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?"
)
"""Matches `1.2.3-rc.1+linux`."""


def is_version(text: str, is_lenient: bool = False) -> bool:  # noqa: FBT001, FBT002 - CEL has no keywords
    """Return whether a text is a version. `is_lenient` also allows a form such as `v1.02`."""
    return _VERSION.fullmatch(_normalize(text) if is_lenient else text) is not None


def parse(text: str, is_lenient: bool = False) -> str:  # noqa: FBT001, FBT002 - CEL has no keywords
    """Return a version, or raise ValueError."""
    if not is_version(text, is_lenient):
        raise ValueError(f"invalid semantic version {text!r}")
    return (_normalize(text) if is_lenient else text).partition("+")[0]


def list_numbers(version: str) -> list[int]:
    """Return the major, minor and patch numbers."""
    return [int(number) for number in version.partition("-")[0].split(".")]


def compare(left: str, right: str) -> int:
    """Return -1, 0 or 1, by the precedence that semver.org defines."""
    if _rank(left) == _rank(right):
        return 0
    return 1 if _rank(left) > _rank(right) else -1


def _rank(version: str) -> tuple[object, ...]:
    prerelease = version.partition("-")[2]
    # A number comes before a word, and a prerelease before its release.
    identifiers = [(0, int(part)) if part.isdigit() else (1, part) for part in prerelease.split(".")]
    return list_numbers(version), not prerelease, identifiers


def _normalize(text: str) -> str:
    """Turn `v1.02` into `1.2.0`."""
    parts = [re.sub(r"\A0+(?=[0-9])", "", part) for part in text.removeprefix("v").split(".", 2)]
    return ".".join([*parts, "0", "0"][:3])
