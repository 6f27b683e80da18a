"""Moved."""  # TEMP-ALIAS
from apiglot.writers.json_schema import JsonSchemaWriter as Schemas  # TEMP-ALIAS
from apiglot.writers.json_schema import dispatch_schema as any_kind  # TEMP-ALIAS
