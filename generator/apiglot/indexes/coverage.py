"""A page's translation coverage, and the links from its texts to their messages.

Coverage counts the words of distinct source texts: a page with one translated text of 30 words and one untranslated
text of 10 has 75%. An untranslated text has the state `fallback`.
"""

from collections import Counter
from collections.abc import Callable, Iterator
from typing import Literal

from apiglot.config import PSEUDO_LOCALE
from apiglot.document.localize import Document, message_id
from apiglot.document.nodes import Page, Text
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.review.coverage import Coverage
from apiglot.indexes.records import MessageLink, PageCoverage

LinkFinder = Callable[[str, str], MessageLink]
"""Returns the link for a source text and its context."""


def _iter_own_texts(page: Page, document: Document) -> Iterator[Text]:
    """Return the texts that a page's coverage counts.

    On the page of a kind or type these are its descriptions. Operations, their parameters and the list type read alike
    on every page, and would outweigh the descriptions of a small resource many times.
    """
    sections = tuple(section for section in getattr(page, "sections", ()) if not section.is_list)
    nodes: object = page
    if sections:
        nodes = (page.blocks, page.notices, sections, getattr(page, "columns", ()))
    # A text that was written in the page's language has no msgid. In an English project, no such page is measured.
    counts_native = not document.locale.translations.source.is_english

    def is_counted(text: Text) -> bool:
        if text.msgid:
            return True
        return counts_native and bool(text.text)

    return filter(is_counted, document.iter_texts(nodes, shared=False))


def is_untranslated(page: Page, document: Document) -> bool:
    """Return whether a page has descriptions of its own, and shows none of them in its language."""
    if not hasattr(page, "sections"):
        return False
    has_texts = False
    for text in _iter_own_texts(page, document):
        if text.state != "fallback":
            return False
        has_texts = True
    return has_texts


def _locate_built_in(own_texts: list[Text], all_texts: list[Text]) -> Literal["", "own", "shared"]:
    if any(text.origin == "built-in" for text in own_texts):
        return "own"
    return "shared" if any(text.origin == "built-in" for text in all_texts) else ""


def _count_words_by_state(texts: list[Text]) -> Counter[str]:
    """Count each distinct text once. One that was written in the page's language counts as translated."""
    states = {}
    for text in texts:
        source_text = text.msgid or text.text
        states[source_text, text.context] = text.state or "translated"
    words: Counter[str] = Counter()
    for (source_text, _), state in states.items():
        words[state] += count_words(source_text)
    return words


def measure_page(page: Page, document: Document, find_link: LinkFinder) -> PageCoverage | None:
    """Return the coverage of a page, or None if it has nothing to translate. `find_link` supplies its links."""
    translations = document.locale.translations
    if translations.locale == PSEUDO_LOCALE or not translations.has_messages:
        return None
    own_texts = list(_iter_own_texts(page, document))
    all_texts = [text for text in (*own_texts, *document.iter_texts(page)) if text.msgid]
    if not all_texts:
        return None
    # A page without descriptions of its own is measured by its shared texts.
    words = _count_words_by_state(own_texts or all_texts)

    # Unlike the percentages, the links always include the shared texts.
    states = {(text.msgid, text.context): text.state for text in all_texts}
    fallbacks = [msgid for (msgid, _), state in states.items() if state == "fallback"]
    links = {}
    for (msgid, context), state in states.items():
        if state != "translated":
            links[message_id(msgid, context)] = find_link(msgid, context)
    urls = [link.url for link in links.values() if link.url]
    first_text = all_texts[0]
    return PageCoverage(
        percent=Coverage(words=words.total(), translated_words=words["translated"]).percent,
        # Without any words, `Coverage` would report 100%.
        draft_percent=Coverage(words=words.total() or 1, translated_words=words["draft"]).percent,
        has_draft_labels=translations.has_draft_labels,
        has_fallback=bool(fallbacks),
        has_other_fallback=not all(map(translations.source.has_english, fallbacks)),
        built_in=_locate_built_in(own_texts, all_texts),
        url=urls[0] if urls else find_link(first_text.msgid, first_text.context).url,
        links={key: link for key, link in links.items() if link.url or link.suggestion},
    )
