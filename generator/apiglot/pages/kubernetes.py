"""Moved."""  # TEMP-ALIAS
from apiglot.kubernetes.kinds import known_kind as known_kind  # TEMP-ALIAS
