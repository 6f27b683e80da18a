"""Bring catalogs up to date with the current messages, without losing anything that a person wrote."""
