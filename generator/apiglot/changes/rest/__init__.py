"""Compare operations. operations.py is the entry point."""
