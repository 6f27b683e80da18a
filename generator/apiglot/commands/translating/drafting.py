"""Run `apiglot translate`: select messages, request drafts, and save them as they arrive.

The PO files are the only state, so an interrupted run resumes by selecting again.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches
from functools import partial
from typing import NamedTuple

from apiglot.bundled import bundled_path
from apiglot.commands.translating.updating import merge_project, plan_catalogs
from apiglot.config import language_of
from apiglot.errors import QueryError
from apiglot.file_plan import apply_plan, plan_files, retry_if_changed
from apiglot.i18n.archive import add_to_archive
from apiglot.i18n.checks.locale import learn_length_limits
from apiglot.i18n.coverage import kind_messages
from apiglot.i18n.entries import Catalog, Entry, MessageKey
from apiglot.i18n.machine.client import ChatClient, Endpoint, EndpointError, RequestError
from apiglot.i18n.machine.drafting import RejectedError, mark_draft, needs_draft, request_draft
from apiglot.i18n.machine.prompt import Prompter
from apiglot.i18n.po import read_po
from apiglot.i18n.po_update import update_po
from apiglot.i18n.supplied import has_own_text
from apiglot.i18n.texts import ARCHIVE
from apiglot.locking import write_project
from apiglot.workspace.decoding import decode_utf8
from apiglot.workspace.state import ProjectState

_SAVE_INTERVAL = 1.0
"""Seconds. A killed run loses at most the answers of this period."""
_LOCK_TIMEOUT = 60.0
_MAX_FAILURES = 5
"""This many messages in a row without a usable reply end the run."""
_FAILURES_BEFORE_PROBE = 2
_STYLE_FILE = "style.md"


class Task(NamedTuple):
    """An entry that needs a draft."""

    catalog: Catalog
    entry: Entry


@dataclass
class TranslationReport:
    """The progress of a run. It is also accurate after an interruption."""

    saved: int = 0
    doubtful: int = 0
    """The saved drafts that a check has doubts about."""
    edited: int = 0
    """Drafts that were discarded because someone changed the entry during the run."""
    failures: list[tuple[Task, str]] = field(default_factory=list)
    """The messages that got no draft, each with the reason."""


def select_tasks(
    project: ProjectState, locale: str, domains: Sequence[str] = (), kinds: Sequence[str] = ()
) -> list[Task]:
    """Return the entries that need a draft, leaving out those with a shared or built-in translation.

    Raises:
        ConfigError: The locale has no catalogs in this project.
        QueryError: A domain or kind is unknown.
    """
    project.languages.require_target(locale)
    catalogs = [each for each in merge_project(project).catalogs if each.locale == locale and each.domain != ARCHIVE]
    for domain in domains:
        _require_known("domain", domain, [catalog.domain for catalog in catalogs])
    keys = set(_keys_of_kinds(project, kinds)) if kinds else None
    inherited = project.languages.inherited(locale)
    return [
        Task(catalog, entry)
        for catalog in catalogs
        if not domains or catalog.domain in domains
        for entry in catalog.entries
        if needs_draft(entry) and entry.key not in inherited and (keys is None or entry.key in keys)
    ]


def _keys_of_kinds(project: ProjectState, kinds: Sequence[str]) -> Iterator[MessageKey]:
    api = project.visible.api
    by_kind = kind_messages(api, project.languages.messages)
    for kind in kinds:
        resources = [resource for resource in api.resources if resource.kind.lower() == kind.lower()]
        if not resources:
            _require_known("kind", kind, {resource.kind for resource in api.resources})
        yield from (message.key for resource in resources for message in by_kind[str(resource.gvk)])


def _require_known(noun: str, name: str, known: Collection[str]) -> None:
    if name not in known:
        close = get_close_matches(name, sorted(known), n=1)
        advice = f"Did you mean {close[0]!r}?" if close else "`apiglot stats --verbose` lists them."
        raise QueryError(f"Unknown {noun} {name!r}. {advice}")


def _read_style(project: ProjectState, locale: str) -> str:
    """Return the built-in style notes of a language, followed by the project's own."""
    own = f"{project.config.paths.locales}/{locale}/{_STYLE_FILE}"
    files = (bundled_path("locales", language_of(locale), _STYLE_FILE), project.root / own)
    notes = (decode_utf8(file.read_bytes(), own).strip() for file in files if file.is_file())
    return "\n\n".join(dict.fromkeys(notes))


