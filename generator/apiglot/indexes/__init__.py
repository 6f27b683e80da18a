"""What a site needs besides its pages, derived from the Document. Nothing here imports MkDocs or reads HTML.

records.py        the data that is sent to the process that builds a locale
indexer.py        puts the parts below together for each page
navigation.py     page order and sidebar titles
field_tree.py     the rows of the field tree
search.py         search entries; search_files.py encodes them for the browser
coverage.py       a page's translation coverage and its "Translate" links
"""
