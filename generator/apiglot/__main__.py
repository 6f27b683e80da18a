"""Run the `apiglot` command as `python -m apiglot`."""

from apiglot.cli import main

main(prog_name="apiglot")
