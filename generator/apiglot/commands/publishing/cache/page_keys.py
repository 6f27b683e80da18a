"""Tell which pages of a Document a change to the catalogs affects, without rendering any."""

import msgspec

from apiglot.bundled import is_built_in_template
from apiglot.cache import digest
from apiglot.document.localize import Document
from apiglot.document.usage import iter_partial_names
from apiglot.files.plan import read_tree
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.translations import Translations
from apiglot.workspace.messages import shipped_catalogs
from apiglot.workspace.state import ProjectState


class PageKeys:
    """Digests of the translated content of a Document's pages.

    For one model and one set of templates, a page with the same key has the same Markdown, and the same index except
    for its position, its coverage and the home page.
    """

    def __init__(self, project: ProjectState, document: Document) -> None:
        self._document = document
        translations = document.locale.translations
        templates = read_tree(project.template_folders[0], suffixes=(".j2",))
        is_overridden = not all(is_built_in_template(name, content) for name, content in templates.items())
        self._common = ""
        """A digest of the translations that any page may show, or "" if the pages get no keys."""
        self._partials: dict[str, str] = {}
        if translations.locale in project.languages.targets and not is_overridden:
            ui_strings = _read_ui_strings(project, translations)
            qualifiers = _translate_qualifiers(document)
            self._common = _digest_nodes(translations.glossary, translations.urls, ui_strings, qualifiers)
            self._partials = {partial.name: _digest_nodes(partial) for partial in document.partials}

    def compute(self, src_uri: str) -> str:
        """Return the key of a page, without translating any other.

        It is empty if the locale has no catalogs, or if the project overrides a template, which can show any message.
        """
        if not self._common:
            return ""
        page = self._document.page(src_uri)
        partials = iter_partial_names(page)
        return _digest_nodes(self._common, page, [self._partials[name] for name in partials])


def _digest_nodes(*nodes: object) -> str:
    """Return a digest of the values in some nodes. It omits their classes, which a translation does not change."""
    return digest(msgspec.json.encode(nodes, enc_hook=repr))


def _translate_qualifiers(document: Document) -> list[str]:
    """Return the titles in the names of types. Like a UI string, one is translated only when a page is written."""
    sections = (section for page in document.outline.pages for section in getattr(page, "sections", ()))
    titles = dict.fromkeys(title for section in sections for title in section.qualifiers)
    return [document.locale.translate_title(title) for title in titles]


def _read_ui_strings(project: ProjectState, translations: Translations) -> list[object]:
    """Return the translations of all UI strings. Any page may use one, and its nodes do not show which."""
    languages, locale = project.languages, translations.locale
    built_in = shipped_catalogs(languages.targets)
    catalogs = (*languages.catalogs.of(locale), *translations.shared.labels, *built_in.of(locale), *built_in.pots)
    keys = dict.fromkeys(key for catalog in catalogs if catalog.domain == UI for key in catalog.by_key)
    # A description that equals a UI string can supply its translation from any catalog.
    entries = (translations.entry(msgid, context) for context, msgid in keys)
    plural_rules = [dict(catalog.header).get("Plural-Forms") for catalog in catalogs]
    publishes_drafts = project.config.translations.publish_drafts
    shown = []
    for entry in filter(None, entries):
        is_shown_draft = publishes_drafts and entry.has_text
        if entry.is_published or is_shown_draft:
            shown.append(entry)
    hidden = [key for key in translations.withdrawn if key in keys and not translations.find_label(key)]
    states = ((entry.key, entry.forms, entry.state) for entry in shown)
    return [plural_rules, translations.has_draft_labels, hidden, *states]
