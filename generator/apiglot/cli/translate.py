"""The `apiglot translate` command."""

import json
import os
import time
from collections import Counter
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

import click

from apiglot.cli.context import Run, report_format_option, warn_of_no_effect
from apiglot.cli.printing import progress_bars
from apiglot.output import format_count, sanitize_line

if TYPE_CHECKING:
    from apiglot.commands.translating.machine.drafting import TranslationReport
    from apiglot.i18n.machine.batches import Task
    from apiglot.project import Project

_LOG_INTERVAL = 15
"""The seconds between two lines of progress in a log."""
_KEY_VARIABLE = "APIGLOT_API_KEY"


def _parse_request_options(_context: click.Context, _option: click.Parameter, pairs: tuple[str, ...]) -> dict[str, Any]:
    options: dict[str, Any] = {}
    for pair in pairs:
        name, equals, text = pair.partition("=")
        if not name or not equals:
            raise click.BadParameter(f"{pair!r} is not NAME=VALUE, such as reasoning_effort=low.")
        try:
            options[name] = json.loads(text, parse_constant=str)
        except ValueError:
            if text.startswith(("{", "[")):
                raise click.BadParameter(f"the value of {name} is not valid JSON; check its quotes.") from None
            options[name] = text
    return options


@click.command(context_settings={"show_default": True})
@click.option(
    "--locale",
    "locales",
    multiple=True,
    metavar="CODE",
    help="A language to translate into. Can be repeated. Default: all.",
)
@click.option(
    "--base-url",
    envvar="APIGLOT_BASE_URL",
    metavar="URL",
    help="An OpenAI-compatible endpoint. Default: the variable APIGLOT_BASE_URL, or else the setting.",
)
@click.option("--model", metavar="NAME", help="The model to use.")
@click.option(
    "--domain", "domains", multiple=True, metavar="NAME", help="Translate only this catalog. Can be repeated."
)
@click.option(
    "--kind", "kinds", multiple=True, metavar="KIND", help="Translate only this kind's page. Can be repeated."
)
@click.option(
    "--redo",
    multiple=True,
    metavar="PATTERN",
    help="Also replace the unedited or deleted drafts that a pattern of `update` selects. Can be repeated.",
)
@report_format_option("text", "markdown")
@click.option("--dry-run", is_flag=True, help="Count the messages and words; send and write nothing.")
@click.option("--api-key-env", default=_KEY_VARIABLE, metavar="NAME", help="The environment variable with the key.")
@click.option("--concurrency", type=click.IntRange(1, 64), help="The maximum number of parallel requests. Default: 4.")
@click.option("--timeout", type=click.FloatRange(0, min_open=True), help="Seconds to wait for a reply. Default: 120.")
@click.option("--retries", type=click.IntRange(0), help="Retries after a timeout or a server error. Default: 4.")
@click.option("--max-tokens", type=click.IntRange(1), help="The maximum length of a reply. Default: the server's.")
@click.option("--temperature", type=click.FloatRange(0, 2), help="The sampling temperature. Default: the server's.")
@click.option(
    "--request-option",
    "request_options",
    multiple=True,
    metavar="NAME=VALUE",
    callback=_parse_request_options,
    help="Add a field to each request. The value is JSON or plain text. Can be repeated.",
)
@click.pass_obj
def translate(run: Run, /, locales: tuple[str, ...], form: str, *, dry_run: bool, **options: Any) -> None:
    """Draft missing translations with a language model.

    The options override the settings in `translations.machine`. Every answer is checked and stored as a draft that
    needs review. Run the command again to resume. Exits with 1 if some messages got no draft, and with 3 if the
    endpoint cannot be used. The Markdown report describes the drafts for a pull request.

    \b
    Example:
      apiglot translate --dry-run
      apiglot translate --base-url http://localhost:8000/v1 --model NAME
      apiglot translate --locale uk --redo term:claim
    """
    project = run.project()
    if dry_run:
        if form != "text":
            warn_of_no_effect("--format", "with --dry-run")
        tasks = project.list_untranslated(
            locales, domains=options["domains"], kinds=options["kinds"], redo=options["redo"]
        )
        for locale in dict.fromkeys(locales or project.languages.targets):
            _print_counts(locale, [task for task in tasks if task.catalog.locale == locale])
        return

    settings = project.config.translations.machine
    base_url = options["base_url"] or settings.base_url
    model = options["model"] or settings.model
    if not base_url or not model:
        raise click.UsageError(
            "Give --base-url and --model, or set them under `translations.machine`; there is no default endpoint."
        )
    options["api_key"] = _read_key(options.pop("api_key_env"))

    # The report of each locale, with the number of messages that it had to translate.
    finished: list[tuple[TranslationReport, int]] = []
    try:
        with progress_bars(quiet=run.quiet, with_counts=True) as show:
            project.translate_all(
                locales=locales,
                progress=show or _create_progress_log(run),
                on_pause=lambda seconds: run.info(f"Rate limit: waiting {max(seconds, 1):.0f} s"),
                on_stopped=lambda report, total: finished.append((report, total)),
                **options,
            )
    finally:
        _print_results(run, project, finished, form)
    if options["redo"] and not any(total for _, total in finished):
        run.info("--redo keeps edited and approved translations, and drafts from before Apiglot 0.5.0.")
    if any(report.failures for report, _ in finished):
        click.get_current_context().exit(1)


