"""Checks of translations, and the registry and reports that all checks share.

registry.yaml defines every check. locale.py runs the translation checks, which have one module per subject, on the
pairs of texts that pair.py prepares. claims.py runs those that compare the texts sentence by sentence. suppression.py
filters the findings, and report.py formats them.
"""
