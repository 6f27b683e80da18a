"""Take existing translations from pages and documents into PO catalogs.

pages/         reads the descriptions on translated pages
documents.py   reads translated OpenAPI documents and CRDs, with document_files.py and document_places.py
pairing.py     tells whether a description of a document has the blocks of its source, or is taken as a whole
matching.py    compares the source text of pages with the API, and splits them into messages with alignment.py
anchoring.py   pairs whole blocks (blocks.py) for the alignment; sentence_alignment.py divides and joins them
dividing.py    gives places their own message if their translations differ, as readings.py records
outcomes.py    checks the results; storing.py adds them to the catalogs, and report.py summarizes them
leftovers.py   the text that no catalog took, for the archive; document_leftovers.py does the same for documents
record.py      lists the harvested pages, which an export may replace
guides/        pairs the translated files of guides with their originals
generators/    reads the pages of other generators, for `apiglot adopt`

To harvest is to import existing translations. A block is a paragraph, list item, cell or enum value, and has one
message. A place is where the API has a description, and a `Spot` is one block there. A candidate is a translation that
was found for a message, and its doubt is the reason why it needs a review.
"""
