"""The report as one HTML file, without scripts or other resources. report.html.j2 lays it out."""

from collections.abc import Iterable
from pathlib import Path, PurePosixPath
from urllib.parse import quote

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markupsafe import Markup, escape

from apiglot.changes.change import LEVELS
from apiglot.changes.notices import NOTICE_TITLES
from apiglot.changes.pages import CAUSES, PageChange, PageDiff, Runs, TextRun
from apiglot.changes.reports import page_summary
from apiglot.changes.reports.advice import advise_on_acknowledgements, format_acknowledgements, list_advice
from apiglot.changes.reports.content import (
    Locator,
    Report,
    format_place,
    format_summary,
    group_not_compared,
    group_sections,
    identify_entry,
    list_acknowledged,
    list_risky_members,
    locate_nothing,
    reaches_threshold,
    select_level,
    split_breaking,
)
from apiglot.changes.reports.counterexample import format_counterexample
from apiglot.changes.reports.page_folds import fold_pages, join_translations
from apiglot.changes.reports.sentences import describe_entry
from apiglot.changes.reports.translation_counts import COLUMNS, count_translations
from apiglot.changes.reports.verdict import format_verdict, list_caveats
from apiglot.changes.reports.words import compare_words
from apiglot.output import format_count, reveal_hidden_characters
from apiglot.text.translated.direction import RIGHT_TO_LEFT_LETTER, is_right_to_left
from apiglot.text.translated.isolation import isolate_code, isolate_values


def render_html(report: Report, where: Locator = locate_nothing) -> str:
    """Return the whole report. Every value is escaped, and the file's own policy forbids scripts."""
    jinja = Environment(
        loader=FileSystemLoader(Path(__file__).parent),
        autoescape=True,
        finalize=_escape_value,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    diff = report.pages or PageDiff()
    used_causes = {cause for page in diff.pages for cause in page.causes}
    used_causes |= {cause for change in diff.translations for cause in change.causes}
    pages = page_summary.index_pages(diff)
    folds, repeated = fold_pages(diff)
    urgent, others = split_breaking(report.changes)
    tolerated = [change for level in LEVELS[1:] for change in select_level(urgent, level)]
    return jinja.get_template("report.html.j2").render(
        report=report,
        diff=diff,
        summary=page_summary,
        verdict=format_verdict(report),
        caveats=list_caveats(report, report.notices),
        has_failed=reaches_threshold(report, report.fail_on),
        notice_titles=NOTICE_TITLES,
        totals=format_summary(report),
        api_errors=group_sections(select_level(urgent, "error")),
        api_breaks=group_sections(tolerated),
        api_sections={level: group_sections(select_level(others, level)) for level in LEVELS[1:-1]},
        advice=list_advice(report),
        acknowledged=list_acknowledged(report),
        way_out=advise_on_acknowledgements(report),
        identify_entry=identify_entry,
        list_risky_members=list_risky_members,
        acknowledgements=format_acknowledgements(report),
        translation_columns=COLUMNS,
        translation_rows=count_translations(report),
        messages=join_translations(diff.translations),
        folds=folds,
        repeated=repeated,
        added={(page.locale, page.src_uri): page.passages for page in diff.added},
        format_runs=_format_runs,
        where=where,
        format_place=format_place,
        format_counterexample=format_counterexample,
        api_not_compared=group_not_compared(report),
        causes=[cause for cause in CAUSES if cause in used_causes],
        pages=pages,
        find_pages=lambda locale, src_uris: [pages[locale, uri] for uri in src_uris if (locale, uri) in pages],
        describe_entry=describe_entry,
        format_count=format_count,
        link=lambda page, anchor="": _link_page(diff, page, anchor),
        mark_words=_mark_words,
        isolate=_isolate,
        find_direction=_find_direction,
    )


def _link_page(diff: PageDiff, page: PageChange, anchor: str) -> str:
    """Return the public URL of a page. It is empty without one, and for a page that only one side has."""
    if not diff.site_url or page.state in ("added", "removed"):
        return ""
    url = page.url
    # In Apiglot's own site, `url` always names a folder. The file is then `pond.html`, or `garden/index.html`.
    if page.locale in diff.flat_locales and url.endswith("/"):
        is_index = PurePosixPath(page.src_uri).stem in {"index", "README"}
        url = f"{url}index.html" if is_index else f"{url.removesuffix('/')}.html"
    path = diff.site_url + quote(url)
    return f"{path}#{quote(anchor)}" if anchor else path


def _mark_words(before: Runs, after: Runs) -> dict[str, Markup]:
    """Return the old text with its removed words marked, the new one with its added words, and both in one."""
    old, new, both = [], [], []
    for segment in compare_words(before, after):
        removed, added = _format_runs(segment.before), _format_runs(segment.after)
        if segment.is_changed and removed:
            removed = Markup("<del>%s</del>") % removed
        if segment.is_changed and added:
            added = Markup("<ins>%s</ins>") % added
        old.append(removed)
        new.append(added)
        both.append(removed + added if segment.is_changed else added)
    return {"before": Markup().join(old), "after": Markup().join(new), "both": Markup().join(both)}


def _isolate(html: Markup, locale: str) -> Markup:
    """Keep the values and the code in a right-to-left text as they are written."""
    if not is_right_to_left(locale):
        return html
    return Markup(isolate_code(isolate_values(str(html), locale)))  # noqa: S704 - only tags were added


def _find_direction(html: Markup, locale: str) -> str:
    """Return the `dir` of a text. A translation has that of its language, also if it starts with a Latin name."""
    return "rtl" if RIGHT_TO_LEFT_LETTER.search(html) and is_right_to_left(locale) else "auto"


def _format_runs(runs: Iterable[TextRun]) -> Markup:
    return Markup().join(
        Markup("<code>%s</code>") % _escape_text(text) if is_code else _escape_text(text) for text, is_code in runs
    )


def _escape_value(value: object) -> object:
    return _escape_text(value) if isinstance(value, str) and not isinstance(value, Markup) else value


def _escape_text(text: str) -> Markup:
    """Escape text for HTML, and for the log of a workflow, where `::` at the start of a line or `##[` is a command."""
    lines = (escape(reveal_hidden_characters(line)).replace("[", Markup("&#91;")) for line in text.split("\n"))
    return Markup("&#10;").join(lines)
