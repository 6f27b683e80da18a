"""Validate manifests and values as the Kubernetes API server does. validator.py is the entry point.

defaulting.py prepares a value. constraints.py and raw_schemas.py check it against the schema's keywords, metadata.py
checks object metadata, and rules.py evaluates CEL rules. Each returns the records of problem.py.
repair.py edits a generated value until its rules pass.
"""
