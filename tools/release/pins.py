"""Rewrite the pins and install instructions of a text for a release, and find those that have an unknown form.

Until the first release, the documents use these forms, and no others:

- `git+https://github.com/OWNER/apiglot@COMMIT` is the argument of an installer.
- `OWNER/apiglot@COMMIT`, with an optional path before the `@`, is an action or a workflow.
- `repo: https://github.com/OWNER/apiglot`, followed by `rev: COMMIT`, is a repository of pre-commit hooks.
- A line that links to `#placeholders` explains the two placeholders. The first release deletes it.
- A passage between `<!-- release: NAME -->` and `<!-- /release -->` is replaced with passages/NAME.md.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from string import Template

from tools.release.record import Release, ReleaseError

_PASSAGES = Path(__file__).parent / "passages"
_PASSAGE = re.compile(r"(<!-- release: ([\w-]+) -->\n).*?(<!-- /release -->)", re.DOTALL)
_NOTE = r"[^\n]*installation(?:\.md|/)#placeholders[^\n]*\n"
_NOTES = re.compile(rf"(?<=\n\n){_NOTE}\n|^{_NOTE}", re.MULTILINE)
"""A note that is a whole paragraph takes its blank line along."""
_END = r"(?![\w-]|\.\w)"

_LOOKS_LIKE_A_PIN = re.compile(
    r"""
    \b(?:OWNER|COMMIT|PyPI)\b | pypi\.org
    | \bapiglot(?:\.git|/[\w./-]+|\[\w+\])?(?:@|\ @\ |\ ?[=~<>]=)
    | (?:github|gitlab)\.com[/:][\w-]+/apiglot\b | \buses:\ [\w-]+/apiglot\b | \.github\.io/apiglot\b
    # The first argument of `pipx inject` names an environment, not a package.
    | (?:\b(?:pip3?|pipx|uv\ tool)\ (?:install|run|inject\ \S+)|\b(?:uv|poetry)\ add|\buvx)
      \ [^`\n&]*?(?:(?<![\w./-])apiglot(?![\w./-])|/apiglot\b(?![./]\w)|\bapiglot-\d|/clone\b)
    """,
    re.VERBOSE,
)


def rewrite_pins(text: str, previous: Release | None, release: Release) -> str:
    """Return a text with the pins of a release. `previous` is None for the first one."""
    package, action, hooks = _compile_forms(previous)

    text = _PASSAGE.sub(lambda match: f"{match[1]}{_render_passage(match[2], release)}{match[3]}", text)
    text = _NOTES.sub("", text)
    text = package.sub(release.package, text)
    text = action.sub(lambda match: f"{release.slug}{match['path']}@{release.tag}", text)
    return hooks.sub(lambda match: f"repo: {release.url}{match['between']}{release.tag}", text)


def find_unknown_pins(text: str, previous: Release | None) -> Iterator[tuple[int, str]]:
    """Yield the line number and text of everything that looks like a pin, but that `rewrite_pins` would leave."""
    package, action, hooks = _compile_forms(previous)
    known = (_PASSAGE, package, action, hooks) if previous else (_PASSAGE, _NOTES, package, action, hooks)
    for form in known:
        # The backtick ends an install command, and the line breaks keep the numbers.
        text = form.sub(lambda match: "`" + "\n" * match[0].count("\n"), text)

    for number, line in enumerate(text.splitlines(), start=1):
        if match := _LOOKS_LIKE_A_PIN.search(line):
            yield number, match[0]
        elif previous and re.search(rf"(?<![\w-]){re.escape(previous.slug)}{_END}", line):
            yield number, previous.slug


def _compile_forms(previous: Release | None) -> tuple[re.Pattern[str], re.Pattern[str], re.Pattern[str]]:
    """Return the patterns of a package, an action and a repository of hooks, as the last release wrote them."""
    if previous:
        # The pins are older than pyproject.toml if its version was raised during development.
        number = r"\d+\.\d+\.\d+"
        slug, revision, package = re.escape(previous.slug), f"v{number}", f"apiglot=={number}"
    else:
        slug, revision, package = "OWNER/apiglot", "COMMIT", r"git\+https://github\.com/OWNER/apiglot@COMMIT"
    return (
        re.compile(rf"{package}{_END}"),
        re.compile(rf"(?<![\w/:-]){slug}(?P<path>(?:/[\w./-]+)?)@{revision}{_END}"),
        re.compile(rf"repo: https://github\.com/{slug}(?P<between>\n +rev: ){revision}{_END}"),
    )


def _render_passage(name: str, release: Release) -> str:
    path = _PASSAGES / f"{name}.md"
    if not path.is_file():
        raise ReleaseError(f"Unknown passage {name!r}. Write its text in tools/release/passages/{name}.md.")
    return Template(path.read_text(encoding="utf-8")).substitute(
        package=release.package, url=release.url, tag=release.tag, manual=release.manual
    )
