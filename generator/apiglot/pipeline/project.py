"""A project on disk: its settings, its model, its translations.

In: the project's folder. Out: values that the other parts of the pipeline work with: the settings, the model as it was
imported, with overlays, and as pages show it; the outline of the pages; and the catalogs (its own, and the ones that
ship) with the messages that they should hold. Each is read when first asked for, and once.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache, cached_property
from pathlib import Path

import msgspec

from apiglot.bundled import bundled_path
from apiglot.changes.rules import RULES
from apiglot.config import PSEUDO_LOCALE, SOURCE_LANGUAGE, hidden, load_config
from apiglot.errors import ModelError
from apiglot.i18n.catalogs import Catalogs, Layout, read_catalogs
from apiglot.i18n.glossary import Glossary
from apiglot.i18n.messages import FLAG, Message, all_messages, messages, ui_messages
from apiglot.i18n.texts import UI, path
from apiglot.i18n.texts import Path as MessagePath
from apiglot.i18n.translations import PseudoTranslations, Translations
from apiglot.model.api import Api
from apiglot.model.files import load
from apiglot.model.hiding import Visible, visible, without_internal_texts, without_requests
from apiglot.model.overlay import Overlay, applied, load_overlays
from apiglot.pages.build import outline
from apiglot.pages.outline import Outline
from apiglot.tree import read_tree

_MODULES = ("generator/apiglot/pages/words.py", "generator/apiglot/site/words.py")
_TEMPLATES = (".j2", ".jinja", ".html")


class Project:
    """One project, as it stands on disk when a run begins."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.config = load_config(root)
        self.languages = Languages(self)

    @cached_property
    def model_files(self) -> Mapping[str, bytes]:
        """The files of the model folder, by path relative to it; overlays and schemas included."""
        return read_tree(self.root / self.config.paths.model, suffixes=(".yaml", ".json"))

    @cached_property
    def model_texts(self) -> Mapping[str, str]:
        """The YAML files among them as text."""
        return decoded(self.model_files, self.config.paths.model)

    @cached_property
    def overlays(self) -> tuple[Overlay, ...]:
        """What people add over the model."""
        return load_overlays(self.model_texts, folder=self.config.paths.model)

    @cached_property
    def imported(self) -> Api:
        """The model without its overlays: what an import replaces.

        Raises:
            ModelError: a file does not fit the model.
        """
        return load(self.model_texts, folder=self.config.paths.model)

    @cached_property
    def api(self) -> Api:
        """The model with its overlays.

        Raises:
            ModelError: a file does not fit the model, or an overlay meets nothing.
        """
        return applied(self.imported, self.overlays)

    @cached_property
    def visible(self) -> Visible:
        """The model without what `hide` and `operations` leave out, and the names of what `hide` does."""
        return self.visible_of(self.api)

    def readable(self, api: Api) -> Api:
        """A state of the model with what its texts say to readers."""
        return without_internal_texts(api) if self.config.texts.drop_internal else api

    def visible_of(self, api: Api) -> Visible:
        """The same of another state of the model."""
        api = self.readable(api)
        shown = visible(api, hidden(self.config.hide)) if self.config.hide else Visible(api=api)
        return shown if self.config.operations else msgspec.structs.replace(shown, api=without_requests(shown.api))

    @cached_property
    def outline(self) -> Outline:
        """The outline of the whole reference."""
        return outline(self.visible.api, self.config)

    @property
    def ships(self) -> bool:
        """Whether this is the project whose templates and catalogs ship with Apiglot."""
        return bundled_path("templates").resolve() == (self.root / "templates").resolve()

    @property
    def template_folders(self) -> tuple[Path, ...]:
        """Where templates are looked for: the project's own folder first, then the ones that ship."""
        return (self.root / self.config.paths.templates, bundled_path("templates"))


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
        return read_catalogs(self._project.root, self.layout)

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


def below_repository(folder: Path) -> str:
    """Where a folder is in its git repository: `website/api/`; empty at the top, and outside of one."""
    folder = folder.resolve()
    top = next((each for each in (folder, *folder.parents) if (each / ".git").exists()), folder)
    return "".join(f"{part}/" for part in folder.relative_to(top).parts)


@cache
def shipped_catalogs(locales: tuple[str, ...], domain: str = UI) -> Catalogs:
    """The glossaries that ship, of some locales, and their catalogs of one domain; `*` stands for all."""
    return read_catalogs(bundled_path(), Layout(locales=locales), domain)


def _rule_words() -> Iterator[Message]:
    """The sentences of the diff's rules, which the page "What changed" shows."""
    file = "generator/apiglot/changes/rules.py"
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


def decoded(files: Mapping[str, bytes], folder: str) -> dict[str, str]:
    """The YAML files among some files as text, by path.

    Raises:
        ModelError: a file is not UTF-8.
    """
    return {
        path: decoded_text(data, f"{folder}/{path}") for path, data in files.items() if path.endswith((".yaml", ".yml"))
    }


def decoded_text(data: bytes, where: str) -> str:
    """The text of a file.

    Raises:
        ModelError: it is not UTF-8.
    """
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        raise ModelError(f"byte {error.start} is not UTF-8; save the file as UTF-8", where=where) from None
