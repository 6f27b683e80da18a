"""Compare types and fields. structure.py is the entry point, and nodes.py resolves their references."""
