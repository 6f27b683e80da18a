"""The Click group: global options, the sections of the help, and the mapping from errors to exit codes."""

import atexit
import contextlib
import gc
import os
import sys
from collections.abc import Iterator
from copy import copy
from pathlib import Path
from typing import Any

import click

from apiglot.bundled import read_project_url
from apiglot.cli.context import Run
from apiglot.cli.exit_codes import BROKEN_PIPE, FAILED, FINDINGS, INTERRUPTED
from apiglot.errors import ApiglotError, RejectedTranslationError, explain_encoding_error
from apiglot.files.plan import convert_os_error
from apiglot.output import sanitize_line

_GC_THRESHOLD = 2_000_000
"""The number of allocations between garbage collections."""


class Commands(click.Group):
    """A command group that turns an ApiglotError into one line on stderr and exit code 3."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._sections: dict[str, tuple[click.Command, ...]] = {}

    def add_section(self, title: str, *commands: click.Command) -> None:
        """Register the commands for one task. The help lists sections and commands in this order."""
        self._sections[title] = commands
        for command in commands:
            self.add_command(command)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the commands by task, with their summaries in one column."""
        width = max(map(len, self.list_commands(ctx)))
        for title, commands in self._sections.items():
            rows = [(f"{command.name:{width}}", command.get_short_help_str(formatter.width)) for command in commands]
            with formatter.section(title):
                formatter.write_dl(rows)

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002
        """End the help with the manual's URL, on one line, or with its path if it has not been published."""
        manual = read_project_url("Documentation") or "docs/en/guides/index.md in Apiglot's repository"
        formatter.write(f"\nManual: {manual}\n")

    def add_command(self, cmd: click.Command, name: str | None = None) -> None:
        """Accept the global options after the command too, because pre-commit hooks can only append arguments."""
        cmd.params += [_copy_global_option(option) for option in self.params if option.name in {"project", "quiet"}]
        super().add_command(cmd, name)

    def invoke(self, ctx: click.Context) -> object:
        """Run the command and map its errors to exit codes."""
        # Most objects live until the process exits, so collections find little, and the one at exit is pointless.
        gc.set_threshold(_GC_THRESHOLD)
        atexit.register(gc.freeze)
        try:
            with _exit_on_broken_pipe():
                return super().invoke(ctx)
        except ApiglotError as error:
            for mistake in (error, *error.others):
                if run := ctx.find_object(Run):
                    mistake.where = run.file_names.get(mistake.where, mistake.where)
                click.echo(f"apiglot: {sanitize_line(str(mistake))}", err=True)
            ctx.exit(FINDINGS if isinstance(error, RejectedTranslationError) else FAILED)
        except OSError as error:
            # A file was deleted or became unreadable during the run.
            click.echo(f"apiglot: {sanitize_line(str(convert_os_error(error, Path.cwd())))}", err=True)
            ctx.exit(FAILED)
        except UnicodeEncodeError as error:
            if not (cause := explain_encoding_error(error)):
                raise
            click.echo(f"apiglot: {cause}", err=True)
            ctx.exit(FAILED)
        except KeyboardInterrupt:
            # Click would exit with 1, which here means that there are findings.
            ctx.exit(INTERRUPTED)

    def make_context(self, *args: Any, **extra: Any) -> click.Context:
        """Parse the arguments, which may print help or a usage error."""
        with _exit_on_broken_pipe():
            return super().make_context(*args, **extra)


def _copy_global_option(option: click.Parameter) -> click.Parameter:
    """Return a copy of a global option that a subcommand can take."""

    def remember(ctx: click.Context, param: click.Parameter, value: object) -> None:
        if value:
            ctx.obj.options[param.name] = value

    duplicate = copy(option)
    duplicate.expose_value, duplicate.callback = False, remember
    return duplicate


@contextlib.contextmanager
def _exit_on_broken_pipe() -> Iterator[None]:
    """Exit silently when stdout is closed, as by `| head`. Click's exit code 1 would mean findings."""
    try:
        yield
    except BrokenPipeError:
        # Discard buffered output, or the flush at exit would raise the same error again.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        sys.exit(BROKEN_PIPE)
