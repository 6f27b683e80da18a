"""The catalogs of a project, and the messages that they should contain."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, cached_property
from typing import TYPE_CHECKING

from apiglot.bundled import bundled_path
from apiglot.changes.rules import RULES
from apiglot.compat.msgids import migrate_catalogs
from apiglot.config import PSEUDO_LOCALE, SOURCE_LANGUAGE
from apiglot.errors import ModelError
from apiglot.i18n.catalogs import Catalogs, Layout, read_catalogs
from apiglot.i18n.glossary import Glossary
from apiglot.i18n.messages import FLAG, Message, all_messages, messages, ui_messages
from apiglot.i18n.texts import UI, path
from apiglot.i18n.texts import Path as MessagePath
from apiglot.i18n.translations import PseudoTranslations, Translations
from apiglot.model.api import Api
from apiglot.pipeline.decoding import decoded_text
from apiglot.tree import read_tree

if TYPE_CHECKING:
    from apiglot.pipeline.project import Project

_MODULES = ("generator/apiglot/document/phrases.py", "generator/apiglot/site/words.py")
_TEMPLATES = (".j2", ".jinja", ".html")


class Languages:
    """The catalogs of a project as they stood when they were first asked for."""

    def __init__(self, project: Project) -> None:
        self._project = project
        config = project.config
        self.targets = tuple(code for code in config.locale_codes if code not in {SOURCE_LANGUAGE, PSEUDO_LOCALE})
        """The locales that have catalogs."""
        self.layout = Layout(locales=self.targets, folder=config.paths.locales, title=config.title)

    @cached_property
    def catalogs(self) -> Catalogs:
        """What stands in the locales folder, its errors included."""
        project = self._project
        stored = read_catalogs(project.root, self.layout)
        try:
            return migrate_catalogs(stored, lambda: project.visible.api, project.config.splits)
        except ModelError:
            # Whatever needs the model reports this error; the catalogs can be checked without it.
            return stored

    def translations(self, locale: str) -> Translations:
        """The translations of one locale: the project's own, then the words that ship.

        Raises:
            CatalogError: a catalog of the project cannot be read.
        """
        if locale == PSEUDO_LOCALE:
            return PseudoTranslations()
        own = self.catalogs.readable().of(locale)
        words = shipped_catalogs(self.targets).of(locale)
        return Translations(locale, (*own, *words), glossary=self.glossary(locale))

    def glossary(self, locale: str) -> Glossary:
        """The glossary of a locale: the project's own rows, and those that ship."""
        own = self.catalogs.glossary(locale)
        return own if self._project.ships else own.over(shipped_catalogs(self.targets).glossary(locale))

    @cached_property
    def messages(self) -> tuple[Message, ...]:
        """Every message that the model, as pages show it, and the project's own templates have, in model order.

        The words of the templates that ship concern the locales for which no catalog of them ships.
        """
        texts = self.texts(self._project.api)
        return all_messages(texts, self._own_words(), () if self._project.ships else self._shipped_words())

    def texts(self, api: Api) -> tuple[Message, ...]:
        """The messages of a state of the model, without what the project hides."""
        return messages(self._project.visible_of(api).api, self._project.config.splits)

    def _shipped_words(self) -> Iterator[Message]:
        """The words of the templates that ship, for the locales for which their translations do not."""
        shipped = shipped_catalogs(self.targets)
        translated = {catalog.locale for catalog in shipped.catalogs}
        locales = tuple(locale for locale in self.targets if locale not in translated)
        entries = (entry for catalog in shipped.pots for entry in catalog.entries)
        for entry in entries:
            yield Message(
                msgid=entry.msgid,
                msgctxt=entry.msgctxt,
                domain=UI,
                comment=entry.comment,
                paths=tuple(map(path, entry.references)),
                file=entry.references[0],
                flags=entry.flags,
                locales=locales,
            )

    def _own_words(self) -> tuple[Message, ...]:
        folder = self._project.config.paths.templates
        own = read_tree(self._project.root / folder, suffixes=_TEMPLATES)
        templates = [(f"{folder}/{name}", decoded_text(data, f"{folder}/{name}")) for name, data in own.items()]
        if self._project.ships:
            root = self._project.root
            modules = [(name, (root / name).read_text(encoding="utf-8")) for name in _MODULES]
            return (*ui_messages(templates, modules), *_rule_words())
        return ui_messages(templates)


@cache
def shipped_catalogs(locales: tuple[str, ...], domain: str = UI) -> Catalogs:
    """The glossaries that ship, of some locales, and their catalogs of one domain; `*` stands for all."""
    return read_catalogs(bundled_path(), Layout(locales=locales), domain)


def _rule_words() -> Iterator[Message]:
    """The sentences of the diff's rules, which the page "What changed" shows."""
    file = "generator/apiglot/changes/rules.yaml"
    sentences = (text for rule in RULES for text in (rule.sentence, *(each.sentence for each in rule.variants)))
    for sentence in dict.fromkeys(filter(None, sentences)):
        yield Message(
            msgid=sentence,
            domain=UI,
            comment="On the page of changes: {label} is what changed, {base} what it was, {revision} what it is",
            paths=(MessagePath(owner=file),),
            file=file,
            flags=(FLAG,) if "{" in sentence else (),
        )
