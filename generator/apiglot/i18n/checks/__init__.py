"""Checks of translations, and the registry and reports that all checks share.

registry.yaml defines every check. locale.py runs the translation checks, which have one module per subject, on the
pairs of texts that pair.py prepares. meaning/ has those that compare what the two texts state. suppression.py filters
the findings, and report.py formats them. reuse.py names the inputs of a check, for the cache.
text_checks.py lists the checks of one translation, and pages.py checks translated pages.

CONTRIBUTING.md has the steps for a new check.
"""
