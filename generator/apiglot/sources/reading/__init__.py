"""Parse source files and follow their references. Only references.py reads files, and it never fetches a URL.

documents.py detects the format of each document, and position.py locates errors. Every source file must pass gate.py,
which checks that it is inside the source's folder.
"""
