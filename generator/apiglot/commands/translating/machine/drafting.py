"""Run `apiglot translate`: request drafts, and save them as they arrive.

The PO files are the only state, so an interrupted run resumes by selecting again.

Messages are sent in batches, several at a time. A batch that fails is split, and a message whose answer is missing or
rejected is sent again alone. Only a failure of a single message counts towards the limits that end a run.
"""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from apiglot.bundled import bundled_path
from apiglot.commands.translating.catalog_merge import merge_project, plan_catalogs
from apiglot.commands.translating.machine.draft_store import LOCK_TIMEOUT, DraftStore
from apiglot.config import language_of
from apiglot.errors import ConfigError
from apiglot.files.locking import write_project
from apiglot.files.plan import retry_if_changed
from apiglot.files.writing import apply_plan
from apiglot.i18n.checks.locale import learn_length_limits
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.machine.answers import AnswerChecker, RejectedError
from apiglot.i18n.machine.batches import Batch, BatchQueue, Task
from apiglot.i18n.machine.client import ChatClient, EndpointError, RequestError, TokenUsage
from apiglot.i18n.machine.drafting import UnusableReplyError, mark_draft, request_batch, request_draft
from apiglot.i18n.machine.endpoint import Endpoint
from apiglot.i18n.machine.memory import TranslationMemory
from apiglot.i18n.machine.prompt import Prompter
from apiglot.i18n.po.entries import PoEntry, is_guide_text
from apiglot.text.sentences import split_sentences
from apiglot.workspace.decoding import decode_utf8
from apiglot.workspace.state import ProjectState, find_repository_top

_SAVE_INTERVAL = 1.0
"""Seconds. A killed run loses at most the answers of this period."""
_MAX_SERVER_ERRORS = 5
"""This many messages in a row without a usable reply from the server end the run."""
_MAX_REJECTIONS = 20
"""After this many rejected answers in a row, the rest of a language is not sent."""
_FAILURES_BEFORE_PROBE = 2
_STYLE_FILE = "style.md"
_MAX_API_DESCRIPTION = 300


@dataclass
class TranslationReport:
    """The progress of a run in one locale. It is also accurate after an interruption."""

    saved: int = 0
    doubtful: int = 0
    """The saved drafts that a check has doubts about."""
    edited: int = 0
    """Drafts that were discarded because someone changed the entry during the run."""
    failures: list[tuple[Task, str]] = field(default_factory=list)
    """The messages that got no draft, each with the reason."""
    locale: str = ""
    gave_up: bool = False
    """Whether messages were left unsent because one answer after another was rejected."""
    usage: TokenUsage = field(default_factory=TokenUsage)


@dataclass(frozen=True)
class Observer:
    """The callbacks of a run. `Project.translate_all` documents them."""

    progress: Callable[[str, int, int], None] | None = None
    on_pause: Callable[[float], None] | None = None
    on_stopped: Callable[[TranslationReport, int], None] | None = None


def translate_locales(
    project: ProjectState, tasks: dict[str, list[Task]], endpoint: Endpoint, observer: Observer
) -> dict[str, TranslationReport]:
    """Update the catalogs and fill the tasks' entries, one locale after another.

    Finished drafts are saved however the run ends. Without tasks, nothing is written.

    Raises:
        EndpointError: The endpoint rejects the key or the model, or keeps giving unusable replies.
    """
    reports = {}
    for locale, locale_tasks in tasks.items():
        report = reports[locale] = TranslationReport(locale=locale)
        try:
            if locale_tasks:
                _LocaleRun(project, locale_tasks, endpoint, report, observer).translate()
        finally:
            if observer.on_stopped:
                observer.on_stopped(report, len(locale_tasks))
    return reports


