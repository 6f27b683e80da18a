"""Find releases among a repository's tags. tags.py lists them, and release_tags.py chooses the last release.

tag_search.py rules out the other tags without importing them. It looks for a name in their documents, with
name_places.py and document_parts.py.
"""
