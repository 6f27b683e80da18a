"""Parse source files and follow their references. Only references.py reads files, and it never fetches a URL."""
