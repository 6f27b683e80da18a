"""Moved."""  # TEMP-ALIAS
from apiglot.document.phrases import SEPARATOR as SEPARATOR  # TEMP-ALIAS
from apiglot.writers.template_context import REPEATED as REPEATED  # TEMP-ALIAS
from apiglot.document.localize import Locale as PageLocale  # TEMP-ALIAS
from apiglot.writers.template_context import PageMarkdown as PageMarkdown  # TEMP-ALIAS
from apiglot.document.localize import rewrite_urls as readdressed  # TEMP-ALIAS
