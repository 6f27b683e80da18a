"""Find the mistakes in hand-written pages that a strict build accepts, although readers see them."""

import re
from collections.abc import Iterator

from apiglot.commands.checking.site.files import LocaleFiles
from apiglot.commands.checking.site.includes import INCLUDE, iter_included_paths
from apiglot.commands.checking.site.page_links import LinkReader
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.i18n.languages.scripts import name_foreign_script
from apiglot.listing.translated_pages import list_written_pages
from apiglot.mkdocs_helpers import get_data
from apiglot.writers.pages.snippets import PARTIALS

_CHECK = "page-broken"
_CONFLICT = re.compile(r"^(?:<{7,}|>{7,}) ", re.MULTILINE)
"""`<<<<<<< HEAD` or `>>>>>>> main`. Git's other markers are also a heading's underline and a row of a table."""
_FRONT_MATTER = re.compile(r"(?>\s*<!--(?s:.*?)-->)?\s*-{3,} *\n(?:\n+|(?:[\w #].*\n)*?) ?[a-z][\w-]*:(?!//)")
"""`---` and `title:`, even after a comment. After a thematic break, a page has `Note:`, a URL or a fence instead."""
_PARTIAL_INCLUDE = re.compile(rf"(?<![-;\\])[-\u2013—]+8<[-\u2013—]*(?=\s*\S*{PARTIALS}/)(?!.*[%#]}})")
"""The marker of `--8<-- “en/_partials/limit.md”`, unless it is escaped, or in a Jinja block of the macros plugin."""


def check_written_pages(files: LocaleFiles, source_locale: str) -> Iterator[Finding]:
    """Report conflict markers, front matter and includes that are shown as text, and a page in another script."""
    for src_uri in list_written_pages(files.folder):
        path = f"{files.locale}/{src_uri}"
        where, page = files.locate(path), files.read_text(path)
        yield from check_conflict_markers(where, page)
        for name in iter_included_paths(page):
            conflicts = list(check_conflict_markers(files.locate(name), files.read_text(name)))
            # A page about git can include a conflict as code.
            if conflicts and _find_in_prose(re.compile(re.escape(name)), page):
                yield from conflicts

        body, _ = get_data(f"{page}\n")  # A section's index can end with its front matter, and has no text to lose.
        if _FRONT_MATTER.match(body):
            advice = "write valid YAML between two `---` lines at the very top, and quote a text that has a colon"
            yield _warn(where, f"the front matter is shown as text; {advice}", line=1)

        if "8<" in page:
            for line in _find_in_prose(_PARTIAL_INCLUDE, INCLUDE.sub("", page)):
                advice = 'write `--8<-- "path"` alone on its line, with straight quotes and no space after them'
                yield _warn(where, f"this include is shown as text; {advice}", line=line)

        # A conversion is slow, so it is not for a page that only quotes a few foreign words.
        prose = LinkReader().read_prose(body) if name_foreign_script(body, files.locale, source_locale, 1 / 20) else ""
        # With more than half, a table of terms in two languages is in neither.
        if language := name_foreign_script(prose, files.locale, source_locale, 2 / 3):
            advice = f"translate it, or move it out of the folder of {files.locale}"
            yield _warn(where, f"this page looks like {language}; {advice}", line=1)


def check_conflict_markers(where: str, text: str) -> Iterator[Finding]:
    """Report the first conflict marker of a page or a template."""
    has_marker = "<<<<<<< " in text or ">>>>>>> " in text  # This is much faster than a search for `^`.
    if has_marker and (lines := _find_in_prose(_CONFLICT, text)):
        message = "has a merge conflict; resolve it, and delete its markers"
        yield create_finding(_CHECK, where, message, line=lines[0])


def _warn(where: str, message: str, line: int) -> Finding:
    return create_finding(_CHECK, where, message, line=line, severity="warning")


def _find_in_prose(pattern: re.Pattern[str], page: str) -> list[int]:
    """Return the line of each match outside code and comments. Only a conversion tells indented code from a list."""
    # Each match becomes its position, between two private-use characters.
    tagged, count = pattern.subn(lambda match: f"\ue000{match.start()}\ue000", page)
    prose = LinkReader().read_prose(tagged) if count else ""
    return [page.count("\n", 0, int(start)) + 1 for start in re.findall(r"\ue000(\d+)\ue000", prose)]
