"""Prepare a release: `make release`. tools/RELEASING.md has the steps around it."""
