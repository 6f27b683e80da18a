"""The MkDocs build of one locale: its configuration, hooks, navigation, search and print views. runner.py starts it.

inputs.py lists what MkDocs reads. reuse.py hard-links an unchanged locale from the published site. Otherwise
page_reuse.py links its unchanged pages and print views, provided that the navigation is the same. So never write into
an existing file of the new site; site/files.py replaces it.
conversions.py keeps the HTML of unchanged Markdown, whatever the theme and the navigation.

folders.py lists the files of all languages, and borrowed_pages.py marks the pages that this one takes from the source
language. guides/translator.py translates those in `translations.pages`. adapters/ has the code that adapts MkDocs, the
theme and other plugins.

When you add an input, add it to inputs.py, and edit it in tests/site/test_incremental.py. If a page starts to show
something about another page, add that to `PageReuse._describe_frame`.
"""
