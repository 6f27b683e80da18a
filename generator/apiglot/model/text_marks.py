from apiglot.text.inference import Marks as Marks  # TEMP-ALIAS
from apiglot.text.inference import sentences as sentences  # TEMP-ALIAS
