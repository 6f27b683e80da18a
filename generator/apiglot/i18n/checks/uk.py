"""Check Ukrainian spelling outside code and URLs: apostrophes, mixed scripts, quotes and Russian words.

Some Latin and Cyrillic letters look alike (homoglyphs), such as `o` and `о`. A word that mixes them is corrected only
if its other letters show which script is meant.
"""

import re
from collections.abc import Iterator, Mapping

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import MaskedText, Pair, apply_edits

_CYRILLIC = "А-Яа-яҐґЄєІіЇїЁёЪъЫыЭэ"
_APOSTROPHE = re.compile(rf"(?<=[{_CYRILLIC}])['’‘`´ʹ′＇ʻ](?=[{_CYRILLIC}])")
"""Any apostrophe but the letter U+02BC inside a Cyrillic word: `об'єкт`."""
_STRESS_MARK = re.compile(rf"(?<=[{_CYRILLIC}])\u0301")
_CYRILLIC_BY_LATIN = dict(zip("aceiopxyABCEHIKMOPTX", "асеіорхуАВСЕНІКМОРТХ", strict=True))
_LATIN_BY_CYRILLIC = {cyrillic: latin for latin, cyrillic in _CYRILLIC_BY_LATIN.items()}
_RAW_BACKTICK = re.compile(rf"(?<=[{_CYRILLIC}])`(?=[{_CYRILLIC}])")
_ANY_LETTER = f"[A-Za-z{_CYRILLIC}ʼ]"
_CHANGE_OF_SCRIPT = f"[A-Za-z][{_CYRILLIC}]|[{_CYRILLIC}][A-Za-z]"
# These patterns are anchored at the start of a word to avoid quadratic matching.
_MIXED = re.compile(f"(?<!{_ANY_LETTER}){_ANY_LETTER}*(?:{_CHANGE_OF_SCRIPT}){_ANY_LETTER}*")
"""A word in which a Latin and a Cyrillic letter touch: `Podа`."""
_LONE = re.compile(
    rf"(?<=[{_CYRILLIC}][ \u00a0,])[aiocyAIOC](?= [{_CYRILLIC}])"  # after a space or a comma
    rf"|(?<=[{_CYRILLIC}], )[aiocyAIOC](?= [{_CYRILLIC}])"  # after both
)
"""A Latin letter in place of a one-letter Ukrainian word: the `i` of `поди i вузли`."""
_WORD_CHARACTER = rf"[{_CYRILLIC}\u0301'’ʼ]"
_RUSSIAN = re.compile(rf"(?<!{_WORD_CHARACTER}){_WORD_CHARACTER}*([ыэёъЫЭЁЪ]){_WORD_CHARACTER}*")
"""A word with a letter that Ukrainian lacks: `объект`."""
_STRESSED_WORD = re.compile(rf"(?<!{_WORD_CHARACTER}){_WORD_CHARACTER}*\u0301{_WORD_CHARACTER}*")
_QUOTED = (
    ("«»", re.compile(r"«[^«»]*»")),
    ('""', re.compile(r"\"[^\"]*\"")),
    ("„“", re.compile(r"„[^„“”]*[“”]")),
    ("“”", re.compile(r"“[^„“”]*”")),
)
_CYRILLIC_LETTER = re.compile(rf"[{_CYRILLIC}]")
_GENDERED = re.compile(
    r"\A(\{[a-z_]+\}):? (?:\w+ )?"  # a placeholder, and at most one more word
    r"(?:є|вважається|стає|стал[аои]|став) "  # is, is considered, becomes, became
    r"(\w+(?:им|ою|ий))\b"  # an adjective with the ending of a gender
)
"""An adjective that assumes the gender of a placeholder: `{kind} є застарілим` ("is deprecated")."""


def fix_apostrophes(prose: str) -> str:
    """Return a text with the letter U+02BC for each apostrophe inside a Cyrillic word."""
    return _APOSTROPHE.sub("\N{MODIFIER LETTER APOSTROPHE}", prose)


def check_spelling(pair: Pair, _context: CheckContext) -> Iterator[Hit]:
    """Report spelling mistakes, which do not depend on the English."""
    prose = _mask_prose(pair.translation)
    for match in _APOSTROPHE.finditer(prose):
        start, end = _expand_to_word(prose, match)
        yield hit("apostrophe-wrong", start, end, word=prose[start:end])
    yield from _check_scripts(prose, pair.source.prose)
    for match in _RUSSIAN.finditer(prose):
        yield hit("letter-russian", *match.span(), word=match[0], letter=match[1])
    if "\N{COMBINING ACUTE ACCENT}" in prose:
        for match in _STRESSED_WORD.finditer(prose):
            yield hit("stress-marked", *match.span(), word=match[0])
    yield from _check_quotes(prose)
    if pair.has_placeholders and (gendered := _GENDERED.search(pair.entry.msgstr)):
        yield hit("gender-guessed", *gendered.span(2), word=gendered[2], placeholder=gendered[1])
    lower = pair.translation.lower
    words = lower.replace(",", " ").replace(".", " ").split()
    for word in sorted(_RUSSIAN_WORDS.keys() & words):
        start = lower.index(word)
        yield hit("word-russian", start, start + len(word), word=word, better=_RUSSIAN_WORDS[word])


