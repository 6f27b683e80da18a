from apiglot.text.description import Description as Description  # TEMP-ALIAS
from apiglot.text.description import strip_internal_notes as for_readers  # TEMP-ALIAS
from apiglot.text.description import parse_description as parse  # TEMP-ALIAS
