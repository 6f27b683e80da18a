"""Match Apiglot's own translations of Kubernetes descriptions to a project's messages.

locales/built-in/<language>/<group>.yaml lists the passages of one API group under the path where Kubernetes first uses
them. The paths are for maintainers: a passage matches by the digest of its English, which does not ship.
tools/built_in.py writes these files.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from pathlib import Path

import msgspec

from apiglot.bundled import bundled_path
from apiglot.i18n.catalogs import Layout, read_catalogs
from apiglot.i18n.entries import MessageKey
from apiglot.i18n.messages import Message
from apiglot.i18n.passages import Match, find_translation, iter_matches
from apiglot.i18n.texts import UI

TITLES_FILE = "titles.yaml"
"""The titles that Apiglot gives to the groups of Kubernetes, by their English, and to links, by `host|English`."""
GroupFile = dict[str, list[dict[str, str]]]
"""The passages of each path."""

_DIGEST_KEY = re.compile(rb"^[- ] '?([0-9a-f]{16})'?:", re.MULTILINE)


class PassageFolder:
    """The passages of one language. A group's file is parsed only when one of its passages is needed."""

    def __init__(self, folder: Path) -> None:
        self._files_by_digest: dict[str, list[Path]] = {}
        self._parsed: dict[Path, dict[str, Match]] = {}
        for file in list_group_files(folder):
            for digest in set(_DIGEST_KEY.findall(file.read_bytes())):
                self._files_by_digest.setdefault(digest.decode(), []).append(file)

    @property
    def loaded(self) -> tuple[str, ...]:
        """The groups that have been parsed so far."""
        return tuple(sorted(file.stem for file in self._parsed))

    def find(self, digest: str) -> Match | None:
        """Return the translation for a digest. A whole passage is preferred to the start of a longer one."""
        partial = None
        for file in self._files_by_digest.get(digest, ()):
            match = self._parse(file)[digest]
            if match.is_whole:
                return match
            partial = partial or match
        return partial

    def _parse(self, file: Path) -> dict[str, Match]:
        if file not in self._parsed:
            matches = self._parsed[file] = {}
            for passages in read_group_file(file).values():
                for digest, match in (pair for passage in passages for pair in iter_matches(passage)):
                    if match.is_whole or digest not in matches:
                        matches[digest] = match
        return self._parsed[file]


def built_in_folder(language: str) -> Path:
    """Return the folder of a language's built-in translations, which need not exist."""
    return bundled_path("locales", "built-in", language)


def list_group_files(folder: Path) -> list[Path]:
    """Return the files of passages in a language's folder, sorted by name."""
    return sorted(file for file in folder.glob("*.yaml") if file.name != TITLES_FILE)


def read_group_file(file: Path) -> GroupFile:
    """Parse the passages of one API group."""
    return msgspec.yaml.decode(file.read_bytes(), type=GroupFile)


def has_built_in(language: str) -> bool:
    """Return whether Apiglot includes translations for a language."""
    return (built_in_folder(language) / TITLES_FILE).is_file()


def match_built_in(language: str, messages: Iterable[Message], *, is_kubernetes: bool = True) -> dict[MessageKey, str]:
    """Return the built-in translation of each message that has one.

    Args:
        language: A language for which `has_built_in` is true.
        messages: Descriptions and titles.
        is_kubernetes: False for a REST API, whose "volume" or "node" may mean something else than in Kubernetes.
    """
    own_wordings = _read_own_wordings(language)
    matches = {}
    for message in messages:
        is_link_title = message.domain == UI and message.msgctxt
        translation = own_wordings.get("|".join(message.key) if is_link_title else message.msgid, "")
        if not translation and is_kubernetes and message.domain != UI:
            translation = find_translation(message.msgid, _open_folder(language).find)
        if translation:
            matches[message.key] = translation
    return matches


@cache
def _open_folder(language: str) -> PassageFolder:
    return PassageFolder(built_in_folder(language))


@cache
def _read_own_wordings(language: str) -> dict[str, str]:
    """Return the translations of the English that Apiglot itself wrote, by msgid."""
    titles = msgspec.yaml.decode((built_in_folder(language) / TITLES_FILE).read_bytes(), type=dict[str, str])
    # An imported CRD gets its parameters and list types in the wording of the sample model. The archive has the
    # wordings that earlier releases imported.
    sample = read_catalogs(bundled_path(), Layout(locales=(language,))).catalogs
    entries = (entry for catalog in sample if catalog.domain != UI for entry in catalog.by_key.values())
    return {entry.msgid: entry.msgstr for entry in entries if entry.translated} | titles
