"""Messages, catalogs and translations. translations.py is the entry point for pages: it looks a text up in one locale.

    extraction/   finds the messages of an API and of the templates
    po/           reads and writes single PO files
    catalogs/     a project's locales folder, and the catalogs that projects share
    merging/      brings the catalogs up to date after the messages changed
    review/       drafts, coverage and the order of the remaining work
    built_in/     the translations that ship with Apiglot
    glossary/     the recommended terms of a locale
    languages/    facts about languages: fallbacks, grammar, punctuation and sorting
    checks/       finds mistakes in translations
    machine/      drafts from a language model
    migrations/   reads the catalogs of earlier releases

A translation counts as reviewed only if someone wrote or approved it, in the project or in a shared catalog. Built-in
text never does. Only an entry's provenance or the archive can restore a review; a text of unknown origin stays fuzzy.
"""
