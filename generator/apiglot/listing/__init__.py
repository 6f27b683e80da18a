"""Decide which files each language publishes. The build, its cache, the preview, `check` and `diff` all ask here.

A language's site is its own folder. With `page_fallback`, that is laid over what the source language publishes.
site/locale/adapters/borrowed_files.py gives the borrowed files to MkDocs.

The build passes the settings that MkDocs has evaluated, whereas `check` and `diff` read them as plain data. Only
`build`, `serve`, `explain`, `schemas`, `adopt` and `stubs` use MkDocs' loader, which evaluates `!ENV` and Python tags.

files.py             `list_locale_files`, which takes the folders and their settings
settings.py          a language's MkDocs settings, as the build has evaluated them or as plain data
plugins.py           what plugins withhold, and whether two languages' plugins let them share files
translated_pages.py  whether a translated page is behind its original; copy_labels.py has the words for that
home_page.py         whether a home page is still a starter, and whether a language can borrow a written one
host_files.py        the files that belong at the root of the site, such as `_redirects`
former_urls.py       the URLs that a page claims with `redirect_from`
"""
