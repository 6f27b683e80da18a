"""Give a harvested translation the markup of its msgid, without changing its words.

Pages wrap names and URLs, link to localized pages, add or omit backticks, and escape Markdown characters.

>>> match_markup("Set `hostPath`.", "Setze **Hostpath**.", Names())
'Setze `hostPath`.'
"""

import re
from collections.abc import Iterable, Mapping

from apiglot.i18n.checks.pair import MaskedText, Names, mask_source
from apiglot.i18n.languages.grammar import PAIR_BY_PARTICLE
from apiglot.text.inline import parse_spans
from apiglot.text.literals import Kind, find_literals, replace_literals
from apiglot.text.plurals import list_singulars

# Matches `*not*`, but not the wildcards in `"*" or "*/scale"`.
_EMPHASIS = re.compile(r"\*([^\s*\"'`/.][^*]*)(?<!\s)\*")
_ESCAPED = re.compile(r"\\([*<>_|\[\]`\"'#])")
# The language at the start of `/zh-cn/docs`.
_LOCALE = re.compile(r"\A/[a-z]{2}(?:-[a-z]{2})?(?=/)")
_LINK = re.compile(r"\[([^\[\]]*)\]\(([^()\s]*)\)")
# A placeholder and a Korean particle, whose form depends on the word before it: `{kind}를`.
_PARTICLE = re.compile(r"\{(\w+)\}(으로|로|을|를|은|는|이|가|과|와)(?![가-힣(])")


def match_markup(msgid: str, translation: str, names: Names) -> str:
    """Return the translation with code spans, URLs and API names written as in the msgid."""
    source = mask_source(msgid)
    if "\\" not in msgid:
        translation = _ESCAPED.sub(r"\1", translation)
    if "**" not in msgid:
        translation = translation.replace("**", "")
    if "*" not in msgid:
        translation = _EMPHASIS.sub(r"\1", translation).strip("* ")
    translation = _drop_added_backticks(translation, source)
    link_targets = [target for _, target in _LINK.findall(msgid)]
    translation = _restore_urls(translation, (*source.urls, *link_targets))
    translation = _restore_spelling(translation, msgid, source, names)
    return _restore_backticks(translation, source)


def _restore_spelling(translation: str, msgid: str, source: MaskedText, names: Names) -> str:
    """Give names the letter case of the msgid, and join those that a line break has split."""
    source_names = names.find_in_source(msgid)
    for name in _longest_first((*source.urls, *source.tags, *source.codes, *source_names)):
        if name in translation:
            continue
        pattern = _loose_pattern(name)
        # The msgid may spell a name in two ways, such as readOnly and ReadOnly. Either one is right.
        if not any(spelling in msgid for spelling in pattern.findall(translation)):
            translation = _replace_literal(pattern, name, translation)

    # An API name that only the translation has can be a word of the msgid in another letter case.
    for name in sorted(names.find_in_prose(MaskedText(translation)) - source_names):
        if name in msgid:
            continue
        pattern = _loose_pattern(name)
        if source_word := pattern.search(msgid):
            translation = _replace_literal(pattern, source_word[0], translation)
    return translation


def _restore_backticks(translation: str, source: MaskedText) -> str:
    for code in _longest_first(source.codes):
        if f"`{code}`" not in translation:
            unquoted = re.compile(rf"(?<![A-Za-z0-9_`./#-]){re.escape(code)}(?![A-Za-z0-9_`])")
            translation = _replace_literal(unquoted, f"`{code}`", translation, outside=("code", "url"))
    return translation


def _longest_first(names: Iterable[str]) -> list[str]:
    return sorted(names, key=lambda name: (-len(name), name))


def _drop_added_backticks(translation: str, source: MaskedText) -> str:
    codes = find_literals(translation, ("code",))
    added = [code for code in codes if code.content not in source.codes and code.text not in source.raw]
    return replace_literals(translation, added, lambda code: code.content)


def _replace_literal(
    pattern: re.Pattern[str], text: str, translation: str, *, outside: tuple[Kind, ...] = ("url",)
) -> str:
    """Replace matches, except inside the literals of some kinds. In a URL, letter case matters."""
    kept = find_literals(translation, outside)

    def replace(match: re.Match[str]) -> str:
        is_in_literal = any(literal.start < match.start() < literal.end for literal in kept)
        return match[0] if is_in_literal else text

    return pattern.sub(replace, translation)


def _loose_pattern(name: str) -> re.Pattern[str]:
    """Match a name in any letter case, even if a line break splits it."""
    letters = r"\s*".join(map(re.escape, "".join(name.split())))
    return re.compile(rf"(?<![A-Za-z0-9]){letters}(?![A-Za-z0-9])", re.IGNORECASE)


def _restore_urls(translation: str, wanted: Iterable[str]) -> str:
    """Replace localized URLs with those of the msgid, keeping translated link texts."""
    by_page = {_page_key(url): url for url in wanted}

    def restore_link(link: re.Match[str]) -> str:
        label, target = link.groups()
        source_url = by_page.get(_page_key(target))
        if "://" in label:
            # The link's text is itself a URL, so write a bare URL.
            return source_url or label
        if source_url:
            return f"[{label}]({source_url})"
        # A relative link would be broken on the new site.
        return label if target.startswith("/") else link[0]

    translation = _LINK.sub(restore_link, translation)
    for span in parse_spans(translation):
        if span.is_bare_url and (source_url := by_page.get(_page_key(span.href))):
            translation = translation.replace(span.href, source_url)
    return translation


def _page_key(url: str) -> str:
    """Return the page and anchor of a URL without its language."""
    path = re.sub(r"\Ahttps?://(?:www\.)?kubernetes\.io(?=/)", "", url)
    return _LOCALE.sub("", path).replace("/#", "#").rstrip("/").lower()


def insert_placeholders(translation: str, values: Mapping[str, str]) -> str | None:
    """Replace names with their placeholders. Return None if the translation lacks one of the names.

    >>> insert_placeholders("Name von Lamp", {"kind": "Lamp"})
    'Name von {kind}'
    """
    longest_first = sorted(values.items(), key=lambda item: -len(item[1]))
    for placeholder, value in longest_first:
        # English has a plural where other languages put the name after "objects".
        forms = "|".join(map(re.escape, (value, *list_singulars(value))))
        name = re.compile(rf"(?<![A-Za-z0-9{{])(?:{forms})(?![A-Za-z0-9}}])")
        if not name.search(translation):
            return None
        translation = name.sub(f"{{{placeholder}}}", translation)
    return _PARTICLE.sub(_generalize_particle, translation)


def _generalize_particle(match: re.Match[str]) -> str:
    """Turn `{kind}가` into `{kind|이가}`. The page's form of a Korean particle fits only the name that it had."""
    placeholder, particle = match.groups()
    return "{" + f"{placeholder}|{PAIR_BY_PARTICLE[particle]}" + "}"
