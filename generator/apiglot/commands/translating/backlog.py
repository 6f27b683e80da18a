"""Count what each language has left to translate or review, for the summary of a new release."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.review.coverage import measure_messages
from apiglot.i18n.translations import Translations
from apiglot.output import format_count, format_file_counts
from apiglot.record import Record
from apiglot.workspace.coverage import measure_locale_guides
from apiglot.workspace.state import ProjectState


class Backlog(Record, frozen=True, kw_only=True):
    """The messages of one locale that need a translator."""

    locale: str
    percent: int
    """The share of the reference's words that pages show in translation, as in `apiglot stats`."""
    own_pages_percent: int | None = None
    """The same for the hand-written pages; None if the locale translates none in a PO file."""
    has_api: bool = True
    untranslated: int = 0
    """Includes the drafts that are still partly English."""
    outdated: int = 0
    drafts: int = 0
    words: int = 0
    """The English words of all three."""
    files: Mapping[str, int]
    """The number of these messages in each PO file: first the files with outdated ones, then the largest."""
    uncounted: int = 0
    """The further messages to translate, which `percent` omits: own pages, `nav`, overrides and the API's title."""
    uncounted_drafts: int = 0
    """The drafts of such messages."""
    untranslated_files: Mapping[str, int]
    """The number of untranslated messages in each PO file, counted or not."""
    outdated_files: Mapping[str, int]
    """The same for outdated translations."""

    @property
    def shares(self) -> str:
        """`96% translated`, or `reference 96% translated, own pages 57%`."""
        if self.own_pages_percent is None:
            return f"{self.percent}% translated"
        if not self.has_api:
            return f"{self.own_pages_percent}% translated"
        return f"reference {self.percent}% translated, own pages {self.own_pages_percent}%"


def collect_backlogs(project: ProjectState) -> tuple[Backlog, ...]:
    """Return the backlog of each locale that has catalogs."""
    languages = project.languages
    if not languages.targets:
        return ()
    from apiglot.commands.publishing.labels import find_shown_messages  # noqa: PLC0415 - it loads the whole renderer

    shown = find_shown_messages(project)
    uncounted = [message for message in languages.messages if not message.is_counted]
    return tuple(_collect_backlog(project, locale, shown, uncounted) for locale in languages.targets)


def _collect_backlog(
    project: ProjectState, locale: str, shown: Sequence[Message], uncounted: Sequence[Message]
) -> Backlog:
    translations = project.languages.translations(locale)
    counts: Counter[str] = Counter()
    counted_files: Counter[str] = Counter()
    files_by_job: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for message in (*shown, *uncounted):
        job = _classify(message, translations) if message.concerns(locale) else ""
        if not job:
            continue
        path = project.languages.layout.po_path(locale, message.domain)
        files_by_job[job][path] += 1
        if message.is_counted:
            counts[job] += 1
            counts["words"] += count_words(message.msgid)
            counted_files[path] += 1
        else:
            counts["uncounted_drafts" if job == "drafts" else "uncounted"] += 1
    outdated_first = sorted(counted_files.most_common(), key=lambda item: item[0] not in files_by_job["outdated"])
    own_pages = measure_locale_guides(project, locale, project.languages.guide_messages)
    return Backlog(
        locale=locale,
        percent=measure_messages(shown, translations).percent,
        own_pages_percent=own_pages.total.percent if own_pages else None,
        has_api=not project.has_only_guides,
        files=dict(outdated_first),
        untranslated_files=dict(files_by_job["untranslated"]),
        outdated_files=dict(files_by_job["outdated"]),
        **counts,
    )


def _classify(message: Message, translations: Translations) -> str:
    """Return the attribute of `Backlog` that counts a message; empty if there is nothing to do.

    A team's own text needs review even while pages show a built-in or shared one in its place.
    """
    entry = translations.entry(message.msgid, message.msgctxt)
    is_pending = entry is not None and entry.fuzzy and has_own_text(entry)
    if translations.origin(message.key) and not is_pending:
        return ""
    if message.is_optional and not is_pending:
        return ""
    if entry is None or entry.state in {"untranslated", "incomplete"}:
        return "untranslated"
    return "outdated" if entry.state == "outdated" else "drafts"


def describe_backlog(backlog: Backlog, listed_outdated: Sequence[str] = ()) -> str:
    """Return a line such as `uk: 96% translated; 4 messages to translate in locales/uk/LC_MESSAGES/node.po`.

    `listed_outdated` has the file of each outdated translation that was already printed. The line leaves those out.
    """
    untranslated = Counter(backlog.untranslated_files)
    outdated = Counter(backlog.outdated_files) - Counter(listed_outdated)
    share = backlog.shares
    is_reference_complete = backlog.percent == 100  # noqa: PLR2004 - a percentage
    are_pages_complete = backlog.own_pages_percent in {None, 100}
    jobs = []
    if untranslated:
        jobs.append(f"{format_count(untranslated.total(), 'message')} to translate")
    if outdated:
        noun = "other outdated translation" if listed_outdated else "outdated translation"
        jobs.append(format_count(outdated.total(), noun))
    if not jobs:
        has_hidden_drafts = (backlog.drafts and not is_reference_complete) or not are_pages_complete
        has_only_drafts = has_hidden_drafts and not listed_outdated
        return f"{backlog.locale}: {share}; the rest needs review" if has_only_drafts else f"{backlog.locale}: {share}"
    work = f"{' and '.join(jobs)} in {format_file_counts(untranslated + outdated)}"
    is_complete = is_reference_complete and are_pages_complete
    # The share does not count titles, and "100% translated" would contradict the work.
    return f"{backlog.locale}: {work}" if is_complete else f"{backlog.locale}: {share}; {work}"
