"""Write a Document as Markdown for MkDocs. mkdocs.py is the entry point, and the layout is in templates/."""
