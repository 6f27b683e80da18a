"""Moved."""  # TEMP-ALIAS
from apiglot.writers.mkdocs import PARTIALS as PARTIALS  # TEMP-ALIAS
from apiglot.writers.mkdocs import FIRST as FIRST  # TEMP-ALIAS
from apiglot.writers.templates import COMPILED as COMPILED  # TEMP-ALIAS
from apiglot.writers.templates import create_environment as environment  # TEMP-ALIAS
from apiglot.writers.templates import as_definition as as_definition  # TEMP-ALIAS
from apiglot.writers.templates import NOTHING as NOTHING  # TEMP-ALIAS
from apiglot.writers.templates import render_template as rendered  # TEMP-ALIAS
