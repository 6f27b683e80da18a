"""Moved."""  # TEMP-ALIAS
from apiglot.writers.export import Format as Format  # TEMP-ALIAS
from apiglot.writers.export import export_files as format_files  # TEMP-ALIAS
