"""Descriptions with each kind of markup, and random translations that try to add their own."""

from random import Random

SURROUNDINGS = (
    "Plain text.",
    "One.\n\nTwo.",
    "Use *this*, **that**, ~~not those~~ or `<img src=x onerror=pwned(1)>`.",
    "See [the guide](https://example.org/a) and https://example.org/a.",
    "Steps:\n\n1. first\n   - inner\n2. second",
    "Values: - All: every stage - None: no stage",
    "| a | b |\n|---|---|\n| one | two |",
    "## Title\n\n> quote\n> more",
    "<div>\ntext\n</div>",
    "<p>one</p><ul><li>two</li></ul>",
    "Use <code>this</code> or <b>that</b>.<br>More.",
    "See [it][r].\n\n[r]: /guide\n\nThe end.",
)
MISREAD_CODE = (
    "https://example.org/a`<img src=x onerror=pwned(10)>`",
    "https://example.org/a\\<img src=x onerror=pwned(11)>",
    "~`<img src=x onerror=pwned(14)>`",
    "~~a `b~~ <img src=x onerror=pwned(12)>`",
    "*a ``b* <img src=x onerror=pwned(13)>``",
)
"""Texts that are harmless in CommonMark, but that run a script in Redoc."""
_PARTS = (
    "<img src=x onerror=pwned(2)>", "<img src=x onerror=pwned(3) ", "`<img src=x onerror=pwned(4)>`",
    "[x](javascript:pwned(5))", "`[x](javascript:pwned(6))`", "(javascript:pwned(7))", "[r]: javascript:pwned(8)",
    "<javascript:pwned(9)>", "https://evil.example/", "www.evil.example", "https://example.org/a", "](https://example.org/a)",
    "`", "`", "``", "```", "\\", "\\", "*", "**", "_", "~", "~~", "[", "]", "[r]", "!", "<", ">", "|", "&", "&lt;", '"',
    "<code>", "</code>", "<b>", "<div>", "# ", "- ", "1. ", "---", "===", " ", " ", "\r", "\n\n", "Wort", "a",
)  # fmt: skip


def make_translation(chance: Random) -> str:
    """Return a word among pieces of markup."""
    parts = [*chance.choices(_PARTS, k=chance.randint(1, 8)), "Wort"]
    chance.shuffle(parts)
    return "".join(parts)
