"""Build and preview the site with MkDocs.

In the main process, which does not import MkDocs' build machinery:

    records.py        the request for a build, and its report
    build.py          builds the locales in parallel; staging.py replaces the site atomically
    root.py           the files above the locales, with sitemaps.py, redirects.py and csp.py
    serve.py          the live preview; preview.py is its web server
    scaffold.py       the files of a new project

In the process of one locale:

    worker.py         one build; reuse.py skips it if no input changed; live.py rebuilds single pages
    runner.py         loads the MkDocs configuration and collects warnings
    plugin.py         the MkDocs plugin, which calls the modules below
    settings.py       completes the MkDocs configuration
    conversion/       fast Markdown conversion for generated pages
    navigation.py     the sidebar and the table of contents
    fields.py         the field tree
    search.py         the search index; html_index.py indexes pages that users write
    coverage.py       the coverage page; notices.py adds coverage notices and "Translate" links
    extras.py         llms.txt, print views (printable.py) and Markdown copies (plain_copies.py for users' pages)
    words.py          the UI strings of the theme
    private_api.py    every use of an undocumented part of MkDocs or Material
"""

import sys

from apiglot.compat.python_api import CallableSitePackage

# `apiglot.site` was also released as a function.
sys.modules[__name__].__class__ = CallableSitePackage
