"""Decide which comments on the Go types of an old page `apiglot adopt` stores, and find those that are lost anyway."""

import re
from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from apiglot.model.api import Api
from apiglot.model.field_paths import FieldPathResolver
from apiglot.model.overlays.adopted_comments import (
    find_missing_paragraphs,
    read_letters,
    split_paragraphs,
    strip_formatting,
)
from apiglot.model.overlays.adoption import AdoptedType

# `KilnList contains a list of Kiln.`, which kubebuilder writes for every kind. The reference has such a sentence too.
_SCAFFOLDED = re.compile(r"\w+List (?:contains|is) a list of \w+(?: objects| resources)?\.?")


def drop_scaffolding(comment: str) -> str:
    """Return the comment on a type if an author wrote it, or else ""."""
    return "" if _SCAFFOLDED.fullmatch(comment) else comment


def keep_comment(
    adopted: AdoptedType, comment: str, places: Iterable[tuple[str, str]], resolver: FieldPathResolver
) -> AdoptedType:
    """Return a type with the part of its comment that the model lacks, and with the places that are to show it.

    The rest is not stored, so that it keeps following the Go source. `places` has the role and path of each match.
    """
    paths = sorted(places)
    everywhere = replace(
        adopted,
        description=comment,
        paths=tuple(path for role, path in paths if role == "own"),
        key_paths=tuple(path for role, path in paths if role == "key"),
        part_paths=tuple(path for role, path in paths if role == "part"),
    )
    missing = find_missing_paragraphs(everywhere, resolver)
    return replace(everywhere, description="\n\n".join(missing)) if missing else adopted


def find_lost_comments(comments: Mapping[str, str], *models: Api) -> list[str]:
    """Return the keys of the comments that have a paragraph which is in no description of the models."""
    texts: set[str] = set()
    for api in models:
        for definition in api.definitions():
            texts.update(map(read_letters, (definition, *definition.fields)))
    known = " ".join(texts)
    lost = []
    for name, comment in comments.items():
        if any(strip_formatting(paragraph) not in known for paragraph in split_paragraphs(comment)):
            lost.append(name)
    return lost
