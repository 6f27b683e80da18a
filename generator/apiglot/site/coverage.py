"""The translation coverage page, and the statistics in `.apiglot/progress/` that it is made from."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

import msgspec

from apiglot.config import FILE_NAME, load_config
from apiglot.fragments import theme_strings
from apiglot.fragments.theme_strings import Translator, language_name, language_tag
from apiglot.i18n.coverage import Coverage, LocaleStats, Part
from apiglot.record import Record
from apiglot.site.records import STATE_DIR
from apiglot.writers import markdown

COVERAGE_PAGE = "coverage.md"
FOLDER = f"{STATE_DIR}/progress"


class Progress(Record, frozen=True, kw_only=True):
    """The translation statistics that the site of one locale shows."""

    locale: str
    stats: tuple[LocaleStats, ...] = ()
    """For every locale that has catalogs."""
    kinds: dict[str, str] = msgspec.field(default_factory=dict)
    """The `src_uri` of each kind's page, by the kind's name in `stats`."""


def progress_path(locale: str) -> str:
    """Return the path of a locale's statistics, relative to the project."""
    return f"{FOLDER}/{locale}.json"


def encode_progress(progress: Progress) -> bytes:
    """Return the content of a statistics file."""
    return msgspec.json.encode(progress)


def read_progress(project: Path, locale: str) -> Progress:
    """Return a locale's statistics, which are empty if no build has written them."""
    try:
        return msgspec.json.decode((project / progress_path(locale)).read_bytes(), type=Progress)
    except (OSError, msgspec.DecodeError):
        return Progress(locale=locale)


def find_hidden_locales(project: Path) -> frozenset[str]:
    """Return the locales whose coverage is too low to offer them to visitors."""
    if not (project / FILE_NAME).is_file():
        return frozenset()
    locales = load_config(project).languages
    percent = {each.locale: each.total.percent for each in read_progress(project, locales[0].code).stats}
    return frozenset(each.code for each in locales if percent.get(each.code, 100) < each.offered_from)


def render_coverage_page(progress: Progress, translate: Translator) -> str:
    """Return the page's Markdown, or an empty string if the project has no translations."""
    if not progress.stats:
        return ""
    title, summary = translate(theme_strings.COVERAGE), translate(theme_strings.COVERAGE_SUMMARY)
    has_built_in = any(each.total.built_in for each in progress.stats)
    parts = (
        markdown.front_matter({"title": title, "description": summary}),
        # The English title was reworded; links to its released anchor keep working.
        markdown.heading(title, 1, "state-of-translation" if title == str(theme_strings.COVERAGE) else ""),
        f"{markdown.inline(summary)}\n{markdown.attr(classes=('summary',))}",
        markdown.heading(translate(theme_strings.BY_LOCALE), 2, "locales"),
        _render_totals(progress.stats, translate),
        *([markdown.inline(translate(theme_strings.BUILT_IN_ABOUT))] if has_built_in else []),
        markdown.heading(translate(theme_strings.BY_DOMAIN), 2, "catalogs"),
        _render_parts(theme_strings.CATALOG, [each.domains for each in progress.stats], progress, translate),
        markdown.heading(translate(theme_strings.BY_KIND), 2, "kinds"),
        _render_parts(theme_strings.KIND, [each.kinds for each in progress.stats], progress, translate),
    )
    return "\n\n".join(parts) + "\n"


def _render_totals(stats: tuple[LocaleStats, ...], translate: Translator) -> str:
    headers = [theme_strings.LANGUAGE, theme_strings.TRANSLATED, theme_strings.MESSAGES, theme_strings.NEEDS_REVIEW]
    has_drafts, has_built_in = any(each.total.drafts for each in stats), any(each.total.built_in for each in stats)
    headers += [theme_strings.DRAFTS] if has_drafts else []
    headers += [theme_strings.BUILT_IN] if has_built_in else []
    rows = (
        [
            f'<span lang="{language_tag(each.locale)}">{markdown.cell(language_name(each.locale))}</span>',
            _format_percent(each.total, translate),
            f"{each.total.translated}\N{NO-BREAK SPACE}/\N{NO-BREAK SPACE}{each.total.messages}",
            str(each.total.fuzzy),
            *([str(each.total.drafts)] if has_drafts else []),
            *([str(each.total.built_in)] if has_built_in else []),
        ]
        for each in stats
    )
    return _render_table([markdown.cell(translate(header)) for header in headers], rows)


def _render_parts(header: str, parts: list[tuple[Part, ...]], progress: Progress, translate: Translator) -> str:
    """Return a table with a row per catalog or kind and a column per locale."""
    columns = [{part.name: _format_percent(part.coverage, translate) for part in each} for each in parts]
    headers = [markdown.cell(translate(header)), *(markdown.code_span(each.locale) for each in progress.stats)]
    # A locale with built-in UI strings has no `ui` catalog of its own.
    names = dict.fromkeys(name for column in columns for name in column)
    rows = (
        [markdown.code_span(name, progress.kinds.get(name, "")), *(column.get(name, "") for column in columns)]
        for name in names
    )
    return _render_table(headers, rows)


def _format_percent(coverage: Coverage, translate: Translator) -> str:
    return markdown.cell(translate(theme_strings.PERCENT, share=coverage.percent))


def _render_table(headers: list[str], rows: Iterable[list[str]]) -> str:
    lines = [headers, ["---"] + ["---:"] * (len(headers) - 1), *rows]
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)
