"""The catalogs of a project. folder.py reads its locales folder, and is the entry point."""
