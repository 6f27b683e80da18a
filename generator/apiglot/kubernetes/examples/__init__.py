"""The example manifest of a kind. choosing.py is the entry point."""
