"""Translated copies of a project's OpenAPI documents and CRDs."""
