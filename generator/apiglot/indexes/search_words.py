"""Encode the everyday words with which templates/theme/assets/search/vocabulary.js reads a sentence.

This is query expansion. kubernetes/everyday_words.csv gives English synonyms for "concepts": the kinds, fields and
operations of Kubernetes. A locale's glossary adds the local words for English ones.
"""

from collections.abc import Iterator, Sequence
from functools import cache
from importlib.resources import files

from apiglot.i18n.glossary.terms import Glossary, Term, parse_glossary
from apiglot.indexes.records import SearchPage


def encode_synonyms(pages: Sequence[SearchPage]) -> list[list[object]]:
    """Return rows of [entry numbers, English phrase...] for the Kubernetes concepts that a site has."""
    if not _has_kinds(pages):
        return []
    numbers: dict[str, list[int]] = {}
    for number, name in enumerate(_iter_names(pages)):
        numbers.setdefault(name, []).append(number)
    return [[numbers[row.en], *row.search_synonyms] for row in _load_concepts() if row.en in numbers]


def encode_translations(glossary: Glossary, pages: Sequence[SearchPage]) -> list[list[str]]:
    """Return rows of [English, other word...] for the words that the first query does not download."""
    # A row in lower case is about an ordinary word. The others name a kind, field or operation.
    paraphrases = [row for row in _load_concepts() if row.en.islower()] if _has_kinds(pages) else []
    rows = [[row.en, *row.terms, *row.search_synonyms] for row in (*glossary.everyday_words, *paraphrases)]
    for term in glossary.terms:
        # The index has a term's reading, or else its first translation.
        unindexed = term.terms if term.reading else term.terms[1:]
        others = [word.partition("(")[0].strip() for word in unindexed]
        rows.append([term.en, *(word for word in others if word and word != term.reading)])
    # Leave out the rows that have only the English word.
    return [row for row in rows if len(row) > 1]


def _has_kinds(pages: Sequence[SearchPage]) -> bool:
    """Whether the API is in the style of Kubernetes. In any other, `Service` or `node` means something else."""
    # Only the page of a kind has aliases: its plural and short names.
    return any(page.aliases for page in pages)


@cache
def _load_concepts() -> tuple[Term, ...]:
    """Read the English synonyms of kinds (`Pod`), fields (`PodSpec.nodeName`), operations (`Pod#list`) and words."""
    return parse_glossary((files("apiglot.kubernetes") / "everyday_words.csv").read_bytes()).everyday_words


def _iter_names(pages: Sequence[SearchPage]) -> Iterator[str]:
    """Yield a name for each entry, in the order of the index. It is empty unless the entry may be a concept."""
    for page in pages:
        api = page.apis[0] if page.apis else ""
        group = api.partition("/")[0]
        # A custom resource can have the name of a built-in kind.
        is_built_in = "." not in group or f".{group}".endswith(".k8s.io")
        is_kind = bool(page.aliases)
        yield page.name if is_built_in and is_kind else ""
        for entry in page.entries:
            yield f"{page.name}#{entry.anchor}" if is_built_in and entry.kind == "operation" else ""
            for child in entry.children:
                yield f"{entry.name}.{child.name}" if is_built_in else ""
