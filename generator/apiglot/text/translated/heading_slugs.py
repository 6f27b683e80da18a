"""The URL fragments that renderers make from the text of a heading.

>>> create_redoc_slug("Größe & Preis"), create_markdown_slug("Größe & Preis")
('Grosse-and-Preis', 'größe--preis')
"""

# ruff: noqa: RUF001 - the tables are about these very letters

import re
import unicodedata

_LETTERS = (
    "æ:ae ð:d ø:o þ:th ß:ss đ:dj ı:i ł:l œ:oe ə:e "
    "α:a β:b γ:g δ:d ε:e ζ:z η:h θ:8 ι:i κ:k λ:l μ:m ν:n ξ:3 ο:o π:p ρ:r ς:s σ:s τ:t υ:y φ:f χ:x ψ:ps ω:w "
    "а:a б:b в:v г:g д:d е:e ж:zh з:z и:i й:j к:k л:l м:m н:n о:o п:p р:r с:s т:t у:u ф:f х:h ц:c ч:ch ш:sh щ:sh "
    "ъ:u ы:y э:e ю:yu я:ya ё:yo ђ:dj є:ye і:i ї:yi ј:j љ:lj њ:nj ћ:c џ:dz ґ:g ғ:gh қ:kh ң:ng ү:ue ұ:u һ:h ә:ae ө:oe "
    "ა:a ბ:b გ:g დ:d ე:e ვ:v ზ:z თ:t ი:i კ:k ლ:l მ:m ნ:n ო:o პ:p ჟ:zh რ:r ს:s ტ:t უ:u ფ:f ქ:k ღ:gh ყ:q შ:sh ჩ:ch "
    "ც:ts ძ:dz წ:ts ჭ:ch ხ:kh ჯ:j ჰ:h"
)
_IRREGULAR = (
    "Ж:Zh Ч:Ch Ш:Sh Щ:Sh Ю:Yu Я:Ya Ё:Yo Є:Ye Ї:Yi Ę:e Ī:i Ķ:k Ū:u ª:a º:o "
    "$:dollar %:percent &:and <:less >:greater |:or £:pound ¥:yen €:euro ©:(c) ®:(r) ™:tm ‘:' ’:' “:\" ”:\" …:..."
)
_LOWER_CASE = dict(pair.split(":") for pair in _LETTERS.split())
_SPELLINGS = {
    **{letter.upper(): spelling.upper() for letter, spelling in _LOWER_CASE.items()},
    **_LOWER_CASE,
    **dict(pair.split(":") for pair in _IRREGULAR.split()),
}
"""How Redoc 2 spells the characters that are more than a Latin letter with an accent."""
_DROPPED = re.compile(r"""[^A-Za-z0-9\s$*_+~.()'"!:@-]""")


def create_redoc_slug(title: str) -> str:
    """Return Redoc's slug: the title in ASCII, or else in lower case if it has nothing that Redoc can spell."""
    letters = []
    for character in title:
        base = unicodedata.normalize("NFD", character)[0]
        letters.append(_SPELLINGS.get(character) or _SPELLINGS.get(base, base))
    slug = re.sub(r"[\s-]+", "-", _DROPPED.sub("", "".join(letters)).strip())
    return slug or re.sub(r"[\s-]+", "-", title.lower()).strip("-")


def create_markdown_slug(title: str) -> str:
    """Return the slug of GitHub, which Scalar uses too."""
    # Unicode's categories of letters, combining marks and numbers.
    kept = (char for char in title.lower() if char in " -_" or unicodedata.category(char)[0] in "LMN")
    return "".join(kept).replace(" ", "-")
