"""The commands that show the reference: `generate`, `build`, `serve`, `explain` and `schemas`.

generating.py    plans the pages of `generate`; partials.py leaves out the unused partials
site_inputs.py   writes the pages and statistics that MkDocs reads
missing_cel.py   protects the examples of committed pages on a machine without the CEL library
building.py      describes the site to site/; previewing.py keeps the pages current during `serve`
explaining.py    loads the reference for `explain`; schema_files.py plans the editor schemas
coverage.py      translation coverage; corrections.py decides where a reader corrects a translation
labels.py        finds the UI strings that the site shows
exports/         exports into folders that also have other people's pages
documents/       translated source documents, and the OpenAPI documents that readers download
cache/           the first stage of an incremental build
"""
