"""The commands that show the reference: `generate`, `build`, `serve`, `explain` and `schemas`."""
