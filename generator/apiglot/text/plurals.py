"""English plurals: `Pods`, `StorageClasses`, `NetworkPolicies`.

The ending alone does not tell the singular: `Releases` loses -s, and `Aliases` loses -es. So these functions return
candidates, which the caller looks up among the names that it knows.
"""

import re

_TAKES_ES = ("s", "x", "z", "ch", "sh", "o")
_SILENT_E = re.compile(r"(ss|x|ch|sh)e$")
"""Matches the end of `cache`, and of `boxes` without its -s."""


def list_plurals(word: str) -> list[str]:
    """Return the possible plurals of a word. Any word can take a plain -s, as names in code often do."""
    plurals = [f"{word}s"]
    if word.endswith("y"):
        plurals.append(f"{word[:-1]}ies")
    elif word.lower().endswith(_TAKES_ES):
        plurals.append(f"{word}es")
    return plurals


def list_singulars(word: str) -> list[str]:
    """Return the words whose plural this can be: `Policie` and `Policy` for `Policies`, and none for `Policy`."""
    if not word.endswith("s"):
        return []
    candidates = (word[:-1], word[:-2], f"{word[:-3]}y")
    return [candidate for candidate in candidates if candidate and word in list_plurals(candidate)]


def fold_plural(word: str) -> str:
    """Return a key that a word in lower case shares with its plural, to compare words when no name is known.

    The key need not be a word: `cookie` and `cookies` both give `cooky`, as `policies` gives `policy`.
    """
    stem = word if word.endswith("ss") else word.removesuffix("s")
    return f"{stem[:-2]}y" if stem.endswith("ie") else _SILENT_E.sub(r"\1", stem)


def build_word_pattern(word: str) -> str:
    """Return a regular expression for a word or its plural. In a translation, any word can take -es."""
    forms = dict.fromkeys((*list_plurals(word), f"{word}es", word))
    return f"(?:{'|'.join(map(re.escape, forms))})"
