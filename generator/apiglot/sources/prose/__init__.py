"""The prose of source documents, as they are written. Harvesting and the `source` export share this package.

files.py reads a document with the files that it references. places.py lists where it has prose, pairing.py matches
the places of two documents, and rewriting.py replaces values in the text of a file. withholding.py removes the parts
that unpublished.py and internal_nodes.py find, and copying.py applies that to a file. bundling.py joins the files for a
download, with the keys that public_keys.py allows.
examples.py lists the strings in examples, which only a harvest makes translatable.
misread_strings.py finds the unquoted strings that a bundle must keep as typed.

Add a new place to places.py. An importer that rewrites its text keeps the position with `copy_origins`.
"""
