"""Translated text: how it is read, and how it is put into a description.

    reading.py      `read_translation`, which pages and checks share; emphasis.py serves it
    link_titles.py  the links of a translation; summary.py finds its summary
    images.py       the images that a translation may show
    punctuation.py  joins labels and values in a language
    direction.py    finds the values in right-to-left text; isolation.py marks them in HTML
    replacing.py    replaces the texts of a description as it is written, at the places that positions.py finds
    inserting.py    keeps a translation from adding markup to a document, with escaping.py and rendered_markup.py

heading_links.py makes links follow translated headings, by the rules in heading_slugs.py.

The source text decides presentation. Link titles, emphasis and the end of a summary follow the msgid, because word
order differs between languages. `read_translation` records its decisions in noncharacters (text/sentinels.py), so pass
every localized text through `parse_spans`.
"""
