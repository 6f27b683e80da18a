"""Check what a translation must keep: code spans, URLs, angle brackets and API names, in any order and frequency."""

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import get_close_matches

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import Pair, singular_candidates
from apiglot.i18n.grammar import PLACEHOLDER

_TOOL_MARKER = re.compile(
    r"[\[(<{]{1,2}(?:mt|gt|ai|auto)[\])>}]{1,2}|\bmt:|(?<!_)_{2,}[a-z]{2,}_?\d*_{2,}|\bx?ph\d+x?\b|[⟦⟧]|\[\[\d+\]\]"
    r"|&(?:quot|amp|lt|gt|#39|nbsp);|(?:машинн\w+|автоматичн\w+) переклад\w*|(?:기계|자동) ?번역"
    r"|machine[- ]translat\w+"
)
_NAME = re.compile(r"[A-Za-z_][\w.-]+")
_FIRST_WORD = re.compile(r"\w*")
_ANGLE_BRACKETS = re.compile(r"</?[^\W\d][^<>\n]*>")
_TYPO_SIMILARITY = 0.9


def check_code(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report code spans that were replaced, dropped or added."""
    if not pair.english.codes and not pair.translation.codes:
        return
    msgid, msgstr = _normalize_code(pair.entry.msgid, pair), _normalize_code(pair.entry.msgstr, pair)
    wanted, found = (
        {_normalize_code(code, pair): code for code in sorted(text.codes)} for text in (pair.english, pair.translation)
    )
    missing = [wanted[code] for code in wanted if code not in found and not _find_word(code, msgstr)]
    added = [found[code] for code in found if code not in wanted and not _find_word(code, msgid)]
    if not context.house_style:
        # Go comments capitalize field names, and start with the name of their own field.
        fields = context.names.fields
        added = [code for code in added if not (code in fields and _find_word(code.lower(), msgid.lower()))]
        missing = [code for code in missing if added or not (code in fields and msgid.startswith(f"`{code}`"))]
    if len(missing) == len(added) == 1:
        what = f"`{missing[0]}` became `{added[0]}`; copy the code from the English"
        yield hit("code-different", *_locate(added[0], pair), what=what)
    else:
        yield from _report_difference("code-different", [f"`{c}`" for c in missing], [f"`{c}`" for c in added], pair)
    for code in wanted.values() if context.house_style else ():
        bare = _find_word(code, pair.translation.prose) if _NAME.fullmatch(code) else None
        if bare and not _find_word(code, pair.english.prose):
            yield hit("code-different", *bare.span(), what=f"{code} has no backticks; add them").as_warning()


def _normalize_code(text: str, pair: Pair) -> str:
    """Remove what a translator may change in code: modifiers, outer quotes and the words in angle brackets."""
    text = PLACEHOLDER.sub(r"{\2}", text) if pair.has_placeholders else text
    return _ANGLE_BRACKETS.sub("<>", text).strip("\"'") or text


def _find_word(word: str, text: str) -> re.Match[str] | None:
    if word not in text:
        return None
    return re.search(rf"(?<![A-Za-z0-9_.-]){re.escape(word)}(?![A-Za-z0-9_]|[.-][A-Za-z])", text)


def _locate(text: str, pair: Pair) -> tuple[int, int]:
    start = max(pair.entry.msgstr.find(text), 0)
    return start, start + len(text)


def _report_difference(check: str, missing: list[str], added: list[str], pair: Pair) -> Iterator[Hit]:
    problems = [f"{', '.join(missing)} is missing"] if missing else []
    problems += [f"the English has no {', '.join(added)}"] if added else []
    if problems:
        span = _locate(added[0], pair) if added else (0, 0)
        yield hit(check, *span, what=f"{', and '.join(problems)}; compare with the English").as_warning()


def check_markup(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report different URLs and angle brackets, and markers left by translation tools."""
    english, translation = pair.english, pair.translation
    if english.urls != translation.urls:
        wanted, found = (
            {_normalize_url(url, context): url for url in sorted(text.urls)} for text in (english, translation)
        )
        missing = [url for key, url in wanted.items() if key not in found]
        added = [url for key, url in found.items() if key not in wanted]
        yield from _report_difference("link-different", missing, added, pair)
    if english.tags != translation.tags:
        before, after = (set(_ANGLE_BRACKETS.findall(text.raw)) for text in (english, translation))
        if context.house_style or len(before) != len(after):
            yield from _report_difference("tag-different", sorted(before - after), sorted(after - before), pair)
    source = pair.entry.msgid.lower()
    for match in _TOOL_MARKER.finditer(translation.lower) if "translat" not in source else ():
        if match[0] not in source:
            yield hit("tag-left", *match.span(), marker=translation.prose[slice(*match.span())])


def _normalize_url(url: str, context: Context) -> str:
    """Return a key that a page shares with its version in the locale's language."""
    languages = f"(?:en|{re.escape(context.language)})(?:-[a-z]+)?"
    if re.match(rf"https?://{languages}\.wikipedia\.org/", url):
        return "wikipedia"
    # A text fragment quotes the English page, so a translation has reason to drop it.
    url = url.partition("#:~:")[0]
    return re.sub(rf"/{languages}(?=/)", "", url.partition("://")[2] or url).replace("/#", "#").rstrip("/")


def check_identifiers(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report API names outside backticks that only one of the texts has."""
    names, msgid = context.names, pair.entry.msgid
    wanted, found = names.find_in_english(msgid), names.find_in_prose(pair.translation)
    if wanted == found:
        return
    for name in sorted(wanted - found):
        if must_keep_name(name, msgid, context) and not _is_identified(name, pair, context):
            is_typo = name not in names.identifiers and get_close_matches(name, found, 1, _TYPO_SIMILARITY)
            if not is_typo:
                yield hit("identifier-missing", name=name)
    possible_typos = wanted - found - names.identifiers
    own_path = " ".join(context.paths.get(pair.key, ())[:1])
    for name in sorted(found - wanted):
        if not context.house_style and (name not in names.identifiers or name in own_path):
            continue
        if not _is_mentioned(name, msgid) and not get_close_matches(name, possible_typos, 1, _TYPO_SIMILARITY):
            yield hit("identifier-added", *_locate(name, pair), name=name)


def must_keep_name(name: str, msgid: str, context: Context) -> bool:
    """Return whether a name has to appear literally. Teams often translate kinds as ordinary nouns."""
    names = context.names
    # A Go comment starts with the name of its field, which the page already shows.
    is_subject = _FIRST_WORD.findall(msgid)[0] == name
    if context.house_style:
        return not (is_subject and name[0].lower() + name[1:] in names.fields and name not in names.kinds)
    return not is_subject and (name in names.fields or name in names.gates or "." in name or f'"{name}"' in msgid)


def _is_identified(name: str, pair: Pair, context: Context) -> bool:
    """Return whether readers can tell which name is meant, even if the translation lacks part of it."""
    if _is_mentioned(name, pair.entry.msgstr):
        return True
    local_kinds = " ".join(kind for kind, _ in context.kind_names.find(pair.translation.prose))
    if local_kinds and all(_is_mentioned(part, f"{local_kinds} {pair.entry.msgstr}") for part in name.split(".")):
        return True
    last = name.rpartition(".")[2]
    is_own_field = f"/{name}:" in context.path(pair.key)
    has_last_field = last in context.names.identifiers and _is_mentioned(last, pair.entry.msgstr)
    return not context.house_style and (is_own_field or has_last_field)


def _is_mentioned(name: str, text: str) -> bool:
    """Return whether a text has a name in any case or number, or as separate words: "daemon sets"."""
    forms = (name, f"{name.removesuffix('y')}ie", *(singular_candidates(name) if name.endswith("s") else ()))
    spellings = "|".join("[ -]?".join(map(re.escape, form)) for form in forms)
    return bool(re.search(rf"(?<![A-Za-z])(?:{spellings})(?:e?s)?(?![A-Za-z])", text, re.IGNORECASE))
