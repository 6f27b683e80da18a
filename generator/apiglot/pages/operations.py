"""Moved."""  # TEMP-ALIAS
from apiglot.document.operations import OperationSections as OperationSections  # TEMP-ALIAS
from apiglot.document.operations import is_inline as is_inline  # TEMP-ALIAS
from apiglot.document.operations import partial_name as partial_name  # TEMP-ALIAS
