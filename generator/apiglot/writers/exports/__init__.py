"""Export a Document for another site generator. export.py is the entry point; layouts are in templates/formats/.

    commonmark.py     the `md` object of those templates; hugo.py extends it, and sphinx.py adapts its result
    hugo_layout.py    the files of a Hugo export; website_layout.py has those of kubernetes.io
    context.py        the titles and links that the pages of one export share, with heading_links.py
    forwarding.py     the pages that forward old links
    wrapping.py       lets long words wrap in a host's tables

A new format needs a template, a module here, and entries in export.py, config.py and tests/support/outputs.py.
"""
