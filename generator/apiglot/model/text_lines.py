from apiglot.text.lines import normalize_text as normalised  # TEMP-ALIAS
from apiglot.text.lines import split_internal_lines as without_internal  # TEMP-ALIAS
