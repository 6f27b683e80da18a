group: heat.example.com
version: v1
kind: Poker
plural: pokers
scope: Cluster
operations: none
definitions:
- name: Poker
  fields:
  - {name: length, type: integer, description: In inches.}
