"""Random messages, put together from pieces whose reading is known."""

from random import Random
from typing import NamedTuple

from tests.writers.shown_text import Expected

WORDS = {
    "uk": ("значення", "впускає", "всіх", "чайник", "Pod"),
    "ko": ("값은", "모두", "허용한다", "주전자를", "Pod"),
    "ja": ("値は", "すべて", "許可します", "やかんを", "Pod"),
    "zh": ("该值", "允许", "所有", "水壶", "Pod"),
}
_ENGLISH_WORDS = ("value", "admits", "every", "kettle")
_QUOTES = ('""', "''", "«»", "“”", "()", "「」")
_VALUES = (
    "*.example.com",
    "*/scale",
    "_id",
    "max_size",
    "<name>",
    "$(VAR)",
    "[a-z]",
    "{x}",
    "a|b",
)
_CODES = ("*", "a_b", "_x_", "**", "<id>", "a. B", "x|y", "https://a.io/*")
_ARTICLES = {"uk": "Люмен_(одиниця)", "ko": "루멘", "ja": "ルーメン", "zh": "流明"}
_PARTICLES = {"uk": "", "ko": "를", "ja": "を", "zh": "了解"}


class Piece(NamedTuple):
    english: str
    typed: str
    """What the translator writes."""
    shown: str = ""
    """What a reader sees of it. A line break stands for a link."""
    code: str = ""
    url: str = ""
    emphasized: str = ""


def make_message(random: Random, locale: str, number: int) -> tuple[str, str, Expected]:
    """Return a msgid, a translation with its pieces in another order, and what a reader must get of that."""
    makers = (_make_sign, _make_sign, _make_value, _make_code, _make_emphasis, _make_emphasis, _make_link)
    pieces = [random.choice(makers)(random, locale) for _ in range(random.randint(2, 6))]
    english = f"Case {number}"
    for piece in pieces:
        english += f" {piece.english} {random.choice(_ENGLISH_WORDS)}"

    random.shuffle(pieces)
    space, stop = (" ", ". ") if locale in {"uk", "ko"} else ("", "。")
    typed = shown = f"{number}{space}{WORDS[locale][0]}"
    for piece in pieces:
        # A Latin name can follow bold, but would become part of a value or a URL.
        word = random.choice(WORDS[locale] if piece.emphasized.endswith("：") else WORDS[locale][:-1])
        ends_sentence = word == "Pod" or piece is pieces[-1] or random.choice((True, False, False))
        following = f"{space}{word}{stop if ends_sentence else ''}"
        typed += f"{space}{piece.typed}{following}"
        shown += f"{space}{piece.shown}{following}"

    expected = Expected(
        runs=tuple(shown.split("\n")),
        codes=frozenset(piece.code for piece in pieces if piece.code),
        urls=frozenset(piece.url for piece in pieces if piece.url),
        emphasized=frozenset(piece.emphasized for piece in pieces if piece.emphasized),
    )
    return f"{english}.", typed.strip(), expected


def _make_sign(random: Random, _locale: str) -> Piece:
    sign = random.choice("**_")
    quoted = sign.join(random.choice(_QUOTES))
    return Piece(f'"{sign}"', quoted, quoted)


def _make_value(random: Random, _locale: str) -> Piece:
    value = random.choice(_VALUES)
    return Piece(value, value, value)


def _make_code(random: Random, _locale: str) -> Piece:
    code = random.choice(_CODES)
    return Piece(f"`{code}`", f"`{code}`", code, code=code)


def _make_emphasis(random: Random, locale: str) -> Piece:
    mark = random.choice(("*", "_", "**"))
    words = random.choice(WORDS[locale][:-1])
    if locale in {"ja", "zh"}:
        words += random.choice(("", "：", f"。{words}"))
    return Piece(f"{mark}never{mark}", f"{mark}{words}{mark}", words, emphasized=words)


def _make_link(random: Random, locale: str) -> Piece:
    url = random.choice(("https://example.com/docs/", "https://example.com/a_b_/c", "https://example.com/cron#x"))
    article = f"https://{locale}.wikipedia.org/wiki/{_ARTICLES[locale]}"
    word, particle = WORDS[locale][0], _PARTICLES[locale]
    return random.choice(
        (
            Piece(url, f"{url}{particle}", f"\n{particle}", url=url),
            Piece("https://en.wikipedia.org/wiki/Lumen", f"{article} ", "\n", url=article),
            Piece(f'[the "*" `lid`]({url})', f'[{word} "*" `lid`]({url})', f'{word} "*" lid\n', code="lid", url=url),
        )
    )
