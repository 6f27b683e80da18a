group: heat.example.com
version: v1
kind: Chimney
plural: chimneys
scope: Cluster
operations: standard
definitions:
- name: Chimney
  fields:
  - {name: fuel, type: Fuel}
