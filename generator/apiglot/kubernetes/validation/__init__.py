"""Validate manifests and values as the Kubernetes API server does. validator.py is the entry point."""
