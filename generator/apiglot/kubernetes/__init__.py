"""What Apiglot knows about Kubernetes beyond the source documents. The tests in tests/server check it against a server.

- Validation: `validation` is the entry point. It builds on `schema`, `defaulting`, `constraints`, `formats`, `patterns`
  and `metadata`, and evaluates CEL rules with `rules`, `cel` and `cel_library`.
- Examples: `examples` chooses among the author's `samples`, the built-in manifests and one from `example_generator`.
  `skeleton` lists the fields of a kind.
- Operations: `commands` and `rbac`.
- Fields and kinds: `badges`, `references` and `kinds`.
"""
