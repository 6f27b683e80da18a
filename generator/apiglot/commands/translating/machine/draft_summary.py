"""Describe the drafts that wait for review, as the Markdown of a pull request."""

from collections.abc import Iterator, Sequence

from apiglot.commands.translating.machine.drafting import TranslationReport
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.po.entries import EARLIER_SOURCE, EARLIER_TRANSLATION, Catalog, PoEntry
from apiglot.output import html_code, truncate_middle
from apiglot.workspace.state import ProjectState

_MAX_LIST_LENGTH = 18_000
"""The characters of one list for all languages. GitHub accepts a description of 65,536."""
_ADVICE = (
    "A language model wrote these drafts. To approve one, correct it in its PO file and remove its `fuzzy` flag. "
    "To reject one, delete its text and leave its comment. Later runs keep your edits and deletions."
)


def format_draft_summary(project: ProjectState, reports: Sequence[TranslationReport]) -> str:
    """Return the Markdown of a pull request: doubtful drafts, replaced translations, counts by language, and failures.

    The drafts are read from the catalogs, because a pull request also has those of earlier runs.
    """
    doubtful = {}
    replacing = {}
    failed = {}
    table = ["| Language | Drafts to review | Doubtful | Drafted in this run | Failed |", "|---|--:|--:|--:|--:|"]
    for report in reports:
        locale = report.locale
        drafts = list(_iter_drafts(project, locale))
        doubtful[locale] = [_describe_doubt(catalog, entry) for catalog, entry in drafts if entry.state == "doubtful"]
        replacing[locale] = [
            _describe_replacement(catalog, entry) for catalog, entry in drafts if entry.has_note(EARLIER_TRANSLATION)
        ]
        failed[locale] = [f"- {_quote(task.entry.msgid)}: {_quote(reason)}" for task, reason in report.failures]
        counts = (len(drafts), len(doubtful[locale]), report.saved, len(report.failures))
        table.append(f"| {locale} | {' | '.join(map(str, counts))} |")

    blocks = [
        _ADVICE,
        *_format_lists("Doubtful drafts", doubtful),
        *_format_lists("Drafts that replace a person's translation", replacing),
        "### Languages",
        "\n".join(table),
        *_format_lists("Messages without a draft", failed),
    ]
    return "\n\n".join(blocks)


def _iter_drafts(project: ProjectState, locale: str) -> Iterator[tuple[Catalog, PoEntry]]:
    for catalog in project.languages.catalogs.of(locale):
        for entry in catalog.by_key.values():
            if catalog.domain != ARCHIVE and entry.state in {"draft", "doubtful"} and not entry.is_published:
                yield catalog, entry


def _describe_doubt(catalog: Catalog, entry: PoEntry) -> str:
    return (
        f"- {_quote(f'{catalog.where}:{entry.lineno}')}: {_quote('; '.join(entry.doubts))}\n"
        f"  - Source: {_quote(entry.msgid)}\n"
        f"  - Draft: {_quote(entry.msgstr)}"
    )


def _describe_replacement(catalog: Catalog, entry: PoEntry) -> str:
    return (
        f"- {_quote(f'{catalog.where}:{entry.lineno}')}\n"
        f"  - Earlier source: {_quote(' '.join(entry.read_notes(EARLIER_SOURCE)))}\n"
        f"  - Earlier translation: {_quote(' '.join(entry.read_notes(EARLIER_TRANSLATION)))}\n"
        f"  - Source: {_quote(entry.msgid)}\n"
        f"  - Draft: {_quote(entry.msgstr)}"
    )


def _quote(text: str) -> str:
    """Return text that can neither mention a user nor add markup."""
    return html_code(truncate_middle(text))


def _format_lists(title: str, items_by_locale: dict[str, list[str]]) -> Iterator[str]:
    """Yield a section for each language that has items. The languages share the room equally."""
    lists = {locale: items for locale, items in items_by_locale.items() if items}
    for locale, items in lists.items():
        room = _MAX_LIST_LENGTH // len(lists)
        shown: list[str] = []
        for item in items:
            room -= len(item) + 1
            if room < 0:
                shown.append(f"- ... and {len(items) - len(shown)} more")
                break
            shown.append(item)
        yield f"### {title}: {locale}"
        yield "\n".join(shown)
