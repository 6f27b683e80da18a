"""The built-in translations of the titles that admonitions imply, such as "Note" for `!!! note`.

They count as labels: a guide shows them without a notice, and coverage leaves them out.
"""

from functools import cache

import msgspec

from apiglot.bundled import bundled_path
from apiglot.i18n.languages.locale_matching import find_closest_locale
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey


def load_admonition_titles(locale: str) -> dict[MessageKey, str]:
    """Return the titles in a locale, by their message. A language without built-in labels has none."""
    titles = _read_titles()
    closest = find_closest_locale(locale, sorted(titles["Note"]))
    if not closest:
        return {}
    return {(ALL_GUIDES, msgid): translations[closest] for msgid, translations in titles.items()}


@cache
def _read_titles() -> dict[str, dict[str, str]]:
    content = bundled_path("locales", "built-in", "admonitions.yaml").read_bytes()
    return msgspec.yaml.decode(content, type=dict[str, dict[str, str]])