def _read_style(project: ProjectState, locale: str) -> str:
    """Return the built-in style notes of a language, followed by the project's own.

    Raises:
        ConfigError: The project's file is a link that could send a secret, such as `.git/config`, to the endpoint.
    """
    path = f"{project.config.paths.locales}/{locale}/{_STYLE_FILE}"
    if (project.root / path).is_file():
        target = (project.root / path).resolve()
        repository = find_repository_top(project.root)
        if target.suffix != ".md" or not target.is_relative_to(repository):
            message = "links to something other than a Markdown file of this repository; replace it with a regular file"
            raise ConfigError(message, where=path)

    files = (bundled_path("locales", language_of(locale), _STYLE_FILE), project.root / path)
    notes = (decode_utf8(file.read_bytes(), path).strip() for file in files if file.is_file())
    return "\n\n".join(dict.fromkeys(notes))


def _describe_api(project: ProjectState) -> str:
    """Return the project's title, the title and the first sentence of each source, and the API groups."""
    api = project.visible.api
    parts = [project.config.title]
    for source in api.sources:
        sentences = split_sentences(" ".join(source.description.split()))
        parts += [source.title, *sentences[:1]]
    parts += [resource.group for resource in api.resources]
    distinct = dict.fromkeys(part for part in parts if part)
    return "; ".join(distinct)[:_MAX_API_DESCRIPTION]


def _collect_memory(project: ProjectState, locale: str, tasks: Sequence[Task]) -> TranslationMemory:
    """Return the reviewed translations, the inherited descriptions, and the drafts that the run does not replace."""
    languages = project.languages
    replaced = {task.entry.key for task in tasks}
    blocks = {message.key for message in languages.guide_messages if not message.is_conditional}
    entries: list[PoEntry] = []
    for catalog in languages.catalogs.of(locale):
        for entry in catalog.entries:
            # The catalogs keep the translations of a page that `exclude_docs` has since withheld.
            may_be_withheld = is_guide_text(entry.key) and entry.key not in blocks
            if entry.key not in replaced and not may_be_withheld:
                entries.append(entry)

    # The first translation of a text wins, so the most reliable ones are added first.
    memory = TranslationMemory()
    for entry in entries:
        if entry.translated:
            memory.add(entry.msgid, entry.msgstr)
    # Labels such as "Page not found" say nothing about the API's terms.
    descriptions = {message.key for message in languages.messages if message.domain != UI}
    for (context, msgid), text in languages.inherited(locale).items():
        if (context, msgid) in descriptions:
            memory.add(msgid, text)
    for entry in entries:
        if entry.state == "draft":
            memory.add(entry.msgid, entry.msgstr)
    return memory


def _describe_lasting_error(error: Exception) -> str:
    return f"{error}; {error.advice}" if isinstance(error, RequestError) and error.advice else str(error)


