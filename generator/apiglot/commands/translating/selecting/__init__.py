"""Resolve the values of `update --review`, `--accept` and `translate --redo`. Start at selectors.py."""
