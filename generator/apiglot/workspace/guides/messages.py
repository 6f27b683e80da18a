"""Read the guides that are translated in PO files, for the commands that update the catalogs."""

from collections.abc import Collection, Iterable
from functools import partial
from pathlib import Path

from apiglot.cache import CachedResults, digest
from apiglot.config import ConfigFile
from apiglot.i18n.catalogs.harvested_guides import read_harvested_guides
from apiglot.i18n.extraction.guides.lines import find_first_line
from apiglot.i18n.extraction.guides.messages import SplitGuide, TextUse, create_guide_messages, list_text_uses
from apiglot.i18n.extraction.messages import Message
from apiglot.listing.files import split_page
from apiglot.listing.home_page import is_starter
from apiglot.listing.translated_pages import find_counterpart, select_guides
from apiglot.workspace.guides.files import find_guide_files


def read_guide_messages(
    root: Path, config: ConfigFile, locales: Iterable[str], harvesting: Collection[str] = ()
) -> list[Message]:
    """Return the messages of the pages, each for the locales that borrow a page with it, or have harvested theirs.

    So a language's own file asks for no translation, and neither does a page that MkDocs' settings withhold.
    `harvesting` has the files that are being harvested.

    Raises:
        ConfigError: The settings of MkDocs cannot be read, or do not say which pages they withhold.
    """
    files = find_guide_files(root, config)
    files.require_known_pages()
    source = files.open(config.source_locale)
    borrowers: dict[str, list[str]] = {}
    translated_files = set()
    for locale in locales:
        own = files.open(locale)
        harvested = read_harvested_guides(root, config.paths.locales, locale).union(harvesting)
        translated_files |= harvested
        moving = (find_counterpart(name, source) for name in own.published if files.locate(locale, name) in harvested)
        for src_uri in select_guides(config, (*files.list_borrowed(locale, own, source), *moving)):
            borrowers.setdefault(src_uri, []).append(locale)

    splits = CachedResults(root, "page-texts", list[TextUse])
    pages = []
    for src_uri in sorted(borrowers):
        content = source.read(src_uri)
        file = files.locate(config.source_locale, src_uri)
        # A new language lacks a home page only until this `sync` gives it a starter of its own.
        # A host can have a translated file among its originals, which only a harvest tells apart.
        if not is_starter(src_uri, content, config.source_locale) and file not in translated_files:
            texts = splits.recall((src_uri, digest(content)), partial(_split, src_uri, content))
            pages.append(SplitGuide(file, texts, tuple(borrowers[src_uri])))
    splits.save()
    return create_guide_messages(pages)


def describe_unlisted_prose(root: Path, messages: Iterable[Message]) -> list[str]:
    """Return a line for each page of some messages that has prose in no message, such as `<p>Fees</p>`."""
    found = CachedResults(root, "unlisted-prose", list[int])
    warnings = []
    for file in sorted({path.owner for message in messages for path in message.paths}):
        content = (root / file).read_bytes()
        if lines := found.recall((file, digest(content)), partial(_list_unlisted_lines, content)):
            more = f" and {len(lines) - 1} more" if lines[1:] else ""
            warnings.append(f"{file}:{lines[0]}{more}: this text is in no message, so no catalog can translate it")
    found.save()
    return warnings


def _list_unlisted_lines(content: bytes) -> list[int]:
    from apiglot.text.guides.blocks import find_guide_parts  # noqa: PLC0415 - it loads Python-Markdown

    markdown, _ = split_page(content)
    first = find_first_line(content, markdown)
    return [first + markdown.count("\n", 0, position) for position in find_guide_parts(markdown).unlisted]


def _split(src_uri: str, content: bytes) -> list[TextUse]:
    return list_text_uses(src_uri, content, *split_page(content))
