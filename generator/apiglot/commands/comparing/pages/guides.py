"""Compare the guides, block by block, as the readers of one locale see them.

A block is shown as its catalog has it, with its Markdown: rendering a guide would need the site's own extensions and
plugins. If "We refund" becomes "We never refund", English gets that passage, and so does a language that showed the
English. One that had a translation gets the passage from that translation to the new English.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from mkdocs.exceptions import PluginError
from msgspec.structs import replace

from apiglot.changes.pages import (
    AddedPage,
    AddedPassage,
    Cause,
    PageChange,
    PageDiff,
    PageState,
    PassageChange,
    PassagePosition,
    SkippedInput,
    TranslationChange,
    Wording,
    join_runs,
    sort_causes,
)
from apiglot.changes.reports.content import TranslationImpact
from apiglot.changes.reports.page_summary import to_runs
from apiglot.commands.comparing.impacts import find_translation_impacts
from apiglot.commands.comparing.pages.editions import Edition, EditionStep, blame_steps
from apiglot.commands.comparing.pages.guide_texts import Edit, Guide, Guides, align_texts
from apiglot.commands.comparing.pages.reading import PageReader
from apiglot.commands.comparing.pages.sites import ComparedSite, OwnSite
from apiglot.document.structure.sitemap import folder_uri
from apiglot.i18n.extraction.texts import ARCHIVE, GUIDES_DOMAIN
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.merging.guides.moved_texts import find_moves
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey, read_guide_uri
from apiglot.i18n.translations import Translations
from apiglot.listing.files import split_page
from apiglot.listing.former_urls import resolve_former_urls
from apiglot.output import format_count, format_list

if TYPE_CHECKING:
    from apiglot.i18n.extraction.guides.texts import GuideText

_QUOTED_WORDS = 150
"""Of a new guide, the comment quotes about this many words, and then only its headings."""
_QUOTED_HEADINGS = 15
_NAMED_PAGES = 5


class GuideSide(NamedTuple):
    """The guides of one side, and the site that publishes them."""

    guides: Guides
    site: ComparedSite

    def list_shown(self, locale: str) -> dict[str, Guide]:
        """Return the guides that a locale shows, and has no file of its own for."""
        published = self.site.list_shown_pages(locale)
        return {uri: guide for uri, guide in self.guides.pages.items() if published.get(uri) == guide.content}

    def describe(
        self, guide: Guide, translations: Translations, state: PageState, causes: Sequence[Cause]
    ) -> PageChange:
        """Return the record of a guide in the locale of some translations."""
        locale = translations.locale
        src_uri, url = self.site.locate_written(locale, guide.src_uri)
        heading = _find_title(guide)
        title = _show([heading], translations) if heading else src_uri
        return PageChange(locale=locale, src_uri=src_uri, url=url, title=title, state=state, causes=sort_causes(causes))


class GuideComparison:
    """Compares the guides of two sides."""

    def __init__(self, base: GuideSide, revision: GuideSide) -> None:
        self.base = base
        self.revision = revision
        renamed = find_moves(base.guides.messages, revision.guides.messages).pages
        self.former_uris = {read_guide_uri(new): read_guide_uri(old) for old, new in renamed.items()}
        """The earlier `src_uri` of each renamed guide."""

    def compare(self, locale: str, steps: Sequence[EditionStep], readers: Sequence[PageReader]) -> PageDiff:
        """Return the changes of a locale that both sides have. Each step has a reader."""
        if not (self.base.guides.pages or self.revision.guides.pages):
            return PageDiff()
        return _LocaleGuides(self, locale, steps, readers).compare()

    def list_all(self, reader: PageReader, state: PageState) -> list[PageChange]:
        """Return the guides of a locale that was added or removed."""
        side = self.revision if state == "added" else self.base
        locale = reader.document.locale
        guides = side.list_shown(locale.folder).values()
        return [side.describe(guide, locale.translations, state, ("setting",)) for guide in guides]

    def pair_versions(self) -> Iterator[tuple[Guide | None, Guide | None]]:
        """Yield the old and the new version of each guide, or None where a side has no such guide."""
        old = dict(self.base.guides.pages)
        for src_uri, guide in self.revision.guides.pages.items():
            yield old.pop(self.former_uris.get(src_uri, src_uri), None), guide
        for guide in old.values():
            yield guide, None

    def find_impacts(self, base: Edition, revision: Edition) -> Iterator[TranslationImpact]:
        """Yield the work that the guides leave to the translators of each locale that both sides have."""
        old, new = self.base.guides.messages, self.revision.guides.messages
        if [(text.key, text.locales) for text in old] == [(text.key, text.locales) for text in new]:
            return
        locales = tuple(locale for locale in revision.languages.targets if locale in base.languages.targets)
        covered = {}
        for locale in locales:
            translations = revision.languages.translations(locale)
            covered[locale] = [text.key for text in new if translations.origin(text.key)]
        catalogs = [
            catalog for catalog in base.languages.catalogs.catalogs if catalog.domain in {GUIDES_DOMAIN, ARCHIVE}
        ]
        layout = replace(revision.languages.layout, locales=locales)
        yield from find_translation_impacts(old, new, catalogs, layout, covered)


class _LocaleGuides:
    def __init__(
        self, guides: GuideComparison, locale: str, steps: Sequence[EditionStep], readers: Sequence[PageReader]
    ) -> None:
        self._base, self._revision = guides.base, guides.revision
        self._former_uris = guides.former_uris
        self._locale = locale
        self._steps = steps
        self._translations = [reader.document.locale.translations for reader in readers]
        self._old, self._new = self._translations[0], self._translations[-1]
        self._recorded = steps[-1].edition.message_keys
        self._old_guides, self._new_guides = self._base.list_shown(locale), self._revision.list_shown(locale)
        self._added: list[AddedPage] = []
        self._unsynced: list[str] = []
        self._passages: list[PassageChange] = []
        self._outdated: dict[MessageKey, TranslationChange] = {}

    def compare(self) -> PageDiff:
        pages = (*self._compare_shown_guides(), *self._list_former_guides())
        skipped = []
        if self._unsynced:
            what = format_list(self._unsynced, _NAMED_PAGES)
            explanation = f"renamed, and untranslated in {self._locale} until `apiglot sync` moves the translations"
            skipped.append(SkippedInput(reason="unsynced", what=what, explanation=explanation))
        return PageDiff(
            pages=pages,
            passages=tuple(self._passages),
            added=tuple(self._added),
            translations=tuple(self._outdated.values()),
            not_compared=tuple(skipped),
        )

    def _compare_shown_guides(self) -> Iterator[PageChange]:
        """Yield the revision's guides that are new or changed, and record their texts."""
        old_pages = self._base.site.list_shown_pages(self._locale)
        for src_uri, guide in self._new_guides.items():
            if src_uri in self._old_guides:
                if causes := self._compare_guide(self._old_guides[src_uri], guide):
                    yield self._describe_new(guide, "changed", causes)
            elif src_uri in old_pages:
                # The locale had its own file, or the setting did not name the page. Their texts cannot be paired.
                if any(map(self._is_translated, guide.texts)):
                    yield self._describe_new(guide, "changed", ("translation",))
            elif former := self._old_guides.get(self._former_uris.get(src_uri, "")):
                if self._awaits_sync(former, guide):
                    self._unsynced.append(src_uri)
                yield self._describe_new(guide, "added", ("guide", *self._compare_guide(former, guide)))
            else:
                self._added.append(self._read_added(guide))
                yield self._describe_new(guide, "added", ("guide",))

    def _list_former_guides(self) -> Iterator[PageChange]:
        """Yield the base's guides that are gone, or that another file replaces, such as the locale's own."""
        new_pages = self._revision.site.list_shown_pages(self._locale)
        for src_uri, guide in self._old_guides.items():
            if src_uri not in new_pages:
                page = self._base.describe(guide, self._old, "removed", ("guide",))
                yield replace(page, redirect=self._find_redirect(src_uri, new_pages))
            elif src_uri not in self._new_guides and new_pages[src_uri] != guide.content:
                yield self._base.describe(guide, self._old, "changed", ("guide",))

    def _describe_new(self, guide: Guide, state: PageState, causes: tuple[Cause, ...]) -> PageChange:
        return self._revision.describe(guide, self._new, state, causes)

    def _compare_guide(self, old: Guide, new: Guide) -> tuple[Cause, ...]:
        """Record the changed passages of a guide. Return the causes of all its changes."""
        causes: list[Cause] = []
        if old != new and old.rest != new.rest:
            causes.append("guide")
        section = ""
        title = _find_title(new)
        for edit in align_texts(old.texts, new.texts):
            causes += self._compare_edit(edit, new.src_uri, section)
            for text in edit.after:
                # The first heading is the title, by which reports name the page already.
                if text.is_heading and title and text.key != title.key:
                    section = _show([text], self._new)
        return sort_causes(causes)

    def _compare_edit(self, edit: Edit, src_uri: str, section: str) -> tuple[Cause, ...]:
        before, after = _look_up(edit.before, self._old), _look_up(edit.after, self._new)
        if before == after:
            return ()
        shown_by_step = []
        has_new_texts = False
        for step, translations in zip(self._steps, self._translations, strict=True):
            has_new_texts = has_new_texts or "guide" in step.causes
            shown_by_step.append(_look_up(edit.after if has_new_texts else edit.before, translations))
        causes = blame_steps(self._steps, shown_by_step)

        old_text, new_text = _show(edit.before, self._old), _show(edit.after, self._new)
        if old_text != new_text:  # Otherwise a draft was approved, for example, and only loses its label.
            first = (edit.after or edit.before)[0]
            place = PassagePosition(src_uri=src_uri, label=section, line=first.position.line)
            self._passages.append(
                PassageChange(
                    locale=self._locale,
                    before=to_runs(old_text),
                    after=to_runs(new_text),
                    causes=causes,
                    places=(place,),
                )
            )
        if edit.before and edit.after:
            self._record_outdated(edit.before[0], edit.after[0], src_uri)
        return causes

    def _record_outdated(self, old: GuideText, new: GuideText, src_uri: str) -> None:
        """Record a translation that a rewording takes off its page before `sync`. translations.py has the others."""
        before = self._old.lookup(old.msgid, old.key[0])
        if old.msgid == new.msgid or new.key in self._recorded or not before.origin or self._is_translated(new):
            return
        position = self._new.location(old.msgid, old.key[0])
        message = next(message for message in self._revision.guides.messages if message.key == new.key)
        self._outdated[new.key] = TranslationChange(
            locale=self._locale,
            state="outdated",
            english=new.msgid,
            source_locale=self._new.source.of(new.msgid),
            context=new.key[0],
            previous_english=old.msgid,
            before=Wording(text=before.text, origin=before.origin, is_draft=before.state == "draft"),
            after=None,
            causes=("guide",),
            reference=message.comment.partition("\n")[0],
            file=position.where if position else "",
            line=position.lineno if position else 0,
            src_uris=(src_uri,),
        )

    def _is_translated(self, text: GuideText) -> bool:
        return bool(self._new.lookup(text.msgid, text.key[0]).origin) and not self._new.inherits_own_text(text.key)

    def _awaits_sync(self, old: Guide, new: Guide) -> bool:
        """Return whether a renamed guide had translations, and the catalogs lack its new name."""
        had_translations = any(self._old.origin(text.key) == "project" for text in old.texts)
        own_keys = [text.key for text in new.texts if text.key[0] != ALL_GUIDES]
        return had_translations and self._recorded.isdisjoint(own_keys)

    def _read_added(self, guide: Guide) -> AddedPage:
        passages = []
        for text in guide.texts:
            passage = AddedPassage(to_runs(_show([text], self._new)), "heading" if text.is_heading else "text")
            passages.append(passage)
        return AddedPage(
            locale=self._locale, src_uri=guide.src_uri, passages=tuple(passages), abridged=tuple(_abridge(passages))
        )

    def _find_redirect(self, src_uri: str, pages: Mapping[str, bytes]) -> str:
        """Return the URL of the page whose `redirect_from` names a removed one, or ""."""
        if not isinstance(self._revision.site, OwnSite):  # Apiglot writes no redirects into a host's site.
            return ""
        for target, content in pages.items():
            with suppress(PluginError):  # The build reports an invalid entry.
                former_urls = resolve_former_urls(target, split_page(content)[1]) if b"redirect_from" in content else ()
                if folder_uri(src_uri) in former_urls:
                    return self._revision.site.locate_written(self._locale, target).url
        return ""


