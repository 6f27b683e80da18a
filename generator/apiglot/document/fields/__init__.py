"""The content of a type's section and of its fields. sections.py is the entry point."""
