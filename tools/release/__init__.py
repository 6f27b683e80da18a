"""Prepare a release: `make release`. RELEASING.md has the steps around it."""
