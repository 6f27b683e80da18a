"""The description parsers: from a description to blocks that can be translated and rendered.

    description.py   `parse_description`, the entry point, which chooses the parser
    commonmark/      the parser for REST descriptions
    go_comments.py   the parser for Kubernetes and CRDs, made of the next two modules
    lines.py         normalization, HTML tags, and lists that a generator joined into one line
    parser.py        lines to blocks; code.py recognizes code
    blocks.py        the block records and their traversal
    inline.py        code spans, links, emphasis and sentence boundaries
    urls.py          the end of a bare URL
    replacing.py     puts translations into the description as written, at the positions of its texts
    translation.py   `read_translation`, which pages and checks share; emphasis.py and stand_ins.py serve it
    link_titles.py   the links of a translation, shown as in its English; summary.py does likewise
    literals.py      where code spans, URLs and fenced blocks are, for the other packages
    inference.py     the status that the prose states, such as a deprecation
    defaults.py      the default that the prose states

The text of each block is a msgid, so the split into blocks is part of the catalog format: changing it needs a
migration in `apiglot.i18n.migrations.msgids`. Inference only reads blocks and can change freely.
"""
