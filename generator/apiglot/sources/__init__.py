"""Convert OpenAPI documents, CRDs and Crossplane XRDs to the model. Only `references` reads files.

importing, options, report      the entry point, its settings and its omissions; selection applies `--only`
documents, references           parse files, detect formats and resolve `$ref`; position locates errors
openapi, payloads, api_info     operations; their parameters, bodies and responses; servers and security
crd, crd_operations, xrd, olm   custom resources and their samples
schema                          JSON Schema, with keywords, dialects, combinations, required_sets, inheritance
                                and zero_values
assembly                        builds pages, with ownership, paths, packages and parameter_keys
"""

from apiglot.model.storage.limits import Limits
from apiglot.sources.importing import ImportResult, import_documents
from apiglot.sources.options import ImportOptions
from apiglot.sources.reading.documents import Document
from apiglot.sources.report import LeftOut, left_out_lines
from apiglot.sources.selection import Selector, parse_selector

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
