"""The languages of the site that most browser tests open, and the gap in its translations."""

LOCALES = ("en", "uk", "ko")
UNTRANSLATED = "The specification of the CSI driver."
"""A text of storage.k8s.io/v1 CSIDriver, at CSIDriver.spec, that has no translation in the site of these tests."""
