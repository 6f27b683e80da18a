"""Read the descriptions on translated pages. files.py reads the files, and layouts.py detects the layout of each.

A new layout needs a module here and an entry in layouts.py.
"""
