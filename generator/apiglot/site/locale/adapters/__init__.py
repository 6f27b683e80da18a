"""Adapt MkDocs, the theme and other plugins to a site that is built one locale at a time.

settings.py           adds the extensions, styles and templates that the reference needs
styles.py             lets the project's style sheets and font win over Apiglot's
frame.py              keeps Apiglot's main.html below the project's own
head.py               keeps the project's favicon, and the tags that its base.html adds
language_links.py     leads the language links of the project's templates to the same page
templates.py          adds a template, or wraps one of the theme's
edit_links.py         adds the language's folder to the URL of an edit button
borrowed_files.py     adds the files that a language takes from the source language
navigation.py         orders the automatic navigation, and nests a page's table of contents
nav_files/            supports the files of awesome-pages and awesome-nav
search.py             puts Apiglot's index behind the theme's search box
blog_pages.py         finds the URLs of a blog's pages in other languages
social_cards.py       gives each language its own social cards
file_paths.py         writes the files that exist only in memory, for plugins that need a path
plugin_order.py       makes the position of `apiglot` in `plugins` irrelevant
plugin_markdown.py    keeps plugins from evaluating generated text
plugin_directives.py  does the same for the `:::` lines of mkdocstrings
plugin_links.py       corrects the links that plugins compute from paths on disk
section_pages.py      supports plugins that merge a section with its first page
plugin_errors.py      names the plugin that failed, and refuses one that is unsafe here
versions.py           supports mike

Only private_api.py may use undocumented parts of MkDocs and Material, so that little needs checking after an upgrade.
"""
