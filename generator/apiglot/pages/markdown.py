"""Moved."""  # TEMP-ALIAS
from apiglot.writers.markdown import inline as inline  # TEMP-ALIAS
from apiglot.writers.markdown import fallback as fallback  # TEMP-ALIAS
from apiglot.writers.markdown import cell as cell  # TEMP-ALIAS
from apiglot.writers.markdown import code_span as code_span  # TEMP-ALIAS
from apiglot.writers.markdown import link as link  # TEMP-ALIAS
from apiglot.writers.markdown import UNDER as UNDER  # TEMP-ALIAS
from apiglot.writers.markdown import heading as heading  # TEMP-ALIAS
from apiglot.writers.markdown import details_title as details_title  # TEMP-ALIAS
from apiglot.writers.markdown import fence as fence  # TEMP-ALIAS
from apiglot.writers.markdown import blocks as blocks  # TEMP-ALIAS
from apiglot.writers.markdown import attr as attr  # TEMP-ALIAS
from apiglot.document.anchors import anchor_id as anchor_id  # TEMP-ALIAS
from apiglot.writers.markdown import front_matter as front_matter  # TEMP-ALIAS
from apiglot.writers.markdown import safe_uri as safe_uri  # TEMP-ALIAS
from apiglot.writers.markdown import APART as APART  # TEMP-ALIAS
