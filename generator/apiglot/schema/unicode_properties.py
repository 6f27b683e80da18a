r"""Name the Unicode properties of ECMAScript as RE2 does, which knows only `\p{Lu}` and `\p{Hangul}`.

>>> convert_property("Script=Hangul"), convert_property("sc=Hang"), convert_property("Uppercase_Letter")
('Hangul', 'Hangul', 'Lu')
"""

_CATEGORIES = {
    "Letter": "L", "Uppercase_Letter": "Lu", "Lowercase_Letter": "Ll", "Titlecase_Letter": "Lt",
    "Modifier_Letter": "Lm", "Other_Letter": "Lo",
    "Mark": "M", "Nonspacing_Mark": "Mn", "Spacing_Mark": "Mc", "Enclosing_Mark": "Me",
    "Number": "N", "Decimal_Number": "Nd", "Letter_Number": "Nl", "Other_Number": "No",
    "Punctuation": "P", "Connector_Punctuation": "Pc", "Dash_Punctuation": "Pd", "Open_Punctuation": "Ps",
    "Close_Punctuation": "Pe", "Initial_Punctuation": "Pi", "Final_Punctuation": "Pf", "Other_Punctuation": "Po",
    "Symbol": "S", "Math_Symbol": "Sm", "Currency_Symbol": "Sc", "Modifier_Symbol": "Sk", "Other_Symbol": "So",
    "Separator": "Z", "Space_Separator": "Zs", "Line_Separator": "Zl", "Paragraph_Separator": "Zp",
    "Control": "Cc", "Format": "Cf", "Private_Use": "Co",
}  # fmt: skip
_SCRIPTS = {
    "Arab": "Arabic", "Armn": "Armenian", "Beng": "Bengali", "Cyrl": "Cyrillic", "Deva": "Devanagari",
    "Geor": "Georgian", "Grek": "Greek", "Hang": "Hangul", "Hani": "Han", "Hebr": "Hebrew", "Hira": "Hiragana",
    "Kana": "Katakana", "Latn": "Latin", "Zyyy": "Common",
}  # fmt: skip
"""The ISO 15924 codes of widely used scripts."""


def convert_property(expression: str) -> str:
    r"""Return RE2's name for what `\p{...}` encloses. One that it lacks, such as `Emoji` or `scx=Han`, is unchanged."""
    name, _, value = expression.rpartition("=")
    if name in ("Script", "sc"):
        return _SCRIPTS.get(value, value)
    if name in ("", "General_Category", "gc"):
        return _CATEGORIES.get(value, value)
    return expression
