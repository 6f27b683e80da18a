"""The checks of the site: its links, includes, `nav`, assets and MkDocs settings. links.py runs them for each locale.

They run no code of the project, so files.py tells which files a build will find, and plugins.py what its plugins and
hooks may add to them. translated_pages.py compares translated pages with their originals.
"""