class TranslationRun:
    """One run of machine translation for a locale. The project is locked only while drafts are saved."""

    def __init__(self, project: ProjectState, locale: str, endpoint: Endpoint) -> None:
        self.report = TranslationReport()
        self._project, self._locale, self._endpoint = project, locale, endpoint
        self._context = project.languages.check_context(locale)
        reviewed = {msgid: text for (_, msgid), text in project.languages.inherited(locale).items()}
        for catalog in project.languages.catalogs.of(locale):
            reviewed.update((entry.msgid, entry.msgstr) for entry in catalog.entries if entry.translated)
        sentences = project.languages.collect_sentences(locale, project.languages.catalogs.of(locale))
        style = _read_style(project, locale)
        self._prompter = Prompter(self._context, project.languages.messages, reviewed, sentences, style)
        self._limits = learn_length_limits(project.languages.catalogs.of(locale))
        self._unsaved: dict[str, list[tuple[Entry, Entry]]] = {}
        """(original entry, draft), by domain."""
        self._recent_failures: list[Exception] = []
        """Since the last good answer."""

    def translate(self, tasks: Sequence[Task], on_done: Callable[[], None] = lambda: None) -> None:
        """Update the catalogs and fill the tasks' entries. Finished drafts are saved however the run ends.

        Raises:
            EndpointError: The endpoint rejects the key or the model, or keeps giving unusable replies.
        """
        client = ChatClient(self._endpoint)
        with write_project(self._project.root, _LOCK_TIMEOUT):
            retry_if_changed(self._update_catalogs)
        try:
            asyncio.run(self._run_workers(client, tasks, on_done))
        finally:
            self._save()

    def _update_catalogs(self) -> None:
        self._project.languages.reload_catalogs()
        apply_plan(plan_catalogs(self._project, merge_project(self._project)), self._project.root)

    async def _run_workers(self, client: ChatClient, tasks: Sequence[Task], on_done: Callable[[], None]) -> None:
        queue = deque(tasks)

        async def work() -> None:
            while queue:
                # The messages that failed in an earlier run come first. Trying one from the other end keeps them from
                # stopping every later run.
                is_probe = len(self._recent_failures) >= _FAILURES_BEFORE_PROBE
                await self._draft(client, queue.pop() if is_probe else queue.popleft())
                on_done()
                self._stop_if_futile(len(tasks))

        workers = [asyncio.create_task(work()) for _ in range(self._endpoint.concurrency)]
        try:
            while not all(worker.done() for worker in workers):
                done, _ = await asyncio.wait(workers, timeout=_SAVE_INTERVAL, return_when=asyncio.FIRST_EXCEPTION)
                self._save()
                for worker in done:
                    worker.result()
        finally:
            for worker in workers:
                worker.cancel()
            await asyncio.gather(*workers, return_exceptions=True)
            await client.close()

    def _stop_if_futile(self, total: int) -> None:
        failures = self._recent_failures
        if len(failures) == total and all(isinstance(error, RequestError) for error in failures):
            raise EndpointError(str(failures[-1]), where=self._endpoint.base_url)
        if len(failures) >= _MAX_FAILURES:
            message = f"stopped after {len(failures)} messages in a row got no usable reply; the last: {failures[-1]}"
            raise EndpointError(message, where=self._endpoint.base_url)

    async def _draft(self, client: ChatClient, task: Task) -> None:
        catalog, entry = task
        chat = self._prompter.build_chat(entry, catalog)
        try:
            answer = await request_draft(client, chat, entry, self._context, self._limits)
        except (RejectedError, RequestError) as error:
            self._recent_failures.append(error)
            self.report.failures.append((task, str(error)))
            return
        self._recent_failures.clear()
        draft = mark_draft(answer, entry, self._endpoint.model)
        self._unsaved.setdefault(catalog.domain, []).append((entry, draft))

    def _save(self) -> None:
        for domain in list(self._unsaved):
            with write_project(self._project.root, _LOCK_TIMEOUT):
                retry_if_changed(partial(self._save_domain, domain, self._unsaved[domain]))
            del self._unsaved[domain]

    def _save_domain(self, domain: str, answers: list[tuple[Entry, Entry]]) -> None:
        # Read the file again: a translator may have saved it since the run began.
        data, catalog = self._read(domain)
        current = {key: _translator_input(entry) for key, entry in catalog.by_key.items()}
        untouched = [(old, draft) for old, draft in answers if current.get(old.key) == _translator_input(old)]
        if outdated := [old for old, _ in untouched if has_own_text(old)]:
            archive_data, archive = self._read(ARCHIVE)
            self._write(archive_data, add_to_archive(archive, outdated))
        if drafts := {draft.key: draft for _, draft in untouched}:
            self._write(data, catalog.mapped(lambda entry: entry if entry.obsolete else drafts.get(entry.key, entry)))
        self.report.saved += len(untouched)
        self.report.doubtful += sum(draft.state == "doubtful" for _, draft in untouched)
        self.report.edited += len(answers) - len(untouched)

    def _read(self, domain: str) -> tuple[bytes | None, Catalog]:
        layout = self._project.languages.layout
        where = layout.po_path(self._locale, domain)
        if not (self._project.root / where).exists():
            return None, layout.po(self._locale, domain, ())
        data = (self._project.root / where).read_bytes()
        stored = read_po(data, where, domain, self._locale)
        return data, layout.po(self._locale, domain, stored.entries, stored)

    def _write(self, data: bytes | None, catalog: Catalog) -> None:
        existing = {} if data is None else {catalog.where: data}
        apply_plan(plan_files({catalog.where: update_po(data, catalog)}, existing, lambda *_: True), self._project.root)


def _translator_input(entry: Entry) -> tuple[object, ...]:
    return entry.forms, entry.notes, frozenset(entry.flags)
