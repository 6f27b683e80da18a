"""Moved."""  # TEMP-ALIAS
from apiglot.document.briefs import Address as Address  # TEMP-ALIAS
from apiglot.writers.plain_text import EMPTY_STRING as NO_TEXT  # TEMP-ALIAS
from apiglot.document.briefs import Brief as Brief  # TEMP-ALIAS
from apiglot.document.briefs import TypeBrief as TypeBrief  # TEMP-ALIAS
from apiglot.writers.plain_text import Row as Row  # TEMP-ALIAS
from apiglot.writers.plain_text import plain_lines as plain_lines  # TEMP-ALIAS
from apiglot.writers.plain_text import as_typed as typed  # TEMP-ALIAS
from apiglot.writers.plain_text import layout_blocks as rows  # TEMP-ALIAS
