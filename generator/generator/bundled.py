"""Deprecated. Use `apiglot templates` to find the built-in templates."""

from apiglot.bundled import bundled_path

__all__ = ["bundled_path"]
