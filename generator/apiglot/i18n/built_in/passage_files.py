"""The files of built-in translations: bundled/locales/built-in/<language>/<group>.yaml.

A file lists the passages of one API group under the path where Kubernetes first uses them. The paths are for
maintainers: a passage matches by digests of its English, which does not ship. tools/built_in.py writes these files.

A passage is one translated message. For the English "It glows. Use it.", it has these keys:

    <digest of "It glows."> A6
    <digest of "It glows. Use it."> <digest of "Use it."> A4

The first digest finds an "opening": the message without its last sentences. The second finds a single sentence.
"""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

import msgspec

from apiglot.i18n.built_in.passages import BuiltInMatch, describe_case, digest_text
from apiglot.i18n.built_in.sentences import pair_sentences

TITLES_FILE = "titles.yaml"
"""The titles that Apiglot gives to the groups of Kubernetes, by their English, and to links, by `host|English`."""

Passage = dict[str, str]
"""The translation of one message, sentence by sentence; in one piece if the sentences do not correspond.

A key has the digest of the English from the start of the message to the end of the sentence. From the second sentence
on, the digest of the sentence alone follows. Last comes the sentence's letter case: `A3A12` is a capital, three small
letters, a capital and twelve small letters.
"""
GroupFile = dict[str, list[Passage]]
"""The passages of each path."""

_DIGESTS = re.compile(
    rb"\n[- ] (?:\? )?'?"  # the start of a key; YAML puts `? ` before a long one
    rb"([0-9a-f]{16}) "  # the digest of the opening
    rb"(?:([0-9a-f]{16}) )?"  # that of the sentence, unless it is the first
)
"""Finds the one or two digests of each key without parsing the file."""
_SMALL_LETTERS = re.compile(r"a+")
_COUNT = re.compile(r"\d+")
_NO_LETTERS = "0"

_Matches = dict[str, list[BuiltInMatch]]
"""The translations of each digest."""


def split_passage(english: str, translation: str) -> Passage:
    """Return a translation in the form in which it is stored."""
    passage: Passage = {}
    sentences: list[str] = []
    for sentence, translated in pair_sentences(english, translation):
        sentences.append(sentence)
        digests = [digest_text(" ".join(sentences))]
        if len(sentences) > 1:
            digests.append(digest_text(sentence))
        case = _SMALL_LETTERS.sub(lambda run: str(len(run[0])), describe_case(sentence))
        passage[" ".join((*digests, case or _NO_LETTERS))] = translated
    return passage


def identify_passage(passage: Passage) -> tuple[str, str]:
    """Return the digest and the letter case of a passage's English."""
    digest, whole = list(_iter_openings(passage))[-1]
    return digest, whole.case


def _iter_openings(passage: Passage) -> Iterator[tuple[str, BuiltInMatch]]:
    """Yield the digest and the translation of a passage's first sentence, its first two, and so on to the whole."""
    sentences: list[str] = []
    case = ""
    for key, translated in passage.items():
        sentences.append(translated)
        case += _read_case(key)
        opening_digest = key.partition(" ")[0]
        is_whole = len(sentences) == len(passage)
        yield opening_digest, BuiltInMatch(text=" ".join(sentences), is_whole=is_whole, case=case)


def _iter_sentences(passage: Passage) -> Iterator[tuple[str, BuiltInMatch]]:
    """Yield each sentence's own digest, which is the last one in its key, with its translation."""
    for key, translated in passage.items():
        *digests, _ = key.split()
        yield digests[-1], BuiltInMatch(text=translated, is_whole=len(passage) == 1, case=_read_case(key))


def _read_case(key: str) -> str:
    """Decode the run-length encoded letter case that ends a key: `A3` gives `Aaaa`."""
    return _COUNT.sub(lambda count: "a" * int(count[0]), key.rpartition(" ")[2])


class PassageFolder:
    """The passages of one language. A group's file is parsed only when one of its passages is needed."""

    def __init__(self, folder: Path) -> None:
        # The digests that each file has.
        self._opening_digests: list[tuple[Path, set[bytes]]] = []
        self._sentence_digests: list[tuple[Path, set[bytes]]] = []
        # The content of the files that have been parsed so far.
        self._passages: dict[Path, list[Passage]] = {}
        self._openings: dict[Path, _Matches] = {}
        self._sentences: dict[Path, _Matches] = {}
        for file in list_group_files(folder):
            digests = _DIGESTS.findall(file.read_bytes())
            self._opening_digests.append((file, {opening for opening, _ in digests}))
            self._sentence_digests.append((file, {sentence or opening for opening, sentence in digests}))

    def find(self, digest: str) -> Sequence[BuiltInMatch]:
        """Return the passages that have a digest, and the starts of longer ones that have it."""
        matches = []
        for file in _select_files(self._opening_digests, digest.encode()):
            if file not in self._openings:
                self._openings[file] = _index_matches(map(_iter_openings, self._read(file)))
            matches += self._openings[file][digest]
        return matches

    def find_sentence(self, digest: str) -> Sequence[BuiltInMatch]:
        """Return the translations of a sentence, wherever it stands in a passage."""
        matches = []
        for file in _select_files(self._sentence_digests, digest.encode()):
            if file not in self._sentences:
                self._sentences[file] = _index_matches(map(_iter_sentences, self._read(file)))
            matches += self._sentences[file][digest]
        return matches

    def _read(self, file: Path) -> list[Passage]:
        if file not in self._passages:
            self._passages[file] = [passage for passages in read_group_file(file).values() for passage in passages]
        return self._passages[file]


def _select_files(files: Sequence[tuple[Path, set[bytes]]], digest: bytes) -> list[Path]:
    return [file for file, digests in files if digest in digests]


def _index_matches(passages: Iterator[Iterator[tuple[str, BuiltInMatch]]]) -> _Matches:
    matches: _Matches = {}
    for passage in passages:
        for digest, match in passage:
            matches.setdefault(digest, []).append(match)
    return matches


def list_group_files(folder: Path) -> list[Path]:
    """Return the files of passages in a language's folder, sorted by name."""
    return sorted(file for file in folder.glob("*.yaml") if file.name != TITLES_FILE)


def read_group_file(file: Path) -> GroupFile:
    """Parse the passages of one API group."""
    return msgspec.yaml.decode(file.read_bytes(), type=GroupFile)
