"""The descriptions that a reference page should show, for the tests of this repository's site."""

import re

from apiglot import Project
from apiglot.document.localize import Document
from apiglot.text.blocks import Block, split_first_sentence
from apiglot.text.inline import plain_text


def list_first_sentences(document: Document, src_uri: str) -> dict[str, str]:
    """Return the first sentence of each described type, field and parameter, by anchor. The page's own is under ""."""
    page = document.page(src_uri)
    descriptions: dict[str, tuple[Block, ...]] = {"": page.blocks}
    entries = [common.shared_wordings[0].entry for common in getattr(page, "entries", ())]
    for section in getattr(page, "sections", ()):
        entries += section.fields
        if section.details.blocks != page.blocks:
            descriptions[section.anchor] = section.details.blocks
    for operation in getattr(page, "operations", ()):
        for group in operation.groups:
            # A repeated parameter needs only its link to the whole text.
            entries += [entry for entry in group.entries if not entry.whole]
    descriptions |= {entry.anchor: document.details(entry).blocks for entry in entries}

    sentences = {anchor: split_first_sentence(blocks)[0] for anchor, blocks in descriptions.items()}
    return {anchor: plain_text(sentence.text) for anchor, sentence in sentences.items() if sentence}


def has_descriptions(project: Project) -> bool:
    """Return whether the model describes a published field, so that a guard must find a sentence to look for."""
    return any(field.description for type_ in project.visible.api.definitions() for field in type_.fields)


def has_most_words(text: str, sentence: str) -> bool:
    """Return whether a text has at least half of a sentence's words. A hook or an extension may replace the others."""
    words = re.findall(r"\w+", sentence)
    return sum(word in text for word in words) >= len(words) / 2
