"""The report for GitHub: a pull request comment, workflow annotations and the job summary.

API text appears only in code spans, code blocks or escaped HTML, so it cannot inject markup, mentions or links.

GitHub limits the size of a comment, so the report is built as collapsible parts. They get room in the order in which a
reviewer needs them: errors and warnings, operations and fields, changed texts, new types, the passages that no finding
explains, new pages, and last the descriptions of new entries.
"""

import html
import re
import textwrap
from collections import Counter
from collections.abc import Iterator, Sequence

from apiglot.changes.change import LEVELS, Change, Level
from apiglot.changes.notices import NOTICE_TITLES
from apiglot.changes.pages import PageDiff
from apiglot.changes.reports.advice import (
    advise_on_acknowledgements,
    advise_on_stability,
    format_acknowledgements,
    list_advice,
)
from apiglot.changes.reports.content import (
    Locator,
    MessageImpact,
    Report,
    ReportEntry,
    TranslationImpact,
    format_heading,
    format_location,
    format_place,
    format_summary,
    group_entries,
    group_not_compared,
    group_sections,
    has_no_effect,
    identify_entry,
    list_acknowledged,
    list_risky_members,
    locate_nothing,
    select_level,
    split_breaking,
)
from apiglot.changes.reports.counterexample import format_counterexample
from apiglot.changes.reports.excerpts import EXCERPT_LENGTH, excerpt_edits
from apiglot.changes.reports.fitting import Item, Measure, Part, Room
from apiglot.changes.reports.fold_titles import format_names, name_changes, summarize_entries
from apiglot.changes.reports.new_pages import NewPage, list_new_pages
from apiglot.changes.reports.overview import render_tables
from apiglot.changes.reports.page_annotations import list_page_annotations
from apiglot.changes.reports.page_summary import to_runs
from apiglot.changes.reports.pages import (
    PageList,
    list_page_details,
    list_page_problems,
    list_unexplained,
    list_visibility_changes,
    tag_words,
)
from apiglot.changes.reports.sentences import describe_entry, extract_changed_sentences
from apiglot.changes.reports.verdict import format_verdict, shorten_notices
from apiglot.output import (
    MAX_ANNOTATIONS,
    AnnotationLevel,
    code_span,
    format_annotation,
    format_count,
    html_code,
    sanitize_value,
    truncate_middle,
)
from apiglot.record import Record

MARKER = "<!-- apiglot diff -->"
"""The first line, by which a workflow finds its comment to update it."""
NO_NEWS = "<!-- nothing changed -->"
"""The last line of a report that is not worth a new comment."""
COMMENT_LIMIT = 60_000
"""Characters; GitHub refuses a comment of more than 65,536."""
SUMMARY_LIMIT = 1_000_000
"""Bytes; GitHub refuses a job summary of more than 1 MiB."""
_COMMANDS: dict[Level, AnnotationLevel] = {"error": "error", "warning": "warning", "info": "notice", "note": "notice"}
_OPEN_UP_TO = 5
"""Up to this many items, a part starts expanded. Errors and breaking changes always do."""
_LISTED_MEMBERS = 10
_LISTED_OPERATIONS = 20
_NAMED_MESSAGES = 10
_PAGE_WIDTH = 100
_RESERVE = 400
"""The room kept free for the line that says what was left out, and for the element that folds the tables."""
_INVISIBLE_EDIT = re.compile(r"<del> ?- ?</del>")
"""Matches in `<del>-</del>1`, which still looks like -1, because the line through the sign covers it."""
_OWN_PARTS = {"operation-added": "new operation", "definition-removed": "removed type", "definition-added": "new type"}
"""The infos that are more important than the others, or less: a type matters only through what uses it."""


def render_markdown(report: Report, where: Locator = locate_nothing, *, limit: int = COMMENT_LIMIT) -> str:
    """Return the report as a pull request comment. `where` finds the file and line of a change.

    If the comment would exceed `limit` characters, the least important items are left out and counted.
    """
    return _render_within(report, where, limit, len)


