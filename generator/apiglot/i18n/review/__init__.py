"""The state of a locale's translations, and the work that remains."""
