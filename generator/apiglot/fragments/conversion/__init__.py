"""Fast conversion of generated Markdown to the HTML that Python-Markdown would produce.

Python-Markdown defines the result. This package handles the syntax that the built-in templates emit and hands
everything else back to it, so an override can use any syntax.
tests/fragments/test_conversion.py compares the two routes.

    inline.py       inline markup, through pyromark (pulldown-cmark)
    blocks.py       the indented containers that CommonMark lacks or nests differently; code highlighting
    attributes.py   attribute lists such as `{#id .class}`
    page.py         snippets, links and the table of contents; the MkDocs page class
    standalone.py   a page outside an MkDocs build

Python-Markdown would otherwise dominate the time of a build.
"""
