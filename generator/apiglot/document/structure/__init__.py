"""The pages of the reference and their order. outline.py is the entry point."""
