"""Check that Zensical and MkDocs produce the same text and anchors for this repository's pages.

Both build a copy of the same Markdown with the same extensions, without Apiglot's plugin.
"""

from __future__ import annotations

import argparse
import shutil
import sys
from collections.abc import Iterator, Mapping
from html.parser import HTMLParser
from pathlib import Path

import msgspec
import yaml

from bench import naive
from bench.measure import BenchError, run
from bench.project import LOCALES, copy_repository

_FOLDER = "zensical"
_BARE = "bare"
"""An empty folder in place of the theme's overrides."""
_MAX_SHOWN = 5
_EXCERPT_LENGTH = 40


class Article(msgspec.Struct, frozen=True, kw_only=True):
    """The content of a page, without the theme around it."""

    text: str
    """Without any white space, since engines differ in line breaks."""
    anchors: tuple[str, ...]
    """In the order of the page."""


def extract_article(html: str) -> Article:
    """Return the article of a page, which is empty if the page has none."""
    reader = _ArticleParser()
    reader.feed(html)
    reader.close()
    return Article(text="".join("".join(reader.texts).split()), anchors=tuple(reader.anchors))


def find_differences(ours: Mapping[str, str], theirs: Mapping[str, str]) -> Iterator[str]:
    """Yield a line for each page that differs between two sites, given as HTML by path."""
    for path in sorted(ours.keys() | theirs.keys()):
        if path not in theirs:
            yield f"{path}: is missing"
        elif path not in ours:
            yield f"{path}: is unexpected"
        else:
            expected, actual = extract_article(ours[path]), extract_article(theirs[path])
            yield from (f"{path}: {difference}" for difference in _compare_articles(expected, actual))


def _compare_articles(ours: Article, theirs: Article) -> Iterator[str]:
    if not ours.text:
        yield "has no text"
    elif ours.text != theirs.text:
        pairs = enumerate(zip(ours.text, theirs.text, strict=False))
        at = next((at for at, (mine, your) in pairs if mine != your), min(len(ours.text), len(theirs.text)))
        own, other = (
            text[max(0, at - _EXCERPT_LENGTH // 2) : at + _EXCERPT_LENGTH] for text in (ours.text, theirs.text)
        )
        yield f"has {other!r} instead of {own!r}"
    if ours.anchors != theirs.anchors:
        here, there = set(ours.anchors), set(theirs.anchors)
        facts = (("missing", sorted(here - there)), ("unexpected", sorted(there - here)))
        parts = [f"{word} {', '.join(names[:_MAX_SHOWN])}" for word, names in facts if names]
        yield f"has different anchors: {'; '.join(parts) or 'reordered'}"


class _ArticleParser(HTMLParser):
    """Collects the text and anchors inside <article>, without scripts and styles."""

    def __init__(self) -> None:
        super().__init__()
        self.texts: list[str] = []
        self.anchors: list[str] = []
        self._depth = 0
        self._hidden = 0

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._depth += tag == "article"
        self._hidden += tag in {"script", "style"}
        anchor = dict(attrs).get("id")
        # Each engine numbers code blocks and lines differently, and no link points to them.
        if self._depth and anchor and not anchor.startswith("__"):
            self.anchors.append(anchor)

    def handle_endtag(self, tag: str) -> None:
        self._depth -= tag == "article"
        self._hidden -= tag in {"script", "style"}

    def handle_data(self, data: str) -> None:
        if self._depth and not self._hidden:
            self.texts.append(data)


def main() -> int:
    """Build each locale with both engines. Return 1 if a page differs or a build fails."""
    parser = argparse.ArgumentParser(prog="python -m bench.canary", description=__doc__.partition("\n")[0])
    parser.add_argument("zensical", type=Path, help="the Zensical executable")
    parser.add_argument("--out", type=Path, default=Path("build/canary"), help="working folder; it is replaced")
    arguments = parser.parse_args()
    project: Path = arguments.out.resolve()
    shutil.rmtree(project, ignore_errors=True)
    project.parent.mkdir(parents=True, exist_ok=True)
    copy_repository(project)
    try:
        reports = list(_compare_locales(str(arguments.zensical.absolute()), project))
    except BenchError as error:
        print(f"canary: {error}", file=sys.stderr)
        return 1
    return int(any(reports))


def _compare_locales(zensical: str, project: Path) -> Iterator[bool]:
    """Print a report for each locale, and yield whether its pages differ."""
    log = project.with_suffix(".log")
    for locale, command in zip(LOCALES, naive.prepare_builds(project, LOCALES), strict=True):
        run(command, project, log)
        note = _build_with_zensical(zensical, project, locale)
        ours, theirs = (_read_pages(project / folder / locale) for folder in (naive.FOLDER, _FOLDER))
        found = tuple(find_differences(ours, theirs))
        print(f"{locale}: {len(ours)} pages, {len({line.partition(':')[0] for line in found})} differ{note}")
        for line in found[:_MAX_SHOWN]:
            print(f"  {line}")
        if len(found) > _MAX_SHOWN:
            print(f"  and {len(found) - _MAX_SHOWN} more differences")
        yield bool(found)


def _build_with_zensical(zensical: str, project: Path, locale: str) -> str:
    """Build a locale, without the theme overrides if Zensical rejects them, and return a note about that.

    Raises:
        BenchError: Both attempts failed.
    """
    log = project.with_suffix(".log")
    (project / _BARE).mkdir(exist_ok=True)
    bare = f"{_FOLDER}.{locale}.yml"
    settings = {"INHERIT": "mkdocs.yml", "docs_dir": f"docs/{locale}", "site_dir": f"{_FOLDER}/{locale}"}
    try:
        (project / bare).write_text(yaml.safe_dump(settings), encoding="utf-8")
        run((zensical, "build", "--config-file", bare), project, log)
    except BenchError as error:
        reason = str(error).rpartition("; see ")[0].partition(": ")[2]
        (project / bare).write_text(yaml.safe_dump(settings | {"theme": {"custom_dir": _BARE}}), encoding="utf-8")
        run((zensical, "build", "--config-file", bare), project, log)
        return f"; built without templates/theme: {reason}"
    return ""


def _read_pages(site: Path) -> dict[str, str]:
    """Return the HTML of each page by path. The 404 page is skipped because it belongs to the theme."""
    paths = (path for path in site.rglob("*.html") if path.name != "404.html")
    return {path.relative_to(site).as_posix(): path.read_text(encoding="utf-8") for path in paths}


if __name__ == "__main__":
    sys.exit(main())
