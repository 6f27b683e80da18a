"""Read the descriptions on translated pages. files.py reads the files, and layouts.py detects the layout of each."""
