"""Carry the catalogs of earlier releases over to today's msgids and UI strings."""
