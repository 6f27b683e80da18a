"""Moved."""  # TEMP-ALIAS
from apiglot.document.object_references import ObjectReferences as Naming  # TEMP-ALIAS
from apiglot.document.field_paths import find_field_paths as field_paths  # TEMP-ALIAS
from apiglot.document.field_paths import path_suffix as steps_into  # TEMP-ALIAS
from apiglot.document.back_references import find_back_references as uses  # TEMP-ALIAS
from apiglot.document.back_references import fold_links as uses_of  # TEMP-ALIAS
from apiglot.document.back_references import MAX_UNFOLDED_FIELDS as LONGEST_LIST  # TEMP-ALIAS
