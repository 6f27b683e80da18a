"""Read custom resources. crd.py reads a CustomResourceDefinition, and operations.py derives its operations."""
