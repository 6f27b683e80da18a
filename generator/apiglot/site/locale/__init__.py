"""The MkDocs build of one locale: its configuration, hooks, navigation, search and print views. runner.py starts it.

inputs.py lists what MkDocs reads. reuse.py hard-links an unchanged locale from the published site. Otherwise
page_reuse.py links its unchanged pages and print views, provided that the navigation is the same. So never write into
an existing file of the new site; site/files.py replaces it.

folders.py lists the files of all languages. borrowed_files.py adds those that this one takes from the source language,
and borrowed_pages.py marks the pages among them. blog_pages.py finds the URLs of a blog's pages in other languages.

When you add an input, add it to inputs.py, and edit it in tests/site/test_incremental.py. If a page starts to show
something about another page, add that to `PageReuse._describe_frame`.

Only private_api.py may use undocumented parts of MkDocs and Material, so that little needs checking after an upgrade.
"""
