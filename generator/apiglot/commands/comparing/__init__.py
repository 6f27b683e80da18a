"""The `diff` command: load two models, compare them, and print or record the result."""
