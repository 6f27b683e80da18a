"""Find releases among a repository's tags. tags.py lists them, and release_tags.py chooses the last release."""
