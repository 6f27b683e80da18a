"""Source documents to the model: OpenAPI v2 and v3.0, custom resource definitions.

In: files as bytes. Out: an Api and a report. Pure: no file system, no print. In the order in which one reads it:

    documents.py        bytes -> recognised documents
    openapi.py, crd.py  documents -> definitions and operations; crd_operations.py: those that an API server adds
    schema.py           a schema -> definitions, fields, types; keywords.py: facts; combinations.py: allOf and the like
    assembly.py         everything once, on its page: ownership.py says it of types, paths.py of operations
    importing.py        all of it: the function that the pipeline calls; report.py: what was left out
"""

from apiglot.model.limits import Limits
from apiglot.sources.documents import Document
from apiglot.sources.importing import ImportResult, Selector, import_documents, parse_selector
from apiglot.sources.report import LeftOut, left_out_lines
from apiglot.sources.schema import ImportOptions

__all__ = [
    "Document",
    "ImportOptions",
    "ImportResult",
    "LeftOut",
    "Limits",
    "Selector",
    "import_documents",
    "left_out_lines",
    "parse_selector",
]
