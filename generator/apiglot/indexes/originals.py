"""Collect the original of each translation on a page, and the place for its correction."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, lru_cache

from apiglot.config import ENGLISH, PSEUDO_LOCALE
from apiglot.document.localize import Document, message_id
from apiglot.document.nodes import TagPage
from apiglot.document.texts import is_translation
from apiglot.i18n.extraction.operation_titles import ID_TITLE_CONTEXT
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.indexes.original_data import Correction, IssueForm, Original, PageOriginals, Runs, StyledPart
from apiglot.text.blocks import Paragraph
from apiglot.text.commonmark.inline import read_inline
from apiglot.text.inline import Span, parse_spans, plain_text, rewrite_urls
from apiglot.text.translated.emphasis import settle_unspaced_bold
from apiglot.text.translated.summary import split_summary


@dataclass(frozen=True, kw_only=True)
class Corrections:
    """How the readers of one locale can correct its translations."""

    find: Callable[[str, str], Correction | None]
    """Takes a source text and its context."""
    issue_form: IssueForm | None


class OriginalCollector:
    """Collects the originals of one locale."""

    def __init__(self, document: Document, corrections: Corrections | None) -> None:
        """Take the Document. `corrections` is None if the project has no URL for correcting translations."""
        self._document = document
        self._source_language = document.locale.translations.source
        self._corrections = corrections
        self._originals: dict[tuple[str, str], Original] = {}

    def collect(self, node: object) -> PageOriginals | None:
        """Return the originals of the translations in a page or a tuple of nodes, or None if there are none."""
        catalogs = self._document.locale.translations
        if catalogs.locale == PSEUDO_LOCALE or not catalogs.has_messages:
            return None
        translations = filter(is_translation, self._document.iter_texts(node))
        by_id: dict[str, Original] = {}
        ambiguous = set()
        for msgid, context in dict.fromkeys((text.msgid, text.context) for text in translations):
            original = self._build_original(msgid, context)
            if original.id in by_id:
                ambiguous.add(original.id)
            else:
                by_id[original.id] = original
        # Ids are short. If two messages share one, no original is better than the wrong one.
        texts = tuple(original for original in by_id.values() if original.id not in ambiguous)
        issue_form = self._corrections.issue_form if self._corrections else None
        # In a Korean project, all originals of a page can be English, such as those of an embedded Kubernetes type.
        has_source_locale = any(text.lang == language_tag(self._source_language.locale) for text in texts)
        locale = self._source_language.locale if has_source_locale else ENGLISH
        return PageOriginals(texts=texts, issue_form=issue_form, locale=locale) if texts else None

    def refresh(self, node: object, previous: PageOriginals | None) -> PageOriginals | None:
        """Return the originals of an unchanged page. Any edit of a catalog can move the lines that they link to."""
        return self.collect(node) if self._corrections else previous

    @cached_property
    def _id_titles(self) -> dict[tuple[str, str], str]:
        """The untranslated title for each message from an ID: "Find all" for "Hens controller find all"."""
        titles = {}
        for page in self._document.outline.pages:
            for operation in page.operations if isinstance(page, TagPage) else ():
                match operation.summary:
                    case [Paragraph(text=msgid, context=context)] if context == ID_TITLE_CONTEXT:
                        titles[msgid, context] = str(operation.title)
        return titles

    def _build_original(self, msgid: str, context: str) -> Original:
        if (msgid, context) not in self._originals:
            source_text = self._id_titles.get((msgid, context), msgid)
            source_text = rewrite_urls(source_text.replace("\n", " "), self._document.locale.url_map)
            source_text = settle_unspaced_bold(source_text)
            if msgid in self._document.outline.commonmark:
                source_text = read_inline(source_text, self._document.resolve_link, images=())
            first, rest = _split_into_runs(self._document.link_types(source_text, [msgid]))
            correction = self._corrections.find(msgid, context) if self._corrections else None
            written_in = self._source_language.of(msgid)
            lang = language_tag(written_in)
            self._originals[msgid, context] = Original(
                id=message_id(msgid, context), first=first, rest=rest, correction=correction, lang=lang
            )
        return self._originals[msgid, context]


@lru_cache(maxsize=16_384)
def _split_into_runs(source_text: str) -> tuple[Runs, Runs]:
    first, rest = split_summary(source_text)
    return tuple(map(_convert_span, parse_spans(first))), tuple(map(_convert_span, parse_spans(rest)))


def _convert_span(span: Span) -> str | StyledPart:
    if span.kind == "text":
        return span.text
    if span.kind == "code":
        return StyledPart(tag="code", text=span.text)
    shows_url = span.text == span.href
    text = span.text if shows_url else plain_text(span.text)
    if span.kind != "link":
        return StyledPart(tag="strong" if span.kind == "strong" else "em", text=text)
    is_within_reference = bool(span.page)
    # A link within the reference becomes plain text, because the translation on the page has that link already.
    return text if is_within_reference else StyledPart(tag="a", text=text, url=span.href)
