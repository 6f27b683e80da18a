"""The commands that create files for users to edit: `init` and `templates`. planning.py is the entry point.

scaffold.py renders the files from templates/scaffold/. first_import.py imports the sources that `init` was given, and
glossary_seed.py chooses the terms of a new glossary.
"""