def _look_up(texts: Sequence[GuideText], translations: Translations) -> list[tuple[str, str, str]]:
    """Return the words of some texts, with what decides their labels and the notice of their page."""
    found = [translations.lookup(text.msgid, text.key[0]) for text in texts]
    return [(shown.text, shown.state, shown.origin) for shown in found]


def _show(texts: Sequence[GuideText], translations: Translations) -> str:
    return "\n".join(translations.lookup(text.msgid, text.key[0]).text for text in texts)


def _find_title(guide: Guide) -> GuideText | None:
    return next((text for text in guide.texts if text.is_heading), None)


def _abridge(passages: Sequence[AddedPassage]) -> Iterator[AddedPassage]:
    """Yield the start of a new guide, and a summary of the rest."""
    words = [count_words(join_runs(passage.runs)) for passage in passages]
    quoted = 0
    while quoted < len(passages) and sum(words[:quoted]) < _QUOTED_WORDS:
        quoted += 1
    yield from passages[:quoted]
    if rest := passages[quoted:]:
        summary = f"… and {format_count(len(rest), 'more block')} ({format_count(sum(words[quoted:]), 'word')})"
        if headings := [join_runs(passage.runs) for passage in rest if passage.role == "heading"]:
            summary += f", with the headings {format_list([f'“{text}”' for text in headings], _QUOTED_HEADINGS)}"
        yield AddedPassage(to_runs(f"{summary}. The HTML report has the whole text."))
