"""Moved to formatting.py."""

from apiglot.i18n.checks.formatting import apply_safe_fixes as fixed  # noqa: F401  # TEMP-ALIAS
