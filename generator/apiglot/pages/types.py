"""Moved."""  # TEMP-ALIAS
from apiglot.document.details import build_details as statement  # TEMP-ALIAS
from apiglot.document.details import apply_contexts as in_contexts  # TEMP-ALIAS
from apiglot.document.sections import Contexts as Contexts  # TEMP-ALIAS
from apiglot.document.sections import TypeSections as TypeSections  # TEMP-ALIAS
