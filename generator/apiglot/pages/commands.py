"""Moved."""  # TEMP-ALIAS
from apiglot.kubernetes.commands import raw_commands as raw_commands  # TEMP-ALIAS
