"""The files that a new project starts with.

In: a title and locales. Out: (path, text) pairs; nothing is written here. The configuration of Apiglot's own site is
made by the same templates.
"""

from __future__ import annotations

import json
import shlex
from importlib.metadata import version
from pathlib import Path

import jinja2
import yaml
from mkdocs.utils import get_theme_dir

from apiglot.bundled import bundled_path
from apiglot.config import PSEUDO_LOCALE
from apiglot.i18n.glossary import glossary
from apiglot.i18n.translations import pseudo
from apiglot.model.record import Record
from apiglot.pages import markdown
from apiglot.site.words import Words, language_name, language_tag, ui_words

DEFAULT_TITLE = "API reference"


class NewProject(Record, frozen=True, kw_only=True):
    """What a new project is made of."""

    locales: tuple[str, ...]
    """The first one is the site's main language; `en` need not be among them."""
    title: str = ""
    """Of the site in each locale; empty: `API reference`, translated."""
    titles: tuple[tuple[str, str], ...] = ()
    """(locale, title) where a locale has a title of its own."""
    custom_dir: str = ""
    """A folder of theme files that win over those that ship."""
    below: str = ""
    """Where the project is in its git repository: `website/api/`; empty at the top."""
    package: str = ""
    """The argument for `pip install` that installs Apiglot in CI. Defaults to the source of this installation."""


OF_THE_REPOSITORY = (".github/workflows/apiglot.yml", ".pre-commit-config.yaml")
"""Files that GitHub and pre-commit read at the top of a repository only."""


_COLUMNS = "en,pos,term,stems,forbidden,unless,forms,note,source\n"
_EMPTY = _COLUMNS.count(",") - 1
_WITH_GLOSSARY = ("uk", "ko")


def project_files(new: NewProject) -> tuple[tuple[str, str], ...]:
    """Every file of a new project as (path, text), sorted by path."""
    files = {"locales/README.md": _rendered("locales.md.jinja", new)}
    for name in ("apiglot.yml", "mkdocs.yml"):
        files[name] = _rendered(f"{name}.jinja", new)
    for name in ("gitattributes", "gitignore", "pre-commit-config.yaml"):
        files[f".{name}"] = _rendered(f"{name}.jinja", new)
    files[".github/workflows/apiglot.yml"] = _rendered("workflow.yml.jinja", new)
    for locale in new.locales[1:]:
        if locale != PSEUDO_LOCALE:
            files[f"locales/{locale}/glossary.csv"] = _glossary(locale)
    for locale in new.locales:
        files[f"mkdocs.{locale}.yml"] = _rendered("mkdocs.locale.yml.jinja", new, locale)
        files[f"docs/{locale}/index.md"] = _rendered("index.md.jinja", new, locale)
    return tuple(sorted(files.items()))


def theme_language(locale: str) -> str:
    """The language of the theme that is nearest to a locale: itself, its first part, else English."""
    languages = Path(get_theme_dir("material")) / "partials" / "languages"
    tag = language_tag(locale)
    return next((name for name in (tag, tag.partition("-")[0]) if (languages / f"{name}.html").is_file()), "en")


def plain(text: str) -> str:
    """A string as YAML: bare where that reads back as the same string, else in quotes."""
    try:
        bare = yaml.safe_load(f"[{text}]") == [text] and yaml.safe_load(f"a: {text}") == {"a": text}
    except yaml.YAMLError:
        bare = False
    return text if bare else json.dumps(text, ensure_ascii=False)


def _rendered(template: str, new: NewProject, locale: str = "") -> str:
    words = _words(locale or new.locales[0])
    return (
        _environment()
        .get_template(template)
        .render(
            _=words,
            title=_title(new, locale or new.locales[0], words),
            custom_dir=new.custom_dir,
            below=new.below,
            package=new.package,
            version=version("apiglot"),
            locale=_locale(locale or new.locales[0]),
            locales=[_locale(each) for each in new.locales],
        )
    )


def _glossary(locale: str) -> str:
    """The head of a glossary, to which a project adds; with the terms to decide on where none ships."""
    if bundled_path("locales", locale, "glossary.csv").is_file():
        return _COLUMNS
    shipped = (bundled_path("locales", each, "glossary.csv").read_text(encoding="utf-8") for each in _WITH_GLOSSARY)
    terms = dict.fromkeys((term.en, term.pos) for text in shipped for term in glossary(text).terms)
    return _COLUMNS + "".join(f"{en},{pos}{',' * _EMPTY}\n" for en, pos in terms if pos != "kind")


def _title(new: NewProject, locale: str, words: Words) -> str:
    title = dict(new.titles).get(locale) or new.title
    if title and locale == PSEUDO_LOCALE:
        return pseudo(title)
    return title or words(DEFAULT_TITLE)


def _locale(code: str) -> dict[str, str]:
    return {
        "code": code,
        "tag": language_tag(code),
        "name": language_name(code),
        "theme_language": theme_language(code),
    }


def _words(locale: str) -> Words:
    return ui_words(locale, bundled_path())


def _environment() -> jinja2.Environment:
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(bundled_path("templates", "scaffold")),
        autoescape=False,  # noqa: S701 - YAML and Markdown, no HTML
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )
    environment.filters["plain"] = plain
    environment.filters["quoted"] = shlex.quote
    environment.filters["shown"] = markdown.cell
    return environment