def _count_bytes(text: str) -> int:
    return len(text.encode(errors="replace"))


def _render_within(report: Report, where: Locator, limit: int, measure: Measure) -> str:
    """Build all parts, decide how many items of each fit in `limit`, and render those."""
    head = list(_render_head(report))
    advice = [f"\n{sentence}\n" for sentence in list_advice(report)]
    tables = render_tables(report)
    urgent, others = split_breaking(report.changes)
    errors = _list_level(urgent, "error", where)
    breaks = _list_tolerated_breaks(urgent, where)
    warnings = _list_level(others, "warning", where)
    new_operations, removed_types, new_types = (_list_rule(others, rule, where) for rule in _OWN_PARTS)
    infos = _list_other_infos(others, where)
    notes = _list_level(others, "note", where)
    acknowledgement_offer = _offer_acknowledgements(report)
    api_omissions = _list_not_compared(report)
    accepted = _list_acknowledgements(report)
    footer = list(_count_notes_without_effect(report))
    pages = report.pages or PageDiff()
    problems, stale_pages, page_omissions = _convert_lists(list_page_problems(pages))
    translations, more_translations, passages = _convert_lists(list_page_details(pages))
    visibility = _convert_lists(list_visibility_changes(pages))
    edits, new_descriptions = _convert_lists(list_unexplained(pages))
    # The page diff lists outdated translations itself.
    impacts = None if pages.translations else report.translations
    messages = _list_messages(impacts or ())

    new_pages = [_convert_new_page(page) for page in list_new_pages(pages)]

    room = Room(limit - _RESERVE - measure("\n".join([*head, *advice, *tables, *footer])), measure)
    room.fill(errors, problems, breaks, api_omissions, page_omissions, warnings)
    room.fill_or_skip(acknowledgement_offer)
    # Translations, passages and messages have a few items at most, so they precede the notes, which can fill any room.
    news = (new_operations, infos, translations, passages, messages, notes)
    if not room.can_hold(*news):
        for part in news:
            part.abridge()
    # A private operation that became public must be seen, but a long list of them must not displace findings.
    most = None if room.can_hold(*visibility, *news) else _LISTED_MEMBERS
    for part in visibility:
        room.fill_first(part, most)
    for part in (*news, stale_pages, accepted, removed_types, new_types, edits):
        room.fill(part)
    room.share(new_pages)
    room.fill(new_descriptions)
    room.fill(more_translations)

    failures = _render_parts(errors, breaks, problems)
    changes = _render_parts(acknowledgement_offer, warnings, *visibility, new_operations, infos, notes)
    changes += _render_parts(passages, edits, translations, more_translations, removed_types, new_types, stale_pages)
    # Advice follows the failures that it is about, and never stands between the verdict and the first change.
    lines = [*head, *failures, *advice, *changes] if failures else [*head, *changes, *advice]
    lines += _render_parts(api_omissions, page_omissions, new_descriptions, messages, accepted, *new_pages)
    if tables:
        title = "Pages and counts" if pages.pages else "Counts"
        lines += [f"<details><summary>{title}</summary>", "", *tables, "</details>"]
    lines += ["", *footer]
    if left_out := room.count_missing():
        lines += ["", f"Left out to fit the size limit: {', '.join(left_out)}. The HTML report has them."]
    if not report.has_news:
        lines += ["", NO_NEWS]
    return re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).rstrip("\n") + "\n"


def _render_parts(*parts: Part) -> list[str]:
    return [line for part in parts for line in part.render()]


def _convert_lists(lists: list[PageList]) -> list[Part]:
    return [
        Part(page_list.title, page_list.noun, list(map(Item, page_list.lines)), page_list.is_open)
        for page_list in lists
    ]


