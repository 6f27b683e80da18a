"""Moved."""  # TEMP-ALIAS
from apiglot.document.releases import CHANGES as CHANGES  # TEMP-ALIAS
from apiglot.document.releases import NOTHING as NOTHING  # TEMP-ALIAS
from apiglot.document.releases import rank_change as weight  # TEMP-ALIAS
from apiglot.document.releases import Releases as Releases  # TEMP-ALIAS
from apiglot.document.releases import word_diff as word_diff  # TEMP-ALIAS
from apiglot.document.releases import find_changed_fields as touched  # TEMP-ALIAS
from apiglot.document.releases import find_removed_fields as removed  # TEMP-ALIAS
