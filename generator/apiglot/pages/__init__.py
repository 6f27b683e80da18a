"""Moved."""  # TEMP-ALIAS
from apiglot.document import phrases as words  # TEMP-ALIAS
from apiglot.writers import markdown as markdown  # TEMP-ALIAS
