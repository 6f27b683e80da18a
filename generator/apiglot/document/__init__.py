"""The Document: it decides what a page states, and looks up translations of API text.

`structure.outline.build_outline` turns the model into a tree of nodes, once for all languages. `localize.localize`
translates that tree into the Document of one locale. Writers and indexes read the Document and add no facts,
except that exports describe `apiVersion`, `kind` and `metadata` if the model does not.

    nodes.py       the records of pages, sections, fields and operations
    requests.py    the record of an HTTP request, from which samples are printed
    phrases.py     the UI strings; type_words.py spells types with them
    structure/     which pages exist, and what is on each
    fields/        the content of a type's section and of its fields
    rest/          the pages of a REST API
    website/       the page layout of kubernetes.io
    localize.py    translates, with commonmark.py for REST descriptions; alerts.py and mentions.py run afterwards
    type_links.py  reads the `[Kiln]` of a Go comment as a link
    locale_translations.py  looks up one text or UI string
    unsegmented.py  finds the descriptions that a locale translates as one message
    continuations.py  finds what one wording of a parameter adds to another
    contexts.py    attaches message contexts to the texts of the model
    briefs.py      types and fields for terminals and editors; query.py looks one up
    usage.py       the pages that use a text, for the page diff

A new attribute of a node must reach every output: tests/writers/test_every_fact.py fails until it does.
"""
