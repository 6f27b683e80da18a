from apiglot.compat.msgid_cuts import split_as_released as sentences  # TEMP-ALIAS
from apiglot.text.inference import Status as Marks  # TEMP-ALIAS
