"""From an outline and one locale's translations to Markdown.

In: an Outline, Translations, the template folders. Out: (path relative to docs_dir, text) for each page and partial.
Templates see records and strings that markdown.py made; no text of an API is ever a template.
"""

from __future__ import annotations

import re
from pathlib import Path

from jinja2 import BytecodeCache, Environment, FileSystemLoader, StrictUndefined, TemplateSyntaxError
from jinja2.bccache import Bucket

from apiglot.compat.template_helpers import call_macro, with_responses
from apiglot.errors import RenderError
from apiglot.i18n.translations import Translations
from apiglot.writers.template_i18n import gettext_functions


class _Compiled(BytecodeCache):
    """Templates as they were compiled before: for another locale, or when another file was saved."""

    def __init__(self) -> None:
        self._found: dict[str, bytes] = {}

    def load_bytecode(self, bucket: Bucket) -> None:
        """Gives what is known of a template; Jinja sees to it that its source is the same."""
        if bucket.key in self._found:
            bucket.bytecode_from_string(self._found[bucket.key])

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Keeps a template."""
        self._found[bucket.key] = bucket.bytecode_to_string()


COMPILED = _Compiled()
"""Those of this process."""


def create_environment(folders: tuple[Path, ...], translations: Translations) -> Environment:
    """The Jinja environment of one locale; a template in an earlier folder stands for the same one in a later."""
    jinja = Environment(
        loader=FileSystemLoader([str(folder) for folder in folders]),
        extensions=["jinja2.ext.i18n"],
        undefined=StrictUndefined,
        autoescape=False,  # noqa: S701 - the output is Markdown, which markdown.py escapes
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=False,
        auto_reload=False,
        bytecode_cache=COMPILED,
    )
    jinja.policies["ext.i18n.trimmed"] = True
    jinja.globals.update(gettext_functions(translations), call_macro=call_macro, with_responses=with_responses)
    jinja.filters["definition"] = as_definition
    return jinja


def as_definition(body: str) -> str:
    """Markdown blocks as the definition of a term: `:   ` before the first line, four spaces before the others."""
    lines = _BLANKS.sub("\n\n", body.strip("\n")).split("\n")
    return ":   " + ("\n".join(f"    {line}" if line else "" for line in lines).lstrip() or NOTHING) + "\n"


NOTHING = "<!-- -->"
"""The definition of a term of which nothing is said: Markdown wants some text there, a reader none."""
_BLANKS = re.compile(r"\n{3,}")


def render_template(jinja: Environment, template: str, page: str, /, **context: object) -> str:
    """What a template makes of a page.

    Raises:
        RenderError: the template fails; it names the template, its line and the page.
    """
    try:
        text = jinja.get_template(template).render(**context)
    except TemplateSyntaxError as error:
        where = f"templates/{error.name}:{error.lineno}"
        raise RenderError(f"{error.message}; mend the template", where=where) from error
    except Exception as error:
        where, line = _template_line(error, template, jinja)
        message = f"{str(error).rstrip('.')} while rendering {page}; mend the template"
        raise RenderError(message, where=f"{where}:{line}") from error
    return text.strip("\n") + "\n"


def _template_line(error: Exception, template: str, jinja: Environment) -> tuple[str, int]:
    """The innermost template line that an error passed through."""
    folders = [Path(folder) for folder in getattr(jinja.loader, "searchpath", ())]
    where, line = f"templates/{template}", 0
    trace = error.__traceback__
    while trace is not None:
        file = Path(trace.tb_frame.f_code.co_filename)
        folder = next((folder for folder in folders if file.is_relative_to(folder)), None)
        if folder is not None:
            where, line = f"{folder.name}/{file.relative_to(folder).as_posix()}", trace.tb_lineno
        trace = trace.tb_next
    return where, line
