"""Match Apiglot's own translations of descriptions to a project's messages.

Ukrainian and Korean have all descriptions of Kubernetes. The other built-in languages have those that Apiglot itself
adds to a CRD: the standard parameters, list types, ObjectMeta and the fields of Crossplane.

There are three tables, tried in this order: the titles of groups and links, Apiglot's own descriptions ("own
wordings"), and the paragraphs of Kubernetes ("passages"). Only the last are matched loosely; see passages.py.
"""

from collections.abc import Iterable
from functools import cache
from pathlib import Path

import msgspec

from apiglot.bundled import bundled_path
from apiglot.config import language_of
from apiglot.i18n.built_in.passage_files import TITLES_FILE, PassageFolder
from apiglot.i18n.built_in.passages import find_translation
from apiglot.i18n.catalogs.folder import Catalogs, Layout, read_catalogs
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import COMMON, UI
from apiglot.i18n.languages.locale_matching import find_closest_locale, have_same_script
from apiglot.i18n.po.entries import MessageKey
from apiglot.i18n.po.files import read_po


def built_in_folder(language: str) -> Path:
    """Return the folder of a language's built-in translations, which need not exist."""
    return bundled_path("locales", "built-in", language)


@cache
def has_built_in(locale: str) -> bool:
    """Return whether Apiglot includes translations of Kubernetes' descriptions in a locale's language and script."""
    language = language_of(locale)
    if not (built_in_folder(language) / TITLES_FILE).is_file():
        return False
    return locale == language or have_same_script(locale, language)


def list_description_files() -> dict[str, Path]:
    """Return the catalogs of the descriptions that Apiglot adds to CRDs, by locale.

    Those of Ukrainian and Korean have only the descriptions that the built-in model's catalogs lack.
    """
    return {file.stem: file for file in sorted(bundled_path("locales", "built-in", "descriptions").glob("*.po"))}


@cache
def has_own_wordings(locale: str) -> bool:
    """Return whether the descriptions that Apiglot adds to CRDs have a built-in translation for a locale."""
    return bool(find_closest_locale(locale, list_description_files()))


def match_built_in(locale: str, messages: Iterable[Message], *, is_kubernetes: bool = True) -> dict[MessageKey, str]:
    """Return the built-in translation of each message that has one.

    Args:
        locale: Any locale code. One without built-in translations has no matches.
        messages: Descriptions and titles.
        is_kubernetes: False for a REST API, whose "volume" or "node" may mean something else than in Kubernetes.
    """
    own_wordings = _read_own_wordings(locale)
    titles = _read_titles(language_of(locale)) if has_built_in(locale) else {}
    has_passages = is_kubernetes and has_built_in(locale)
    matches = {}
    for message in messages:
        if message.domain == UI:
            # The msgctxt of a link's title is the host of its URL.
            name = "|".join(message.key) if message.msgctxt else message.msgid
            translation = titles.get(name) or own_wordings.get(name, "")
        else:
            translation = own_wordings.get(message.msgid, "")
            if not translation and has_passages:
                translation = find_translation(message.msgid, open_passages(language_of(locale)).find)
        if translation:
            matches[message.key] = translation
    return matches


@cache
def open_passages(language: str) -> PassageFolder:
    """Return the built-in translations of Kubernetes' own descriptions."""
    return PassageFolder(built_in_folder(language))


@cache
def read_built_in_catalogs(locales: tuple[str, ...]) -> Catalogs:
    """Return the catalogs of the labels and of the built-in model."""
    return read_catalogs(bundled_path(), Layout(locales=locales))


@cache
def _read_own_wordings(locale: str) -> dict[str, str]:
    """Return the translations of the English that Apiglot itself wrote, by msgid, or by `host|msgid` for a link."""
    wordings = {}
    files = list_description_files()
    if closest := find_closest_locale(locale, files):
        catalog = read_po(files[closest].read_bytes(), f"built-in descriptions of {closest}", COMMON, closest)
        for entry in catalog.by_key.values():
            if entry.translated:
                name = "|".join(entry.key) if entry.msgctxt else entry.msgid
                wordings[name] = entry.msgstr
    if has_built_in(locale):
        wordings |= _read_model_wordings(language_of(locale))
    return wordings


@cache
def _read_titles(language: str) -> dict[str, str]:
    """Return the translations of the titles that Apiglot gives to Kubernetes' groups and links."""
    return msgspec.yaml.decode((built_in_folder(language) / TITLES_FILE).read_bytes(), type=dict[str, str])


def _read_model_wordings(language: str) -> dict[str, str]:
    """Return the translations of the built-in model's descriptions."""
    # An imported CRD gets its parameters and list types in the wording of the built-in model. The archive has the
    # wordings that earlier releases imported.
    wordings = {}
    for file in sorted(bundled_path("locales", language, "LC_MESSAGES").glob("*.po")):
        if file.stem == UI:
            continue
        # No other tool has saved these files, so they need neither their POT files nor the repairs of `read_catalogs`.
        catalog = read_po(file.read_bytes(), file.relative_to(bundled_path()).as_posix(), file.stem, language)
        wordings.update({entry.msgid: entry.msgstr for entry in catalog.by_key.values() if entry.translated})
    return wordings