def _convert_new_page(new_page: NewPage) -> Part:
    """Return the text of an added page. Each line is indented, so all are one code block that no text can close."""
    title = f"Added page: {html_code(truncate_middle(new_page.page.title))}"
    items = [Item(f"    {row}") for line in new_page.lines for row in _wrap_line(line)]
    return Part(title, "line", items)


def _wrap_line(line: str) -> list[str]:
    leading_spaces = len(line) - len(line.lstrip(" "))
    indent = " " * min(leading_spaces, _PAGE_WIDTH // 2)
    # Sanitized after wrapping, since a row that starts with `::` would be a workflow command.
    rows = textwrap.wrap(line, _PAGE_WIDTH - len(indent), break_long_words=False, break_on_hyphens=False)
    return [indent + sanitize_value(row) for row in rows]


def _render_head(report: Report) -> Iterator[str]:
    yield MARKER
    yield from (f"### {format_verdict(report)}", "")
    for notice in shorten_notices(report.notices):
        detail = f" ({code_span(truncate_middle(notice.detail))})" if notice.detail else ""
        yield f"- **{NOTICE_TITLES[notice.reason]}:** {code_span(notice.what)}: {notice.explanation}{detail}"
    summary = format_summary(report)
    revision = "the working tree" if report.is_working_tree else code_span(report.revision)
    yield from ("", f"{code_span(report.base)} → {revision}: {summary}", "")


def _list_level(changes: Sequence[Change], level: Level, where: Locator) -> Part:
    listed = [change for change in select_level(changes, level) if not has_no_effect(change)]
    return _list_changes(listed, level, where, is_open=level == "error")


def _list_changes(changes: Sequence[Change], noun: str, where: Locator, *, is_open: bool = False) -> Part:
    items = _list_entries(changes, where)
    title = format_count(len(items), noun)
    if is_open or len(items) <= _OPEN_UP_TO:
        return Part(title, noun, items, is_open=True)
    return Part(summarize_entries(title, group_entries(changes)), noun, items)


def _has_own_part(change: Change) -> bool:
    return change.rule in _OWN_PARTS and not change.embedded  # All changes to an embedded type are one entry.


def _list_rule(changes: Sequence[Change], rule: str, where: Locator) -> Part:
    """List the infos of one rule. Each names its subject, so only a kind needs a heading."""
    items: list[Item] = []
    infos = [change for change in select_level(changes, "info") if _has_own_part(change) and change.rule == rule]
    for section in group_sections(infos):
        items += (_render_entry(entry, section.heading if entry.change.gvk else "", where) for entry in section.entries)
    items.sort(key=lambda item: bool(item.heading))  # An item without a heading must not seem to be under another's.
    noun = _OWN_PARTS[rule]
    title = format_count(len(items), noun)
    if len(items) <= _OPEN_UP_TO:
        return Part(title, noun, items, is_open=True)
    return Part(f"{title}: {format_names(map(format_location, infos))}", noun, items)


def _list_other_infos(changes: Sequence[Change], where: Locator) -> Part:
    infos = select_level(changes, "info")
    others = [change for change in infos if not _has_own_part(change)]
    noun = "info" if len(others) == len(infos) else "other info"
    return _list_changes(others, noun, where)


def _list_tolerated_breaks(urgent: Sequence[Change], where: Locator) -> Part:
    below_error = [change for level in LEVELS[1:] for change in select_level(urgent, level)]
    items = _list_entries(below_error, where)
    title = f"{format_count(len(items), 'breaking change')} below error level"
    return Part(title, "breaking change", items, is_open=True)


def _list_entries(changes: Sequence[Change], where: Locator) -> list[Item]:
    items: list[Item] = []
    for section in group_sections(changes):
        items += (_render_entry(entry, section.heading, where) for entry in section.entries)
    return items


def _render_sentence(entry: ReportEntry) -> str:
    return "".join(
        code_span(part.shorten()) if part.code else part.text for part in describe_entry(entry, _LISTED_OPERATIONS)
    )


def _render_members(entry: ReportEntry) -> Iterator[str]:
    members = list_risky_members(entry)
    for member in members[:_LISTED_MEMBERS]:
        yield f"  - {_render_sentence(member)}"
    if rest := members[_LISTED_MEMBERS:]:
        yield f"  - and {len(rest)} more, which the HTML report lists"


def _render_entry(entry: ReportEntry, heading: str, where: Locator) -> Item:
    change = entry.change
    place = where(change)
    at = f", {code_span(format_place(place))}" if place else ""
    rule, fingerprint = identify_entry(entry)
    sentence = f"- {_render_sentence(entry)}"
    line = f"{sentence} (`{rule}` `{fingerprint}`{at})"
    if entry.is_embedded_type:
        return Item("\n".join([line, *_render_members(entry)]), heading)
    texts = extract_changed_sentences(change)
    text = line + _render_difference(*texts)
    if not change.counterexample:
        # Only a kind needs its heading, since other sentences name their place in full.
        brief = Item(sentence + _render_difference(*texts, is_brief=True), heading if change.gvk else "")
        return Item(text, heading, brief=brief)
    manifest = (f"  {row}" for row in format_counterexample(change.counterexample))
    return Item(text, heading, counterexample="\n".join(["", "", "  ```yaml", *manifest, "  ```"]))


def _count_notes_without_effect(report: Report) -> Iterator[str]:
    if count := len(group_entries(filter(has_no_effect, report.changes))):
        yield f"Not listed: {format_count(count, 'note')} without any effect. The HTML report has them."
        yield ""


def _offer_acknowledgements(report: Report) -> Part:
    lines = format_acknowledgements(report)
    advice = f"To accept them, {advise_on_acknowledgements(report)}. Give your own reasons."
    items = [Item("\n".join([advice, "", "```yaml", *lines, "```"]))] if lines else []
    return Part("If these changes are intended", "block of acknowledgements", items)


def _list_not_compared(report: Report) -> Part:
    items = [Item(f"- {code_span(names)}: {code_span(reason)}") for names, reason in group_not_compared(report)]
    is_open = len(items) <= _OPEN_UP_TO and _may_hide_changes(report)
    return Part(f"Not compared: {len(report.not_compared)}", "omission", items, is_open)


def _may_hide_changes(report: Report) -> bool:
    """Return whether an omission deserves attention. Vendor extensions that both sides have do not."""
    return any(omission.reason != "vendor-extension" or omission.side != "both" for omission in report.not_compared)


def _render_difference(base: str, revision: str, *, is_brief: bool = False) -> str:
    """Return the end of a list item that shows an old and a new text, as a word diff or as two lines of a diff.

    A word diff points at the edit and wraps, but is hard to read for a heavy rewrite. That is also when it is the
    longer of the two, so the shorter one wins.
    """
    excerpts = excerpt_edits(base, revision, EXCERPT_LENGTH) if is_brief else excerpt_edits(base, revision)
    # Each line has its sign before it, so that no text can close the fence.
    rows = [f"  {sign} {sanitize_value(text)}" for sign, text in zip("-+", excerpts, strict=True) if text]
    if not rows:
        return ""
    block = "\n".join(["", "", "  ```diff", *rows, "  ```"])
    if not all(excerpts):
        return block
    word_diff = "<br>" + tag_words(to_runs(sanitize_value(base)), to_runs(sanitize_value(revision)))
    if _INVISIBLE_EDIT.search(word_diff):
        return block
    # Character references take room in a full comment, but none on the screen.
    size = len(word_diff if is_brief else html.unescape(word_diff))
    return word_diff if size < len(block) else block


def _list_messages(impacts: tuple[TranslationImpact, ...]) -> Part:
    """List the messages that became fuzzy, by locale. The list is folded, since it repeats the changed texts."""
    fuzzy = []
    for impact in impacts:
        fuzzy += [(impact, message) for message in impact.messages if message.state == "fuzzy"]
    items = [Item(_render_message(impact, message)) for impact, message in fuzzy[:_NAMED_MESSAGES]]
    if len(fuzzy) > _NAMED_MESSAGES:
        items.append(Item(f"- and {len(fuzzy) - _NAMED_MESSAGES} more"))
    return Part("Messages that became fuzzy", "fuzzy message", items)


def _render_message(impact: TranslationImpact, message: MessageImpact) -> str:
    reference = f" {code_span(message.reference)}" if message.reference else ""
    difference = _render_difference(message.previous, message.msgid, is_brief=True)
    return f"- {code_span(f'{impact.locale} {impact.domain}')}{reference}{difference}"


def _list_acknowledgements(report: Report) -> Part:
    lines = [f"- `{rule}` {code_span(place)}: {code_span(reason)}" for rule, place, reason in list_acknowledged(report)]
    lines += (f"- **unused** {code_span(ack.subject)}: {code_span(ack.reason)}" for ack in report.needless)
    title = f"Acknowledged: {len(report.acknowledged)}; unused: {len(report.needless)}"
    if entries := group_entries(accepted.change for accepted in report.acknowledged):
        title += f". Accepted changes: {name_changes(entries)}"
    return Part(title, "acknowledgement", list(map(Item, lines)))


class GithubReport(Record, frozen=True, kw_only=True):
    """The output of a workflow step."""

    annotations: tuple[str, ...]
    """One line each, most severe first."""
    summary: str


def render_github(report: Report, where: Locator = locate_nothing) -> GithubReport:
    """Return the job summary and the most severe annotations. GitHub shows only ten per level."""
    shown: Counter[str] = Counter()
    annotations: list[str] = []
    for notice in shorten_notices(report.notices):
        severity: AnnotationLevel = "error" if notice.level == "error" else "warning"
        shown[severity] += 1
        text = sanitize_value(f"{notice.what}: {notice.explanation}")
        annotations.append(format_annotation(severity, text, title=NOTICE_TITLES[notice.reason]))
    if report.lacks_stable_version:
        urgent, _ = split_breaking(report.changes)
        if urgent:
            shown["warning"] += 1
            annotations.append(format_annotation("warning", advise_on_stability(report), title="No stable version"))
    if _may_hide_changes(report):
        shown["notice"] += 1
        omitted = "; ".join(items for items, _ in group_not_compared(report))
        annotations.append(format_annotation("notice", truncate_middle(sanitize_value(omitted)), title="Not compared"))
    for level, annotation in list_page_annotations(report.pages):
        shown[level] += 1
        annotations.append(annotation)
    for entry in sorted(group_entries(report.changes), key=_rank_annotation):
        command = _COMMANDS[entry.change.level]
        if shown[command] < MAX_ANNOTATIONS and not has_no_effect(entry.change):
            shown[command] += 1
            annotations.append(_render_annotation(command, entry, where))
    summary = _render_within(report, where, SUMMARY_LIMIT, _count_bytes)
    return GithubReport(annotations=tuple(annotations), summary=summary)


def _rank_annotation(entry: ReportEntry) -> tuple[bool, int]:
    change = entry.change
    is_urgent = change.level == "error" or change.effect == "breaking"
    return not is_urgent, LEVELS.index(change.level)


def _render_annotation(command: AnnotationLevel, entry: ReportEntry, where: Locator) -> str:
    file, line = where(entry.change) or ("", 0)
    sentence = "".join(
        sanitize_value(part.shorten()) if part.code else part.text for part in describe_entry(entry, _LISTED_OPERATIONS)
    )
    text = f"{sanitize_value(format_heading(entry.change))}: {sentence}"
    rule, _ = identify_entry(entry)
    return format_annotation(command, text, file=sanitize_value(file), line=line, title=rule)
