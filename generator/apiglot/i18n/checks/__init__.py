"""The checks of translations. diagnostics/registry.yaml defines them.

locale.py runs the checks, which have one module per subject, on the pairs of texts that pair.py prepares. meaning/ has
those that compare what the two texts state. reuse.py names the inputs of a check, for the cache. text_checks.py lists
the checks of one translation, and pages.py checks translated pages.

CONTRIBUTING.md has the steps for a new check.
"""
