"""The badges of fields, types, parameters, operations and kinds. deciding.py is the entry point.

record.py declares the badges. context.py tracks how a kind reaches a type, stages.py applies the built-in tables of
stages, and defaults.py turns a default in a description into a value.

A badge records its origin: the schema, an overlay, built-in knowledge or inference. Inference never changes a sentence.
CONTRIBUTING.md has the steps for a new badge.
"""
