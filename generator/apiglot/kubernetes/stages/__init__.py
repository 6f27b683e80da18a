"""The stage, feature gate and first release of Kubernetes' own fields, from tables and not from descriptions.

README.md describes the tables, and tools/README.md says how to add a release to them.
"""
