"""Deprecated. Use `python -m apiglot`."""

from apiglot.cli import main

main(prog_name="apiglot")
