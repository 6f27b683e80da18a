"""Export a Document for another site generator. export.py is the entry point; layouts are in templates/formats/."""
