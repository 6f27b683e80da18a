"""HTML ids that are safe in URLs and attribute lists, and the same in every locale."""

import re
from functools import lru_cache
from itertools import chain, count

# An underscore at the edge of a word can start or end emphasis, even in an attribute list.
# This follows the matched character, and exempts an underscore between letters or digits, as in `page_size`.
_UNLESS_INNER_UNDERSCORE = r"(?!(?<=[A-Za-z0-9]_)[A-Za-z0-9])"
_UNSAFE_ID = re.compile(rf"[^A-Za-z0-9.$-]{_UNLESS_INNER_UNDERSCORE}")
_UNSAFE_WORD = re.compile(rf"[^A-Za-z0-9.$~-]{_UNLESS_INNER_UNDERSCORE}")


def anchor_id(name: str) -> str:
    """Return a name as an id. Each unsafe character becomes `~` and its hexadecimal code.

    `a b` becomes `a~20b`, and `_page_size` becomes `~5fpage_size`.
    """
    return _UNSAFE_ID.sub(lambda match: f"~{ord(match[0]):x}", name)


@lru_cache(maxsize=65_536)
def escape_id(word: str) -> str:
    """Return an id or class that is safe in an attribute list. Results of `anchor_id` are unchanged."""
    return _UNSAFE_WORD.sub(lambda match: f"~{ord(match[0]):x}", word)


def claim_anchor(taken: set[str], *candidates: str) -> str:
    """Add the first unused candidate to `taken` and return it. If all are in use, number the last one."""
    numbered = (f"{candidates[-1]}~{number}" for number in count(2))
    free = next(anchor for anchor in chain(candidates, numbered) if anchor not in taken)
    taken.add(free)
    return free