def _create_progress_log(run: Run) -> Callable[[str, int, int], None]:
    """Return a callback that prints a line at the start of each locale, and then at intervals."""
    printed_at = 0.0

    def log(locale: str, done: int, total: int) -> None:
        nonlocal printed_at
        if not done or time.monotonic() - printed_at >= _LOG_INTERVAL:
            printed_at = time.monotonic()
            run.info(f"{locale}: {done} of {format_count(total, 'message')}")

    return log


def _print_results(run: Run, project: Project, finished: list[tuple[TranslationReport, int]], form: str) -> None:
    from apiglot.commands.translating.machine.draft_summary import format_draft_summary
    from apiglot.commands.translating.machine.draft_tasks import count_conditional_texts, count_deleted_drafts

    reports = [report for report, _ in finished]
    if reports and form == "markdown":
        click.echo(format_draft_summary(project, reports))
    for report in reports:
        for (catalog, entry), reason in report.failures:
            line = sanitize_line(f"{catalog.where}: no draft for {entry.msgid[:60]!r}: {reason}")
            click.echo(line, err=form != "text")

    for report, total in finished:
        run.info(f"{report.locale}: {_summarize(report, total)}")
        if deleted := count_deleted_drafts(project, report.locale):
            run.info(f"{report.locale}: left out {format_count(deleted, 'deleted draft')}; --redo asks for new ones")
        if withheld := count_conditional_texts(project, report.locale):
            texts = format_count(withheld, "text")
            run.info(f"{report.locale}: left out {texts} inside {{% if %}}, which may be private; translate by hand")
    if any(report.usage.requests for report in reports):
        run.info(_describe_usage(reports))


def _read_key(variable: str) -> str:
    key = os.environ.get(variable, "").strip()
    if not key and variable != _KEY_VARIABLE:
        # The value is not repeated, because it may be the key itself.
        warn_of_no_effect("--api-key-env", "while that variable is unset or empty; no key is sent")
    return key


def _print_counts(locale: str, tasks: list[Task]) -> None:
    from apiglot.i18n.languages.prose import count_words

    messages: Counter[str] = Counter()
    words: Counter[str] = Counter()
    for catalog, entry in tasks:
        messages[catalog.domain] += 1
        words[catalog.domain] += count_words(entry.msgid)
    click.echo(f"{locale}: would send {format_count(len(tasks), 'message')}, {format_count(words.total(), 'word')}")
    for domain, total in words.most_common():
        click.echo(
            sanitize_line(f"  {domain}: {format_count(messages[domain], 'message')}, {format_count(total, 'word')}")
        )


def _summarize(report: TranslationReport, total: int) -> str:
    if not total:
        return "nothing to translate"
    left = total - report.saved - report.edited - len(report.failures)
    advice = "run the command again to resume"
    if report.gave_up:
        advice = "one answer after another was rejected, so try another model"
    others = (
        (report.edited, "discarded because the entry was edited meanwhile"),
        (len(report.failures), "failed"),
        (left, f"left; {advice}"),
    )
    doubtful = f" ({report.doubtful} doubtful)" if report.doubtful else ""
    saved = f"{format_count(report.saved, 'draft')} saved{doubtful}"
    return ", ".join([saved, *(f"{n} {label}" for n, label in others if n)])


def _describe_usage(reports: list[TranslationReport]) -> str:
    requests = format_count(sum(report.usage.requests for report in reports), "request")
    sent = sum(report.usage.input_tokens for report in reports)
    received = sum(report.usage.output_tokens for report in reports)
    if not sent and not received:
        return f"{requests}; the server did not report the tokens used"
    return f"{requests}, {sent:,} input tokens, {received:,} output tokens"
