"""Checks that a translation states the same facts as its source: numbers, values, negations and key words."""