class _LocaleRun:
    """The part of a run that translates into one locale."""

    def __init__(
        self,
        project: ProjectState,
        tasks: Sequence[Task],
        endpoint: Endpoint,
        report: TranslationReport,
        observer: Observer,
    ) -> None:
        languages, locale = project.languages, report.locale
        self._project = project
        self._endpoint = endpoint
        self._report = report
        self._observer = observer
        self._total = len(tasks)
        self._done = 0

        context = languages.check_context(locale)
        catalogs = languages.catalogs.of(locale)
        self._memory = _collect_memory(project, locale, tasks)
        self._checker = AnswerChecker(context, learn_length_limits(catalogs), self._memory)
        self._prompter = Prompter(
            context,
            # A prompt quotes the neighbours of a text.
            [message for message in languages.messages if not message.is_conditional],
            self._memory,
            languages.collect_sentences(locale, catalogs),
            api=_describe_api(project),
            style=_read_style(project, locale),
        )

        owners = {message.key: message.paths[0].owner for message in languages.messages if message.paths}
        self._queue = BatchQueue(tasks, lambda task: owners.get(task.entry.key, ""))
        self._store = DraftStore(project, locale)
        self._client = ChatClient(endpoint, report.usage, observer.on_pause or (lambda _: None))
        self._recent_failures: list[Exception] = []
        """Since the last good answer."""

    def translate(self) -> None:
        with write_project(self._project.root, LOCK_TIMEOUT):
            retry_if_changed(self._update_catalogs)
        self._advance(0)  # Show the progress before the first answer.
        try:
            asyncio.run(self._send_all())
        finally:
            self._save()

    def _update_catalogs(self) -> None:
        self._project.languages.reload_catalogs()
        self._project.languages.reread_site_texts()
        apply_plan(plan_catalogs(self._project, merge_project(self._project)), self._project.root)

    def _save(self) -> None:
        try:
            self._store.save()
        finally:
            self._report.saved = len(self._store.saved)
            self._report.doubtful = sum(draft.state == "doubtful" for draft in self._store.saved)
            self._report.edited = self._store.discarded

    def _advance(self, count: int) -> None:
        self._done += count
        if self._observer.progress:
            self._observer.progress(self._report.locale, self._done, self._total)

    async def _send_all(self) -> None:
        clock = asyncio.get_running_loop().time
        saved_at = clock()
        running: set[asyncio.Task[None]] = set()
        try:
            while True:
                while self._queue and len(running) < self._endpoint.concurrency and not self._report.gave_up:
                    # The messages that failed in an earlier run come first. Trying one from the other end keeps them
                    # from stopping every later run.
                    is_probe = len(self._recent_failures) >= _FAILURES_BEFORE_PROBE
                    running.add(asyncio.create_task(self._send(self._queue.take(from_end=is_probe))))
                if not running:
                    return

                done, _ = await asyncio.wait(running, timeout=_SAVE_INTERVAL, return_when=asyncio.FIRST_COMPLETED)
                for request in done:
                    request.result()  # Raises the error of a request that ends the run.
                running -= done
                self._stop_if_futile()
                if clock() - saved_at >= _SAVE_INTERVAL:
                    self._save()
                    saved_at = clock()
        finally:
            for request in running:
                request.cancel()
            await asyncio.gather(*running, return_exceptions=True)
            await self._client.close()

    def _stop_if_futile(self) -> None:
        """Raise an EndpointError if the server keeps failing, or set `gave_up` if its answers keep being rejected."""
        server_errors = [
            error for error in self._recent_failures if isinstance(error, RequestError | UnusableReplyError)
        ]
        # A small run never reaches the limit below, even if every request fails.
        if len(server_errors) == self._total and all(isinstance(error, RequestError) for error in server_errors):
            raise EndpointError(_describe_lasting_error(server_errors[-1]), where=self._endpoint.base_url)
        if len(server_errors) >= _MAX_SERVER_ERRORS:
            last = _describe_lasting_error(server_errors[-1])
            message = f"stopped after {len(server_errors)} messages in a row got no usable reply; the last: {last}"
            raise EndpointError(message, where=self._endpoint.base_url)
        if len(self._recent_failures) >= _MAX_REJECTIONS and self._queue:
            self._report.gave_up = True

    async def _send(self, batch: Batch) -> None:
        if len(batch) == 1:
            await self._send_alone(batch[0])
            return
        try:
            answers = await request_batch(self._client, self._prompter.build_chat(batch), batch, self._checker)
        except RejectedError, RequestError:
            self._queue.split(batch)
            return
        for position, answer in answers.items():
            self._keep(batch[position], answer)
        self._queue.retry_alone(batch, (task for position, task in enumerate(batch) if position not in answers))

    async def _send_alone(self, task: Task) -> None:
        try:
            answer = await request_draft(self._client, self._prompter.build_chat([task]), task.entry, self._checker)
        except (RejectedError, RequestError) as error:
            self._recent_failures.append(error)
            self._report.failures.append((task, str(error)))
            self._advance(1)
        else:
            self._keep(task, answer)

    def _keep(self, task: Task, answer: PoEntry) -> None:
        self._recent_failures.clear()
        replaced = task._replace(entry=self._checker.drop_own_doubts(task.entry))
        draft = mark_draft(answer, replaced, self._endpoint.model)
        if draft.state == "draft":  # Not a doubtful one.
            self._memory.add(draft.msgid, draft.msgstr)
        self._store.add(task, draft)
        self._advance(1)
