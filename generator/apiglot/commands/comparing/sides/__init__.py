"""The two sides of a comparison: what the arguments stand for, and their files, models and sources in git."""
