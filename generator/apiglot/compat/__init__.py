"""Aliases for the names that earlier releases published."""
