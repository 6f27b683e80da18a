"""Carry the catalogs of earlier releases over to today's msgids and UI strings. msgids.py is the entry point.

media_type.py, model_written.py and status_notes.py convert single entries as they are read, so that git merges see them
converted too. guide_keys.py converts the texts of hand-written pages, whose keys only an update or a merge knows.

Record a reworded UI string in a file in reworded/, as CONTRIBUTING.md describes.

The POT files record that a project started with 0.1.0, so that a PO file of that format is migrated even if it arrives
late. Projects that were upgraded through 0.2.0 or 0.3.0 lack this record.
"""
