"""The CEL rules of CRDs. evaluation.py runs them, in the environment of library.py."""
