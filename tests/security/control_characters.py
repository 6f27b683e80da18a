"""Find what would command a terminal or a runner of GitHub."""

import re

# What the runner of GitHub takes for a command.
COMMAND = re.compile(r"^\s*::|##\[", re.MULTILINE)
_HARMLESS = "\n\t\xa0\u200c\u200d\u3000"


def acting(text: str) -> list[str]:
    """The characters that a terminal or a reader's eye would obey; joiners make one sign of several, as in emoji."""
    return [ascii(letter) for letter in text if not letter.isprintable() and letter not in _HARMLESS]