def fix_spelling(msgstr: str, msgid: str) -> str:
    """Fix apostrophes, stress marks and unambiguous look-alike letters."""
    apostrophes = _APOSTROPHE.finditer(_mask_prose(MaskedText(msgstr)))
    msgstr = apply_edits(msgstr, [(match, "ʼ") for match in apostrophes])
    msgstr = apply_edits(msgstr, _find_mixed_words(MaskedText(msgstr).prose, msgid))
    stress_marks = _STRESS_MARK.finditer(MaskedText(msgstr).prose)
    return apply_edits(msgstr, [(match, "") for match in stress_marks])


def _mask_prose(text: MaskedText) -> str:
    """Return the prose, treating a backtick inside a Cyrillic word (об`єкт) as an apostrophe."""
    if "`" not in text.raw or not _RAW_BACKTICK.search(text.raw):
        return text.prose
    return MaskedText(_RAW_BACKTICK.sub("'", text.raw)).prose


def _unify_script(word: str) -> str:
    """Return a word in a single script, or unchanged if the intended script is ambiguous."""
    latin = [letter for letter in word if letter.isascii() and letter.isalpha()]
    cyrillic = [letter for letter in word if _CYRILLIC_LETTER.match(letter)]
    may_be_cyrillic = all(letter in _CYRILLIC_BY_LATIN for letter in latin)
    may_be_latin = all(letter in _LATIN_BY_CYRILLIC for letter in cyrillic)
    if may_be_cyrillic and not may_be_latin:
        return "".join(_CYRILLIC_BY_LATIN.get(letter, letter) for letter in word)
    # `Podа`: a Ukrainian ending on a Latin name is not a typo.
    stem = word.rstrip("".join(_LATIN_BY_CYRILLIC))
    is_inflected_name = stem.isascii() and len(cyrillic) == len(word) - len(stem)
    if may_be_latin and not is_inflected_name:
        return "".join(_LATIN_BY_CYRILLIC.get(letter, letter) for letter in word)
    return word


def _find_mixed_words(prose: str, source: str) -> Iterator[tuple[re.Match[str], str]]:
    """Yield each word that mixes look-alike letters, with its correction (itself, if there is no safe one)."""
    for match in _MIXED.finditer(prose):
        word = match[0]
        corrected = _unify_script(word)
        looks_latin = all(letter.isascii() or letter in _LATIN_BY_CYRILLIC for letter in word)
        if corrected != word or looks_latin:
            yield match, corrected
    for match in _LONE.finditer(prose):
        # A letter that stands alone in the source too may be copied from it.
        if not re.search(rf"(?<!\w){match[0]}(?!\w)", source):
            yield match, _CYRILLIC_BY_LATIN[match[0]]


def _check_scripts(prose: str, source: str) -> Iterator[Hit]:
    for match, corrected in _find_mixed_words(prose, source):
        wrong_letters = [letter for letter, other in zip(match[0], corrected, strict=True) if letter != other]
        if not wrong_letters:
            # There is no safe correction, so name the Cyrillic letters.
            wrong_letters = [letter for letter in match[0] if _CYRILLIC_LETTER.match(letter)]
        letters = ", ".join(f"{letter} (U+{ord(letter):04X})" for letter in dict.fromkeys(wrong_letters))
        yield hit("script-mixed", *match.span(), word=match[0], letters=letters)


def _check_quotes(prose: str) -> Iterator[Hit]:
    """Report a text that puts Ukrainian words in more than one style of quotes."""
    forms = []
    rest = prose
    for form, pattern in _QUOTED:
        # Nested quotations correctly use „“ inside «», so they are removed with the outer one.
        if any(_CYRILLIC_LETTER.search(match[0]) for match in pattern.finditer(rest)):
            forms.append(form)
        rest = pattern.sub(" ", rest)
    if len(forms) > 1:
        yield hit("quotes-mixed", forms=" and ".join(forms))


def _expand_to_word(prose: str, match: re.Match[str]) -> tuple[int, int]:
    start, end = match.span()
    while start and (_CYRILLIC_LETTER.match(prose[start - 1]) or prose[start - 1] == "ʼ"):
        start -= 1
    while end < len(prose) and (_CYRILLIC_LETTER.match(prose[end]) or prose[end] == "ʼ"):
        end += 1
    return start, end


_RUSSIAN_WORDS: Mapping[str, str] = {
    "больше": "більше", "будет": "буде", "відсутствує": "немає", "если": "якщо", "есть": "є", "запрос": "запит",
    "запроса": "запиту", "запросов": "запитів", "значение": "значення", "или": "або", "имя": "імʼя",
    "используется": "використовується", "каждого": "кожного", "как": "як", "когда": "коли", "количество": "кількість",
    "которая": "яка", "которое": "яке", "которые": "які", "который": "який", "любой": "будь-який", "между": "між",
    "меньше": "менше", "может": "може", "название": "назва", "необходимо": "необхідно", "нет": "немає",
    "нужно": "потрібно", "ограничение": "обмеження", "ответ": "відповідь", "ошибка": "помилка", "ошибки": "помилки",
    "пользователь": "користувач", "пользователя": "користувача", "после": "після", "следующие": "такі",
    "следующий": "наступний", "слідуючий": "наступний", "слідуючі": "такі", "содержит": "містить",
    "создание": "створення", "создать": "створити", "сообщение": "повідомлення", "співпадати": "збігатися",
    "співпадають": "збігаються", "співпадає": "збігається", "также": "також", "только": "лише", "удаление": "видалення",
    "удалить": "видалити", "узел": "вузол", "узла": "вузла", "указывает": "вказує", "умолчанию": "стандартно",
    "хранилища": "сховища", "хранилище": "сховище", "что": "що", "чтобы": "щоб", "этого": "цього", "является": "є",
    "являється": "є",
}  # fmt: skip
