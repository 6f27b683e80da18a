"""Read the pages of other generators, for `apiglot adopt`.

go_types.py reads pages that list Go types, and go_matching.py finds those types in the model. path_sections.py reads
the pages of crdoc. commands/importing/old_pages.py chooses among them, so register a new format there.
"""
