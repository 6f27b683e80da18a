group: authentication.k8s.io
version: v1
kind: TokenReview
plural: tokenreviews
scope: Cluster
operations: standard
definitions:
- name: TokenReview
  description: Asks the server whose token this is.
  fields:
  - {name: token, type: string, description: The token to look up.}
