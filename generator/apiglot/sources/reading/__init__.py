"""Parse source files and follow their references. Files are read through gate.py, and a URL is never fetched.

gate.py checks that a file is inside the source's folder. documents.py detects the format of each document,
references.py and loose_references.py resolve `$ref`, and position.py locates errors.
"""
