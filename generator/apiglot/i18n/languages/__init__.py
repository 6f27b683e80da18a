"""Facts about languages and locales.

    locale_matching.py  the locale that can stand in for another; templates/root/choose.js does the same in the browser
    source_language.py  the language that a text was written in
    grammar.py          grammatical cases and particles in placeholders
    punctuation.py      the separators, colons and brackets of a locale
    collation.py        alphabetical order
    prose.py            tells prose from the names and commands that no language translates

A locale never borrows text in another script; it falls back to the source text. Only `SourceLanguage` knows a text's
language. In JSON, CSS and templates, the released name `english` means the source text, whatever its language.
"""
