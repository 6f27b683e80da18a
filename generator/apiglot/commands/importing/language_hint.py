"""Notice an API whose text is clearly not English, in a project that takes it for English."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import islice

from apiglot.config import ConfigFile
from apiglot.i18n.prose import has_other_script, measure_english
from apiglot.i18n.source_language import SourceLanguage, name_language
from apiglot.i18n.texts import iter_descriptions
from apiglot.kubernetes.schema import is_built_in
from apiglot.model.api import Api

_SAMPLE_SIZE = 500
_MIN_LATIN_WORDS = 200
_MAX_ENGLISH_SHARE = 0.005
"""Even terse English has several times this share of words such as "the" and "of"."""
_MIN_ACCENTED_TEXTS = 0.1
_TYPICAL_LETTERS = {"ja": r"[\u3040-\u30ff]", "ko": r"[\uac00-\ud7af]", "zh": r"[\u4e00-\u9fff]", "uk": "[іїєґ]"}
"""In the order in which they are tried: Japanese has Chinese characters too."""


def suggest_source_locale(api: Api, config: ConfigFile) -> Iterator[str]:
    """Yield a hint if the first locale is English and the descriptions are not."""
    if not SourceLanguage(locale=config.source_locale).is_english:
        return
    texts = list(dict.fromkeys(islice(_iter_own_texts(api), _SAMPLE_SIZE)))
    if not _is_other_language(texts):
        return
    sample = " ".join(texts)
    code = next((code for code, letters in _TYPICAL_LETTERS.items() if re.search(letters, sample)), "")
    finding = f"seem to be in {name_language(code)}" if code else "do not seem to be in English"
    yield (
        f"hint: the descriptions {finding}; put {code or 'their language'} first in `locales`, "
        f"or pass --source-locale {code or 'CODE'} to a command without a project"
    )


def _iter_own_texts(api: Api) -> Iterator[str]:
    """Yield the descriptions, without those that Apiglot and Kubernetes add to a CRD."""
    for described in iter_descriptions(api):
        path = described.path
        if api.resources and path.owner.startswith(("operations/", "parameters/")):
            continue
        if not is_built_in(path.owner) and not (api.resources and path.field in {"apiVersion", "kind", "metadata"}):
            yield described.text


def _is_other_language(texts: list[str]) -> bool:
    not_ascii = [text for text in texts if not text.isascii()]
    if len(not_ascii) <= _MIN_ACCENTED_TEXTS * len(texts):
        return False
    if 2 * sum(map(has_other_script, not_ascii)) > len(texts):
        return True
    english = measure_english("\n".join(texts))
    return english.words >= _MIN_LATIN_WORDS and english.share < _MAX_ENGLISH_SHARE
