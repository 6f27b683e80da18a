"""Moved."""  # TEMP-ALIAS
from apiglot.writers.commonmark import escape_text as literal  # TEMP-ALIAS
from apiglot.writers.commonmark import ExportLocation as Place  # TEMP-ALIAS
from apiglot.writers.commonmark import CommonMarkPage as FormatPage  # TEMP-ALIAS
from apiglot.writers.hugo import HugoPage as HugoPage  # TEMP-ALIAS
