"""Moved."""  # TEMP-ALIAS
from apiglot.document.outline import build_outline as outline  # TEMP-ALIAS
