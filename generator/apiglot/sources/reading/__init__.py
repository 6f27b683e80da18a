"""Parse source files and follow their references. Every read passes path_guard.py, and no URL is fetched.

path_guard.py checks that a file is inside the source's folder. documents.py detects the format of each document,
references.py and loose_references.py resolve `$ref`, and position.py locates errors.
"""
