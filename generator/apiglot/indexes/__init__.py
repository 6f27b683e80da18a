"""What a site needs besides its pages, derived from the Document. Nothing here imports MkDocs or reads HTML.

    records.py     the data that is sent to the process that builds a locale
    indexer.py     puts the parts below together for each page
    navigation.py  page order and sidebar titles; home.py has the content of the home page
    field_tree.py  the rows of the field tree; tree_data.py encodes them for the browser
    search.py      search entries; search_files.py divides their text and encodes them for the browser
    originals.py   the source text of each translation
    coverage.py    a page's translation coverage and its "Translate" links

Search is our own, because general engines cannot follow a field path from type to type. The ranking is in
templates/theme/assets/search/: query.js handles names and paths, sentences.js and operations.js describe candidates,
terms.js finds words, unspaced.js splits Chinese and Japanese, and scorer.js has the weights. Before that,
keyboards.js undoes a wrong keyboard layout, and pasted.js reduces a command or a qualified name to its kind.
"""
