"""Moved to apiglot.checks."""
from apiglot.checks.runner import run_checks as findings  # TEMP-ALIAS
from apiglot.checks.runner import should_check_in_parallel as is_worth_a_process  # TEMP-ALIAS
from apiglot.checks.mkdocs_config import has_home_page as has_home  # TEMP-ALIAS
from apiglot.checks.templates import list_builtin_templates as shipped_templates  # TEMP-ALIAS
