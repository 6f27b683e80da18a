"""Moved."""  # TEMP-ALIAS
from apiglot.document.constraints import IMMUTABLE_RULES as IMMUTABLE_RULES  # TEMP-ALIAS
from apiglot.document.constraints import list_constraints as facts  # TEMP-ALIAS
from apiglot.document.constraints import list_rules as rules  # TEMP-ALIAS
from apiglot.document.constraints import split_values as split_values  # TEMP-ALIAS
from apiglot.document.constraints import fixed_values as fixed_values  # TEMP-ALIAS
from apiglot.document.constraints import format_value as shown  # TEMP-ALIAS
from apiglot.document.constraints import value_phrase as value_phrase  # TEMP-ALIAS
