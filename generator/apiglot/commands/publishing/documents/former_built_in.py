"""Recognize the built-in translations that 0.5.0 wrote into documents, which `harvest` must not take as reviewed."""

from apiglot.errors import ConfigError, SourceError
from apiglot.i18n.built_in.descriptions import match_built_in
from apiglot.i18n.built_in.labels import find_built_in_label
from apiglot.i18n.extraction.messages import Message, match_pattern
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.translations import Translations
from apiglot.workspace.languages import ProjectLanguages


def list_former_built_in(languages: ProjectLanguages, locale: str) -> list[PoEntry]:
    """Return an entry for each source text that has a built-in translation, as 0.5.0 would have written it."""
    try:
        sources = languages.source_prose
    except ConfigError, SourceError:
        return []
    texts: set[str] = set()
    for document in sources.documents:
        for prose in sources.list_prose(document):
            texts.update(text for _, text in prose.list_blocks())

    msgids = set(texts)
    for text in texts:
        if match := match_pattern(text):
            pattern, _ = match
            msgids.add(pattern)
    messages = [Message(msgid=msgid, domain=UI) for msgid in msgids]
    built_in = {}
    for message in messages:
        if label := find_built_in_label(locale, message.key):
            built_in[message.key] = label
    built_in |= match_built_in(locale, messages, is_kubernetes=False)
    former = Translations(locale, built_in=built_in, glossary=languages.glossary(locale))

    entries = []
    for text in sorted(texts):
        translation = former.lookup(text)
        if translation.origin:
            _, msgid = translation.key
            entries.append(PoEntry(msgid=msgid, msgstr=translation.text))
    return entries
