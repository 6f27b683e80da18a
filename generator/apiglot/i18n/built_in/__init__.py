"""The translations that ship with Apiglot, in bundled/locales/. CONTRIBUTING.md says how to edit them.

labels.py loads the UI strings. descriptions.py matches the translated descriptions to a project's messages, with these:

    passages.py       finds a known text that a generator trimmed or joined with others
    passage_files.py  the files that store those texts
    sentences.py      pairs the sentences of a translation with those of its source

Built-in labels never translate the API's text, and no built-in text translates a REST document.
"""
