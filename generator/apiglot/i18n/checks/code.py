"""Check what a translation must keep: code spans, URLs, angle brackets and API names, in any order and frequency.

"Use `Warm`." translated as "Nimm `Heiß`." is an error, because a value has certainly changed. A code span that is only
missing is a warning. `house_style` is the setting that turns on the stricter rules.
"""

import re
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from urllib.parse import unquote

from babel import localedata

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.extraction.texts import parse_reference
from apiglot.i18n.languages.grammar import PLACEHOLDER
from apiglot.i18n.po.entries import is_guide_text
from apiglot.text.inline import Span
from apiglot.text.literals import is_url
from apiglot.text.plurals import list_plurals, list_singulars
from apiglot.text.urls import has_unclear_end

_TOOL_MARKER = re.compile(
    r"[\[(<{]{1,2}(?:mt|gt|ai|auto)[\])>}]{1,2}|\bmt:"  # a label: [mt], (auto)
    r"|(?<!_)_{2,}[a-z]{2,}_?\d*_{2,}|\bx?ph\d+x?\b|[⟦⟧]|\[\[\d+\]\]"  # a mask for protected text: __code_1__, ph1
    r"|&(?:quot|amp|lt|gt|#39|nbsp);"  # an HTML entity
    r"|(?:машинн\w+|автоматичн\w+) переклад\w*|(?:기계|자동) ?번역|machine[- ]translat\w+"  # a disclaimer
)
_NAME = re.compile(r"[A-Za-z_][\w.-]+")
_ASSIGNMENT = re.compile(r"([\w.-]+)(?:: | ?= ?)(\S+)")
"""Matches `id: null` and `limit=5`."""
_FIRST_WORD = re.compile(r"\w*", re.ASCII)
_ABOUT_TRANSLATION = re.compile("translat|перекла[дс]|번역|翻[訳译譯]")
_LANGUAGE_IN_URL = re.compile(r"/([a-z]{2})(?:-[A-Za-z]+)?(?:/|\.wikipedia\.org/)")
"""Captures the language in `/pt-br/docs` or `//uk.wikipedia.org/`."""
_ANGLE_BRACKETS = re.compile(r"</?[^\W\d][^<>\n]*>")
"""Matches `<signer name>` and `</b>`, but not `a < 5 or b > 2`."""
_LINE_BREAK = re.compile(r"</?br\s*/?>", re.IGNORECASE)
_TYPO_SIMILARITY = 0.9
_WIKIPEDIA = "wikipedia"
"""The key that all articles of Wikipedia share, because their titles differ between languages."""


