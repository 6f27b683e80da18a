"""Moved."""  # TEMP-ALIAS
from apiglot.document.briefs import Address as Address  # TEMP-ALIAS
from apiglot.writers.plain_text import NO_TEXT as NO_TEXT  # TEMP-ALIAS
from apiglot.document.briefs import Brief as Brief  # TEMP-ALIAS
from apiglot.document.briefs import TypeBrief as TypeBrief  # TEMP-ALIAS
from apiglot.document.briefs import type_briefs as type_briefs  # TEMP-ALIAS
from apiglot.writers.plain_text import Row as Row  # TEMP-ALIAS
from apiglot.writers.plain_text import plain_lines as plain_lines  # TEMP-ALIAS
from apiglot.writers.plain_text import plain_text as typed  # TEMP-ALIAS
from apiglot.writers.plain_text import layout_blocks as rows  # TEMP-ALIAS
