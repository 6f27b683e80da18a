"""The parser for Go comments, which Kubernetes and CRDs have as descriptions. comments.py is the entry point."""
