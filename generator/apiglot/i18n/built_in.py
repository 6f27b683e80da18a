"""Match Apiglot's own translations of Kubernetes descriptions to a project's messages.

locales/built-in/<language>.yaml keys each translation by its path in the API and a digest of the English that it was
checked against. So the English does not ship, and a description that has changed is not matched.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase
from functools import cache

import msgspec

from apiglot.bundled import bundled_path
from apiglot.i18n.catalogs import Layout, read_catalogs
from apiglot.i18n.entries import MessageKey
from apiglot.i18n.messages import Message
from apiglot.i18n.predecessors import index_blocks
from apiglot.i18n.texts import UI
from apiglot.record import Record


class _BuiltInFile(Record, frozen=True, kw_only=True):
    descriptions: dict[str, dict[str, tuple[str, ...]]]
    """Path pattern -> digest -> the translation of each block."""
    titles: dict[str, str]
    """The titles that Apiglot gives to the groups of Kubernetes."""


def digest_description(msgids: Iterable[str]) -> str:
    """Return the digest of a description, given the msgids of its blocks in order."""
    return hashlib.sha256("\0".join(msgids).encode(errors="surrogatepass")).hexdigest()[:16]


def has_built_in(language: str) -> bool:
    """Return whether Apiglot includes translations for a language."""
    return bundled_path("locales", "built-in", f"{language}.yaml").is_file()


def match_built_in(language: str, messages: Sequence[Message]) -> dict[MessageKey, str]:
    """Return the built-in translation of each message that has one. `has_built_in(language)` must be true."""
    by_msgid, by_digest = _load(language)
    matches = {message.key: by_msgid[message.msgid] for message in messages if message.msgid in by_msgid}
    for path, blocks in index_blocks(messages).items():
        keys = [key for _, key in sorted(blocks.items())]
        for pattern, texts in by_digest.get(digest_description(msgid for _, msgid in keys), ()):
            if fnmatchcase(path, pattern):
                matches.update(zip(keys, texts, strict=True))
    return matches


@cache
def _load(language: str) -> tuple[dict[str, str], dict[str, list[tuple[str, tuple[str, ...]]]]]:
    file = msgspec.yaml.decode(bundled_path("locales", "built-in", f"{language}.yaml").read_bytes(), type=_BuiltInFile)
    by_digest: dict[str, list[tuple[str, tuple[str, ...]]]] = {}
    for pattern, versions in file.descriptions.items():
        for digest, texts in versions.items():
            by_digest.setdefault(digest, []).append((pattern, texts))
    # An imported CRD gets its parameters and list types in the wording of the sample model. The archive has the
    # wordings that earlier releases imported.
    sample = read_catalogs(bundled_path(), Layout(locales=(language,))).catalogs
    entries = (entry for catalog in sample if catalog.domain != UI for entry in catalog.by_key.values())
    return {entry.msgid: entry.msgstr for entry in entries if entry.translated} | file.titles, by_digest
