"""The description parsers: from a description to blocks that can be translated and rendered.

    description.py  `parse_description`, the entry point, which chooses the parser
    commonmark/     the parser for REST descriptions
    go/             the parser for the Go comments of Kubernetes and CRDs; lines.py prepares their lines
    blocks.py       the block records and their traversal
    inline.py       code spans, links and emphasis; urls.py finds the end of a bare URL
    sentences.py    sentence boundaries
    wrapping.py     joins the wrapped lines of Chinese and Japanese
    plurals.py      English plurals, for the other packages
    literals.py     where code spans, URLs and fenced blocks are, for the other packages
    origins.py      strings that know their position in a source
    guides/         the blocks of a guide, and how translations are written into them
    translated/     reads a translation, and puts it into a description
    inference.py    the status that the prose states, such as a deprecation; defaults.py finds a stated default

The text of each block is a msgid, so the split into blocks is part of the catalog format: changing it needs a
migration in `apiglot.i18n.migrations.msgids`. Inference only reads blocks and can change freely.

A new kind of block needs blocks.py, the parser in commonmark/ and each writer. To find code or URLs in a text, call
literals.py: tests/text/test_private_readers.py refuses a new regular expression for them in other packages.
"""
