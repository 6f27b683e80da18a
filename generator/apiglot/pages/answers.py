"""Moved."""  # TEMP-ALIAS
from apiglot.document.query import NamedKind as NamedKind  # TEMP-ALIAS
from apiglot.document.query import Reference as Reference  # TEMP-ALIAS
from apiglot.document.query import Answer as Answer  # TEMP-ALIAS
from apiglot.document.query import build_reference as reference_of  # TEMP-ALIAS
from apiglot.document.query import resolve_query as answer  # TEMP-ALIAS
