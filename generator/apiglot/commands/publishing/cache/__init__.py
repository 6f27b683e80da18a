"""The first stage of an incremental build: each locale's Markdown, indexes and schemas.

generated.py is the entry point for pages, and site_data.py adds the other inputs of a build.

entries.py keys each cache entry on the content of its inputs, which are the model, the settings, the templates and
the catalogs. If only catalogs differ, the model and the outline come from the cache (models.py), and page_keys.py tells
which pages to render. The UI strings of the templates outlive a change of the model (labels.py). `generate`, `check`
and the live preview use this stage too. site/ has the second stage.

A changed translation, model or overlay rebuilds only the pages that show it. A changed title, list of pages,
UI string or glossary rebuilds its locale, as does any change if the theme's HTML is overridden. A changed setting,
template, theme or installed package rebuilds everything.

When you add an input, add it to the key, and edit it in tests/site/test_incremental.py, which compares incremental
builds with cold ones.
"""
