# yaml-language-server: $schema=../.schema/definition.json
source: api
definitions:
- name: Unused
  description: A secret type.
  internal: true