def check_code(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report code spans that were replaced, dropped or added."""
    if not pair.source.codes and not pair.translation.codes:
        return
    msgid = _normalize_code(pair.entry.msgid, pair)
    msgstr = _normalize_code(pair.entry.msgstr, pair)
    source_codes = _index_codes(pair.source.codes, pair)
    translated_codes = _index_codes(pair.translation.codes, pair)
    missing = _find_unmatched_codes(source_codes, translated_codes, msgstr)
    added = _find_unmatched_codes(translated_codes, source_codes, msgid)

    if not context.house_style:
        missing, added = _excuse_field_names(missing, added, msgid, pair, context)

    if len(missing) == len(added) == 1:
        what = f"`{missing[0]}` became `{added[0]}`; copy the code from the English"
        replaced = hit("code-different", *_locate(added[0], pair), what=what)
        # Tags such as <var> and <kbd> are shown as code too, but may hold words that need translating.
        yield replaced if "`" in pair.entry.msgid else replaced.as_warning()
    else:
        yield from _report_difference("code-different", _add_backticks(missing), _add_backticks(added), pair)
    if context.house_style:
        yield from _check_backticks(source_codes.values(), pair)


def _excuse_field_names(
    missing: list[str], added: list[str], msgid: str, pair: Pair, context: CheckContext
) -> tuple[list[str], list[str]]:
    """Return the missing and the added code spans, without the field names that a translator may add or leave out."""
    fields = context.names.fields
    if is_guide_text(pair.key):
        # A guide refuses a translation without knowing the API's names, and `check` must agree with it.
        respelled = [code for code in added if _find_word(code.lower(), pair.source.prose.lower())]
    else:
        # Go comments capitalize field names, so "NodeName" may become `nodeName`.
        respelled = [code for code in added if code in fields and _find_word(code.lower(), msgid.lower())]
    added = [code for code in added if code not in respelled]
    # The next two cases do not apply if one span may have replaced another.
    if not missing:
        # "It takes priority" may become "`message_id` takes priority".
        described_fields = {parse_reference(path).field for path in context.paths.get(pair.key, ())}
        added = [code for code in added if code not in described_fields]
    elif not added:
        # A Go comment starts with the name of its field, which the page already shows.
        leading = [code for code in missing if code in fields and msgid.startswith(f"`{code}`")]
        missing = [code for code in missing if code not in leading]
    return missing, added


def _index_codes(codes: Iterable[str], pair: Pair) -> dict[str, str]:
    """Map the normalized form of each code span to the span as it is written."""
    return {_normalize_code(code, pair): code for code in sorted(codes)}


def _find_unmatched_codes(codes: dict[str, str], other_codes: dict[str, str], other_text: str) -> list[str]:
    """Return the code spans that the other text has neither as code nor as a plain word."""
    unmatched = []
    for normalized, written in codes.items():
        if normalized in other_codes or _find_word(normalized, other_text):
            continue
        # `id: null` may be spelled out as "`id` is `null`".
        assignment = _ASSIGNMENT.fullmatch(normalized)
        is_spelled_out = assignment and all(part.strip("\"'") in other_codes for part in assignment.groups())
        if not is_spelled_out:
            unmatched.append(written)
    return unmatched


def _add_backticks(codes: list[str]) -> list[str]:
    return [f"`{code}`" for code in codes]


def _check_backticks(codes: Iterable[str], pair: Pair) -> Iterator[Hit]:
    """Report names that the English has only as code, but the translation has as a plain word."""
    for code in codes:
        if not _NAME.fullmatch(code):
            continue
        bare = _find_word(code, pair.translation.prose)
        if bare and not _find_word(code, pair.source.prose):
            yield hit("code-different", *bare.span(), what=f"{code} has no backticks; add them").as_warning()


def _normalize_code(text: str, pair: Pair) -> str:
    """Remove what a translator may change in code: modifiers, outer quotes and the words in angle brackets."""
    if pair.has_placeholders:
        text = PLACEHOLDER.sub(r"{\g<name>}", text)
    blanked = text
    for placeholder in _find_angle_brackets(text):
        blanked = blanked.replace(placeholder, "<>")
    return blanked.strip("\"'") or text


def _find_angle_brackets(text: str) -> list[str]:
    """Return the texts such as `<name>`, without the URLs in angle brackets."""
    return [bracketed for bracketed in _ANGLE_BRACKETS.findall(text) if not is_url(bracketed[1:-1])]


def _find_word(word: str, text: str) -> re.Match[str] | None:
    """Find a word that is not part of a longer name: `spec` is not in `spec.replicas` or `my-spec`."""
    if word not in text:
        return None
    return re.search(rf"(?<![A-Za-z0-9_.-]){re.escape(word)}(?![A-Za-z0-9_]|[.-][A-Za-z])", text)


def _locate(text: str, pair: Pair) -> tuple[int, int]:
    start = max(pair.entry.msgstr.find(text), 0)
    return start, start + len(text)


def _report_difference(check: str, missing: list[str], added: list[str], pair: Pair) -> Iterator[Hit]:
    """Yield one warning for everything that is missing or added, if there is anything."""
    problems = []
    start, end = 0, 0
    if missing:
        problems.append(f"{', '.join(missing)} is missing")
    if added:
        problems.append(f"the English has no {', '.join(added)}")
        start, end = _locate(added[0], pair)
    if problems:
        yield hit(check, start, end, what=f"{', and '.join(problems)}; compare with the English").as_warning()


def check_markup(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report different URLs and angle brackets, and markers left by translation tools."""
    if pair.source.urls != pair.translation.urls:
        yield from _check_urls(pair, context)
    if pair.source.tags != pair.translation.tags:
        yield from _check_angle_brackets(pair, context)
    yield from _check_tool_markers(pair)


def _check_urls(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    languages = _build_language_pattern(pair.source.urls, context.language)
    source = {_normalize_url(url, languages): url for url in sorted(pair.source.urls)}
    translated = {_normalize_url(url, languages): url for url in sorted(pair.translation.urls)}
    missing = [url for key, url in source.items() if key not in translated]
    added = [url for key, url in translated.items() if key not in source]
    if missing or added:
        yield from _report_difference("link-different", _show_urls(missing), _show_urls(added), pair)
        return
    # Any article of Wikipedia is accepted, so one that is cut or takes in the next word would pass.
    for url in sorted(pair.translation.urls - pair.source.urls):
        if _normalize_url(url, languages) == _WIKIPEDIA and has_unclear_end(url, pair.entry.msgstr):
            what = f"the page links to {url}, but its end is unclear; put the URL between < and >"
            yield hit("link-different", *_locate(url, pair), what=what)


def _show_urls(urls: list[str]) -> list[str]:
    """Return URLs with their relative targets as they were written."""
    shown = []
    for url in urls:
        page = Span(kind="link", text="", href=url).page
        shown.append(unquote("#".join(page)).removesuffix("#") if page else url)
    return shown


def _check_angle_brackets(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Compare texts such as `<name>`. Without the house style they may be translated, so only their number counts."""
    source = set(_find_angle_brackets(pair.source.raw))
    translated = set(_find_angle_brackets(pair.translation.raw))
    if any(map(_LINE_BREAK.fullmatch, source)):
        # Where a line wraps depends on the language.
        source = {tag for tag in source if not _LINE_BREAK.fullmatch(tag)}
        translated = {tag for tag in translated if not _LINE_BREAK.fullmatch(tag)}
    if context.house_style or len(source) != len(translated):
        yield from _report_difference("tag-different", sorted(source - translated), sorted(translated - source), pair)


def _check_tool_markers(pair: Pair) -> Iterator[Hit]:
    source = pair.entry.msgid.lower()
    if _ABOUT_TRANSLATION.search(source):  # A text about translation may well say "machine translation".
        return
    for match in _TOOL_MARKER.finditer(pair.translation.lower):
        if match[0] not in source:
            start, end = match.span()
            yield hit("tag-left", start, end, marker=pair.translation.prose[start:end])


def _build_language_pattern(source_urls: Iterable[str], language: str) -> str:
    """Return a pattern for the language codes that may replace each other in a URL, including those of the source."""
    codes = {"en", language}
    for url in source_urls:
        codes.update(filter(localedata.exists, _LANGUAGE_IN_URL.findall(url)))
    return f"(?:{'|'.join(map(re.escape, sorted(codes)))})(?:-[A-Za-z]+)?"


def _normalize_url(url: str, languages: str) -> str:
    """Return a key that a page shares with its versions in the languages that a pattern matches.

    In Ukrainian, `https://kubernetes.io/uk/docs/` and `http://kubernetes.io/docs` both give `kubernetes.io/docs`.
    """
    if re.match(rf"https?://{languages}\.wikipedia\.org/", url):
        return _WIKIPEDIA
    # A text fragment quotes the English page, so a translation has reason to drop it.
    url = unquote(url.partition("#:~:")[0])
    without_scheme = url.partition("://")[2] or url
    without_language = re.sub(rf"/{languages}(?=/)", "", without_scheme)
    return without_language.replace("/#", "#").rstrip("/")


def check_identifiers(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report API names outside backticks that only one of the texts has. A translator may correct a misspelled one."""
    names, msgid = context.names, pair.entry.msgid
    in_source = names.find_in_source(msgid)
    in_translation = names.find_in_prose(pair.translation)
    if in_source == in_translation:
        return

    missing = in_source - in_translation
    possible_typos = missing - names.identifiers
    for name in sorted(missing):
        if not must_keep_name(name, msgid, context) or _is_identified(name, pair, context):
            continue
        was_corrected = name in possible_typos and _has_similar(name, in_translation)
        if not was_corrected:
            yield hit("identifier-missing", name=name)

    own_path = context.path(pair.key)
    for name in sorted(in_translation - in_source):
        # By default, a translation may add a word that is no name of the API, or the name of what it describes.
        if not context.house_style and (name not in names.identifiers or name in own_path):
            continue
        if not _is_mentioned(name, msgid) and not _has_similar(name, possible_typos):
            yield hit("identifier-added", *_locate(name, pair), name=name)


def _has_similar(name: str, candidates: Iterable[str]) -> bool:
    return bool(get_close_matches(name, candidates, n=1, cutoff=_TYPO_SIMILARITY))


def must_keep_name(name: str, msgid: str, context: CheckContext) -> bool:
    """Return whether a name in an English text has to appear literally in its translation.

    Teams often translate kinds as ordinary nouns. So without the house style, only fields, feature gates, paths and
    quoted names must stay.
    """
    names = context.names
    # A Go comment starts with the name of its field, which the page already shows.
    is_first_word = _FIRST_WORD.findall(msgid)[0] == name
    if not is_first_word:
        is_literal = name in names.fields or name in names.gates or "." in name or f'"{name}"' in msgid
        return context.house_style or is_literal
    if not context.house_style:
        return False
    as_field = name[0].lower() + name[1:]
    is_field_name = as_field in names.fields and name not in names.kinds
    return not is_field_name


def _is_identified(name: str, pair: Pair, context: CheckContext) -> bool:
    """Return whether readers can tell which name is meant, even if the translation lacks part of it."""
    msgstr = pair.entry.msgstr
    if _is_mentioned(name, msgstr):
        return True

    # A language can spell the name of a kind in its own script.
    local_kinds = " ".join(kind for kind, _ in context.kind_names.find(pair.translation.prose))
    if local_kinds and all(_is_mentioned(part, f"{local_kinds} {msgstr}") for part in name.split(".")):
        return True
    if context.house_style:
        return False

    is_own_field = f"/{name}:" in context.path(pair.key)
    last_field = name.rpartition(".")[2]
    return is_own_field or (last_field in context.names.identifiers and _is_mentioned(last_field, msgstr))


def _is_mentioned(name: str, text: str) -> bool:
    """Return whether a text has a name in any case or number, or as separate words: "daemon sets"."""
    # The pattern adds the ending, which is optional: French and German write `topology` as "topologie".
    stems = (plural.removesuffix("s") for plural in list_plurals(name))
    forms = [*stems, *list_singulars(name)]
    # A space or a hyphen may come between any two letters.
    spellings = "|".join("[ -]?".join(map(re.escape, form)) for form in forms)
    return bool(re.search(rf"(?<![A-Za-z])(?:{spellings})(?:e?s)?(?![A-Za-z])", text, re.IGNORECASE))
